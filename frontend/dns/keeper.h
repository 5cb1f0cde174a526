#pragma once
// Makes DNS follow the leases of one family. Every frontend has a keeper, but only the one that
// holds the duty works. It commits what it is about to send, so any other can take over at any
// time. One thread uses a keeper. It has no sockets or clock of its own, so the simulator runs it
// too.

#include <functional>
#include <memory>
#include <optional>
#include <string_view>
#include <utility>
#include <vector>

#include "dns/failover_watch.h"
#include "dns/follower.h"
#include "dns/publisher.h"
#include "store/duties/duty.h"
#include "store/stores.h"

namespace leasehold {

/// The name of the duty in the table `duty`.
inline std::string dns_duty(Family family) { return family == Family::V4 ? "dns4" : "dns6"; }

class DnsKeeper {
  public:
    /// `claim.duty` is dns_duty(). `sender` must outlive the keeper.
    DnsKeeper(DutyClaim claim, DnsSender& sender, std::function<MonotonicTime()> clock,
              DnsEvents events);

    /// Call it before the first tick, and after each reload. Without `zones`, requests go to
    /// kea-dhcp-ddns.
    void configure(std::shared_ptr<const Config> config, std::shared_ptr<const DnsSettings> zones);
    /// The reservations of the hosts databases, or nullptr until they have been read. The keeper
    /// ignores a read that began before it took the duty, since its predecessor may have known
    /// more.
    void follow_reservations(std::shared_ptr<const StoredReservations> stored,
                             MonotonicTime read_from);
    /// Does the work that is due, and blocks as long as the database does. Returns the time of the
    /// next call; take() may make that earlier, see due().
    MonotonicTime tick(const Stores& stores);
    MonotonicTime due() const;
    /// Takes a reply from the sender.
    void take(const DnsReply& reply);
    /// Names what this frontend lacks and another one has, so the keeper offers that one the duty.
    /// Empty: nothing. The text must outlive the keeper.
    void set_lack(std::string_view lack) { lack_ = lack; }
    /// See DnsPublisher::on_outcome().
    void on_outcome(std::function<void(const DnsJob&)> notice) {
        publisher_.on_outcome(std::move(notice));
    }
    /// Gives up the duty, so that another frontend takes over at once.
    void resign(const Stores& stores);

    /// True: the database has had a failover. The caller must run a FailoverCheck with the keeper's
    /// settings, and pass its outcome to end_check(). The keeper works on meanwhile.
    bool begin_check() { return failover_.begin_check(); }
    void end_check(const CheckOutcome& outcome) { failover_.end_check(outcome, clock_()); }
    const std::shared_ptr<const Config>& config() const { return config_; }
    const std::shared_ptr<const DnsSettings>& zones() const { return zones_; }

    const DutyClaim& claim() const { return duty_.claim(); }
    bool holds_duty() const { return duty_.may_work(clock_()); }
    /// The last error, if the database has failed every tick for some seconds. Otherwise empty.
    std::string lasting_store_error() const;
    /// See DnsJobs::refusing_zone().
    std::string refusing_zone() const { return publisher_.refusing_zone(); }

  private:
    struct StoreError {
        MonotonicTime since;
        std::string message;
    };
    /// The keeper does not use the database before this time.
    MonotonicTime next_work() const;
    Result<void> work(const Stores& stores);
    void update_reserved_names();
    void follow_epoch(const Stores& stores);
    void note_store_error(const Error& error);
    Result<void> keep_duty(DutyStore& store);
    /// Stops sending if the duty may have passed to another frontend. False: it has stopped.
    bool check_duty();
    void lose_duty();
    void stop_working();
    /// Empty if the keeper should go on.
    std::string reason_to_step_down();
    Result<void> report_unnoted(DnsStore& store);

    Duty duty_;
    const std::function<MonotonicTime()> clock_;
    const DnsEvents events_;
    std::shared_ptr<const Config> config_;
    std::shared_ptr<const DnsSettings> zones_;
    bool needs_review_ = false;  ///< after a reload or a failover
    std::shared_ptr<const StoredReservations> stored_;
    MonotonicTime duty_since_ = MonotonicTime::never();
    ReservedNames reserved_;
    bool reserved_is_stale_ = false;  ///< only the holder of the duty computes them

    DnsPublisher publisher_;
    std::optional<LeaseFollower> follower_;
    FailoverWatch failover_;

    std::optional<StoreError> store_error_;
    bool working_ = false;
    std::string_view lack_;
    /// The next offer of the duty waits, in case no other frontend has taken it.
    MonotonicTime next_offer_;
    Backoff offers_{seconds(30), seconds(960)};
    DatabaseTime renewed_at_;
    MonotonicTime renewed_locally_, paused_until_, jobs_first_until_, error_kept_until_;
};

}  // namespace leasehold
