// Host reservations: how a client is found, and what is kept for whom. Those of the file first,
// then those of databases, for each identifier in the order of the configuration (as Kea).
#include "domain/clients/hosts.h"

#include <algorithm>
#include <utility>

#include "domain/clients/classify.h"
#include "domain/clients/hook_clients.h"
#include "domain/clients/network.h"

namespace leasehold {
namespace {

/// The client's reservation in this subnet.
std::shared_ptr<const Reservation> find_host(const Request& request,
                                             std::span<const Reservation> found,
                                             std::uint32_t subnet_id) {
    for (const HostIdentifier& identifier : request.identifiers) {
        if (const Reservation* host = request.config->reservations.find(identifier, subnet_id)) {
            // The Config outlives the request.
            return {std::shared_ptr<const Reservation>(), host};
        }
        for (const Reservation& host : found) {
            if (host.identifier == identifier && host.subnet_id == subnet_id) {
                return std::make_shared<const Reservation>(host);
            }
        }
    }
    return nullptr;
}

/// Of several in a shared network the one that has an address counts, as in Kea; else the first.
std::shared_ptr<const Reservation> find_host_of_subnets(const Request& request,
                                                        std::span<const Reservation> found) {
    std::shared_ptr<const Reservation> first;
    for (const Subnet* subnet : subnets_with_hosts(request)) {
        auto host = find_host(request, found, subnet->id);
        if (host == nullptr) continue;
        if (host->address || !host->prefixes.empty()) return host;
        if (first == nullptr) first = std::move(host);
    }
    return first;
}

/// Its global reservation has put the client into subnets that hosts databases were not asked
/// about: empty if there are none.
HostQuestion question_about_new_subnets(const Request& request, const HostQuestion& asked) {
    if (asked.empty()) return {};
    HostQuestion question = asked;
    for (const Subnet* subnet : subnets_with_hosts(request)) {
        const auto known = std::ranges::find(question.subnet_ids, subnet->id);
        if (known == question.subnet_ids.end()) question.subnet_ids.push_back(subnet->id);
    }
    return question == asked ? HostQuestion() : question;
}

}  // namespace

bool is_dropped(const Request& request) {
    return is_in(request.classes, "DROP") || is_dropped_by_hook(request);
}

/// The subnets whose reservations count for the client: the selected one, then the others of its
/// shared network.
std::vector<const Subnet*> subnets_with_hosts(const Request& request) {
    std::vector<const Subnet*> subnets;
    if (request.subnet == nullptr) return subnets;
    for (const OpenSubnet& open : open_subnets(request)) {
        if (open.subnet->reservation_modes.in_subnet) subnets.push_back(open.subnet);
    }
    return subnets;
}

std::vector<Ip> addresses_of(const Reservation& host) {
    std::vector<Ip> all;
    if (host.address) all.push_back(*host.address);
    for (const Prefix& prefix : host.prefixes) all.push_back(prefix.address);
    return all;
}

std::vector<std::uint32_t> ids_with_stored_hosts(const Request& request) {
    const Config& config = *request.config;
    std::vector<std::uint32_t> ids;
    if (!config.asks_hosts_databases || is_dropped(request) || request.for_other_server) return ids;
    for (const Subnet* subnet : subnets_with_hosts(request)) ids.push_back(subnet->id);
    const bool globally = request.subnet != nullptr && request.subnet->reservation_modes.global;
    if (globally || config.early_global_reservations) ids.push_back(kGlobalReservations);
    return ids;
}

/// Do reservations of this subnet (or the global ones) keep others from the address?
bool keeps_others_off(const Request& request, std::uint32_t subnet_id, const Ip& address) {
    // Where a prefix is no subnet says, so that it is of the one that reserves it.
    const bool is_any = request.config->family == Family::V6 && subnet_id != kGlobalReservations;
    const Subnet& subnet =
        is_any ? *request.config->subnet(subnet_id) : subnet_at(request, address);
    const ReservationModes& modes = subnet.reservation_modes;
    if (subnet_id == kGlobalReservations) return modes.global;
    if (subnet_id != subnet.id || !modes.in_subnet) return false;
    return !modes.out_of_pool || (subnet.pool_of(address) == nullptr &&
                                  subnet.pool_of(address, LeaseKind::Pd) == nullptr);
}

std::optional<Bytes> flex_id_of(const Request& request) {
    if (!request.config->flex_id) return std::nullopt;
    const auto value = evaluate_text(
        *request.config->flex_id,
        {request.message(), request.arrival, request.classes, &request.config->option_schema});
    if (!value || value->empty()) return std::nullopt;
    return to_bytes(as_bytes(*value));
}

Result<void> settle_host(Request& request, std::span<const Reservation> found,
                         const std::function<Result<void>()>& select_subnet,
                         const std::shared_ptr<const Reservation>& of_hook) {
    const Config& config = *request.config;
    const HostQuestion asked = std::exchange(request.host_question, {});
    std::shared_ptr<const Reservation> early;
    if ((config.reserves() || of_hook != nullptr) && !is_dropped(request)) {
        if (config.early_global_reservations) {
            early = of_hook ? of_hook : find_host(request, found, kGlobalReservations);
        }
        if (early != nullptr) {
            if (config.classifies) add_class(request.classes, "KNOWN");
            classify_again(request, early->classes);
            if (auto placed = select_subnet(); !placed) return placed;
            request.host_question = question_about_new_subnets(request, asked);
            if (!request.host_question.empty()) return {};
        }
        request.host = of_hook ? of_hook : find_host_of_subnets(request, found);
        const bool globally = request.subnet != nullptr && request.subnet->reservation_modes.global;
        if (request.host == nullptr && globally) {
            request.host = early ? early : find_host(request, found, kGlobalReservations);
        }
        if (request.host != nullptr && request.host != early) {
            ClassNames reserved = early ? early->classes : ClassNames();
            reserved.insert(reserved.end(), request.host->classes.begin(),
                            request.host->classes.end());
            classify_again(request, reserved);
        }
    }
    classify_known(request, early != nullptr || request.host != nullptr);
    return {};
}

bool is_kept_for_other(const Request& request, const Ip& address, const Facts& facts) {
    if (!request.config->reserves()) return false;
    // Several may have it, if ip-reservations-unique is false.
    bool others = false, own = false;
    const auto note = [&](const Reservation& host) {
        const bool is_own =
            std::ranges::find(request.identifiers, host.identifier) != request.identifiers.end();
        (is_own ? own : others) = true;
        return own;
    };
    for (const std::uint32_t subnet_id : {subnet_at(request, address).id, kGlobalReservations}) {
        if (!keeps_others_off(request, subnet_id, address)) continue;
        request.config->reservations.any_at(address, subnet_id, note);
    }
    for (const Reservation& host : facts.reservations) {
        const std::vector<Ip> its = addresses_of(host);
        if (std::ranges::find(its, address) != its.end() &&
            keeps_others_off(request, host.subnet_id, address)) {
            note(host);
        }
    }
    return others && !own;
}

std::vector<Prefix> reserved_in_way(const Request& request, const Prefix& wanted,
                                    const std::optional<Prefix>& excluded, const Facts& facts) {
    const auto holds = [](const std::optional<Prefix>& outer, const Prefix& inner) {
        return outer && outer->length <= inner.length && outer->contains(inner.address);
    };
    std::vector<Prefix> in_way;
    for (const Reservation& host : facts.reservations) {
        if (std::ranges::contains(request.identifiers, host.identifier)) {
            // Several may have it, if ip-reservations-unique is false.
            if (std::ranges::contains(host.prefixes, wanted)) return {};
            continue;
        }
        const bool is_served =
            host.subnet_id == kGlobalReservations || request.config->subnet(host.subnet_id);
        if (!is_served || !keeps_others_off(request, host.subnet_id, wanted.address)) continue;
        for (std::size_t i = 0; i < host.prefixes.size(); ++i) {
            const Prefix& reserved = host.prefixes[i];
            const bool is_on_link = i < host.excluded.size() && holds(host.excluded[i], wanted);
            if ((holds(reserved, wanted) && !is_on_link) ||
                (holds(wanted, reserved) && !holds(excluded, reserved))) {
                in_way.push_back(reserved);
            }
        }
    }
    return in_way;
}

}  // namespace leasehold
