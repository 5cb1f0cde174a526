// What is DHCPv6's of lease queries: RFC 5007, and in bulk RFC 5460.

#include <algorithm>
#include <span>

#include "codec/ia.h"
#include "codec/lease_query6.h"
#include "codec/option_defs6.h"
#include "domain/clients/network.h"
#include "domain/overlap.h"
#include "domain/queries/lease_query_rules.h"
#include "domain/v6/reply6.h"

namespace leasehold {
namespace {

using By = LeaseSearch::By;

const Packet6& question6(const LeaseQuery& query) { return std::get<Packet6>(query.packet); }

/// Each type of query, and the option that it needs.
struct TypeRow {
    QueryType6 type;
    By by;
    std::uint16_t option = 0;
    bool only_in_bulk = false;
};
constexpr TypeRow kTypes[] = {
    // tidy: table
    {QueryType6::Address, By::Address, option6::kIaAddress},
    {QueryType6::ClientId, By::ClientId, option6::kClientId},
    {QueryType6::RelayId, By::RelayId, option6::kRelayId, true},
    {QueryType6::LinkAddress, By::Subnet, 0, true},
    {QueryType6::RemoteId, By::RemoteId, option6::kRemoteId, true},
};

std::unexpected<Status> refuse(StatusCode6 code, std::string why) {
    return std::unexpected(Status{code, std::move(why)});
}

/// The address, and wherever a delegated prefix with it may begin.
std::vector<Ip> beginnings_of(const Ip& address) {
    std::vector<Ip> all{address};
    for (const Prefix& larger : prefixes_around({address, IaAddress().length})) {
        all.push_back(larger.address);
    }
    return all;
}

std::expected<LeaseSearch, Status> search_for(const LeaseQuery& query, const QueryOption6& asked) {
    const auto* row = std::ranges::find(kTypes, asked.type, &TypeRow::type);
    if (row == std::end(kTypes)) {
        return refuse(StatusCode6::UnknownQueryType, "there is no such type of query here");
    }
    // RFC 5460 §5.3
    if (row->only_in_bulk && !query.bulk) {
        return refuse(StatusCode6::NotAllowed, "such queries are answered over TCP only");
    }
    LeaseSearch search{row->by, {}, {}, {}};
    if (row->option != 0) {
        const Bytes* data = asked.options.find(row->option);
        const auto address =
            data != nullptr && row->by == By::Address ? read_ia_address(*data) : std::nullopt;
        if (data == nullptr || data->empty() || (row->by == By::Address && !address)) {
            return refuse(StatusCode6::MalformedQuery,
                          "expected option " + std::to_string(row->option));
        }
        if (address) search.addresses = beginnings_of(address->address);
        search.value = *data;
    }
    if (row->by == By::Address) return search;  // of any link, as it is a global one
    if (asked.link.is_unspecified()) {
        if (row->by != By::Subnet) return search;
        return refuse(StatusCode6::MalformedQuery, "expected a link-address");
    }
    const Subnet* subnet = query.config->subnet_of(asked.link);
    if (subnet == nullptr) {
        return refuse(StatusCode6::NotConfigured, "no subnet has the link-address");
    }
    for (const std::uint32_t id : ids_of_network(*subnet, *query.config)) {
        search.subnets.push_back(query.config->subnet(id));
    }
    return search;
}

/// In bulk the first answer alone says who asked and who answers (RFC 5460 §5.2).
Packet6 answer(const LeaseQuery& query, MessageType6 type) {
    const Packet6& asked = question6(query);
    Packet6 reply{type, asked.transaction, {}, way_back(asked)};
    if (type == MessageType6::LeaseQueryReply) {
        reply.options.append(option6::kClientId, *asked.options.find(option6::kClientId));
        reply.options.append(option6::kServerId, query.server_identifier);
    }
    return reply;
}

QueryAnswer packed(const Packet6& reply) {
    return {static_cast<std::uint8_t>(reply.type), encode(reply)};
}

QueryAnswer refusal(const LeaseQuery& query, MessageType6 type, const Status& status) {
    Packet6 reply = answer(query, type);
    write_status(status, reply.options);
    return packed(reply);
}

/// By the options that the query asks for (RFC 5007 §4.1.2.1). Who names none hears what relays
/// said, as from Kea.
bool wants(const LeaseQuery& query, std::uint16_t code) {
    const auto asked = read_query_option(*question6(query).options.find(option6::kLeaseQuery));
    const Bytes* list = asked->options.find(option6::kOptionRequest);
    if (list == nullptr) return code == option6::kRelayData;
    for (Reader reader(*list); reader.remaining() > 1;) {
        if (reader.u16() == code) return true;
    }
    return false;
}

/// The leases of one client on one link, the one first that it was heard of last.
using ClientLeases = std::vector<const Lease*>;

std::uint32_t link_of(const Config& config, const Lease& lease) {
    const Subnet* subnet = config.subnet(lease.subnet_id);
    const SharedNetwork* network = subnet == nullptr ? nullptr : config.network_of(*subnet);
    return network == nullptr ? lease.subnet_id : network->owner_subnet_id();
}

std::vector<ClientLeases> by_client(const LeaseQuery& query, const FoundLeases& found) {
    std::vector<ClientLeases> clients;
    for (const Lease* lease : leases_in(query, found)) {
        const auto known = std::ranges::find_if(clients, [&](const ClientLeases& client) {
            return client.front()->client_id == lease->client_id &&
                   link_of(*query.config, *client.front()) == link_of(*query.config, *lease);
        });
        if (known == clients.end()) {
            clients.push_back({lease});
        } else {
            known->push_back(lease);
        }
    }
    return clients;
}

void add_relay_data(const LeaseQuery& query, const Lease& lease, OptionMap& options) {
    if (!wants(query, option6::kRelayData)) return;
    const std::vector<Relay6> relays = relays_of_context(lease.user_context);
    const Bytes data = relays.empty() ? Bytes() : write_relay_data(relays);
    if (!data.empty()) options.append(option6::kRelayData, data);
}

/// RFC 5007 §4.1.2.2.
Bytes client_data(const LeaseQuery& query, const ClientLeases& client, DatabaseTime now) {
    const Lease& latest = *client.front();
    OptionMap options;
    options.append(option6::kClientId, latest.client_id);
    // An option has no room for many more.
    constexpr std::size_t kLeasesMax = 1000;
    for (const Lease* lease : std::span(client).first(std::min(client.size(), kLeasesMax))) {
        const IaAddress address{lease->address,
                                lease->prefix_length,
                                seconds_left(lease->preferred_lifetime, *lease, now),
                                seconds_left(lease->valid_lifetime, *lease, now),
                                {}};
        write_ia_address(address, lease->kind == LeaseKind::Pd ? Ia::Kind::Pd : Ia::Kind::Na,
                         options);
    }
    options.set_u32(option6::kClientLastTransactionTime, seconds_since_heard(latest, now));
    for (const auto& [code, id] : {std::pair(option6::kRelayId, &latest.relay_id),
                                   std::pair(option6::kRemoteId, &latest.remote_id)}) {
        if (!id->empty() && wants(query, code)) options.append(code, *id);
    }
    if (query.bulk) add_relay_data(query, latest, options);
    Writer out;
    write_options6(options, out);
    return out.take();
}

/// RFC 5007 §4.1.2.5: of a client with leases on several links.
Bytes client_links(const LeaseQuery& query, const std::vector<ClientLeases>& links) {
    Writer out;
    for (const ClientLeases& client : links) {
        const Subnet* subnet = query.config->subnet(client.front()->subnet_id);
        if (subnet != nullptr) out.bytes(subnet->prefix.address.bytes());
    }
    return out.take();
}

/// `clients` as found, none or one in bulk.
Packet6 reply_of(const LeaseQuery& query, const FoundLeases& found,
                 const std::vector<ClientLeases>& clients) {
    Packet6 reply = answer(query, MessageType6::LeaseQueryReply);
    if (clients.size() > 1) {
        reply.options.append(option6::kClientLink, client_links(query, clients));
    } else if (!clients.empty()) {
        reply.options.append(option6::kClientData, client_data(query, clients.front(), found.now));
        if (!query.bulk) add_relay_data(query, *clients.front().front(), reply.options);
    } else if (query.search->by == By::Address && !is_known_free(query, found)) {
        write_status({StatusCode6::NotConfigured, "no pool has the address"}, reply.options);
    }
    return reply;
}

}  // namespace

std::expected<void, Event> read_query6(const Arrival& arrival, const ServerIdentifiers& identifiers,
                                       LeaseQuery& query) {
    const Packet6& asked = question6(query);
    const auto& relays = asked.relays;
    if (asked.type != MessageType6::LeaseQuery) {
        return discard(EventKind::Malformed, "expected LEASEQUERY");
    }
    if (query.bulk && !relays.empty()) {  // RFC 5460 §4
        return discard(EventKind::Malformed, "a relay does not pass on queries over TCP");
    }
    // Whatever clients send through a relay comes from its address.
    for (const Ip& sender :
         {arrival.source, relays.empty() ? arrival.source : relays.back().peer}) {
        if (!may_ask(query.config->lease_query, sender)) return discard_stranger(sender);
    }
    // RFC 5007 §4.2.1
    const Bytes* option = asked.options.find(option6::kLeaseQuery);
    const auto wanted = option == nullptr ? std::nullopt : read_query_option(*option);
    if (!wanted || !asked.options.contains(option6::kClientId)) {
        return discard(EventKind::Malformed, "expected the options 1 and 44");
    }
    const std::vector<Bytes>& ours = identifiers.duids;
    const Bytes* named = asked.options.find(option6::kServerId);
    if (ours.empty() || (named != nullptr && std::ranges::find(ours, *named) == ours.end())) {
        return discard(EventKind::NotForUs, "it names another server's DUID");
    }
    query.server_identifier = named == nullptr ? ours.front() : *named;
    query.destination = arrival.source;
    // RFC 8357 §5.2: a relay may say that it listens where it sent from.
    const bool at_own_port =
        relays.empty() || relays.front().options.contains(option6::kRelaySourcePort);
    query.destination_port = at_own_port ? arrival.source_port : kServerPort6;
    auto search = search_for(query, *wanted);
    if (search) {
        query.search = std::move(*search);
    } else {
        query.refusal = refusal(query, MessageType6::LeaseQueryReply, search.error());
    }
    return {};
}

/// RFC 5460 §6: a REPLY with the first client; DATA with each other one; and DONE, which follows
/// only if there was any.
std::vector<QueryAnswer> answers6(const LeaseQuery& query, const FoundLeases& found) {
    const std::vector<ClientLeases> clients = by_client(query, found);
    if (!query.bulk) return {packed(reply_of(query, found, clients))};
    std::vector<QueryAnswer> answers;
    const auto is_first = [&] { return found.first && answers.empty(); };
    for (const ClientLeases& client : clients) {
        Packet6 message;
        if (is_first()) {
            message = reply_of(query, found, {client});
        } else {
            message = answer(query, MessageType6::LeaseQueryData);
            message.options.append(option6::kClientData, client_data(query, client, found.now));
        }
        answers.push_back(packed(message));
    }
    if (found.last) {
        answers.push_back(packed(is_first() ? reply_of(query, found, {})
                                            : answer(query, MessageType6::LeaseQueryDone)));
    }
    return answers;
}

QueryAnswer broken_off6(const LeaseQuery& query, bool first, std::string_view why) {
    return refusal(query, first ? MessageType6::LeaseQueryReply : MessageType6::LeaseQueryDone,
                   {StatusCode6::QueryTerminated, std::string(why)});
}

}  // namespace leasehold
