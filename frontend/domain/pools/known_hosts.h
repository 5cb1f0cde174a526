#pragma once
// The addresses of the cluster's frontends, and of the relays that were heard lately. No client
// gets one from a pool (clients/address_guard.h). Not thread-safe; all times are the database's.

#include <algorithm>
#include <map>
#include <vector>

#include "base/ip.h"
#include "base/time.h"

namespace leasehold {

class KnownHosts {
  public:
    /// Short, because anybody can claim to be a relay.
    static constexpr Duration kRelayKept = seconds(600);
    static constexpr std::size_t kRelaysMax = 65536;

    /// `addresses` ascend.
    void set_frontends(const std::vector<Ip>& addresses) {
        if (frontends_ != addresses) frontends_ = addresses;
    }
    void heard_relay(const Ip& address, DatabaseTime now) {
        // Real relays are heard again soon.
        if (relays_.size() >= kRelaysMax) relays_.clear();
        relays_[address] = now + kRelayKept;
    }
    bool contains(const Ip& address, DatabaseTime now) const {
        const auto relay = relays_.find(address);
        return (relay != relays_.end() && now < relay->second) ||
               std::ranges::binary_search(frontends_, address);
    }

  private:
    std::vector<Ip> frontends_;
    std::map<Ip, DatabaseTime> relays_;  ///< with the time at which each is forgotten
};

}  // namespace leasehold
