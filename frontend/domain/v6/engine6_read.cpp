// What a message says, before anything is asked: who sends it, from where, to whom, and whether it
// keeps the rules of RFC 9915 §16.

#include <algorithm>

#include "codec/duid.h"
#include "codec/option_defs6.h"
#include "domain/clients/classify.h"
#include "domain/clients/hook_clients.h"
#include "domain/clients/hosts.h"
#include "domain/clients/network.h"
#include "domain/clients/plain_link.h"
#include "domain/clients/radius_clients.h"
#include "domain/v6/engine6_rules.h"
#include "domain/v6/flex_id6.h"
#include "domain/v6/subnet_select6.h"

namespace leasehold {
namespace {

enum class Wants : std::uint8_t { Must, May, MustNot };

/// RFC 9915 §16.2 to §16.12: what a server discards.
struct MessageRule {
    MessageType6 type;
    Wants client_id, server_id, ias;
};
constexpr MessageRule kRules[] = {
    // tidy: table
    {MessageType6::Solicit, Wants::Must, Wants::MustNot, Wants::May},
    {MessageType6::Request, Wants::Must, Wants::Must, Wants::May},
    {MessageType6::Confirm, Wants::Must, Wants::MustNot, Wants::May},
    {MessageType6::Renew, Wants::Must, Wants::Must, Wants::May},
    {MessageType6::Rebind, Wants::Must, Wants::MustNot, Wants::May},
    {MessageType6::Release, Wants::Must, Wants::Must, Wants::May},
    {MessageType6::Decline, Wants::Must, Wants::Must, Wants::May},
    {MessageType6::InformationRequest, Wants::May, Wants::May, Wants::MustNot},
    {MessageType6::AddrRegInform, Wants::Must, Wants::MustNot, Wants::May},
};

const MessageRule* rule_of(MessageType6 type) {
    const auto* found = std::ranges::find(kRules, type, &MessageRule::type);
    return found == std::end(kRules) ? nullptr : found;
}

/// RFC 9915 §18.4: clients send to the group of all servers.
bool is_unicast_of_client(const Request6& request) {
    constexpr std::uint8_t kMulticast = 0xff;
    return request.packet.relays.empty() &&
           request.arrival.destination.bytes().front() != kMulticast;
}

std::optional<std::string> broken_rule(const Request6& request) {
    const MessageRule& rule = *rule_of(request.packet.type);
    const bool names_server = request.packet.options.contains(option6::kServerId);
    const std::string name(name_of(request.packet.type));
    if (rule.server_id == Wants::Must && !names_server) {
        return name + " without server identifier (option 2)";
    }
    if (rule.server_id == Wants::MustNot && names_server) {
        return name + " with a server identifier (option 2)";
    }
    if (rule.ias == Wants::MustNot && !request.ias.empty()) {
        return name + " asks for addresses or prefixes";
    }
    if (is_unicast_of_client(request)) {
        return name + " to " + request.arrival.destination.text() + ", not to all servers";
    }
    if (request.packet.type == MessageType6::AddrRegInform) return broken_registration(request);
    return std::nullopt;
}

/// RFC 9915 §21.3: who names another server has declined ours.
void read_server_identifier(Request6& request, const ServerIdentifiers& identifiers) {
    const std::vector<Bytes>& ours = identifiers.duids;
    if (!ours.empty()) request.server_identifier = ours.front();
    const Bytes* named = request.packet.options.find(option6::kServerId);
    if (named == nullptr) return;
    request.for_other_server = std::ranges::find(ours, *named) == ours.end();
    // A client of one of several servers that became this cluster goes on talking to that one.
    if (!request.for_other_server) request.server_identifier = *named;
}

Result<ClientId> identity_of(const Packet6& packet, const Arrival& arrival) {
    const Bytes* duid = packet.options.find(option6::kClientId);
    if (duid == nullptr && rule_of(packet.type)->client_id == Wants::Must) {
        return fail("no client identifier (option 1)");
    }
    if (duid == nullptr) {
        // Who asks for information alone may say nothing of itself.
        return ClientId{ClientId::Kind::Duid, to_bytes(address_of_client(packet, arrival).bytes())};
    }
    if (!is_duid(*duid)) {
        return fail("the client identifier has " + std::to_string(duid->size()) +
                    " bytes, a DUID has 3 to 130");
    }
    return ClientId{ClientId::Kind::Duid, *duid};
}

void select_subnet(Request6& request) {
    const Config& config = *request.config;
    request.subnet = select_subnet6(request.packet, request.arrival, config, request.classes);
    request.subnet = reselected_subnet(request, [&](const Config::SubnetTest& fits) {
        return select_subnet6(request.packet, request.arrival, config, request.classes, fits);
    });
    request.network = request.subnet == nullptr ? nullptr : config.network_of(*request.subnet);
}

/// By what the client's reservation is found, in the order of host-reservation-identifiers.
std::vector<HostIdentifier> host_identifiers(const Request6& request) {
    std::vector<HostIdentifier> identifiers;
    for (const IdentifierType type : request.config->host_identifiers) {
        auto value = identifier_of(request, type);
        if (value && !value->empty()) identifiers.push_back({type, std::move(*value)});
    }
    return identifiers;
}

/// What a client says that it has, or takes. A SOLICIT only wishes.
std::vector<Ip> named_addresses(const Request6& request) {
    std::vector<Ip> named;
    const bool takes = request.packet.type == MessageType6::AddrRegInform ||
                       (asks_for_leases(request) && request.packet.type != MessageType6::Solicit);
    if (!takes) return named;
    for (const Ia& ia : request.ias) {
        for (const IaAddress& one : ia.addresses) {
            if (!one.address.is_unspecified()) named.push_back(one.address);
        }
    }
    return named;
}

/// Adds what a lease at this address would take in each pool that has it, whatever its guard.
void add_pool_units(const Request6& request, const Ip& address, std::vector<Prefix>& units) {
    if (request.subnet == nullptr) return;
    for (const std::uint32_t id : ids_of_network(*request.subnet, *request.config)) {
        for (const LeaseKind kind : {LeaseKind::Na, LeaseKind::Pd}) {
            const Pool* pool = request.config->subnet(id)->pool_of(address, kind);
            if (pool != nullptr) units.push_back({address, pool->length()});
        }
    }
}

HostQuestion first_host_question(const Request6& request) {
    HostQuestion question;
    question.subnet_ids = ids_with_stored_hosts(request);
    if (question.subnet_ids.empty()) return {};
    question.identifiers = host_identifiers(request);
    question.addresses = named_addresses(request);
    for (const Ip& named : question.addresses) add_pool_units(request, named, question.prefixes);
    return question;
}

/// By its hardware address a host keeps its lease when it changes its DUID, as it does between
/// firmware and system.
std::shared_ptr<const Reservation> reservation_of_hook(const Request6& request) {
    if (!has_hook_reservation(request)) return nullptr;
    Bytes hwaddr = hwaddr_of(request);
    if (hwaddr.empty())
        return hook_reservation(request, {IdentifierType::Duid, request.client.value});
    return hook_reservation(request, {IdentifierType::HwAddress, std::move(hwaddr)});
}

std::vector<Ia> ias_of(const Packet6& packet) {
    const bool gives_back = packet.type == MessageType6::Release ||
                            packet.type == MessageType6::Decline ||
                            packet.type == MessageType6::Confirm;
    const std::size_t named_max = gives_back ? kGivenBackMax : kNamedMax;
    std::vector<Ia> ias;
    for (Ia& ia : read_ias(packet.options)) {
        // IA_TA is nowhere in use; and each association is one of its kind.
        const bool counts =
            ia.kind != Ia::Kind::Ta && std::ranges::none_of(ias, [&](const Ia& one) {
                return one.kind == ia.kind && one.iaid == ia.iaid;
            });
        if (counts && ias.size() < kIasMax) ias.push_back(std::move(ia));
    }
    for (Ia& ia : ias) {
        if (ia.addresses.size() > named_max) ia.addresses.resize(named_max);
    }
    return ias;
}

Result<Request6> begin_request6(Packet6 packet, Arrival arrival, const Config& config) {
    if (rule_of(packet.type) == nullptr) {
        return fail("message type " + std::to_string(static_cast<int>(packet.type)) +
                    " is none that a client sends");
    }
    auto client = identity_of(packet, arrival);
    if (!client) return std::unexpected(client.error());
    Request6 request;
    request.config = &config;
    request.client = std::move(*client);
    request.ias =
        packet.type == MessageType6::AddrRegInform ? registered_in(packet.options) : ias_of(packet);
    request.packet = std::move(packet);
    request.arrival = std::move(arrival);
    return request;
}

}  // namespace

std::optional<Bytes> identifier_of(const Request6& request, IdentifierType type) {
    switch (type) {
        case IdentifierType::Duid:
            // With replace-client-id this is the substitute, as in Kea.
            if (!request.packet.options.contains(option6::kClientId)) return std::nullopt;
            return request.client.value;
        case IdentifierType::HwAddress:
            return hwaddr_of(request);
        case IdentifierType::FlexId:
            return flex_id_of(request);
        case IdentifierType::CircuitId:
        case IdentifierType::ClientId:
            break;  // DHCPv4 alone has them
    }
    return std::nullopt;
}

LeaseKind kind_of(const Ia& ia) { return ia.kind == Ia::Kind::Pd ? LeaseKind::Pd : LeaseKind::Na; }

bool wishes_rapid_commit(const Request6& request) {
    return request.packet.type == MessageType6::Solicit && request.subnet != nullptr &&
           request.subnet->rapid_commit && request.packet.options.contains(option6::kRapidCommit);
}

const Ip& address_of_client(const Packet6& packet, const Arrival& arrival) {
    return packet.relays.empty() ? arrival.source : packet.relays.back().peer;
}

Result<Request6> read_request6(Packet6 packet, Arrival arrival, const Config& config,
                               const ServerIdentifiers& identifiers,
                               std::shared_ptr<const Verdict> verdict) {
    auto begun = begin_request6(std::move(packet), std::move(arrival), config);
    if (!begun) return begun;
    Request6& request = *begun;
    request.verdict = std::move(verdict);
    request.classes = classify(request.packet, request.arrival, config, /*recalled=*/false,
                               request.verdict.get());
    apply_flex_id(request);
    select_subnet(request);
    read_server_identifier(request, identifiers);
    request.host_question = first_host_question(request);
    if (!request.host_question.empty()) return begun;
    if (auto settled = settle_hosts(request, {}, identifiers); !settled) {
        return std::unexpected(settled.error());
    }
    return begun;
}

Result<Request6> read_for_election(Packet6 packet, Arrival arrival, const Config& config,
                                   const ServerIdentifiers& identifiers) {
    const auto select = [&](const Config::SubnetTest& test) {
        select_subnet6(packet, arrival, config, {}, test);
    };
    if (!is_on_plain_link(config, select)) {
        return read_request6(std::move(packet), std::move(arrival), config, identifiers);
    }
    auto request = begin_request6(std::move(packet), std::move(arrival), config);
    if (request) select_subnet(*request);
    return request;
}

Result<void> settle_hosts(Request6& request, std::span<const Reservation> found,
                          const ServerIdentifiers&) {
    if (request.config->reserves()) request.identifiers = host_identifiers(request);
    const auto placed = [&]() -> Result<void> {
        select_subnet(request);
        return {};
    };
    return settle_host(request, found, placed, reservation_of_hook(request));
}

HostQuestion ask_hosts(const Request6& request, std::size_t index, const Question& question,
                       const Facts& facts) {
    if (!request.config->asks_hosts_databases || !asks_for_leases(request)) return {};
    HostQuestion asked;
    std::vector<Ip> known = named_addresses(request);
    for (const Prefix& reserved : reserved_for(request, index)) known.push_back(reserved.address);
    const auto add = [&](const Ip& address) {
        if (std::ranges::find(known, address) != known.end()) return;
        known.push_back(address);
        asked.addresses.push_back(address);
        add_pool_units(request, address, asked.prefixes);
    };
    if (const Lease* own = own_row(request, index, facts)) {
        add(own->address);
        // A live prefix keeps its length after delegated-len has changed.
        const Pool* pool = place_of(request, own->kind, own->address).pool;
        if (pool != nullptr && own->prefix_length < pool->length())
            asked.prefixes.push_back({own->address, own->prefix_length});
    }
    for (const Ip& candidate : question.candidates) add(candidate);
    if (!asked.addresses.empty() || !asked.prefixes.empty())
        asked.subnet_ids = ids_with_stored_hosts(request);
    return asked;
}

std::optional<Event> reason_for_silence(const Request6& request) {
    if (is_dropped_by_hook(request)) return drop_by_hook(request, {});
    if (is_in(request.classes, "DROP")) {
        return Event{EventKind::Dropped, {}, "the client is in the class DROP"};
    }
    if (request.packet.type == MessageType6::AddrRegInform &&
        !request.config->registers_addresses) {
        return Event{EventKind::Dropped, {}, "allow-address-registration is false"};
    }
    if (request.for_other_server) {
        return Event{EventKind::NotForUs, {}, "it names another server's DUID"};
    }
    if (auto rule = broken_rule(request)) return Event{EventKind::Malformed, {}, std::move(*rule)};
    if (request.subnet == nullptr && !is_answered_without_subnet(request)) {
        return Event{EventKind::NoSubnet, {}, {}};
    }
    return std::nullopt;
}

bool asks_for_leases(const Request6& request) {
    switch (request.packet.type) {
        case MessageType6::Solicit:
        case MessageType6::Request:
        case MessageType6::Renew:
        case MessageType6::Rebind:
            return true;
        default:
            return false;
    }
}

bool commits(const Request6& request) {
    return request.packet.type != MessageType6::Solicit || wishes_rapid_commit(request);
}

}  // namespace leasehold
