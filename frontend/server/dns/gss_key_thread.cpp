#include "server/dns/gss_key_thread.h"

#include <algorithm>
#include <utility>

#include "server/runtime/clock.h"

namespace leasehold {
namespace {

/// A negotiation normally takes milliseconds, but seconds if the first of several KDCs is down.
constexpr Duration kFirstKeyPatience = seconds(3), kNegotiationPatience = seconds(10);
constexpr Duration kKeytabWatchPeriod = seconds(1);

}  // namespace

GssKeyThread::GssKeyThread(GssKeySetup setup) : setup_(std::move(setup)) {
    thread_.start("kerberos", [this] { run(); });
}

void GssKeyThread::configure(GssServer server) {
    const std::scoped_lock lock(mutex_);
    if (!schedule_ || server.peers != state_.server.peers) {
        state_ = {};
        awaited_until_ = monotonic_now() + kFirstKeyPatience;
    }
    schedule_.emplace(server.timing);
    state_.server = std::move(server);
    is_reloaded_ = true;
    thread_.wake();
}

GssKeyState GssKeyThread::state() const {
    const MonotonicTime now = monotonic_now();
    const std::scoped_lock lock(mutex_);
    GssKeyState state = state_;
    if (state.key && now >= state.key->expires) state.key.reset();
    state.is_awaited = now < awaited_until_;
    const bool hangs = now >= negotiating_since_ + kNegotiationPatience;
    if (state.error.empty() && (hangs || (!state.key && !state.is_awaited))) {
        state.error =
            "the KDC or the DNS server has not answered yet: make sure that this frontend can "
            "reach their ports 88 and " +
            std::to_string(state.server.peers.port) + ", by TCP too";
    }
    return state;
}

void GssKeyThread::note_rejection(const SharedSigner& signer) {
    const std::scoped_lock lock(mutex_);
    if (!schedule_ || !state_.key || state_.key->signer != signer) return;
    state_.is_rejected = true;
    schedule_->key_rejected(monotonic_now());
    thread_.wake();
}

void GssKeyThread::run() {
    while (!thread_.is_stopping()) thread_.wait(tick());
}

Duration GssKeyThread::tick() {
    std::unique_lock lock(mutex_);
    if (!schedule_) return LoopThread::kWaitMax;
    const GssServer server = state_.server;
    const Duration left = schedule_->due() - monotonic_now();
    const bool has_failed = !state_.error.empty();
    // After a reload the operator must see the new failure, however recent the last one is.
    if (std::exchange(is_reloaded_, false)) failures_ = {};
    lock.unlock();
    if (left > Duration{} && !has_failed) return std::min(left, LoopThread::kWaitMax);
    // A new keytab is the usual remedy, so it ends the pause after a failure.
    const std::string before = std::exchange(keytab_version_, keytab_version_of(server.peers));
    if (left > Duration{} && before == keytab_version_) return std::min(left, kKeytabWatchPeriod);
    lock.lock();
    negotiating_since_ = monotonic_now();
    lock.unlock();
    note_outcome(server, setup_.negotiate(server, *setup_.gate));
    return {};
}

void GssKeyThread::note_outcome(const GssServer& server, const Result<GssKey>& outcome) {
    const MonotonicTime now = monotonic_now();
    setup_.counters.add(outcome ? Counter::DnsGssKeys : Counter::DnsGssFailures);
    std::unique_lock lock(mutex_);
    negotiating_since_ = MonotonicTime::never();
    if (!schedule_ || server.peers != state_.server.peers) return;
    const bool was_working = state_.key && state_.error.empty();
    awaited_until_ = {};
    state_.error = outcome ? "" : outcome.error().message;
    if (outcome) {
        state_.key = *outcome;
        state_.is_rejected = false;
    }
    // After a reload, the next negotiation stays due at once.
    if (!is_reloaded_ && outcome) schedule_->succeeded(now, outcome->expires - now);
    if (!is_reloaded_ && !outcome) {
        schedule_->failed(now, outcome.error().kind == Error::Kind::Refused);
    }
    lock.unlock();

    const std::string subject = DnsServer{server.peers.address, server.peers.port}.text() + ": ";
    if (outcome) {
        failures_ = {};
        setup_.log.write(LogTopic::Dns, was_working ? LogSeverity::Debug : LogSeverity::Info,
                         "LEASEHOLD_DNS_GSS_KEY",
                         subject + "this frontend has a key as " + outcome->client_principal +
                             ", for " +
                             std::to_string((outcome->expires - now).us / seconds(1).us) + " s");
    } else if (failures_.happened(now)) {
        setup_.log.error(LogTopic::Dns, "LEASEHOLD_DNS_GSS_FAILED",
                         subject + outcome.error().message);
    }
}

}  // namespace leasehold
