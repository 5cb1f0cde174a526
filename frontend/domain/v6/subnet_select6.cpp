#include "domain/v6/subnet_select6.h"

#include <algorithm>

#include "base/text.h"
#include "codec/option_defs6.h"
#include "domain/clients/classify.h"

namespace leasehold {
namespace {

/// Each link has the same ones.
bool is_link_local(const Ip& address) {
    static const Prefix kLinkLocal{*Ip::from_text("fe80::"), 10};
    return kLinkLocal.contains(address);
}

}  // namespace

const Subnet* select_subnet6(const Packet6& packet, const Arrival& arrival, const Config& config,
                             const ClassSet& classes, const Config::SubnetTest& fits) {
    const auto is_open = [&](const Subnet& subnet) {
        return (!fits || fits(subnet)) && lets_in(subnet, classes);
    };
    const auto first = [&](ByteView name, const auto& has_name) {
        return config.first_subnet_named(
            name, [&](const Subnet& subnet) { return has_name(subnet) && is_open(subnet); });
    };
    const auto holding = [&](const Ip& address) {
        return config.first_subnet_holding(address, is_open);
    };
    const auto on_interface = [&]() -> const Subnet* {
        if (arrival.interface.empty()) return nullptr;
        return first(as_bytes(arrival.interface),
                     [&](const Subnet& subnet) { return subnet.interface == arrival.interface; });
    };
    // The relay next to the client that says so counts: those that do not know the client's link
    // may leave its address out (RFC 9915 §19.1.1). A relay that names its interface means the
    // client's link, whatever address it has there (Kea); a switch may name a port, which no subnet
    // has.
    for (std::size_t at = packet.relays.size(); at-- > 0;) {
        const Bytes* id = packet.relays[at].options.find(option6::kInterfaceId);
        if (id == nullptr || id->empty()) continue;
        const Subnet* named =
            first(*id, [&](const Subnet& subnet) { return subnet.interface_id == *id; });
        if (named != nullptr) return named;
    }
    for (std::size_t i = packet.relays.size(); i-- > 0;) {
        const Ip& link = packet.relays[i].link;
        if (link.is_unspecified()) continue;
        const Subnet* behind = first(link.bytes(), [&](const Subnet& subnet) {
            return std::ranges::find(subnet.relay_addresses, link) != subnet.relay_addresses.end();
        });
        if (behind != nullptr) return behind;
        if (!is_link_local(link)) return holding(link);
    }
    // RFC 9915 §18.3: the client is on the link that the message was heard on.
    if (const Subnet* subnet = on_interface()) return subnet;
    return holding(arrival.interface_address);
}

std::string link_text6(const Packet6& packet, const Arrival& arrival) {
    constexpr std::size_t kIdShownMax = 64;
    std::string link, port;
    // The relay next to the client is the last, and counts most.
    for (const Relay6& relay : packet.relays) {
        if (!relay.link.is_unspecified() && !is_link_local(relay.link)) {
            link = "the link address " + relay.link.text();
        }
        if (const Bytes* sent = relay.options.find(option6::kInterfaceId); sent && !sent->empty()) {
            const std::string shown = to_string(*sent).substr(0, kIdShownMax);
            port = " or the interface-id '" + printable(shown) + "'";
        }
    }
    if (!link.empty()) return link + port;
    const Ip& own = arrival.interface_address;
    return "the interface " + arrival.interface +
           (own.is_unspecified() ? "" : " or its address " + own.text()) + port;
}

}  // namespace leasehold
