#include "dns/wire/transaction.h"

#include <utility>

namespace leasehold {

Result<DnsTransaction> DnsTransaction::begin(Result<Bytes> request, SharedSigner signer,
                                             WallTime now) {
    if (!request) return std::unexpected(request.error());
    auto decoded = decode_dns_message(*request);
    if (!decoded) return fail("the request has a malformed record");
    DnsTransaction made;
    made.request_ = std::move(*decoded);
    made.signer_ = std::move(signer);
    (made.signer_ ? made.unsigned_ : made.wire_) = std::move(*request);
    if (!made.signer_) return made;
    return made.sign(now).transform([&] { return std::move(made); });
}

Result<void> DnsTransaction::sign(WallTime now) {
    TsigSession session(signer_);
    return session.sign(unsigned_, now).transform([&](Bytes wire) {
        wire_ = std::move(wire);
        sessions_.push_back(std::move(session));
    });
}

void DnsTransaction::prepare_copy(WallTime now) {
    // If signing fails, the server's answer to the old signature reports the trouble.
    if (signer_ && signer_->is_gss()) (void)sign(now);
}

TsigVerdict DnsTransaction::verify(ByteView wire, const DnsMessage& message, WallTime now) {
    TsigVerdict verdict;
    for (TsigSession& session : sessions_) {
        verdict = session.verify(wire, message, now);
        if (verdict.kind != TsigVerdict::Kind::Invalid) break;
    }
    return verdict;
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
    TsigVerdict verdict = verify(wire, *message, now);
    const bool is_echo = verdict.kind == TsigVerdict::Kind::Echoed;
    const Kind kind = verdict.kind == TsigVerdict::Kind::Verified || is_echo ? Kind::Valid
                      : verdict.kind == TsigVerdict::Kind::Deferred          ? Kind::Deferred
                      : verdict.kind == TsigVerdict::Kind::Rejected          ? Kind::Rejected
                                                                             : Kind::Unverified;
    answered_ = answered_ || kind == Kind::Valid;
    return {kind, std::move(*message), std::move(verdict.error), is_echo};
}

}  // namespace leasehold
