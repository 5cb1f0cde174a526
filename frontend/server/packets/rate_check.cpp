#include "server/packets/rate_check.h"

#include <algorithm>
#include <utility>

#include "domain/clients/hosts.h"
#include "domain/limits/limits.h"
#include "domain/v4/stashed_information.h"
#include "server/packets/hook_step.h"
#include "server/packets/rules4.h"
#include "server/packets/rules6.h"

namespace leasehold {
namespace {

/// A message that gets no answer anyway does not use up the rate of other clients.
std::vector<AppliedRate> counted_rates(const Request& request) {
    std::vector<AppliedRate> rates = rates_of(request);
    if (!rates.empty() && (request.for_other_server || is_dropped(request))) return {};
    return rates;
}

/// The rates that apply whatever a hook, a hosts database or the stashed option 82 will say about
/// the client.
template <class AnyRequest>
std::vector<AppliedRate> early_rates(const AnyRequest& request) {
    std::vector<AppliedRate> rates = counted_rates(request);
    const Config& config = *request.config;
    const bool lacks_stash = awaits_stash(request);
    const bool asks_others = config.may_ask_for_verdicts() || config.asks_hosts_databases;
    if (!asks_others && !lacks_stash) return rates;
    std::erase_if(rates, [&](const AppliedRate& rate) {
        if (rate.subnet_id != 0) return asks_others;
        if (rate.class_name == "UNKNOWN") return true;
        const ClientClass* found = config.client_class(rate.class_name);
        if (found == nullptr || !found->test) return false;
        return !found->test->classes().empty() ||
               (lacks_stash && reads_relay_information(*found->test));
    });
    return rates;
}

bool exceeds_rate(const Request& request, std::span<const AppliedRate> rates,
                  BatchContext& context) {
    if (rates.empty()) return false;
    const AppliedRate* exceeded = context.view.with_rates(
        [&](RateLimiter& limiter) { return limiter.admit(rates, context.now); });
    if (exceeded != nullptr) context.observer.decided(request, limit_event(*exceeded));
    return exceeded != nullptr;
}

}  // namespace

template <class Rules>
bool RateCheck<Rules>::drops(const Datagram& datagram, const typename Rules::Request& request,
                             BatchContext& context) {
    return datagram.first_seen && exceeds_rate(request, early_rates(request), context);
}

template <class Rules>
void RateCheck<Rules>::drop_by_late_classes(Exchanges<Rules>& open,
                                            const ServerIdentifiers& identifiers,
                                            BatchContext& context) {
    for (Exchange<Rules>& exchange : open) {
        const Request& request = exchange.request;
        if (exchange.late_rates == LateRates::Counted) continue;
        if (awaits_stash(exchange.request)) {
            exchange.late_rates = LateRates::DueAfterStash;
            continue;
        }
        const bool has_hook = request.config->may_ask_for_verdicts();
        if (has_hook && awaits_verdict(exchange.request)) continue;
        const bool had_stash =
            std::exchange(exchange.late_rates, LateRates::Counted) == LateRates::DueAfterStash;
        const bool may_have_more = request.config->asks_hosts_databases || has_hook || had_stash;
        // A message that returns from a ping has been here before.
        if (!may_have_more || !exchange.datagram->pings.empty()) continue;
        std::vector<AppliedRate> rates = counted_rates(request);
        if (rates.empty()) continue;
        // Read the message again as drops() first saw it, to learn what was counted then.
        Datagram first = *exchange.datagram;
        if (!first.first_seen) first.verdict = nullptr;
        if (const auto early = Rules::read(first, *request.config, identifiers)) {
            for (const AppliedRate& counted : early_rates(*early)) {
                std::erase_if(rates,
                              [&](const AppliedRate& each) { return each.key == counted.key; });
            }
        }
        if (!exceeds_rate(request, rates, context)) continue;
        exchange.next = NextStep::None;
        context.replies.note_undecided();
    }
    remove_done(open);
}

template struct RateCheck<Rules4>;
template struct RateCheck<Rules6>;

}  // namespace leasehold
