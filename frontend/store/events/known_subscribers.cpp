#include "store/events/known_subscribers.h"

#include <utility>

#include "store/session.h"

namespace leasehold {
namespace {

MonotonicTime now_by_deadline_clock() {
    const auto now = Session::Deadline::clock::now().time_since_epoch();
    return {std::chrono::duration_cast<std::chrono::microseconds>(now).count()};
}

}  // namespace

KnownSubscribers::KnownSubscribers() : KnownSubscribers(now_by_deadline_clock) {}

Result<SubscriberList> KnownSubscribers::current(const Read& read) {
    const MonotonicTime begun = clock_();
    std::unique_lock lock(mutex_);
    const bool is_known = read_at_.has_value();
    const Duration age_max = readers_ > 0 ? kSubscribersRefresh + kGrace : kSubscribersRefresh;
    if (read_at_ && begun - *read_at_ < age_max) return list_;

    const std::uint64_t own_changes = own_changes_;
    ++readers_;
    lock.unlock();
    auto answer = read(is_known);
    lock.lock();
    --readers_;
    if (!answer) return std::unexpected(answer.error());
    if (!*answer) {
        // The failure may have taken long, so the pause counts from its end.
        read_at_ = clock_();
        return list_;
    }
    const auto list = std::make_shared<const std::vector<Subscription>>(std::move(**answer));
    // The answer may predate a change by this process, or another store's answer.
    if (own_changes == own_changes_ && (!read_at_ || *read_at_ <= begun)) {
        list_ = list;
        read_at_ = begun;
    }
    return SubscriberList(list);
}

void KnownSubscribers::add(const Subscription& subscription) {
    replace(subscription.id, &subscription);
}

void KnownSubscribers::remove(const SubscriberId& id) { replace(id, nullptr); }

void KnownSubscribers::replace(const SubscriberId& id, const Subscription* subscription) {
    const std::lock_guard lock(mutex_);
    auto list = list_ ? *list_ : std::vector<Subscription>();
    std::erase_if(list, [&](const Subscription& each) { return each.id == id; });
    if (subscription != nullptr) list.push_back(*subscription);
    list_ = std::make_shared<const std::vector<Subscription>>(std::move(list));
    ++own_changes_;
}

}  // namespace leasehold
