#include "domain/v4/hook4.h"

#include <algorithm>
#include <utility>

#include "domain/clients/closed_link.h"
#include "domain/clients/hook_clients.h"
#include "domain/hooks/verdict.h"
#include "domain/v4/engine4_rules.h"
#include "domain/v4/subnet_select.h"

namespace leasehold {
namespace {

/// A verdict may lead to a class or subnet that has a server identifier of its own.
bool names_configured_identifier(const Request4& request) {
    const auto named = request.packet.options.ip4(option4::kServerIdentifier);
    const auto has_it = [&](const auto& scope) { return scope.configured_identifier == named; };
    return named && (std::ranges::any_of(request.config->client_classes, has_it) ||
                     std::ranges::any_of(request.config->subnets, has_it));
}

}  // namespace

const Subnet* subnet_of_link(const Request4& request) {
    if (request.subnet != nullptr) return request.subnet;
    return select_subnet4(request.packet, request.arrival, *request.config,
                          classes_passing_all_guards(request));
}

bool needs_verdict(const Request4& request, Authority authority) {
    if (!has_yet_to_ask(request, authority)) return false;
    // No hook may keep a client from giving up an address.
    if (request.type == MessageType4::Release) return false;
    if (request.type == MessageType4::Decline) return false;
    if (request.for_other_server && !names_configured_identifier(request)) return false;
    const Subnet* link = subnet_of_link(request);
    return link != nullptr && is_up_to(authority, request, link, reason_for_silence(request));
}

Result<void> apply_verdict(Request4& request, std::shared_ptr<const Verdict> verdict,
                           const ServerIdentifiers& identifiers) {
    const bool reclassifies = verdict->reclassifies();
    verdict = joined_verdict(request.verdict, std::move(verdict));
    if (!reclassifies) {
        request.verdict = std::move(verdict);
        return {};
    }
    auto again = read_request4(request.packet, request.arrival, *request.config, identifiers,
                               request.recalled, request.leased_in, std::move(verdict));
    if (!again) return std::unexpected(again.error());
    again->recalls_from = request.recalls_from;
    again->pings = std::move(request.pings);
    request = std::move(*again);
    return {};
}

}  // namespace leasehold
