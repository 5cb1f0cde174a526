#pragma once
// The settings that decide which clients reach a subnet and its pools, as plain values. Leases
// record neither classes nor relays, so a review can only tell that a change may shut clients out.

#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "base/ip.h"
#include "config/document/tree.h"

namespace leasehold {

struct ClassGuard {
    std::optional<IpRange> pool;  ///< nullopt: the whole subnet
    /// A client must be in one of these. Each has its tests, so a new test makes it another class.
    std::set<std::string> classes;
    bool operator==(const ClassGuard&) const = default;
};

/// The reservations that count in a subnet.
struct CountedHosts {
    bool own = true, global = false;
    /// The types of identifiers, such as "duid". nullopt: all.
    std::optional<std::set<std::string, std::less<>>> types = {};
    bool operator==(const CountedHosts&) const = default;

    /// `identifier` is HostIdentifier::text().
    bool has(std::string_view identifier, bool is_global) const;
};

struct SubnetAdmission {
    std::vector<ClassGuard> guards = {};
    /// The relays and interfaces that select the subnet: its own, and its shared network's.
    std::set<std::string> selectors = {}, network_selectors = {};
    bool is_in_network = false;
    CountedHosts hosts = {};
    bool operator==(const SubnetAdmission&) const = default;
};

/// The entries of client-classes.
using ClassNodes = std::map<std::string, const ConfigNode*, std::less<>>;

/// The global settings that read_admission() asks for.
inline constexpr std::string_view kAdmissionGlobals[] = {"host-reservation-identifiers",
                                                         "reservation-mode", "reservations-global",
                                                         "reservations-in-subnet"};
/// The value of such a setting. nullptr: it is not set.
using FindGlobal = std::function<const ConfigNode*(std::string_view key)>;

/// `network` is nullptr outside a shared network. Skips invalid values, which the loader reports.
SubnetAdmission read_admission(const ConfigNode& subnet, const ConfigNode* network,
                               const ClassNodes& classes, const FindGlobal& global);
/// The tests that put a client into the class DROP. Empty if it has none.
std::string drop_tests(const ClassNodes& classes);

/// True if a relay or an interface that selected the subnet no longer does.
bool loses_selector(const SubnetAdmission& before, const SubnetAdmission& after);
/// True if a client that passed the old guards of this address may fail a new one. Without an
/// address, only the guards of the whole subnet count.
bool has_stricter_guard(const SubnetAdmission& before, const SubnetAdmission& after,
                        const std::optional<Ip>& address);

}  // namespace leasehold
