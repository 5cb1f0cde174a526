#pragma once
// The GSS-TSIG keys of a frontend. Every frontend keeps its own, whether it is a keeper or not. So
// it can take over at once, and its health shows a bad keytab before that matters. The functions
// of Service are for the main thread, and the others are thread-safe.

#include <atomic>
#include <functional>
#include <map>
#include <memory>
#include <mutex>
#include <vector>

#include "server/dns/gss_key_thread.h"
#include "server/runtime/service.h"

namespace leasehold {

class GssKeys final : public Service {
  public:
    /// `has_healthy_peer` says whether another frontend reports no trouble of the part Kerberos,
    /// which stands for a missing key.
    GssKeys(GssKeySetup setup, std::function<bool()> has_healthy_peer)
        : setup_(std::move(setup)), has_healthy_peer_(std::move(has_healthy_peer)) {}

    Result<Switch> prepare(const Configs& wanted, const Configs& in_use) override;
    void report(FrontendStatus& status) override;
    bool stop(Duration patience) override;
    /// After stop(), on the main thread: true if a negotiation is still under way.
    bool is_blocked() const;

    /// Error: there is no key now, and why.
    Result<SharedSigner> signer_for(const GssServer& server) const;
    /// A request should begin only when its turn has come.
    std::unique_ptr<KeyTurn> queue_for(const GssServer& server, const Waker& waker) const;
    /// See GssKeyState::is_awaited.
    bool is_awaited(const GssServer& server) const;
    /// See GssKeyThread::note_rejection().
    void note_rejection(const GssServer& server, const SharedSigner& signer) const;
    /// True if this frontend lacks a key that another one seems to have.
    bool is_worse_off() const { return is_worse_off_; }

  private:
    using Threads = std::map<std::string, std::shared_ptr<GssKeyThread>>;  ///< by GssServer::id
    std::shared_ptr<GssKeyThread> thread_of(const std::string& id) const;
    void switch_to(Threads threads);

    const GssKeySetup setup_;
    const std::function<bool()> has_healthy_peer_;
    std::atomic<bool> is_worse_off_ = false;
    mutable std::mutex mutex_;  ///< only the main thread changes `threads_`
    Threads threads_;
    /// Threads that were told to stop, and may still be waiting for the KDC.
    std::vector<std::shared_ptr<GssKeyThread>> retired_;
};

/// The signer of requests to any server. `keys` is nullptr while the frontend starts.
Result<SharedSigner> signer_for(const DnsServer& server, const GssKeys* keys);

}  // namespace leasehold
