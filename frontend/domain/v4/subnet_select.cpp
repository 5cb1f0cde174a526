#include "domain/v4/subnet_select.h"

#include <algorithm>

#include "codec/option_value.h"
#include "domain/clients/classify.h"
#include "domain/lease_reuse.h"

namespace leasehold {
namespace {

/// The subnets that the client's classes let it into; of several that would do the first counts.
class OpenSubnets {
  public:
    OpenSubnets(const Config& config, const ClassSet& classes, const Config::SubnetTest& fits)
        : config_(config), classes_(classes), fits_(fits) {}

    const Subnet* holding(const Ip& address) const {
        return config_.first_subnet_holding(address, [&](const Subnet& s) { return is_open(s); });
    }
    /// Of those that hold a client's address the one that gives it, if any does.
    const Subnet* giving(const Ip& address) const {
        const Subnet* found = config_.first_subnet_holding(
            address, [&](const Subnet& s) { return s.gives(address) && is_open(s); });
        return found != nullptr ? found : holding(address);
    }
    const Subnet* behind_relay(const Ip& giaddr) const {
        return config_.first_subnet_named(giaddr.bytes(), [&](const Subnet& s) {
            return std::ranges::count(s.relay_addresses, giaddr) > 0 && is_open(s);
        });
    }
    const Subnet* on_interface(const std::string& interface) const {
        if (interface.empty()) return nullptr;
        return config_.first_subnet_named(as_bytes(interface), [&](const Subnet& s) {
            return s.interface == interface && is_open(s);
        });
    }

  private:
    bool is_open(const Subnet& subnet) const {
        return (!fits_ || fits_(subnet)) && lets_in(subnet, classes_);
    }

    const Config& config_;
    const ClassSet& classes_;
    const Config::SubnetTest& fits_;
};

/// 0.0.0.0 names nothing.
std::optional<Ip> named(const Ip& address) {
    return address.is_unspecified() ? std::nullopt : std::optional(address);
}

std::optional<Ip> link_selection(const Packet4& packet) {
    const Bytes* relay_information = packet.options.find(option4::kRelayAgentInformation);
    if (relay_information == nullptr) return std::nullopt;
    for (const SubOption& sub_option : sub_options(*relay_information)) {
        if (sub_option.code != option4::kLinkSelection || sub_option.data.size() != 4) continue;
        return named(*Ip::from_bytes(sub_option.data));
    }
    return std::nullopt;
}

/// Sent to an address of ours, not broadcast: the sender has an address and may be far away.
bool is_unicast(const Arrival& arrival) {
    return !arrival.destination.is_unspecified() && !arrival.destination.is_broadcast();
}

}  // namespace

const Subnet* select_subnet4(const Packet4& packet, const Arrival& arrival, const Config& config,
                             const ClassSet& classes, const Config::SubnetTest& fits) {
    const OpenSubnets open(config, classes, fits);
    // RFC 3527 §3: the link named by the relay is the client's, whatever giaddr says.
    const bool by_link = !config.compatibility.ignore_link_selection;
    if (const auto link = link_selection(packet); link && by_link) return open.holding(*link);
    // RFC 3011 §2: "the server MUST allocate the address on the subnet specified".
    if (const auto wished = named(packet.options.ip4(option4::kSubnetSelection).value_or(Ip()))) {
        return open.holding(*wished);
    }
    // RFC 2131 §4.3.1: giaddr names the client's network.
    if (!packet.giaddr.is_unspecified()) {
        const Subnet* subnet = open.behind_relay(packet.giaddr);
        return subnet != nullptr ? subnet : open.holding(packet.giaddr);
    }
    // A unicast may come through routers from any network; its sender's address tells which. A
    // broadcast was heard on the client's own link: there ciaddr may be a memory of another one.
    if (is_unicast(arrival)) {
        if (!packet.ciaddr.is_unspecified()) return open.giving(packet.ciaddr);
        if (!arrival.source.is_unspecified()) return open.holding(arrival.source);
    }
    // RFC 2131 §4.3.1: without a relay the client is on the network of the receiving interface.
    if (const Subnet* subnet = open.on_interface(arrival.interface)) return subnet;
    return arrival.interface_address.is_unspecified() ? nullptr
                                                      : open.holding(arrival.interface_address);
}

std::string link_text4(const Packet4& packet, const Arrival& arrival, const Config& config) {
    const auto link = link_selection(packet);
    if (link && !config.compatibility.ignore_link_selection) {
        return "the link address " + link->text() + " in option 82";
    }
    const Ip wish = packet.options.ip4(option4::kSubnetSelection).value_or(Ip());
    if (named(wish)) return "the link address " + wish.text() + " in option 118";
    if (named(packet.giaddr)) return "the relay address " + packet.giaddr.text();
    const Ip& sender = named(packet.ciaddr) ? packet.ciaddr : arrival.source;
    if (is_unicast(arrival) && named(sender)) return "the client's address " + sender.text();
    const Ip& own = arrival.interface_address;
    return "the interface " + arrival.interface +
           (named(own) ? " or its address " + own.text() : "");
}

bool is_selected_by_ciaddr(const Request4& request) {
    const Packet4& packet = request.packet;
    return packet.giaddr.is_unspecified() && !packet.ciaddr.is_unspecified() &&
           is_unicast(request.arrival) && !packet.options.contains(option4::kSubnetSelection);
}

const Subnet* subnet_of_renewed_lease(const Request4& request, const Facts& facts) {
    if (request.type != MessageType4::Request || request.subnet == nullptr ||
        request.leased_in != nullptr) {
        return nullptr;
    }
    const Lease* row = facts.at(request.packet.ciaddr);
    if (row == nullptr || row->subnet_id == request.subnet->id || !is_live(*row, facts) ||
        !is_selected_by_ciaddr(request)) {
        return nullptr;
    }
    const Subnet* leased = request.config->subnet(row->subnet_id);
    if (leased == nullptr || !lets_in(*leased, request.classes)) return nullptr;
    // The subnets of a shared network are all asked anyway.
    if (leased->network && leased->network == request.subnet->network) return nullptr;
    const bool has_address =
        leased->prefix == request.subnet->prefix || leased->gives(row->address);
    return has_address ? leased : nullptr;
}

}  // namespace leasehold
