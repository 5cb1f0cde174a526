#include "events/kea/exchange_events.h"

#include <algorithm>
#include <ranges>
#include <utility>

#include "codec/option_defs6.h"
#include "codec/option_value.h"
#include "domain/v6/hardware_address6.h"

namespace leasehold {

std::size_t first_exchange_size(std::span<const LeaseEvent> events) {
    // An exchange expires at most one lease for each that it claims.
    constexpr std::size_t kGapMax = 64;
    if (events.empty() || events.front().cause == nullptr) return events.empty() ? 0 : 1;
    std::size_t size = 1;
    for (std::size_t i = 1; i < events.size() && i - size < kGapMax; ++i) {
        if (events[i].cause == nullptr) continue;
        if (events[i].write_id != events.front().write_id) break;
        size = i + 1;
    }
    return size;
}

const EventCause* cause_of_exchange(std::span<const LeaseEvent> exchange) {
    return exchange.empty() ? nullptr : exchange.front().cause.get();
}

bool is_given_again(const LeaseEvent& ended, std::span<const LeaseEvent> exchange) {
    return std::ranges::any_of(exchange, [&](const LeaseEvent& other) {
        return (other.kind == LeaseEventKind::Assigned || other.kind == LeaseEventKind::Renewed) &&
               other.lease.address == ended.lease.address &&
               other.lease.prefix_length == ended.lease.prefix_length;
    });
}

DecodedMessage DecodedMessage::of(Family family, ByteView wire) {
    DecodedMessage message;
    if (family == Family::V4) {
        if (auto packet = decode4(wire)) message.v4 = std::move(*packet);
    } else if (auto packet = decode6(wire)) {
        message.v6 = std::move(*packet);
    }
    return message;
}

bool DecodedMessage::is(MessageType4 type) const {
    return v4 && v4->options.u8(option4::kMessageType) == static_cast<std::uint8_t>(type);
}

std::optional<Bytes> DecodedMessage::relay_option(std::uint16_t code) const {
    if (const Bytes* all = v4 ? v4->options.find(option4::kRelayAgentInformation) : nullptr) {
        for (SubOption& sub_option : sub_options(*all)) {
            if (sub_option.code == code) return std::move(sub_option.data);
        }
    }
    if (!v6) return std::nullopt;
    for (const auto& relay : std::views::reverse(v6->relays)) {
        if (const Bytes* data = relay.options.find(code)) return *data;
    }
    return std::nullopt;
}

HardwareOrigin hardware_origin(const Lease& lease, const DecodedMessage& query,
                               const Arrival& arrival, const Config& config) {
    HardwareOrigin origin;
    if (query.v4 && equal(query.v4->hwaddr(), lease.hwaddr)) {
        origin.type = query.v4->htype;
    } else if (lease.owner.size() > kOwnerKeyHeader &&
               lease.owner[kOwnerKeyHeader - 1] ==
                   static_cast<std::uint8_t>(ClientId::Kind::HardwareAddress)) {
        origin.type = lease.owner[kOwnerKeyHeader];
    }
    if (!query.v6) return origin;
    const auto source = std::ranges::find_if(config.mac_sources, [&](MacSource each) {
        return hwaddr_from(each, *query.v6, arrival) == lease.hwaddr;
    });
    if (source == config.mac_sources.end()) return origin;
    origin.source = *source;
    if (*source == MacSource::Relay) {
        const Bytes option = query.relay_option(option6::kClientLinkLayerAddress).value_or(Bytes());
        origin.type = Reader(option).u16();
    } else if (*source == MacSource::Duid) {
        Reader duid(lease.client_id);
        duid.skip(2);  // its type
        origin.type = duid.u16();
    }
    return origin;
}

}  // namespace leasehold
