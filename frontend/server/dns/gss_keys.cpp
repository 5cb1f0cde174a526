#include "server/dns/gss_keys.h"

#include <algorithm>
#include <utility>

#include "control/controlled_frontend.h"
#include "domain/settings/process_settings.h"
#include "server/runtime/clock.h"

namespace leasehold {
namespace {

constexpr auto kNoGssKey = "this frontend has no GSS-TSIG key";

std::span<const GssServer> gss_servers_of(const Configs& configs) {
    const bool sends_updates = std::ranges::any_of(configs.families(), [&](Family family) {
        return configs.of(family)->dhcp_ddns.enable_updates;
    });
    if (!sends_updates || !configs.process->dns) return {};
    return configs.process->dns->gss_servers;
}

}  // namespace

Result<Switch> GssKeys::prepare(const Configs& wanted, const Configs& in_use) {
    Threads threads;
    for (const GssServer& server : gss_servers_of(wanted)) {
        const auto running = thread_of(server.id);
        threads[server.id] = running ? running : std::make_shared<GssKeyThread>(setup_);
    }
    // A revision changes no server, and must not cause a login.
    const bool is_reload = wanted.process != in_use.process;
    return Switch{[this, wanted, threads, is_reload] {
        if (is_reload) setup_.gate->forget();
        for (const GssServer& server : gss_servers_of(wanted)) {
            if (is_reload || !thread_of(server.id)) threads.at(server.id)->configure(server);
        }
        switch_to(threads);
    }};
}

void GssKeys::switch_to(Threads threads) {
    for (const auto& [id, thread] : threads_) {
        if (!threads.contains(id)) retired_.push_back(thread);
    }
    std::erase_if(retired_, [](const auto& thread) { return thread->stop({}); });
    const std::scoped_lock lock(mutex_);
    threads_ = std::move(threads);
}

void GssKeys::report(FrontendStatus& status) {
    bool lacks_key = false;
    for (const auto& [id, thread] : threads_) {
        const GssKeyState state = thread->state();
        const GssPeers& peers = state.server.peers;
        const std::string server = DnsServer{peers.address, peers.port}.text();
        const bool has_key = state.has_working_key();
        status.gss_keys.push_back(
            {id, server, state.key ? state.key->client_principal : peers.client_principal,
             has_key ? std::max(state.key->expires - monotonic_now(), Duration{}) : Duration{},
             state.error});
        if (state.error.empty()) continue;
        lacks_key = lacks_key || !has_key;
        status.impair(has_key ? TroublePart::Dns : TroublePart::Kerberos,
                      (has_key ? "it cannot renew its" : "it has no") +
                          (" GSS-TSIG key for the DNS server " + server),
                      state.error);
    }
    is_worse_off_ = lacks_key && has_healthy_peer_();
}

bool GssKeys::stop(Duration patience) {
    // A negotiation leaves nothing behind, so it must not use up the other services' time.
    const MonotonicTime deadline = monotonic_now() + std::min(patience, milliseconds(500));
    switch_to({});
    return std::ranges::all_of(retired_, [&](const auto& thread) {
        return thread->stop(std::max(deadline - monotonic_now(), Duration{}));
    });
}

bool GssKeys::is_blocked() const {
    return !std::ranges::all_of(retired_, [](const auto& thread) { return thread->stop({}); });
}

std::shared_ptr<GssKeyThread> GssKeys::thread_of(const std::string& id) const {
    const std::scoped_lock lock(mutex_);
    const auto found = threads_.find(id);
    return found == threads_.end() ? nullptr : found->second;
}

Result<SharedSigner> GssKeys::signer_for(const GssServer& server) const {
    const auto thread = thread_of(server.id);
    const GssKeyState state = thread ? thread->state() : GssKeyState{};
    if (state.server.peers != server.peers) {
        return fail(std::string(kNoGssKey) + ", because a reload has changed the server's entry");
    }
    if (state.key) return state.key->signer;
    return fail(kNoGssKey + (state.error.empty() ? " yet" : ": " + state.error));
}

std::unique_ptr<KeyTurn> GssKeys::queue_for(const GssServer& server, const Waker& waker) const {
    const auto thread = thread_of(server.id);
    return std::make_unique<KeyTurn>(thread ? thread->turns() : std::make_shared<KeyTurn::Queue>(),
                                     waker);
}

bool GssKeys::is_awaited(const GssServer& server) const {
    const auto thread = thread_of(server.id);
    return thread && thread->state().is_awaited;
}

void GssKeys::note_rejection(const GssServer& server, const SharedSigner& signer) const {
    if (const auto thread = thread_of(server.id)) thread->note_rejection(signer);
}

Result<SharedSigner> signer_for(const DnsServer& server, const GssKeys* keys) {
    if (!server.gss) return hmac_signer(server.key);
    Result<SharedSigner> signer = fail(std::string(kNoGssKey) + " yet");
    if (keys != nullptr) signer = keys->signer_for(*server.gss);
    return signer || !server.gss->falls_back ? signer : hmac_signer(server.key);
}

}  // namespace leasehold
