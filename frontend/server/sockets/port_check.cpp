#include "server/sockets/port_check.h"

#include <algorithm>
#include <cstring>
#include <fstream>
#include <set>
#include <sstream>

#include "server/runtime/family_names.h"
#include "server/sockets/socket_address.h"
#include "server/sockets/udp_socket.h"

namespace leasehold {

namespace {

/// The addresses that UDP sockets of this host are bound to at this port (proc_net(5)).
///
///   line = number ":" address ":" port …    in hexadecimal; the address as words in host order
std::set<Ip> bound_addresses(Family family, std::uint16_t port) {
    std::set<Ip> bound;
    std::ifstream table(family == Family::V4 ? "/proc/self/net/udp" : "/proc/self/net/udp6");
    for (std::string line; std::getline(table, line);) {
        std::string number, local;
        std::istringstream(line) >> number >> local;
        std::erase(local, ':');
        const Bytes octets = from_hex(local).value_or(Bytes{});
        Reader reader(octets);
        Bytes address(family == Family::V4 ? 4 : 16);
        for (std::size_t at = 0; at < address.size(); at += 4) {
            const std::uint32_t word = reader.u32();
            std::memcpy(&address[at], &word, sizeof word);
        }
        if (reader.u16() == port && reader.ok()) bound.insert(Ip::from_bytes(address).value());
    }
    return bound;
}

/// Whether another server is bound to an address of this interface, but to none that this frontend
/// wants. Then the conflict is only with that server's link socket, and both may have one.
bool serves_another_address(const Interface& interface, std::uint16_t port,
                            const std::function<bool(const Ip&)>& is_ours) {
    if (std::ranges::all_of(interface.addresses, is_link_local)) return false;
    const Family family = family_of(interface.addresses.front());
    const auto whole = read_interface(family, interface.index);
    if (!whole || !*whole || (*whole)->addresses == interface.addresses) return false;
    const std::set<Ip> bound = bound_addresses(family, port);
    const auto is_taken = [&](const Ip& address) {
        return !is_link_local(address) && bound.contains(address) && !is_ours(address);
    };
    return std::ranges::none_of(interface.addresses, is_taken) &&
           std::ranges::any_of((*whole)->addresses, is_taken);
}

}  // namespace

Result<void> check_port_is_free(const Interface& interface, std::uint16_t port,
                                const std::function<bool(const Ip&)>& is_ours) {
    Interface untried = interface;
    std::erase_if(untried.addresses, is_ours);
    const auto alone = UdpSocket::check_alone(untried, port);
    return alone || serves_another_address(interface, port, is_ours) ? Result<void>() : alone;
}

}  // namespace leasehold
