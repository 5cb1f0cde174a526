#include "server/dns/negotiation.h"

#include <algorithm>
#include <utility>

#include "dns/wire/tkey.h"
#include "server/dns/exchange.h"
#include "server/runtime/clock.h"

namespace leasehold {
namespace {

/// RFC 3645 §3.1.3.2. Kerberos needs only one.
constexpr unsigned kTkeyRoundsMax = 10;

Result<DnsExchange::Outcome> send_token(const TkeyOffer& offer, const GssServer& server) {
    auto query = encode_tkey_query(offer, wall_now(), new_dns_id());
    if (!query) return std::unexpected(query.error());
    DnsExchange exchange(std::move(query), {server.peers.address, server.peers.port}, nullptr,
                         DnsExchange::first_wait_of(server.timing.exchange_timeout),
                         monotonic_now());
    DnsExchange::Outcome outcome = exchange.wait();
    if (outcome.kind == DnsReply::Kind::Answered) return outcome;
    return fail("cannot reach the DNS server: " + outcome.error);
}

}  // namespace

Result<GssKey> negotiate_gss_key(const GssServer& server, LoginGate& gate) {
    // The name must be new to the server, whichever frontend has chosen it.
    const std::string name = std::to_string(unpredictable_number()) + ".leasehold";
    std::shared_ptr<GssContext> context;
    const auto log_in = [&] {
        return begin_gss_context(server.peers, name).transform([&](auto made) {
            context = std::move(made);
        });
    };
    return gate.pass(server, log_in).and_then([&] { return establish_gss_key(context, server); });
}

Result<GssKey> establish_gss_key(const std::shared_ptr<GssContext>& context,
                                 const GssServer& server) {
    const MonotonicTime begun = monotonic_now();
    const Duration lifetime = std::min(server.timing.lifetime, context->ticket_lifetime());
    Result<Bytes> token = context->advance({});
    for (unsigned round = 0; token && !token->empty() && round < kTkeyRoundsMax; ++round) {
        const auto outcome = send_token({context->key_name(), *token, lifetime}, server);
        if (!outcome) return std::unexpected(outcome.error());
        const auto answer = read_tkey_answer(outcome->answer, context->key_name());
        if (!answer) return std::unexpected(answer.error());
        token = context->is_established() ? Bytes() : context->advance(answer->token);
        if (!token || !context->is_established()) continue;
        // The server's side may still need our last token (RFC 3645 §3.1.3.1).
        if (!token->empty() && !outcome->answer.tsig) continue;
        const TsigVerdict verdict =
            TsigSession(context).verify(outcome->wire, outcome->answer, wall_now());
        if (verdict.kind != TsigVerdict::Kind::Verified) return fail(verdict.error);
        return GssKey{context, context->client_principal(),
                      begun + std::min(lifetime, answer->lifetime.value_or(lifetime))};
    }
    if (!token) return std::unexpected(token.error());
    return fail("the DNS server does not complete the negotiation: see its log");
}

}  // namespace leasehold
