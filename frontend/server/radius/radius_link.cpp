#include "server/radius/radius_link.h"

#include <sys/socket.h>

#include <utility>
#include <vector>

#include "server/dns/transport.h"
#include "server/runtime/family_names.h"
#include "server/sockets/socket_address.h"
#include "threads/name_lookup.h"

namespace leasehold {
namespace {

Result<std::vector<Ip>> addresses_of_radius(const std::string& name,
                                            const std::optional<Ip>& source) {
    const auto found = look_up_server(name, seconds(3));
    if (!found) return fail("cannot look up its name: " + found.error().message);
    std::vector<Ip> usable;
    for (const std::string& text : *found) {
        const auto address = Ip::from_text(text);
        if (address && (!source || source->is_v4() == address->is_v4())) usable.push_back(*address);
    }
    if (usable.empty()) return fail("its name has no address in the family of 'bindaddr'");
    return usable;
}

}  // namespace

Result<void> RadiusLink::open(const RadiusServer& server, const std::optional<Ip>& source) {
    const auto addresses = addresses_of_radius(server.name, source);
    if (!addresses) return std::unexpected(addresses.error());
    const Ip peer = addresses->at(openings_++ % addresses->size());
    // A new socket would miss the answers that are on their way.
    if (is_open() && peer == peer_) return {};
    Descriptor made(
        socket(domain_of(family_of(peer)), SOCK_DGRAM | SOCK_NONBLOCK | SOCK_CLOEXEC, 0));
    if (made.number() < 0) return system_error("cannot open a socket");
    if (source) {
        const SocketAddress from(*source, 0);
        if (bind(made.number(), from.get(), from.size()) != 0) {
            return system_error("cannot send from the 'bindaddr' " + source->text());
        }
    }
    SocketAddress address(peer, server.port);
    socklen_t size = address.size();
    if (connect(made.number(), address.get(), size) != 0 ||
        getsockname(made.number(), address.get(), &size) != 0) {
        return system_error("cannot reach " + peer.text());
    }
    enlarge_receive_buffer(made);
    socket_ = std::move(made);
    peer_ = peer;
    own_address_ = ip_of(address.get()).value_or(Ip());
    return {};
}

Result<void> RadiusLink::send(ByteView request) const {
    // A datagram that finds no room is lost like any other, and is sent again.
    if (::send(descriptor(), request.data(), request.size(), 0) < 0 && !must_try_later()) {
        return system_error("cannot reach it");
    }
    return {};
}

Result<std::optional<Bytes>> RadiusLink::receive() const {
    std::array<std::uint8_t, kRadiusMessageSizeMax> buffer;  // NOLINT(*-member-init): recv fills it
    const ssize_t size = recv(descriptor(), buffer.data(), buffer.size(), 0);
    if (size >= 0) return Bytes(buffer.begin(), buffer.begin() + size);
    if (must_try_later()) return std::nullopt;
    return system_error("cannot reach it");
}

}  // namespace leasehold
