#pragma once
// Decides when a frontend negotiates the next GSS-TSIG key with one server. A value type; the
// caller supplies the time.

#include "base/backoff.h"
#include "domain/dns/gss_settings.h"

namespace leasehold {

class KeySchedule {
  public:
    /// The first negotiation is due at once.
    explicit KeySchedule(const GssTiming& timing) : timing_(timing) {}

    MonotonicTime due() const { return due_; }

    /// The key may end before tkey-lifetime does, with its ticket or by the server's choice.
    void succeeded(MonotonicTime now, Duration lifetime);
    /// `is_refused`: the KDC has refused the account's key. Each such try counts towards locking
    /// the account, so the next one waits for the whole retry-interval.
    void failed(MonotonicTime now, bool is_refused);
    /// The DNS server has rejected a signature, as it does after a restart. Some servers answer
    /// like that for a zone that they lack, so the pause grows if new keys are rejected too.
    void key_rejected(MonotonicTime now);

  private:
    static constexpr Duration kFirstPause = seconds(1), kRetryMax = seconds(8);
    static constexpr Duration kRejectionPauseMax = seconds(60);

    GssTiming timing_;
    MonotonicTime due_, negotiated_at_;
    /// True if the next negotiation is due because of a fault, and needs no further reason.
    bool is_recovering_ = false;
    Backoff after_failure_{kFirstPause, kRetryMax};
    Backoff after_rejection_{kFirstPause, kRejectionPauseMax};
};

}  // namespace leasehold
