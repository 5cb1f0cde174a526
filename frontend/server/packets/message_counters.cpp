#include "server/packets/message_counters.h"

#include <algorithm>
#include <span>

#include "codec/packet4.h"
#include "codec/packet6.h"

namespace leasehold {

namespace {

struct TypeRow {
    std::uint8_t type;
    Counter counter;

    constexpr TypeRow(MessageType4 its_type, Counter its_counter)
        : type(static_cast<std::uint8_t>(its_type)), counter(its_counter) {}
    constexpr TypeRow(MessageType6 its_type, Counter its_counter)
        : type(static_cast<std::uint8_t>(its_type)), counter(its_counter) {}
};

constexpr TypeRow kTypes4[] = {
    // tidy: table
    {MessageType4::Discover, Counter::DiscoverReceived},
    {MessageType4::Request, Counter::RequestReceived},
    {MessageType4::Decline, Counter::DeclineReceived},
    {MessageType4::Release, Counter::ReleaseReceived},
    {MessageType4::Inform, Counter::InformReceived},
    {MessageType4::LeaseQuery, Counter::LeaseQueryReceived},
    {MessageType4::LeaseUnknown, Counter::LeaseQueryUnknownSent},
    {MessageType4::LeaseUnassigned, Counter::LeaseQueryUnassignedSent},
    {MessageType4::LeaseActive, Counter::LeaseQueryActiveSent},
    {MessageType4::Offer, Counter::OfferSent},
    {MessageType4::Ack, Counter::AckSent},
    {MessageType4::Nak, Counter::NakSent},
};
constexpr TypeRow kTypes6[] = {
    // tidy: table
    {MessageType6::Solicit, Counter::DiscoverReceived},
    {MessageType6::Request, Counter::RequestReceived},
    {MessageType6::Confirm, Counter::ConfirmReceived},
    {MessageType6::Renew, Counter::RenewReceived},
    {MessageType6::Rebind, Counter::RebindReceived},
    {MessageType6::Decline, Counter::DeclineReceived},
    {MessageType6::Release, Counter::ReleaseReceived},
    {MessageType6::InformationRequest, Counter::InformReceived},
    {MessageType6::LeaseQuery, Counter::LeaseQueryReceived},
    {MessageType6::LeaseQueryReply, Counter::LeaseQueryActiveSent},
    {MessageType6::Advertise, Counter::OfferSent},
    {MessageType6::Reply, Counter::AckSent},
    {MessageType6::AddrRegInform, Counter::RegistrationReceived},
    {MessageType6::AddrRegReply, Counter::RegistrationSent},
};

bool counts_replies(Counter counter) {
    return counter >= Counter::OfferSent && counter <= Counter::LeaseQueryActiveSent;
}

std::optional<Counter> find(Family family, std::uint8_t type, bool is_reply) {
    const std::span<const TypeRow> rows = family == Family::V4 ? std::span<const TypeRow>(kTypes4)
                                                               : std::span<const TypeRow>(kTypes6);
    const auto found = std::ranges::find(rows, type, &TypeRow::type);
    if (found == rows.end() || counts_replies(found->counter) != is_reply) return std::nullopt;
    return counter_of(family, found->counter);
}

}  // namespace

Counter received_counter(Family family, std::uint8_t type) {
    return find(family, type, false).value_or(counter_of(family, Counter::UnknownReceived));
}

std::optional<Counter> sent_counter(Family family, std::uint8_t type) {
    return find(family, type, true);
}

}  // namespace leasehold
