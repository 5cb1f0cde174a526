#include "server/control/control_admission.h"

#include "control/http/access_headers.h"
#include "server/control/control_connection.h"

namespace leasehold {

HttpAdmission::HttpAdmission(const RequestHead& head, const SocketContext& context,
                             const std::string& peer, std::string certificate)
    : head_(head),
      context_(context),
      attempt_(attempt_of(head, context.socket,
                          Ip::from_text(peer.substr(0, peer.find('%'))).value_or(Ip()))),
      verdict_{{.name = peer, .role = Role::ReadOnly, .address = attempt_.address.text()}} {
    attempt_.certificate = std::move(certificate);
    attempt_.began = monotonic_now();
}

bool HttpAdmission::decide() {
    if (!has_trusted_origin(head_, context_.socket, context_.own_name)) {
        verdict_.denial = Denial::OtherSite;
    } else if (needs_caller(head_, context_.socket)) {
        auto verdict = context_.authenticator.check(attempt_);
        if (!verdict) return false;
        verdict_ = std::move(*verdict);
        if (!verdict_.denial && verdict_.caller.is_limited() && needs_all_subnets(head_)) {
            verdict_.denial = Denial::Rights;
            verdict_.detail =
                "the metrics need the rights for all subnets, and you are limited to some";
        }
    }
    if (verdict_.denial || attempt_.purpose != AccessPurpose::Request) {
        answer_ = access_answer(head_, attempt_, verdict_);
    } else {
        answer_ = route_refusal(head_, context_.socket);
        if (answer_ && answer_->status == 403) verdict_.denial = Denial::Rights;
    }
    record();
    is_decided_ = true;
    return true;
}

void HttpAdmission::record() const {
    // A socket without accounts takes only passwords, so there a token counts as a wrong one.
    if (verdict_.denial == Denial::Password ||
        (verdict_.denial == Denial::Token && !context_.socket.accounts)) {
        context_.refused.had_wrong_password(verdict_.caller.address, context_.socket);
    }
    auto entry = audit_entry_for(attempt_, verdict_);
    if (!entry) return;
    AuditSink& audit = context_.frontend.audit();
    if (verdict_.denial) return audit.deny(*verdict_.denial, std::move(*entry));
    audit.begin(*entry);
    audit.finish(std::move(*entry));
}

}  // namespace leasehold
