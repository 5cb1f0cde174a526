#pragma once
// The table `lease_slot` of a MemoryDatabase, whose lock protects it.

#include <map>
#include <set>
#include <span>
#include <utility>

#include "domain/exchange.h"

namespace leasehold {

class MemorySlots {
  public:
    /// `leases` outlives this object.
    MemorySlots(const std::map<Ip, Lease>& leases, Duration skew_margin)
        : leases_(leases), skew_margin_(skew_margin) {}

    /// As SlotLookUp::add_slots().
    void add_to(std::span<const Question> questions, std::span<Facts> answers) const;
    /// Gives a Conflict to each exchange with a slot that is no longer as it was seen.
    void screen(std::span<const Writes> batch, std::span<const std::uint64_t> write_ids,
                std::span<Outcome> outcomes) const;
    /// Writes the slots of the exchanges that were applied.
    void write(std::span<const Writes> batch, std::span<const std::uint64_t> write_ids,
               std::span<const Outcome> outcomes);
    /// Deletes the slots that are not taken, and returns how many.
    std::size_t forget(DatabaseTime now);

  private:
    class Snapshot;
    struct Entry {
        LeaseSlot slot;
        Bytes owner;
    };

    bool is_taken(const Entry& entry, DatabaseTime now) const;
    std::vector<LeaseSlot::Key> keys_at(const Ip& address) const;
    void erase(LeaseSlot::Key key);

    const std::map<Ip, Lease>& leases_;
    Duration skew_margin_;
    std::map<LeaseSlot::Key, Entry> entries_;
    std::set<std::pair<Ip, LeaseSlot::Key>> by_address_;
};

}  // namespace leasehold
