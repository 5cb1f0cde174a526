#include "store/slots/slot_restore.h"

#include <algorithm>
#include <set>
#include <utility>

#include "domain/lease_marks.h"
#include "store/lease_table/write_id.h"

namespace leasehold {
namespace {

/// A later write without slots, such as a command's, leaves the lease those that it had.
bool still_holds_slots(const Lease& row, const Claim& claim, DatabaseTime now) {
    if (row.state != LeaseState::Assigned || row.expires_at <= now) return false;
    return row.write_id == claim.lease.write_id ||
           (row.owner == claim.lease.owner && !kSlotMark.is_on(row.write_id));
}

/// The rows of `lease_slot` that have been read, with the choices made so far.
class KnownSlots {
  public:
    explicit KnownSlots(SlotReader& reader) : reader_(reader) {}

    /// Reads the slots at the claims' addresses, and those that the claims name.
    Result<void> read_for(const std::map<Ip, Claim>& claims) {
        std::vector<Ip> addresses;
        std::set<LeaseSlot::Key> keys;
        for (const auto& [address, claim] : claims) {
            addresses.push_back(address);
            for (const LeaseSlot& slot : claim.slots) keys.insert(slot.key());
        }
        const auto held = reader_.slots_at(addresses);
        if (!held) return std::unexpected(held.error());
        for (const SlotRow& row : *held) {
            if (row.is_taken) held_[row.slot.address].push_back(row.slot);
        }
        std::vector<SlotRange> ranges;
        ranges.reserve(keys.size());
        for (const auto& [hash, number] : keys) ranges.push_back({hash, number, number});
        return ranges.empty() ? Result<void>() : read(ranges);
    }

    /// Replaces the claim's slots by those to write. False if its lease has them already.
    Result<bool> choose_for(Claim& claim) {
        const std::vector<LeaseSlot>& held = held_[claim.lease.address];
        bool changes = claim.frees_other_slots && held.size() > claim.slots.size();
        for (const LeaseSlot& wanted : std::exchange(claim.slots, {})) {
            const auto own = std::ranges::find(held, wanted.class_hash, &LeaseSlot::class_hash);
            if (own != held.end()) {
                claim.slots.push_back(*own);
                continue;
            }
            const auto number = free_number(wanted);
            if (!number) return std::unexpected(number.error());
            if (*number > kSlotNumberMax) continue;
            const LeaseSlot::Key key{wanted.class_hash, static_cast<std::uint16_t>(*number)};
            SlotRow& row = rows_.try_emplace(key, SlotRow{{key.first, key.second}}).first->second;
            row.is_taken = changes = true;
            claim.slots.push_back(row.slot);
        }
        return changes;
    }

  private:
    Result<void> read(std::span<const SlotRange> ranges) {
        return reader_.slots_in(ranges).transform([&](const std::vector<SlotRow>& rows) {
            for (const SlotRow& row : rows) rows_.try_emplace(row.slot.key(), row);
        });
    }

    bool is_taken(std::uint64_t class_hash, std::uint32_t number) const {
        const auto found = rows_.find({class_hash, static_cast<std::uint16_t>(number)});
        return found != rows_.end() && found->second.is_taken;
    }

    /// Above kSlotNumberMax if the class has no free slot at all.
    Result<std::uint32_t> free_number(const LeaseSlot& wanted) {
        if (!is_taken(wanted.class_hash, wanted.number)) return wanted.number;
        const auto [entry, is_new] = lowest_free_.try_emplace(wanted.class_hash, 0);
        if (is_new) {
            const SlotRange whole{wanted.class_hash, 0, kSlotNumberMax};
            if (auto done = read({&whole, 1}); !done) return std::unexpected(done.error());
        }
        std::uint32_t& number = entry->second;
        while (number <= kSlotNumberMax && is_taken(wanted.class_hash, number)) ++number;
        return number;
    }

    SlotReader& reader_;
    std::map<Ip, std::vector<LeaseSlot>> held_;
    std::map<LeaseSlot::Key, SlotRow> rows_;
    std::map<std::uint64_t, std::uint32_t> lowest_free_;  ///< of the classes that were read whole
};

}  // namespace

Result<std::vector<Claim>> slots_to_restore(SlotReader& reader, std::span<const Claim> remembered,
                                            const std::map<Ip, Lease>& rows, DatabaseTime now) {
    std::map<Ip, Claim> latest;
    for (const Claim& claim : remembered) {
        const auto row = rows.find(claim.lease.address);
        if (row == rows.end() || !still_holds_slots(row->second, claim, now)) continue;
        Claim& kept = latest[row->first];
        kept.lease = row->second;
        kept.slots = claim.slots;
        kept.frees_other_slots = kept.frees_other_slots || claim.frees_other_slots;
    }
    std::vector<Claim> claims;
    if (latest.empty()) return claims;
    KnownSlots known(reader);
    if (auto read = known.read_for(latest); !read) return std::unexpected(read.error());
    for (auto& [address, claim] : latest) {
        const auto changes = known.choose_for(claim);
        if (!changes) return std::unexpected(changes.error());
        if (*changes) claims.push_back(std::move(claim));
    }
    return claims;
}

}  // namespace leasehold
