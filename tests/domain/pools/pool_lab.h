#pragma once
// Pools, owners and a view of them, for the tests of PoolView.

#include "domain/pools/pool_view.h"
#include "tests/domain/world.h"

namespace leasehold::pool_lab {

inline Bytes owner(std::uint32_t number) {
    return owner_key(LeaseKind::V4, 1, 0,
                     {ClientId::Kind::ClientIdentifier, to_bytes(Ip::v4(number).bytes())});
}

inline std::vector<Pool> pools(std::initializer_list<IpRange> ranges) {
    std::vector<Pool> result;
    for (const IpRange& each : ranges) result.push_back({each, 0, {}});
    return result;
}

inline Lease taken(const Ip& address, Duration left = seconds(600)) {
    Lease lease = ending_in(row("192.0.2.1", 9), left);
    lease.address = address;
    if (!address.is_v4()) lease.prefix_length = 128;
    return lease;
}

struct View : PoolView {
    View() { observe(kNow); }
    void hold(const Ip& address, const Bytes& who) {
        held_offers().hold(address, who, now() + seconds(10));
    }
    bool held_for_other(const Ip& address, const Bytes& who) const {
        return held_offers().held_for_other(address, who, now());
    }
    std::vector<Ip> all(const std::vector<Pool>& from, const Bytes& who = owner(1)) const {
        return probes(from, who, {.count = 1'000'000});
    }
};

}  // namespace leasehold::pool_lab
