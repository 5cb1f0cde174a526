#include "server/sockets/listener_thread.h"

#include <algorithm>
#include <utility>

#include "server/observer/log_ids.h"
#include "server/runtime/clock.h"

namespace leasehold {

namespace {

/// The wait after the interfaces could not be read.
constexpr Duration kReadAgain = seconds(1);
/// If more interfaces have changed, one dump of all is cheaper than a request for each.
constexpr std::size_t kSingleReadsMax = 256;

/// Updates `all`, which is sorted by index. Returns true if it may have changed.
Result<bool> refresh(std::vector<Interface>& all, Family family, const InterfaceEvents& events) {
    if (events.lost || events.indexes.size() > kSingleReadsMax) {
        return read_interfaces(family).transform([&](std::vector<Interface> read) {
            all = std::move(read);
            return true;
        });
    }
    bool changed = false;
    for (const unsigned index : events.indexes) {
        auto read = read_interface(family, index);
        if (!read) return std::unexpected(read.error());
        auto place = std::ranges::lower_bound(all, index, {}, &Interface::index);
        const bool known = place != all.end() && place->index == index;
        if (known ? *read == *place : !*read) continue;
        changed = true;
        if (known) place = all.erase(place);
        if (*read) all.insert(place, std::move(**read));
    }
    return changed;
}

}  // namespace

ListenerThread::ListenerThread(const std::vector<Listener*>& listeners, const Log& log)
    : log_(log) {
    for (Listener* listener : listeners) families_.push_back({listener});
    // Some sandboxes forbid netlink sockets.
    auto watch = InterfaceWatch::open();
    if (watch) {
        watch_.emplace(std::move(*watch));
        return;
    }
    log_.warn(
        LogTopic::Server, "DHCPSRV_OPEN_SOCKET_FAIL",
        watch.error().message + ": one that is deleted and made anew is served again after SIGHUP");
}

Result<void> ListenerThread::listen(
    const std::function<const InterfacesConfig&(Family)>& config_of) {
    const std::lock_guard lock(mutex_);
    Result<void> done;
    for (Followed& each : families_) {
        if (!done) break;
        done = each.listener->listen(config_of(each.listener->sockets().family()), monotonic_now());
        // From here on, events keep the list up to date.
        if (!thread_.is_started()) each.all = each.listener->interfaces();
    }
    publish();
    if (done) thread_.start("listener", [this] { run(); });
    thread_.wake();  // a retry may be due
    return done;
}

void ListenerThread::look_again() {
    const std::lock_guard lock(mutex_);
    follow({{}, true});
    thread_.wake();
}

void ListenerThread::run() {
    pollfd changes{watch_ ? watch_->descriptor() : -1, POLLIN, 0};
    while (!thread_.is_stopping()) {
        std::unique_lock lock(mutex_);
        follow(watch_ ? watch_->take() : InterfaceEvents{});
        retry();
        const MonotonicTime next = due();
        lock.unlock();
        thread_.wait(next - monotonic_now(), {&changes, 1});
    }
}

MonotonicTime ListenerThread::due() const {
    MonotonicTime next = read_all_at_.value_or(MonotonicTime::never());
    for (const Followed& each : families_)
        next = std::min(next, each.listener->due().value_or(next));
    return next;
}

void ListenerThread::follow(const InterfaceEvents& events) {
    const MonotonicTime now = monotonic_now();
    const bool reads_all = read_all_at_ && (now >= *read_all_at_ || events.lost);
    if (read_all_at_ && !reads_all) return;
    read_all_at_.reset();
    bool any = false;
    for (Followed& each : families_) {
        const auto changed = refresh(each.all, each.listener->sockets().family(),
                                     reads_all ? InterfaceEvents{{}, true} : events);
        if (!changed) read_all_at_ = now + kReadAgain;
        if (!changed.value_or(false)) continue;
        each.listener->look(each.all);
        any = true;
    }
    if (any) publish();
}

void ListenerThread::retry() {
    for (const Followed& each : families_) {
        const MonotonicTime now = monotonic_now();
        const auto next = each.listener->due();
        if (!next || now < *next) continue;
        if (const auto done = each.listener->tick(now); !done) {
            log_.error(LogTopic::Server,
                       log_id(each.listener->sockets().family(), "DHCP4_OPEN_SOCKETS_FAILED"),
                       done.error().message);
            gave_up_ = true;
        }
        publish();
    }
}

void ListenerThread::publish() {
    auto state = std::make_shared<Listening>();
    state->hearing.anywhere = false;
    state->gave_up = gave_up_;
    for (const Followed& each : families_) {
        const Listener& listener = *each.listener;
        const Sockets& sockets = listener.sockets();
        if (sockets.family() == Family::V4) state->addresses4 = sockets.addresses();
        state->errors.insert(state->errors.end(), listener.errors().begin(),
                             listener.errors().end());
        state->retries = state->retries || listener.retries();
        // If one family cannot receive, other frontends answer both, because they share the link.
        const Hearing& one = listener.hearing();
        Hearing& all = state->hearing;
        all.anywhere = all.anywhere || one.anywhere;
        if (one.anywhere) state->heard.push_back(sockets.family());
        if (one.deaf.empty() || one.deaf == all.deaf) continue;
        all.deaf += (all.deaf.empty() ? "" : ", ") + one.deaf;
    }
    state_.publish(std::move(state));
    news_.wake();
}

}  // namespace leasehold
