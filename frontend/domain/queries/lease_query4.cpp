// What is DHCPv4's of lease queries: RFC 4388, and in bulk RFC 6926.

#include <algorithm>
#include <limits>

#include "codec/lease_query4.h"
#include "codec/option_value.h"
#include "domain/lease_marks.h"
#include "domain/queries/lease_query_rules.h"
#include "domain/renewal_delays.h"
#include "domain/v4/stashed_information.h"

namespace leasehold {
namespace {

using By = LeaseSearch::By;

const Packet4& question4(const LeaseQuery& query) { return std::get<Packet4>(query.packet); }

/// `first`: RFC 6926 §8.3, only the first of the answers names the server.
Packet4 answer(const LeaseQuery& query, MessageType4 type, bool first) {
    Packet4 reply;
    reply.op = kBootReply;
    reply.htype = reply.hlen = 0;
    reply.xid = question4(query).xid;
    reply.giaddr = question4(query).giaddr;
    reply.options.set_u8(option4::kMessageType, static_cast<std::uint8_t>(type));
    if (first) reply.options.set(option4::kServerIdentifier, query.server_identifier);
    return reply;
}

QueryAnswer packed(const LeaseQuery& query, const Packet4& reply) {
    constexpr std::size_t kOverTcp = std::numeric_limits<std::uint16_t>::max();
    return {reply.options.u8(option4::kMessageType).value_or(std::uint8_t{0}),
            encode(reply, query.bulk ? kOverTcp : Reply4().size_max)};
}

/// RFC 6926 §8.2: every query ends with it; it has a status only if something went wrong.
QueryAnswer done(const LeaseQuery& query, bool first, StatusCode4 status, std::string_view why) {
    Packet4 reply = answer(query, MessageType4::LeaseQueryDone, first);
    if (status != StatusCode4::Success) write_status(status, why, reply.options);
    return packed(query, reply);
}

/// Each of these alone is a query. ciaddr is none in bulk.
std::vector<LeaseSearch> named_in(const Packet4& asked, bool bulk) {
    std::vector<LeaseSearch> named;
    const auto add = [&](By by, const Bytes& value) {
        if (!value.empty()) named.push_back({by, value, {}, {}});
    };
    if (!bulk && !asked.ciaddr.is_unspecified())
        named.push_back({By::Address, {}, {asked.ciaddr}, {}});
    const auto is_set = [](std::uint8_t octet) { return octet != 0; };
    if (std::ranges::any_of(asked.hwaddr(), is_set)) add(By::HwAddress, to_bytes(asked.hwaddr()));
    if (const Bytes* id = asked.options.find(option4::kClientIdentifier)) add(By::ClientId, *id);
    const Bytes* relay = bulk ? asked.options.find(option4::kRelayAgentInformation) : nullptr;
    if (relay == nullptr) return named;
    for (const SubOption& said : sub_options(*relay)) {
        if (said.code == option4::kRemoteId) add(By::RemoteId, said.data);
        if (said.code == option4::kRelayId) add(By::RelayId, said.data);
    }
    return named;
}

/// RFC 6926 §8.2: what is wrong with a query in bulk; nothing: it has been read.
std::optional<std::pair<StatusCode4, std::string_view>> read_bulk(LeaseQuery& query) {
    const Packet4& asked = question4(query);
    for (const Ip* ip : {&asked.ciaddr, &asked.yiaddr, &asked.siaddr}) {
        if (!ip->is_unspecified()) {
            return std::pair(StatusCode4::MalformedQuery, "ciaddr, yiaddr and siaddr must be 0");
        }
    }
    if (asked.options.contains(option4::kVirtualSubnet)) {
        return std::pair(StatusCode4::NotAllowed, "there are no virtual subnets here");
    }
    for (const auto& [code, into] : {std::pair(option4::kQueryStartTime, &query.changed_from),
                                     std::pair(option4::kQueryEndTime, &query.changed_to)}) {
        if (!asked.options.contains(code)) continue;
        const auto time = asked.options.u32(code);
        if (!time) return std::pair(StatusCode4::MalformedQuery, "a time has 4 bytes");
        *into = DatabaseTime{} + seconds(*time);
    }
    // A second holds whatever happened in it.
    query.changed_to = query.changed_to + (seconds(1) - Duration{1});
    std::vector<LeaseSearch> named = named_in(asked, true);
    const int said = (asked.hlen > 0) + asked.options.contains(option4::kClientIdentifier) +
                     asked.options.contains(option4::kRelayAgentInformation);
    if (named.size() < static_cast<std::size_t>(said)) {
        return std::pair(StatusCode4::MalformedQuery, "an identifier is empty or cannot be read");
    }
    if (named.size() > 1) {
        return std::pair(StatusCode4::NotAllowed, "ask for one identifier at a time");
    }
    query.search = named.empty() ? LeaseSearch() : std::move(named.front());
    return std::nullopt;
}

void add_client(const LeaseQuery& query, const Lease& lease, DatabaseTime now, Packet4& reply) {
    if (lease.hwaddr.size() <= reply.chaddr.size() && !lease.hwaddr.empty()) {
        reply.htype = 1;  // no lease says what else it could be
        reply.hlen = static_cast<std::uint8_t>(lease.hwaddr.size());
        std::ranges::copy(lease.hwaddr, reply.chaddr.begin());
    }
    OptionMap& options = reply.options;
    if (!lease.client_id.empty()) options.set(option4::kClientIdentifier, lease.client_id);
    const std::uint32_t heard = seconds_since_heard(lease, now);
    options.set_u32(option4::kClientLastTransactionTime, heard);
    options.set_u32(option4::kLeaseTime, seconds_left(lease.valid_lifetime, lease, now));
    if (const Subnet* subnet = query.config->subnet(lease.subnet_id)) {
        const auto [t1, t2] = renewal_delays(subnet->renewal_times, lease.valid_lifetime);
        if (t1 > heard) options.set_u32(option4::kRenewalTime, t1 - heard);
        if (t2 > heard) options.set_u32(option4::kRebindingTime, t2 - heard);
    }
    Writer relay;
    if (const auto whole = stashed_information(lease.user_context)) {
        relay.bytes(*whole);
    } else {
        if (!lease.remote_id.empty()) write_sub_option(option4::kRemoteId, lease.remote_id, relay);
        if (!lease.relay_id.empty()) write_sub_option(option4::kRelayId, lease.relay_id, relay);
    }
    if (relay.size() > 0) options.set(option4::kRelayAgentInformation, relay.take());
}

AddressState4 state_of(const Lease& row, DatabaseTime now) {
    if (is_held(row, now)) return AddressState4::Active;
    if (is_open_offer(row)) return AddressState4::Available;
    if (row.state == LeaseState::Released) return AddressState4::Released;
    const bool declined = row.state == LeaseState::Declined && now < row.expires_at;
    return declined ? AddressState4::Abandoned : AddressState4::Expired;
}

Packet4 lease_message(const LeaseQuery& query, const Lease& lease, DatabaseTime now, bool first) {
    const AddressState4 state = state_of(lease, now);
    const bool active = state == AddressState4::Active;
    Packet4 reply =
        answer(query, active ? MessageType4::LeaseActive : MessageType4::LeaseUnassigned, first);
    reply.ciaddr = lease.address;
    if (active) add_client(query, lease, now, reply);
    if (!query.bulk) return reply;
    const auto second = [](std::int64_t us) {
        return static_cast<std::uint32_t>(std::max(us, std::int64_t{0}) / seconds(1).us);
    };
    reply.options.set_u32(option4::kBaseTime, second(now.us));
    // Nobody may have marked the row since it ended.
    const bool just_ended = state == AddressState4::Expired && lease.state == LeaseState::Assigned;
    const DatabaseTime since = just_ended ? lease.expires_at : lease.changed_at;
    reply.options.set_u32(option4::kStartTimeOfState, second((now - since).us));
    reply.options.set_u8(option4::kDhcpState, static_cast<std::uint8_t>(state));
    return reply;
}

/// RFC 4388 §6.4: one message tells of all.
Packet4 single_answer(const LeaseQuery& query, const FoundLeases& found) {
    const std::vector<const Lease*> leases = leases_in(query, found);
    if (leases.empty()) {
        const bool free = is_known_free(query, found);
        Packet4 reply =
            answer(query, free ? MessageType4::LeaseUnassigned : MessageType4::LeaseUnknown, true);
        // The header names the query. RFC 4388 §6.4: the answer must have no further options.
        const Packet4& asked = question4(query);
        reply.ciaddr = asked.ciaddr;
        reply.htype = asked.htype;
        reply.hlen = asked.hlen;
        reply.chaddr = asked.chaddr;
        return reply;
    }
    Packet4 reply = lease_message(query, *leases.front(), found.now, true);
    Writer others;
    constexpr std::size_t kOthersMax = 250;  // what a datagram has room for
    const std::size_t end = std::min(leases.size(), kOthersMax + 1);
    for (std::size_t i = 1; i < end; ++i) others.bytes(leases[i]->address.bytes());
    if (others.size() > 0) reply.options.set(option4::kAssociatedIp, others.take());
    return reply;
}

}  // namespace

std::expected<void, Event> read_query4(const Arrival& arrival, const ServerIdentifiers& identifiers,
                                       LeaseQuery& query) {
    const Packet4& asked = question4(query);
    const MessageType4 wanted =
        query.bulk ? MessageType4::BulkLeaseQuery : MessageType4::LeaseQuery;
    if (asked.op != kBootRequest ||
        asked.options.u8(option4::kMessageType) != static_cast<std::uint8_t>(wanted)) {
        return discard(EventKind::Malformed, "expected " + std::string(name_of(wanted)));
    }
    const Ip& requester = query.bulk ? arrival.source : asked.giaddr;
    if (requester.is_unspecified()) return discard(EventKind::Malformed, "giaddr is 0.0.0.0");
    if (!may_ask(query.config->lease_query, requester)) return discard_stranger(requester);
    // Clients behind a relay must not ask in its name: it would pass on what they send and hear.
    if (!query.bulk &&
        (asked.hops > 0 || asked.options.contains(option4::kRelayAgentInformation))) {
        return discard(EventKind::Malformed, "a relay, " + requester.text() + ", has passed it on");
    }
    const Ip server =
        asked.options.ip4(option4::kServerIdentifier).value_or(arrival.interface_address);
    if (server != arrival.interface_address && !identifiers.contains(server)) {
        return discard(EventKind::NotForUs, "it is for " + server.text());
    }
    query.server_identifier = to_bytes(server.bytes());
    query.destination = requester;
    query.destination_port = kServerPort4;
    if (query.bulk) {
        const auto wrong = read_bulk(query);
        if (wrong) query.refusal = done(query, true, wrong->first, wrong->second);
        return {};
    }
    std::vector<LeaseSearch> named = named_in(asked, false);
    if (named.size() != 1) {
        return discard(EventKind::Malformed, "expected one of ciaddr, chaddr and option 61, got " +
                                                 std::to_string(named.size()));
    }
    query.search = std::move(named.front());
    return {};
}

std::vector<QueryAnswer> answers4(const LeaseQuery& query, const FoundLeases& found) {
    if (!query.bulk) return {packed(query, single_answer(query, found))};
    std::vector<QueryAnswer> answers;
    const auto is_first = [&] { return found.first && answers.empty(); };
    for (const Lease* lease : leases_in(query, found)) {
        answers.push_back(packed(query, lease_message(query, *lease, found.now, is_first())));
    }
    if (found.last) answers.push_back(done(query, is_first(), StatusCode4::Success, ""));
    return answers;
}

QueryAnswer broken_off4(const LeaseQuery& query, bool first, std::string_view why) {
    return done(query, first, StatusCode4::QueryTerminated, why);
}

}  // namespace leasehold
