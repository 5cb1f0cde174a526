#include "server/radius/accounting_receiver.h"

#include <algorithm>
#include <map>
#include <optional>
#include <tuple>
#include <utility>

#include "config/document/section.h"
#include "domain/events/receiver_settings.h"
#include "events/radius/radius_accounting.h"
#include "server/dns/transport.h"
#include "server/radius/radius_client.h"
#include "server/runtime/clock.h"
#include "threads/loop_thread.h"

namespace leasehold {
namespace {

/// After this time a delivery starts no further record, so that its progress gets stored.
constexpr Duration kAccountingStartsFor = seconds(2);
/// Fewer than a client allows, since a server writes each record to a disk.
constexpr std::size_t kRecordsUnderWayMax = 64;

/// A delivery waits so long for one record. The request then goes on during later deliveries.
constexpr Duration kAccountingPatience = seconds(1);
/// An event that no delivery has asked about for so long has been deleted from the outbox.
constexpr Duration kRecordMemory = kReceiverTimeoutMax;

/// Tells an event from all others.
using RecordKey = std::tuple<Ip, LeaseEventKind, std::uint64_t, DatabaseTime>;

RecordKey record_key_of(const LeaseEvent& event) {
    return {event.lease.address, event.kind, event.write_id, event.at};
}

struct UnconfirmedRecord {
    std::uint64_t request = 0;
    LeaseEvent event;
    MonotonicTime begun, asked_at;
    std::optional<Error> failure = {};  ///< set once every try has failed
};

class AccountingReceiver final : public Receiver {
  public:
    AccountingReceiver(RadiusServers servers, std::function<std::shared_ptr<const Config>()> rules,
                       const Log& log, Counters& counters)
        : rules_(std::move(rules)),
          log_(Authority::Radius, numbered("RADIUS accounting of Dhcp", rules_()->family), log,
               counters),
          client_(std::move(servers), log_) {}

    Delivery deliver(std::span<const LeaseEvent> events) override {
        const auto settings = rules_()->radius;
        if (settings == nullptr || settings->accounting_servers.list.empty()) {
            return {Delivery::Kind::Away, 0, "the configuration is changing"};
        }
        forget_stale_records(monotonic_now());
        Delivery delivery = send(events, *settings, kAccountingPatience);
        // A server says nothing about a record that it cannot store. To tell that from an outage,
        // the receiver repeats the last confirmed record. Without one it blames the record, but
        // only so that others get their turn.
        delivery.may_be_outage = !last_confirmed_;
        if (delivery.kind == Delivery::Kind::Rejected && last_confirmed_) {
            if (confirms_again(*last_confirmed_, *settings)) {
                delivery.error = "RADIUS answers other records, but not that of " +
                                 events[delivery.taken].lease.address.text() +
                                 ": see the server's log for why it cannot store it";
            } else {
                delivery.kind = Delivery::Kind::Away;
            }
        }
        if (delivery.kind == Delivery::Kind::Away) {
            client_.cancel_all();
            unconfirmed_.clear();
        }
        return delivery;
    }

    void forget() override {
        client_.cancel_all();
        unconfirmed_.clear();
        confirmed_.clear();
        last_confirmed_.reset();
    }
    void follow_clock(ClockOffset of_database) override { database_clock_ = of_database; }
    void interrupt() override { interruption_.wake(); }

  private:
    void forget_stale_records(MonotonicTime now) {
        const auto is_stale = [&](MonotonicTime at) { return now >= at + kRecordMemory; };
        std::erase_if(confirmed_, [&](const auto& entry) { return is_stale(entry.second); });
        std::erase_if(unconfirmed_, [&](const auto& entry) {
            if (is_stale(entry.second.asked_at)) client_.cancel(entry.second.request);
            return is_stale(entry.second.asked_at);
        });
    }

    /// Takes a copy, because each answer replaces last_confirmed_.
    bool confirms_again(LeaseEvent event, const RadiusSettings& settings) {
        confirmed_.erase(record_key_of(event));
        return send({&event, 1}, settings, kReceiverTimeoutMax).kind == Delivery::Kind::Done;
    }

    /// Returns Rejected if no server has answered a record, and Pending if one has been under way
    /// for `patience`.
    Delivery send(std::span<const LeaseEvent> events, const RadiusSettings& settings,
                  Duration patience) {
        forget_predecessor_of(events.front());
        std::size_t started = 0, taken = 0;
        const MonotonicTime begun = monotonic_now();
        for (MonotonicTime now = begun; now < begun + kReceiverTimeoutMax; now = monotonic_now()) {
            take_answers(now);
            const bool may_start = started == 0 || now < begun + kAccountingStartsFor;
            while (may_start && started < events.size() && start(events[started], settings, now)) {
                ++started;
            }
            for (; taken < started && !is_unconfirmed(events[taken]); ++taken) {
                confirmed_.erase(record_key_of(events[taken]));
            }
            if (taken == started && taken > 0) return {Delivery::Kind::Done, taken};

            MonotonicTime due = client_.due();
            if (taken < started) {
                const auto first = unconfirmed_.find(events[taken].lease.address);
                if (const auto failure = first->second.failure) {
                    unconfirmed_.erase(first);
                    return {Delivery::Kind::Rejected, taken, failure->message, /*is_exact=*/true};
                }
                const MonotonicTime overdue = first->second.begun + patience;
                if (now >= overdue && has_room()) return {Delivery::Kind::Pending, taken};
                if (now < overdue) due = std::min(due, overdue);
            }
            std::vector<pollfd> awaited = client_.awaited();
            awaited.push_back({interruption_.descriptor(), POLLIN, 0});
            poll_until(awaited, due);
            if (awaited.back().revents != 0) {
                return {Delivery::Kind::Away, taken, "the frontend is stopping"};
            }
        }
        return {Delivery::Kind::Away, taken,
                "no server has answered within 300 s: lower 'timeout' or 'retries'"};
    }

    /// A delivery begins with the oldest event of an address, so another one has left the outbox.
    void forget_predecessor_of(const LeaseEvent& event) {
        const auto found = unconfirmed_.find(event.lease.address);
        if (found == unconfirmed_.end() || is_unconfirmed(event)) return;
        client_.cancel(found->second.request);
        unconfirmed_.erase(found);
    }

    /// The outbox may repeat an event, and the later records of its address must then follow again.
    void forget_successors_of(const LeaseEvent& event) {
        std::erase_if(confirmed_, [&](const auto& entry) {
            const auto& [address, kind, write_id, at] = entry.first;
            return address == event.lease.address && at > event.at;
        });
    }

    void take_answers(MonotonicTime now) {
        for (const RadiusClient::Outcome& outcome : client_.advance(now)) {
            const auto record = std::ranges::find(
                unconfirmed_, outcome.id, [](const auto& entry) { return entry.second.request; });
            if (!outcome.answer) {
                record->second.failure = outcome.answer.error();
                continue;
            }
            log_.counters().add(Counter::RadiusRecords);
            confirmed_[record_key_of(record->second.event)] = now;
            last_confirmed_ = std::move(record->second.event);
            unconfirmed_.erase(record);
        }
    }

    /// Sends the event's record, unless an earlier delivery has. False: it must wait.
    bool start(const LeaseEvent& event, const RadiusSettings& settings, MonotonicTime now) {
        if (confirmed_.contains(record_key_of(event))) return true;
        const Ip& address = event.lease.address;
        if (is_unconfirmed(event)) {
            unconfirmed_.at(address).asked_at = now;
            return true;
        }
        if (unconfirmed_.contains(address) || !has_room()) return false;
        auto request = accounting_request_of(event, settings);
        if (!request) return true;
        forget_successors_of(event);
        const Duration age = database_clock_.at(now) - accounted_time_of(event);
        client_.start(++last_request_, std::move(*request), now - age, now);
        unconfirmed_.emplace(address, UnconfirmedRecord{last_request_, event, now, now});
        return true;
    }

    bool is_unconfirmed(const LeaseEvent& event) const {
        const auto found = unconfirmed_.find(event.lease.address);
        return found != unconfirmed_.end() &&
               record_key_of(found->second.event) == record_key_of(event);
    }
    bool has_room() const {
        return RadiusClient::kRequestsMax - client_.room() < kRecordsUnderWayMax;
    }

    const std::function<std::shared_ptr<const Config>()> rules_;
    HookLog log_;
    RadiusClient client_;
    Waker interruption_;  ///< never cleared
    ClockOffset database_clock_ = {};
    std::uint64_t last_request_ = 0;
    std::map<Ip, UnconfirmedRecord> unconfirmed_;
    /// Records that have overtaken another, so that no delivery has reported them yet.
    std::map<RecordKey, MonotonicTime> confirmed_;
    std::optional<LeaseEvent> last_confirmed_;
};

}  // namespace

std::unique_ptr<Receiver> make_accounting_receiver(
    RadiusServers servers, std::function<std::shared_ptr<const Config>()> rules, const Log& log,
    Counters& counters) {
    return std::make_unique<AccountingReceiver>(std::move(servers), std::move(rules), log,
                                                counters);
}

}  // namespace leasehold
