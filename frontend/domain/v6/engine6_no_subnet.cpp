// The answers to a client for which no subnet is open. No other server may answer a message that
// names this one (RFC 9915 §16), so silence would leave its client waiting.

#include "domain/clients/closed_link.h"
#include "domain/v6/engine6.h"
#include "domain/v6/engine6_rules.h"
#include "domain/v6/reply6.h"
#include "domain/v6/subnet_select6.h"

namespace leasehold {

bool is_on_closed_link(const Request6& request) {
    return select_subnet6(request.packet, request.arrival, *request.config,
                          classes_passing_all_guards(request)) != nullptr;
}

bool is_answered_without_subnet(const Request6& request) {
    switch (request.packet.type) {
        // RFC 9915 §18.3.6: global options need no subnet.
        case MessageType6::InformationRequest:
        case MessageType6::Request:
        case MessageType6::Renew:
        case MessageType6::Release:
        case MessageType6::Decline:
            return true;
        case MessageType6::Solicit:
            // Another server may serve a link that is unknown here.
            return is_on_closed_link(request);
        default:
            return false;
    }
}

Decision6 refuse_without_subnet(const Request6& request) {
    const bool is_closed = is_on_closed_link(request);
    const bool renews = request.packet.type == MessageType6::Renew;
    const std::string why = is_closed ? "no subnet of this link is open to the client"
                                      : "no subnet is configured for this link";
    std::vector<Ia> answers;
    for (const Ia& asked : request.ias) {
        Ia answer{asked.kind, asked.iaid, 0, 0, {}, {}};
        // RFC 9915 §18.3.4. NoBinding ends no lease: this frontend may only lack a subnet that
        // others have.
        const bool has_no_binding = renews && !is_closed;
        const StatusCode6 nothing_left =
            asked.kind == Ia::Kind::Pd ? StatusCode6::NoPrefixAvail : StatusCode6::NoAddrsAvail;
        add_status(has_no_binding ? StatusCode6::NoBinding : nothing_left, why, answer);
        for (const IaAddress& named : asked.addresses) {
            if (!renews || !is_closed || named.address.is_unspecified()) continue;
            answer.addresses.push_back({named.address, named.length, 0, 0, {}});
        }
        answers.push_back(std::move(answer));
    }
    return {lease_reply(request, {}, std::move(answers)), {}, Event{EventKind::NoSubnet, {}, why}};
}

}  // namespace leasehold
