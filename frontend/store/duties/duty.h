#pragma once
// One frontend's hold on a duty: a task that one frontend at a time does for the cluster. It takes
// and renews the row in the table `duty`, and says when a failing holder should step down. One
// thread uses it, and supplies the time.

#include <utility>

#include "base/backoff.h"
#include "store/duties/duty_store.h"

namespace leasehold {

/// Another frontend takes over this long after the holder's last renewal.
inline constexpr Duration kDutyLength = seconds(10);
/// A holder that has stepped down must wait so long, or it would take the duty again itself.
inline constexpr Duration kPauseAfterSteppingDown = seconds(3);

class Duty {
  public:
    /// The holder may start work for `works_for` after each renewal. Choose it so far below
    /// kDutyLength that the work has ended when a successor begins.
    Duty(DutyClaim claim, Duration works_for) : claim_(std::move(claim)), works_for_(works_for) {}

    struct Renewal {
        DatabaseTime now;
        /// True if the caller holds the duty, and nobody else has since its last renewal.
        bool is_unbroken = false;
    };
    /// Takes or renews the duty. Call it at due().
    Result<Renewal> keep(DutyStore& store, MonotonicTime now);
    MonotonicTime due() const { return due_; }
    void make_due() { due_ = {}; }

    const DutyClaim& claim() const { return claim_; }
    /// The database's last answer, however old it is.
    bool is_held() const { return is_held_; }
    bool may_work(MonotonicTime now) const { return is_held_ && now < works_until_; }

    /// True if the work has failed for so long that another frontend should try. That does not help
    /// if all of them fail, so the limit then doubles until reset_patience().
    bool loses_patience(Duration failing_for);
    void reset_patience() { patience_.reset(); }

    /// Gives the duty up without telling the database, where it runs out.
    void abandon() { is_held_ = false; }
    /// Gives it up so that another frontend takes over at once. After an error it only runs out.
    void resign(DutyStore& store);

  private:
    const DutyClaim claim_;
    const Duration works_for_;
    bool is_held_ = false;
    std::uint64_t term_ = 0;
    MonotonicTime due_, works_until_;
    Backoff patience_{seconds(30), seconds(960)};
};

}  // namespace leasehold
