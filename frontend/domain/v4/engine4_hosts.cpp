// Host reservations of DHCPv4: by what a client is found, and what hosts databases are asked.

#include <algorithm>
#include <utility>

#include "codec/option_value.h"
#include "domain/clients/classify.h"
#include "domain/clients/hook_clients.h"
#include "domain/clients/hosts.h"
#include "domain/v4/engine4_rules.h"
#include "domain/v4/owner.h"
#include "domain/v4/reserved.h"

namespace leasehold {
namespace {

std::optional<Bytes> circuit_id_of(const OptionMap& options) {
    const Bytes* information = options.find(option4::kRelayAgentInformation);
    if (information == nullptr) return std::nullopt;
    for (SubOption& sub_option : sub_options(*information)) {
        if (sub_option.code == option4::kCircuitId) return std::move(sub_option.data);
    }
    return std::nullopt;
}

}  // namespace

std::optional<Bytes> identifier_of(const Request4& request, IdentifierType type) {
    const OptionMap& options = request.packet.options;
    switch (type) {
        case IdentifierType::HwAddress:
            return to_bytes(request.packet.hwaddr());
        case IdentifierType::Duid: {
            const Bytes* id = options.find(option4::kClientIdentifier);
            return id == nullptr ? std::nullopt : duid_of(*id);
        }
        case IdentifierType::CircuitId:
            return circuit_id_of(options);
        case IdentifierType::ClientId: {
            const Bytes* id = options.find(option4::kClientIdentifier);
            return id == nullptr ? std::nullopt : std::optional(*id);
        }
        case IdentifierType::FlexId:
            return flex_id_of(request);
    }
    return std::nullopt;
}

std::vector<HostIdentifier> host_identifiers(const Request4& request) {
    std::vector<HostIdentifier> identifiers;
    for (const IdentifierType type : request.config->host_identifiers) {
        auto value = identifier_of(request, type);
        if (value && !value->empty()) identifiers.push_back({type, std::move(*value)});
    }
    return identifiers;
}

HostQuestion first_host_question(const Request4& request) {
    HostQuestion question;
    question.subnet_ids = ids_with_stored_hosts(request);
    if (question.subnet_ids.empty()) return {};
    question.identifiers = host_identifiers(request);
    if (request.type == MessageType4::Request) {
        if (const auto named = named_address(request)) question.addresses.push_back(*named);
    }
    return question;
}

HostQuestion ask_hosts(const Request4& request, const Question& question, const Facts& facts) {
    // Whoever names an address has had it asked about in the first question.
    if (!request.config->asks_hosts_databases || request.type != MessageType4::Discover) return {};
    HostQuestion asked;
    const auto reserved = reserved_address(request);
    const auto add = [&](const Ip& address) {
        if (address == reserved || allowed_pool(request, address) == nullptr) return;
        for (const std::uint32_t subnet_id :
             {subnet_at(request, address).id, kGlobalReservations}) {
            if (!keeps_others_off(request, subnet_id, address)) continue;
            if (std::ranges::find(asked.subnet_ids, subnet_id) == asked.subnet_ids.end()) {
                asked.subnet_ids.push_back(subnet_id);
            }
            if (std::ranges::find(asked.addresses, address) == asked.addresses.end()) {
                asked.addresses.push_back(address);
            }
        }
    };
    if (const Lease* own = own_row(request, facts)) add(own->address);
    for (const Ip& candidate : question.candidates) add(candidate);
    return asked;
}

Result<void> settle_hosts(Request4& request, std::span<const Reservation> found,
                          const ServerIdentifiers& identifiers) {
    if (request.config->reserves() && !is_dropped(request)) {
        request.identifiers = host_identifiers(request);
    }
    const auto placed = [&] { return select_subnet(request, identifiers); };
    std::shared_ptr<const Reservation> of_hook;
    if (has_hook_reservation(request)) {
        // By its hardware address a host keeps its lease when it changes its client identifier.
        of_hook = hook_reservation(request,
                                   {IdentifierType::HwAddress, to_bytes(request.packet.hwaddr())});
    }
    if (auto settled = settle_host(request, found, placed, of_hook); !settled) return settled;
    // Its classes may name another one than was known when the message was read.
    const bool is_settled = request.host_question.empty();
    if (is_settled && request.config->classifies) read_server_identifier(request, identifiers);
    return {};
}

bool may_be_given(const Request4& request, const Ip& address, const Facts& facts,
                  AddressSource source) {
    if (reserved_address(request) == address) return true;
    return allowed_pool(request, address) != nullptr &&
           may_have_address(subnet_at(request, address), LeaseKind::V4, address, source, facts) &&
           !is_kept_for_other(request, address, facts);
}

bool may_be_given(const Request4& request, const Ip& address, const Facts& facts) {
    const Lease* own = own_row(request, facts);
    const bool has_it = own != nullptr && own->address == address && is_live(*own, facts) &&
                        !is_written_offer(*own, request);
    return may_be_given(request, address, facts,
                        has_it ? AddressSource::LiveLease : AddressSource::Pool);
}

std::optional<Ip> waiting_address(const Request4& request, const Facts& facts) {
    const auto reserved = reserved_address(request);
    return reserved && is_claimable(request, *reserved, facts) ? reserved : std::nullopt;
}

}  // namespace leasehold
