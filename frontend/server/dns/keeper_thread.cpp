#include "server/dns/keeper_thread.h"

#include <algorithm>
#include <utility>

#include "dns/keeper.h"
#include "server/dns/check_thread.h"
#include "server/dns/event_log.h"
#include "server/dns/socket_sender.h"
#include "server/dns/update_trace.h"
#include "server/runtime/clock.h"
#include "server/runtime/family_names.h"

namespace leasehold {
namespace {

constexpr Duration kBacklogPeriod = seconds(5);

/// Starts the check that the keeper asks for, and hands it the outcome of one that has ended.
void tend_check(DnsKeeper& keeper, std::unique_ptr<DnsCheckThread>& running,
                const KeeperSetup& setup) {
    if (keeper.begin_check()) {
        running = std::make_unique<DnsCheckThread>(setup.make_stores(SessionPurpose::dns()),
                                                   keeper.config(), keeper.zones(), setup.gss_keys);
    }
    if (const auto outcome = running ? running->outcome() : std::nullopt) {
        running.reset();
        keeper.end_check(*outcome);
    }
}

}  // namespace

KeeperThread::KeeperThread(Family family, KeeperSetup setup)
    : family_(family), setup_(std::move(setup)) {
    thread_.start(dns_duty(family) + " keeper", [this] { run(); });
}

void KeeperThread::configure(std::shared_ptr<const Config> config,
                             std::shared_ptr<const DnsSettings> zones) {
    const std::lock_guard lock(mutex_);
    new_settings_ = Settings{std::move(config), std::move(zones)};
    thread_.wake();
}

std::optional<DnsBacklog> KeeperThread::backlog() const {
    const std::lock_guard lock(mutex_);
    return backlog_;
}

std::string KeeperThread::store_error() const {
    const std::lock_guard lock(mutex_);
    return store_error_;
}

std::optional<KeeperThread::Settings> KeeperThread::take_new_settings() {
    const std::lock_guard lock(mutex_);
    if (new_settings_) thread_.waker().clear();
    return std::exchange(new_settings_, std::nullopt);
}

void KeeperThread::read_backlog(DnsStore& store) {
    auto read = store.backlog(family_, dns_duty(family_));
    const std::lock_guard lock(mutex_);
    backlog_ = read ? std::optional(std::move(*read)) : std::nullopt;
}

std::string KeeperThread::refusing_zone() const {
    const std::scoped_lock lock(mutex_);
    return refusing_zone_;
}

void KeeperThread::note_troubles(const DnsKeeper& keeper) {
    const std::lock_guard lock(mutex_);
    store_error_ = keeper.lasting_store_error();
    refusing_zone_ = keeper.refusing_zone();
}

std::string_view KeeperThread::lack() const {
    if (setup_.gss_keys != nullptr && setup_.gss_keys->is_worse_off()) return "a GSS-TSIG key";
    return lacks_reservations_ ? "the reservations of a hosts database" : "";
}

void KeeperThread::run() {
    std::optional<Settings> settings;
    while (!settings && !thread_.is_stopping()) {
        thread_.wait(LoopThread::kWaitMax);
        settings = take_new_settings();
    }
    DnsEventLog events(family_, setup_.log, setup_.counters);
    const Stores stores = setup_.make_stores(SessionPurpose::dns());
    SocketDnsSender sender(monotonic_now, setup_.gss_keys);
    UpdateTrace trace(setup_.traces, setup_.log);
    // Each thread is a new instance, so one that ends late cannot release its successor's duty.
    DnsKeeper keeper({dns_duty(family_), setup_.frontend, unpredictable_number() >> 1U}, sender,
                     monotonic_now, [&](DnsEvent event, const std::string& text) {
                         events.note(event, text, monotonic_now());
                     });
    keeper.on_outcome([&](const DnsJob& job) { trace.note(job); });
    MonotonicTime backlog_due;
    std::unique_ptr<DnsCheckThread> checker;
    for (; !thread_.is_stopping(); settings = take_new_settings()) {
        if (settings) keeper.configure(std::move(settings->config), std::move(settings->zones));
        keeper.set_lack(lack());
        if (setup_.stored_reservations != nullptr) {
            const MonotonicTime read_from = setup_.stored_reservations->read_from;
            keeper.follow_reservations(setup_.stored_reservations->rows.current(), read_from);
        }
        if (keeper.holds_duty() && monotonic_now() >= std::min(keeper.due(), backlog_due)) {
            for (const DnsReply& reply : sender.suspend()) keeper.take(reply);
        }
        keeper.tick(stores);
        trace.flush(*stores.dns);
        note_troubles(keeper);
        tend_check(keeper, checker, setup_);
        if (monotonic_now() >= backlog_due) {
            read_backlog(*stores.dns);
            backlog_due = monotonic_now() + kBacklogPeriod;
        }
        events.tick(monotonic_now());
        if (keeper.holds_duty()) sender.resume();
        sender.wait(thread_.waker().descriptor(), std::min(keeper.due(), backlog_due));
        // Nothing may be retransmitted after the duty has ended. The next tick cancels the rest.
        if (!keeper.holds_duty()) continue;
        for (const DnsReply& reply : sender.collect()) keeper.take(reply);
        setup_.counters.add(Counter::DnsAnswersIgnored, sender.take_ignored());
    }
    keeper.resign(stores);
    events.tick(MonotonicTime::never());
}

}  // namespace leasehold
