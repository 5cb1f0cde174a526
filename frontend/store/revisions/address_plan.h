#pragma once
// The addresses that a configuration gives to clients, before and after a change. These are values
// that own their data, so another thread can compare them with the leases (lease_impact.h).

#include <cstdint>
#include <functional>
#include <map>
#include <set>
#include <span>
#include <string>
#include <vector>

#include "base/ip.h"
#include "config/document/tree.h"
#include "config/objects/object.h"
#include "domain/configs.h"
#include "store/revisions/admission.h"
#include "store/revisions/config_store.h"

namespace leasehold {

struct Reservation;
struct Subnet;

struct DelegatedRange {
    IpRange range;
    std::uint8_t length = 0;  ///< of each prefix
    bool operator==(const DelegatedRange&) const = default;
};

struct SubnetSpace {
    Prefix prefix;
    std::vector<IpRange> pools = {};  ///< ascending
    std::vector<DelegatedRange> delegated = {};
    SubnetAdmission admission = {};
    bool operator==(const SubnetSpace&) const = default;
};

struct ReservedSpace {
    Prefix space;
    std::string identifier;  ///< "hw-address=02:00:00:00:00:01"
    bool is_global = false;
    bool operator==(const ReservedSpace&) const = default;
};

struct AddressPlan {
    std::map<std::uint32_t, SubnetSpace> subnets;  ///< by id
    std::multimap<Ip, ReservedSpace> reserved;     ///< by first address
    std::string drop_tests = {};                   ///< see drop_tests()

    void add_subnet(const Subnet& subnet);
    /// Skips invalid values, which the loader reports.
    void add_reservation(const ObjectKey& key, const ConfigNode& body);
    void add_reservation(const Reservation& host);
    /// nullptr: there is no such subnet.
    const SubnetSpace* subnet(std::uint32_t id) const;
};

/// The addresses of a reservation as prefixes of full length, and its delegated prefixes.
std::vector<Prefix> reserved_spaces(const Reservation& host);

/// Finds the subnet that has an address in its prefix, or a prefix in one of its pools.
class SubnetsByAddress {
  public:
    explicit SubnetsByAddress(const AddressPlan& plan);

    struct OwnedPool {
        DelegatedRange pool;
        std::uint32_t subnet_id = 0;
    };
    /// nullptr: no pool of prefixes has the address.
    const OwnedPool* delegating(const Ip& address) const;
    /// The id of the narrowest subnet that passes the test, or 0.
    std::uint32_t holding(const Ip& address, bool is_delegated,
                          const std::function<bool(std::uint32_t id)>& test = {}) const;

  private:
    /// By length, and then by first address.
    std::map<std::uint8_t, std::multimap<Ip, std::uint32_t>, std::greater<>> prefixes_;
    std::map<Ip, OwnedPool> pools_;  ///< by last address
};

/// Both plans may lack the reservations that have no bearing on the change.
struct AddressChange {
    Family family = Family::V4;
    AddressPlan before = {}, after = {};
    /// The earlier configuration is unknown, so every lease that `after` does not renew counts.
    bool lacks_before = false;

    /// The ids of the subnets in which other reservations count than before.
    std::set<std::uint32_t> subnets_with_other_hosts() const;
};

/// One for each family whose subnets, reservations or class DROP differ.
using AddressChanges = std::vector<AddressChange>;

/// True if one of the frontends follows the database for this family, with a tag of the object.
bool is_read_by_any(std::span<const ConfigUse> frontends, Family family,
                    const ConfigObject& object);

/// `file` has the objects of a frontend's file, which the stored ones replace as in merge().
/// An object counts as deleted if it loses the last of the tags that the `frontends` have.
AddressChanges address_changes(const ConfigObjects& file, const ConfigObjects& before,
                               const ConfigObjects& after,
                               std::span<const ConfigUse> frontends = {});
/// The same for two loaded configurations.
AddressChanges address_changes(const Configs& before, const Configs& after);
/// The change to these objects from an unknown configuration.
AddressChange change_to(const ConfigObjects& file, const ConfigObjects& stored, Family family);

}  // namespace leasehold
