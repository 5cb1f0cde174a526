#include "domain/v6/hook6.h"

#include <utility>

#include "domain/clients/closed_link.h"
#include "domain/clients/hook_clients.h"
#include "domain/hooks/verdict.h"
#include "domain/v6/engine6_rules.h"
#include "domain/v6/subnet_select6.h"

namespace leasehold {

const Subnet* subnet_of_link(const Request6& request) {
    if (request.subnet != nullptr) return request.subnet;
    return select_subnet6(request.packet, request.arrival, *request.config,
                          classes_passing_all_guards(request));
}

bool needs_verdict(const Request6& request, Authority authority) {
    if (!has_yet_to_ask(request, authority) || request.for_other_server) return false;
    const MessageType6 type = request.packet.type;
    // No hook may keep a client from giving up an address.
    if (type == MessageType6::Release || type == MessageType6::Decline) return false;
    const Subnet* link = subnet_of_link(request);
    // RFC 9915 §18.3.6: an INFORMATION-REQUEST is answered even without a subnet.
    if (link == nullptr && type != MessageType6::InformationRequest) return false;
    return is_up_to(authority, request, link, reason_for_silence(request));
}

Result<void> apply_verdict(Request6& request, std::shared_ptr<const Verdict> verdict,
                           const ServerIdentifiers& identifiers) {
    const bool reclassifies = verdict->reclassifies();
    verdict = joined_verdict(request.verdict, std::move(verdict));
    if (!reclassifies) {
        request.verdict = std::move(verdict);
        return {};
    }
    auto again = read_request6(request.packet, request.arrival, *request.config, identifiers,
                               std::move(verdict));
    if (!again) return std::unexpected(again.error());
    request = std::move(*again);
    return {};
}

}  // namespace leasehold
