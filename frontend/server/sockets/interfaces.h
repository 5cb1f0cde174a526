#pragma once
// Which interfaces are served, by which of their addresses (interfaces-config.interfaces), out of
// what the system has.

#include <functional>
#include <map>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "base/ip.h"
#include "base/result.h"
#include "codec/family.h"
#include "domain/config.h"

namespace leasehold {

/// An interface, and those of its addresses that matter, all of one family, in the system's order.
struct Interface {
    std::string name;
    unsigned index = 0;
    bool up = false;
    bool loopback = false;
    bool ethernet = false;  ///< a raw socket can address its frames
    std::vector<Ip> addresses;
    std::vector<Ip> broadcasts;  ///< directed broadcasts, 192.0.2.255
    bool carrier = false;        ///< somebody is at the other end of its cable
    /// An IPv6 address is still being checked for duplicates (RFC 4862 §5.4): it will be there in a
    /// moment.
    bool settles = false;
    std::vector<Ip> tentative = {};  ///< the addresses that are being checked
    bool has_broadcast = false;      ///< the link can carry broadcasts
    bool operator==(const Interface&) const = default;
};

/// Where a frontend hears clients.
struct Hearing {
    std::string deaf = {};  ///< where it does not: "eth0 (removed), eth1 (down)"; empty: nowhere
    bool anywhere = true;   ///< an interface that is served is up
};

/// Every interface of this host, ascending by index, with or without addresses of this family.
/// Those that the host cannot use (yet), or gives up by itself (RFC 8981), do not count.
Result<std::vector<Interface>> read_interfaces(Family family = Family::V4);
using ReadInterfaces = std::function<Result<std::vector<Interface>>()>;
/// The same for one interface, in a time that does not grow with their number. Nothing: it is gone.
Result<std::optional<Interface>> read_interface(Family family, unsigned index);

/// Points into the interfaces that it was made from.
using InterfacesByName = std::map<std::string_view, const Interface*>;
InterfacesByName by_name(std::span<const Interface> interfaces);

/// Those that the configuration chooses: "*" is every interface that is up and has an address, or
/// will have one, except loopback, which must be named; "eth0" all its addresses; "eth0/192.0.2.1"
/// that one, and "eth0/2001:db8::1" that one beside the link-local ones, by which DHCPv6 hears its
/// link. An interface that is named may be down or without address, and an address that is named
/// may be tentative: they cannot be opened yet. Error: an interface or address that is not there
/// (says what there is).
Result<std::vector<Interface>> choose_interfaces(std::span<const Interface> all,
                                                 std::span<const InterfaceChoice> choices);
/// The same for a caller that chooses many times; `named` is by_name(all).
Result<std::vector<Interface>> choose_interfaces(std::span<const Interface> all,
                                                 const InterfacesByName& named,
                                                 std::span<const InterfaceChoice> choices);

/// By which a frontend that serves none gossips: all that "*" chooses, or else loopback.
std::vector<Interface> gossip_interfaces(std::span<const Interface> all);

/// All their addresses, in this order.
std::vector<Ip> ips_of(std::span<const Interface> interfaces);

}  // namespace leasehold
