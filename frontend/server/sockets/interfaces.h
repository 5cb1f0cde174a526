#pragma once
// Chooses the interfaces and addresses to serve (interfaces-config.interfaces) from the host's.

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

/// An interface with its usable or chosen addresses of one family, in the system's order.
struct Interface {
    std::string name;
    unsigned index = 0;
    bool up = false;
    bool loopback = false;
    bool ethernet = false;  ///< a raw socket can address its frames
    std::vector<Ip> addresses;
    std::vector<Ip> broadcasts;  ///< directed broadcasts, 192.0.2.255
    bool carrier = false;        ///< the link is connected (IFF_RUNNING)
    /// An IPv6 address is still being checked for duplicates (RFC 4862 §5.4): it will be there in a
    /// moment.
    bool settles = false;
    std::vector<Ip> tentative = {};  ///< the addresses that are being checked
    bool has_broadcast = false;      ///< the link can carry broadcasts
    Bytes hardware = {};
    bool operator==(const Interface&) const = default;
};

/// Whether the served interfaces can receive from clients.
struct Hearing {
    std::string deaf = {};  ///< those that cannot: "eth0 (removed), eth1 (down)"
    bool anywhere = true;   ///< at least one served interface is up, and has not lost its carrier
};

/// Lists every interface of this host by ascending index, even one without addresses of this
/// family. Omits addresses that the host cannot use (yet), temporary ones (RFC 8981), and
/// those that are about to expire, as a shared address always is.
Result<std::vector<Interface>> read_interfaces(Family family = Family::V4);
using ReadInterfaces = std::function<Result<std::vector<Interface>>()>;
/// Reads one interface, in constant time. Returns nullopt if it no longer exists.
Result<std::optional<Interface>> read_interface(Family family, unsigned index);

/// Points into the interfaces that it was made from.
using InterfacesByName = std::map<std::string_view, const Interface*>;
InterfacesByName by_name(std::span<const Interface> interfaces);

/// Applies the configuration's choices. "*" is every interface that is up and has or will have an
/// address, except loopback. "eth0" is all its addresses, and "eth0/192.0.2.1" only that one.
/// "eth0/2001:db8::1" also keeps the link-local addresses, on which DHCPv6 receives from the link.
/// A named interface may be down or have no address, and a named address may be tentative; these
/// cannot be opened yet. Fails for an unknown interface or address, and lists the existing ones.
/// A remembered interface that is missing counts as down.
Result<std::vector<Interface>> choose_interfaces(std::span<const Interface> all,
                                                 std::span<const InterfaceChoice> choices);
/// The same for a caller that chooses many times; `named` is by_name(all).
Result<std::vector<Interface>> choose_interfaces(std::span<const Interface> all,
                                                 const InterfacesByName& named,
                                                 std::span<const InterfaceChoice> choices);

/// True if the file itself names no interface.
bool starts_without_interfaces(const InterfacesConfig& config);

/// The interfaces for gossip if none is served: all that "*" chooses, or else loopback.
std::vector<Interface> gossip_interfaces(std::span<const Interface> all);

/// All their addresses, in this order.
std::vector<Ip> ips_of(std::span<const Interface> interfaces);

}  // namespace leasehold
