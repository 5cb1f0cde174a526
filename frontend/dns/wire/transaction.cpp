#include "dns/wire/transaction.h"

#include <utility>

namespace leasehold {

Result<DnsTransaction> DnsTransaction::begin(Result<Bytes> request,
                                             const std::optional<TsigKey>& key, WallTime now) {
    if (!request) return tl::unexpected(request.error());
    auto decoded = decode_dns_message(*request);
    if (!decoded) return fail("the request has a malformed record");
    DnsTransaction made;
    made.request_ = std::move(*decoded);
    if (key) request = made.tsig_.emplace(*key).sign(*request, now);
    if (!request) return tl::unexpected(request.error());
    made.wire_ = std::move(*request);
    return made;
}

bool DnsTransaction::fits(const DnsMessage& answer) const {
    if (!answer.is_answer || answer.id != request_.id || answer.opcode != request_.opcode) {
        return false;
    }
    if (!answer.questions.empty()) return answer.questions == request_.questions;
    // The question is optional in the answer to an update (RFC 2136 §3.8), and in the later
    // messages of a transfer (RFC 5936 §2.2). Servers also omit it when they refuse a request.
    const bool is_refusal = answer.code != DnsCode::NoError && answer.code != DnsCode::NxDomain;
    return answer.opcode == DnsOpcode::Update || answered_ || is_refusal;
}

DnsAnswer DnsTransaction::check(ByteView wire, WallTime now) {
    using Kind = DnsAnswer::Kind;
    auto message = decode_dns_message(wire);
    if (!message || !fits(*message)) {
        return {.error =
                    "the answer is malformed, or belongs to another request: make sure that a "
                    "DNS server listens on this port"};
    }
    TsigVerdict verdict = tsig_ ? tsig_->verify(wire, *message, now) : TsigVerdict{};
    const Kind kind = verdict.kind == TsigVerdict::Kind::Verified   ? Kind::Valid
                      : verdict.kind == TsigVerdict::Kind::Deferred ? Kind::Deferred
                      : verdict.kind == TsigVerdict::Kind::Rejected ? Kind::Rejected
                                                                    : Kind::Unverified;
    answered_ = answered_ || kind == Kind::Valid;
    return {kind, std::move(*message), std::move(verdict.error)};
}

}  // namespace leasehold
