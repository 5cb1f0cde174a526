#include "store/memory/memory_slots.h"

#include <algorithm>

#include "base/check.h"
#include "domain/clients/network.h"
#include "store/slots/slot_look_up.h"

namespace leasehold {

/// The slots at one point in time.
class MemorySlots::Snapshot final : public SlotReader {
  public:
    Snapshot(const MemorySlots& slots, DatabaseTime now) : slots_(slots), now_(now) {}

    Result<std::vector<SlotRow>> slots_at(std::span<const Ip> addresses) override {
        std::vector<SlotRow> rows;
        for (const Ip& address : addresses) {
            for (const LeaseSlot::Key& key : slots_.keys_at(address)) {
                rows.push_back(row_of(slots_.entries_.at(key)));
            }
        }
        return rows;
    }

    Result<std::vector<SlotRow>> slots_in(std::span<const SlotRange> ranges) override {
        std::vector<SlotRow> rows;
        for (const auto& [hash, first, last] : ranges) {
            auto entry = slots_.entries_.lower_bound({hash, static_cast<std::uint16_t>(first)});
            const auto end = slots_.entries_.upper_bound({hash, static_cast<std::uint16_t>(last)});
            for (; entry != end; ++entry) rows.push_back(row_of(entry->second));
        }
        return rows;
    }

  private:
    SlotRow row_of(const Entry& entry) const { return {entry.slot, slots_.is_taken(entry, now_)}; }

    const MemorySlots& slots_;
    DatabaseTime now_;
};

void MemorySlots::add_to(std::span<const Question> questions, std::span<Facts> answers) const {
    if (answers.empty()) return;
    Snapshot snapshot(*this, answers.front().now);
    check(SlotLookUp().add_slots(snapshot, questions, answers).has_value(),
          "slots in memory can always be read");
}

void MemorySlots::screen(std::span<const Writes> batch, std::span<const std::uint64_t> write_ids,
                         std::span<Outcome> outcomes) const {
    for (std::size_t i = 0; i < batch.size(); ++i) {
        if (outcomes[i].kind != Outcome::Kind::Applied) continue;
        const auto has_changed = [&](const LeaseSlot& seen) {
            const auto found = entries_.find(seen.key());
            if (found == entries_.end()) return false;
            const std::uint64_t write_id = found->second.slot.write_id;
            return write_id != seen.write_id && write_id != write_ids[i];
        };
        for (const Claim& claim : batch[i].claims) {
            if (std::ranges::any_of(claim.slots, has_changed)) {
                outcomes[i].kind = Outcome::Kind::Conflict;
            }
        }
    }
}

void MemorySlots::write(std::span<const Writes> batch, std::span<const std::uint64_t> write_ids,
                        std::span<const Outcome> outcomes) {
    for (std::size_t i = 0; i < batch.size(); ++i) {
        if (outcomes[i].kind != Outcome::Kind::Applied) continue;
        for (const Claim& claim : batch[i].claims) {
            const Ip& address = claim.lease.address;
            if (claim.frees_other_slots) {
                for (const LeaseSlot::Key& key : keys_at(address)) erase(key);
            }
            for (const LeaseSlot& slot : claim.slots) {
                erase(slot.key());
                entries_[slot.key()] = {{slot.class_hash, slot.number, write_ids[i], address},
                                        claim.lease.owner};
                by_address_.emplace(address, slot.key());
            }
        }
    }
}

std::size_t MemorySlots::forget(DatabaseTime now) {
    const std::size_t before = entries_.size();
    for (auto next = entries_.begin(); next != entries_.end();) {
        const auto entry = next++;
        if (!is_taken(entry->second, now)) erase(entry->first);
    }
    return before - entries_.size();
}

/// The same condition as in slot_statements.h.
bool MemorySlots::is_taken(const Entry& entry, DatabaseTime now) const {
    const auto found = leases_.find(entry.slot.address);
    if (found == leases_.end()) return false;
    const Lease& lease = found->second;
    return lease.state == LeaseState::Assigned && lease.expires_at > now - skew_margin_ &&
           name_one_client(lease.owner, entry.owner);
}

std::vector<LeaseSlot::Key> MemorySlots::keys_at(const Ip& address) const {
    std::vector<LeaseSlot::Key> keys;
    for (auto each = by_address_.lower_bound({address, {}});
         each != by_address_.end() && each->first == address; ++each) {
        keys.push_back(each->second);
    }
    return keys;
}

void MemorySlots::erase(LeaseSlot::Key key) {
    const auto found = entries_.find(key);
    if (found == entries_.end()) return;
    by_address_.erase({found->second.slot.address, key});
    entries_.erase(found);
}

}  // namespace leasehold
