#pragma once
// Keeps a GSS-TSIG key for one DNS server, and renews it before it expires. Kerberos blocks while
// the KDC is silent, so each server has a thread, and nobody waits for it. Thread-safe.

#include <functional>
#include <mutex>
#include <optional>
#include <string>

#include "base/log_limiter.h"
#include "dns/key_schedule.h"
#include "server/dns/key_turn.h"
#include "server/dns/negotiation.h"
#include "server/observer/counters.h"
#include "server/observer/observer_log.h"
#include "threads/loop_thread.h"

namespace leasehold {

/// The references must outlive every thread.
struct GssKeySetup {
    const Log& log;
    Counters& counters;
    std::function<Result<GssKey>(const GssServer&, LoginGate&)> negotiate = negotiate_gss_key;
    std::shared_ptr<LoginGate> gate = std::make_shared<LoginGate>();
};

struct GssKeyState {
    GssServer server;
    std::optional<GssKey> key = {};  ///< never one that has expired
    /// Why the last negotiation has failed, or that the current one hangs. Otherwise empty.
    std::string error = {};
    /// The first negotiation has only just begun, so updates should wait instead of failing.
    bool is_awaited = false;
    bool is_rejected = false;  ///< the DNS server has not accepted a signature of `key`

    /// A server may also reject a good key, for a zone that it lacks. So updates go on using such a
    /// key, and it counts as lost only if it cannot be replaced.
    bool has_working_key() const { return key && (!is_rejected || error.empty()); }
};

class GssKeyThread {
  public:
    /// The thread stays idle until the first configure().
    explicit GssKeyThread(GssKeySetup setup);

    /// Starts a negotiation. The key in use stays meanwhile, unless `server.peers` has changed.
    void configure(GssServer server);
    GssKeyState state() const;
    /// See KeySchedule::key_rejected(). Does nothing if `signer` has been replaced already.
    void note_rejection(const SharedSigner& signer);
    const std::shared_ptr<KeyTurn::Queue>& turns() const { return turns_; }
    /// False: the thread has not ended within `patience`.
    bool stop(Duration patience) { return thread_.stop(patience); }

  private:
    void run();
    /// Returns the wait until the next call.
    Duration tick();
    void note_outcome(const GssServer& server, const Result<GssKey>& outcome);

    const GssKeySetup setup_;
    const std::shared_ptr<KeyTurn::Queue> turns_ = std::make_shared<KeyTurn::Queue>();
    mutable std::mutex mutex_;
    GssKeyState state_;
    std::optional<KeySchedule> schedule_;
    bool is_reloaded_ = false;  ///< since the last negotiation began
    MonotonicTime awaited_until_, negotiating_since_ = MonotonicTime::never();
    // Only the thread uses these.
    std::string keytab_version_;
    LogLimiter failures_;
    LoopThread thread_;
};

}  // namespace leasehold
