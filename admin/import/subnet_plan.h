#pragma once
// What a tool needs to know of a configuration: which subnets there are, their pools, how long a
// lease can last, and who counts as whom. Reads Leasehold's configurations and Kea's of any
// release, DHCPv4 or DHCPv6, whatever else stands in them.

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "base/ip.h"
#include "config/document/tree.h"
#include "config/load.h"
#include "domain/lease.h"

namespace leasehold {

struct PlannedPrefixPool {
    Prefix prefix;
    std::uint8_t delegated_length = 0;
    bool operator==(const PlannedPrefixPool&) const = default;
};

struct PlannedSubnet {
    LeaseKind kind = LeaseKind::V4;  ///< V4, or Na for any subnet of DHCPv6
    std::uint32_t id = 0;
    Prefix prefix;
    std::vector<IpRange> pools;  ///< of addresses
    /// Where prefixes are delegated from; no part of `prefix`.
    std::vector<PlannedPrefixPool> delegated;
    /// The longest that a lease of it can be given for, client classes included.
    std::uint32_t lifetime_max = 7200;
    bool match_client_id = true;
    /// The lowest id of its shared network, by which owner keys name all of its subnets.
    std::optional<std::uint32_t> network_id = {};
    bool operator==(const PlannedSubnet&) const = default;
};

class SubnetPlan {
  public:
    SubnetPlan() = default;
    explicit SubnetPlan(std::vector<PlannedSubnet> subnets, std::vector<Prefix> reserved = {});

    const std::vector<PlannedSubnet>& subnets() const { return subnets_; }
    /// The addresses and prefixes that the file reserves for hosts.
    const std::vector<Prefix>& reserved() const { return reserved_; }
    /// nullptr: no such subnet.
    const PlannedSubnet* by_id(LeaseKind kind, std::uint32_t id) const;
    /// The subnet that an address, or a delegated prefix, belongs to; nullptr: none.
    const PlannedSubnet* of(LeaseKind kind, const Ip& address) const;

  private:
    /// Of two prefixes one holds the other, or they share nothing.
    struct Network {
        Prefix prefix;
        std::size_t subnet = 0;
        std::size_t outer = kNone;  ///< the narrowest that holds this one
    };
    using Networks = std::vector<Network>;  ///< by first address, the wider one first
    static constexpr std::size_t kNone = SIZE_MAX;

    static void nest(Networks& networks);
    const PlannedSubnet* narrowest(const Networks& networks, const Ip& address) const;

    std::vector<PlannedSubnet> subnets_;
    std::vector<Prefix> reserved_;
    std::map<std::pair<bool, std::uint32_t>, std::size_t> by_id_;  ///< first: is it of IPv4?
    Networks networks_, delegated_;
};

/// Fails if the text is no configuration, or a subnet lacks what is needed here. Messages call it
/// `file`.
Result<SubnetPlan> parse_subnet_plan(std::string_view text, const std::string& file,
                                     const ReadFile& read_file);
/// The two steps of parse_subnet_plan().
Result<ConfigTree> parse_plan_tree(std::string_view text, const std::string& file,
                                   const ReadFile& read_file);
Result<SubnetPlan> subnet_plan_of(const ConfigTree& tree);

/// Who the owner of a lease is, by the subnet's rules (RFC 2131 §4.2): its client identifier, or
/// its hardware address with its type. Empty: nobody that the lease names.
Bytes owner_of(const Lease& lease, std::uint8_t hardware_type, const PlannedSubnet& subnet);
/// The same for a lease of a Kea, which tells no type of hardware: Ethernet is taken. A subnet that
/// the plan does not have matches client identifiers. A declined address belongs to nobody (RFC
/// 2131 §4.3.3), whoever declined it.
Bytes owner_of(const Lease& lease, const SubnetPlan& plan);

}  // namespace leasehold
