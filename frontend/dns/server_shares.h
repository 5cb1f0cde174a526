#pragma once
// Divides the capacity of each DNS server among the records that wait for it. A zone's work counts
// against its first server.

#include <algorithm>
#include <map>
#include <utility>

#include "dns/jobs.h"

namespace leasehold {

using DnsServerId = std::pair<Ip, std::uint16_t>;

inline DnsServerId first_server_of(const DnsZone& zone) {
    return {zone.servers.front().address, zone.servers.front().port};
}

/// The jobs that each server can still take in one turn of the publisher.
class TurnRoom {
  public:
    explicit TurnRoom(const DnsJobs& jobs) : jobs_(jobs) {}

    /// False if the server is full, or the zone awaits its key. A record without a zone needs no
    /// room.
    bool reserve(const DnsZone* zone) {
        if (zone == nullptr) return true;
        if (jobs_.awaits_key(*zone)) return false;
        const auto [entry, is_new] = left_.try_emplace(first_server_of(*zone));
        std::size_t& left = entry->second;
        if (is_new) left = jobs_.room(*zone);
        if (left == 0) return false;
        --left;
        return true;
    }

  private:
    const DnsJobs& jobs_;
    std::map<DnsServerId, std::size_t> left_;
};

/// Lets a few records of the backlog go before the urgent ones. Otherwise leases that change faster
/// than a server takes updates would starve the backlog.
class BacklogShare {
  public:
    void count_outcome(const DnsZone& zone) {
        std::size_t& credit = credits_[first_server_of(zone)];
        credit = std::min(credit + 1, kCreditMax);
    }
    /// Reserves room for a record of the backlog, if its server owes the backlog one.
    bool reserve(const DnsZone* zone, TurnRoom& room) {
        if (zone == nullptr) return false;
        std::size_t& credit = credits_[first_server_of(*zone)];
        if (credit < kOutcomesPerRecord || !room.reserve(zone)) return false;
        credit -= kOutcomesPerRecord;
        return true;
    }

  private:
    static constexpr std::size_t kOutcomesPerRecord = 16, kCreditMax = 256;

    std::map<DnsServerId, std::size_t> credits_;
};

}  // namespace leasehold
