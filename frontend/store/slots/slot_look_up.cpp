#include "store/slots/slot_look_up.h"

#include <algorithm>
#include <set>

#include "base/hash.h"
#include "domain/lease_marks.h"
#include "store/lease_table/write_id.h"

namespace leasehold {
namespace {

/// Each question gets a slot for every association that a DHCPv6 message can have.
constexpr std::size_t kSlotsDealt = 16;
/// Spare slots have the numbers from the limit up to twice the limit, plus this many.
constexpr std::uint32_t kSpareSlotsMin = 64;

/// A class in which some questions of the batch need a slot.
class SlotSearch {
  public:
    /// `seed` makes frontends start at different slots.
    SlotSearch(const LimitedClass& limited, std::uint64_t seed)
        : class_hash_(limited.class_hash), limit_(limited.limit), seed_(seed) {
        if (limit_ <= kSlotWindow) return;
        const std::uint32_t windows = (limit_ + kSlotWindow - 1) / kSlotWindow;
        const auto window = static_cast<std::uint32_t>(seed % windows);
        // The last window overlaps the one before, or it might be too short for a batch.
        first_ = std::min(window * kSlotWindow, limit_ - kSlotWindow);
        end_ = first_ + kSlotWindow;
    }

    void add_asker(FreeSlots& asker) { askers_.push_back(&asker); }
    void add_row(const SlotRow& row) { rows_.emplace(row.slot.number, row); }
    void add_ranges(std::vector<SlotRange>& ranges) const {
        if (is_whole()) return ranges.push_back({class_hash_, 0, kSlotNumberMax});
        ranges.push_back({class_hash_, first_, end_ - 1});
        ranges.push_back({class_hash_, limit_, kSlotNumberMax});
    }
    bool needs_whole_class() const { return !is_whole() && free_slots().size() < askers_.size(); }
    void widen() {
        first_ = 0;
        end_ = limit_;
        rows_.clear();
    }

    /// The slots that a new lease may take. Slots at or above the limit are held by leases from
    /// before the limit was set or lowered, and count too. Only the lowest free slots are allowed
    /// then, so that concurrent writers cannot exceed the limit together.
    std::vector<LeaseSlot> free_slots() const {
        const auto is_taken = [](const auto& entry) { return entry.second.is_taken; };
        if (!is_whole()) {
            if (std::any_of(rows_.lower_bound(limit_), rows_.end(), is_taken)) return {};
            return untaken(first_, end_, kSlotWindow);
        }
        const auto taken = static_cast<std::size_t>(std::ranges::count_if(rows_, is_taken));
        return untaken(0, limit_, limit_ - std::min<std::size_t>(taken, limit_));
    }

    /// Each asker gets the slots in another order, so that the exchanges of a batch do not collide.
    void deal() const {
        const std::vector<LeaseSlot> free = free_slots();
        const std::vector<LeaseSlot> spare =
            untaken(limit_, 2 * limit_ + kSpareSlotsMin, kSlotWindow);
        for (std::size_t i = 0; i < askers_.size(); ++i) {
            askers_[i]->free = some_of(free, i);
            askers_[i]->spare = some_of(spare, i);
        }
    }

    /// Adds the taken slots at these addresses that `slots` lacks.
    void add_taken_at(std::span<const Ip> addresses, std::vector<LeaseSlot>& slots) const {
        for (const auto& [number, row] : rows_) {
            if (row.is_taken && std::ranges::count(addresses, row.slot.address) > 0 &&
                std::ranges::count(slots, row.slot) == 0) {
                slots.push_back(row.slot);
            }
        }
    }

  private:
    bool is_whole() const { return first_ == 0 && end_ == limit_; }

    std::vector<LeaseSlot> untaken(std::uint32_t first, std::uint32_t end, std::size_t max) const {
        std::vector<LeaseSlot> slots;
        for (std::uint32_t number = first; number < end && slots.size() < max; ++number) {
            const auto row = rows_.find(number);
            if (row == rows_.end()) {
                slots.push_back({class_hash_, static_cast<std::uint16_t>(number)});
            } else if (!row->second.is_taken) {
                slots.push_back(row->second.slot);
            }
        }
        return slots;
    }

    std::vector<LeaseSlot> some_of(const std::vector<LeaseSlot>& slots, std::size_t turn) const {
        std::vector<LeaseSlot> some(std::min(slots.size(), kSlotsDealt));
        for (std::size_t i = 0; i < some.size(); ++i) {
            some[i] = slots[((seed_ >> 32) + turn + i) % slots.size()];
        }
        return some;
    }

    std::uint64_t class_hash_;
    std::uint32_t limit_;
    std::uint64_t seed_;
    std::uint32_t first_ = 0, end_ = limit_;  ///< the slots below the limit that are read
    std::map<std::uint32_t, SlotRow> rows_;
    std::vector<FreeSlots*> askers_;
};

using SlotSearches = std::map<std::uint64_t, SlotSearch>;

/// The addresses whose slots the question needs to know.
std::set<Ip> possible_holders(const Question& question, const Facts& facts) {
    std::set<Ip> addresses;
    if (!question.reads_slots) return addresses;
    const bool is_limited = !question.limited_classes.empty();
    for (const Lease& row : facts.mine) {
        if (row.state != LeaseState::Assigned) continue;
        if (is_limited || kSlotMark.is_on(row.write_id)) addresses.insert(row.address);
    }
    // The client may have its lease under another key.
    for (const Lease& row : facts.at_candidates) {
        if (is_limited && row.state == LeaseState::Assigned) addresses.insert(row.address);
    }
    return addresses;
}

Result<void> add_held_slots(SlotReader& reader, std::span<const Question> questions,
                            std::span<Facts> answers) {
    std::map<Ip, std::vector<Facts*>> askers;
    std::vector<Ip> addresses;
    for (std::size_t i = 0; i < questions.size(); ++i) {
        for (const Ip& address : possible_holders(questions[i], answers[i])) {
            if (!askers.contains(address)) addresses.push_back(address);
            askers[address].push_back(&answers[i]);
        }
    }
    if (addresses.empty()) return {};
    return reader.slots_at(addresses).transform([&](const std::vector<SlotRow>& rows) {
        for (const SlotRow& row : rows) {
            if (!row.is_taken) continue;
            for (Facts* facts : askers[row.slot.address]) facts->slots.push_back(row.slot);
        }
    });
}

bool holds_slot_in(const LimitedClass& limited, const Facts& facts) {
    return std::ranges::any_of(facts.slots, [&](const LeaseSlot& slot) {
        return slot.class_hash == limited.class_hash &&
               std::ranges::count(facts.mine, slot.address, &Lease::address) > 0;
    });
}

SlotSearches plan_searches(std::span<const Question> questions, std::span<Facts> answers) {
    SlotSearches searches;
    for (std::size_t i = 0; i < questions.size(); ++i) {
        Facts& facts = answers[i];
        // The searches keep pointers into this vector.
        facts.free_slots.reserve(questions[i].limited_classes.size());
        for (const LimitedClass& limited : questions[i].limited_classes) {
            facts.free_slots.push_back({limited});
            if (limited.limit == 0 || holds_slot_in(limited, facts)) continue;
            const std::uint64_t seed = hash64(questions[i].client.value, HashSeed::Probe) +
                                       static_cast<std::uint64_t>(facts.now.us);
            searches.try_emplace(limited.class_hash, limited, seed)
                .first->second.add_asker(facts.free_slots.back());
        }
    }
    return searches;
}

Result<void> read_ranges(SlotReader& reader, std::span<const SlotRange> ranges,
                         SlotSearches& searches) {
    if (ranges.empty()) return {};
    return reader.slots_in(ranges).transform([&](const std::vector<SlotRow>& rows) {
        for (const SlotRow& row : rows) searches.at(row.slot.class_hash).add_row(row);
    });
}

/// Another frontend may have given this very client the last slot after its leases were read. The
/// client must not be refused for that. If the lease is another client's, the claim conflicts.
void add_slots_taken_meanwhile(const SlotSearches& searches, const Question& question,
                               Facts& facts) {
    for (const FreeSlots& each : facts.free_slots) {
        const auto search = searches.find(each.limited.class_hash);
        if (search == searches.end() || !each.free.empty()) continue;
        search->second.add_taken_at(question.candidates, facts.slots);
    }
}

}  // namespace

Result<void> SlotLookUp::add_slots(SlotReader& reader, std::span<const Question> questions,
                                   std::span<Facts> answers) {
    if (std::ranges::none_of(questions, &Question::reads_slots)) return {};
    if (auto read = add_held_slots(reader, questions, answers); !read) return read;

    SlotSearches searches = plan_searches(questions, answers);
    std::vector<SlotRange> windows;
    for (const auto& [hash, search] : searches) search.add_ranges(windows);
    if (auto read = read_ranges(reader, windows, searches); !read) return read;

    const DatabaseTime now = answers.front().now;
    std::erase_if(found_full_at_, [&](const auto& entry) {
        return now < entry.second || entry.second + kFullClassPause <= now;
    });
    std::vector<SlotRange> whole;
    for (auto& [hash, search] : searches) {
        if (!search.needs_whole_class() || found_full_at_.contains(hash)) continue;
        search.widen();
        search.add_ranges(whole);
    }
    if (auto read = read_ranges(reader, whole, searches); !read) return read;
    for (const SlotRange& range : whole) {
        const bool is_full = searches.at(range.class_hash).free_slots().empty();
        if (is_full) found_full_at_.emplace(range.class_hash, now);
    }

    for (const auto& [hash, search] : searches) search.deal();
    for (std::size_t i = 0; i < questions.size(); ++i) {
        add_slots_taken_meanwhile(searches, questions[i], answers[i]);
    }
    return {};
}

}  // namespace leasehold
