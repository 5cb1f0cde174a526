#pragma once
// A model of what one revision configures. Writers turn it into objects, and the oracle compares
// replies with it, so the oracle does not depend on the product's merging or loading.

#include <array>
#include <cstdint>
#include <string>

#include "config/objects/object.h"
#include "language.h"

namespace leasehold::sim {

/// This subnet contains the clients' relay, and always exists. The other two have a lower and a
/// higher id, because the lowest id of a shared network is part of its leases' owner keys.
inline constexpr std::uint32_t kHomeSubnet = 2, kPlannedSubnets = 3;
/// Pools have a size from 0 to this one, which has room for all clients.
inline constexpr unsigned kLargestPool = 2;
/// The only server tag that has objects of its own.
inline constexpr char kOwnTag[] = "west";

/// The codes of two text options that every reply carries: a global one, and one of its subnet.
/// Their values are marks: the number of the edit that last wrote the option.
std::uint16_t global_mark_code(Family family);
std::uint16_t subnet_mark_code(Family family);

struct SubnetPlan {
    bool exists = true, in_network = true;
    unsigned pool_size = 0;
    std::uint64_t mark = 0;
};

enum class Mistake : std::uint8_t { None, PoolOutsideSubnet, FileOnlySetting, BadOptionOfTag };

struct FamilyPlan {
    Family family = Family::V4;
    unsigned first_host = 0;  ///< the number of the first client that may have a reservation
    std::array<SubnetPlan, kPlannedSubnets> subnets = {};
    bool has_network = true;
    std::uint32_t lifetime = 36;  ///< seconds
    std::uint8_t delegated_length = 60;
    /// For two clients, the offset of a reserved address in the home subnet; 0: there is none.
    std::array<unsigned, 2> reserved = {};
    std::uint64_t mark = 0;
    std::uint64_t tag_mark = 0;  ///< replaces `mark` for kOwnTag; 0: the tag has no option
    Mistake mistake = Mistake::None;

    const SubnetPlan& subnet(std::uint32_t id) const { return subnets.at(id - 1); }
    std::uint32_t renew_after() const { return lifetime / 3; }
    /// True if the product must refuse this configuration.
    bool is_wrong() const;
    /// True if a relayed message can get a lease of this subnet.
    bool is_on_link(std::uint32_t id) const;
    /// True if a subnet on the link has the largest pools.
    bool has_room() const;
    /// True if a reply may give this lease. A renewal by unicast is not relayed.
    bool may_give(ByteView hwaddr, const Leased& lease, bool relayed) const;
    /// True if a client that holds this lease must be allowed to keep it.
    bool must_keep(ByteView hwaddr, const Leased& lease, bool relayed) const;
    /// The client's reserved address, if it has one.
    std::optional<Ip> reserved_for(ByteView hwaddr) const;
};

struct SitePlan {
    FamilyPlan v4, v6;

    const FamilyPlan& of(Family family) const { return family == Family::V4 ? v4 : v6; }
    FamilyPlan& of(Family family) { return family == Family::V4 ? v4 : v6; }
    bool is_wrong() const { return v4.is_wrong() || v6.is_wrong(); }
};

/// The id of the subnet that this address or prefix belongs to, whether it exists or not; or 0.
std::uint32_t planned_subnet_of(const Leased& lease);
ConfigObjects planned_objects(const SitePlan& plan);
/// A frontend's file. An empty tag means none.
std::string following_file(const std::string& tag, unsigned fetch_wait_s);

}  // namespace leasehold::sim
