#include "server/queues/lanes.h"

#include <algorithm>
#include <iterator>
#include <utility>

namespace leasehold {

/// Collects one batch from the lanes. It remembers every client that it has seen, so that a
/// client's later datagram never overtakes an earlier one.
class Picker {
  public:
    Picker(std::size_t batch_max, const Clients& under_way)
        : batch_max_(batch_max), under_way_(under_way) {}

    bool full() const { return full_; }
    /// True if the batch ended at a datagram that needs a batch of its own.
    bool has_refused_loner() const { return has_refused_loner_; }
    /// Returns true if the datagram was moved into the batch.
    bool takes(Queued& queued) {
        const bool taken = may_take(queued.peek);
        if (taken) {
            batch_.datagrams.push_back(std::move(queued.datagram));
            batch_.clients.add(queued.peek);
            batch_.message_hashes.push_back(queued.peek.message_hash);
            batch_.queued_at = std::min(batch_.queued_at, queued.queued_at);
        } else {
            passed_.add(queued.peek);
        }
        return taken;
    }
    Batch take() { return std::move(batch_); }

  private:
    bool may_take(const Peek& peek) {
        const bool first = !under_way_.has(peek) && !batch_.clients.has(peek) && !passed_.has(peek);
        if (!peek.client_is_certain) {
            // Its client is unknown until it is decoded, so no later datagram may overtake it.
            full_ = true;
            has_refused_loner_ = first && !batch_.empty();
            return first && batch_.empty();
        }
        if (!first) return false;
        full_ = batch_.datagrams.size() + 1 >= batch_max_;
        return true;
    }

    std::size_t batch_max_;
    bool full_ = false, has_refused_loner_ = false;
    Batch batch_;
    const Clients& under_way_;
    Clients passed_;
};

bool Clients::has(const Peek& peek) const {
    return (peek.hwaddr && hashes_.contains(*peek.hwaddr)) ||
           (peek.client_id && hashes_.contains(*peek.client_id));
}

void Clients::add(const Peek& peek) {
    if (peek.hwaddr) hashes_.insert(*peek.hwaddr);
    if (peek.client_id) hashes_.insert(*peek.client_id);
}

void Clients::add(const Clients& others) {
    hashes_.insert(others.hashes_.begin(), others.hashes_.end());
}

void Clients::remove(const Clients& others) {
    for (const std::uint64_t hash : others.hashes_) hashes_.erase(hash);
}

std::optional<Lane::Origin> Lane::largest_crowd() const {
    const auto count = [&](Origin origin) { return counts_.at(origin); };
    const auto largest = std::ranges::max_element(crowds_, {}, count);
    return largest == crowds_.end() ? std::nullopt : std::optional(*largest);
}

void Lane::add(Queued queued) {
    const Origin origin = queued.origin();
    const std::size_t count = ++counts_[origin];
    if (is_crowd(count) && !is_crowd(count - 1)) crowds_.push_back(origin);
    waiting_.push_back(std::move(queued));
}

void Lane::forget(Origin origin) {
    const auto count = counts_.find(origin);
    if (is_crowd(count->second) && !is_crowd(count->second - 1)) std::erase(crowds_, origin);
    if (--count->second == 0) counts_.erase(count);
}

Queued Lane::remove(const Waiting::iterator& one) {
    forget(one->origin());
    Queued removed = std::move(*one);
    waiting_.erase(one);
    return removed;
}

Queued Lane::remove_oldest() {
    const auto crowd = largest_crowd();
    return remove(crowd ? std::ranges::find(waiting_, *crowd, &Queued::origin) : waiting_.begin());
}

Queued Lane::replace_newest(Queued newcomer) {
    const Origin own = newcomer.origin(), loser = largest_crowd().value_or(own);
    auto last = waiting_.rend();
    if (loser == own) {
        // Search only a little, because a flood may have filled the lane with releases.
        constexpr std::ptrdiff_t kSearchedMax = 64;
        if (!newcomer.peek.ends_lease) return newcomer;
        last = waiting_.rbegin() + std::min(kSearchedMax, std::ssize(waiting_));
    }
    const auto newest = std::find_if(waiting_.rbegin(), last, [&](const Queued& one) {
        return one.origin() == loser && (loser != own || !one.peek.ends_lease);
    });
    if (newest == last) return newcomer;
    Queued removed = remove(std::prev(newest.base()));
    add(std::move(newcomer));
    return removed;
}

void Lane::pick(Picker& picker) {
    std::vector<Queued> left;
    std::size_t looked_at = 0;
    for (; looked_at < waiting_.size() && !picker.full(); ++looked_at) {
        Queued& queued = waiting_[looked_at];
        const Origin origin = queued.origin();
        if (picker.takes(queued)) {
            forget(origin);
        } else {
            left.push_back(std::move(queued));
        }
    }
    // Put the skipped datagrams back in front of those that were not examined.
    const auto end = waiting_.begin() + static_cast<std::ptrdiff_t>(looked_at);
    const auto kept = end - static_cast<std::ptrdiff_t>(left.size());
    std::ranges::move(left, kept);
    waiting_.erase(waiting_.begin(), kept);
}

void Lanes::push(Queued queued) {
    // A message that returns, as after a ping, is not a duplicate of itself.
    if (queued.datagram.first_seen && in_flight_.contains(queued.peek.message_hash)) {
        queued.is_copy = true;
        return dropped_.push_back(std::move(queued));
    }
    if (queued.datagram.first_seen) {
        drop_replaced(late_selecting_, queued);
        // A DISCOVER may be a late copy, so it replaces no REQUEST.
        if (queued.peek.stage != ClientStage::Selecting) drop_replaced(late_requests_, queued);
    }
    drop_stale(late_requests_, queued.queued_at);
    drop_stale(late_selecting_, queued.queued_at);
    in_flight_.insert(queued.peek.message_hash);
    if (auto given_up = add_to_lane(std::move(queued))) {
        forget_message(given_up->peek.message_hash);
        add_to_backlog(std::move(*given_up));
    }
}

std::optional<Queued> Lanes::add_to_lane(Queued queued) {
    // A DISCOVER that returns from a ping or a hook has come further than a new one.
    if (queued.peek.stage == ClientStage::Selecting && queued.datagram.first_seen) {
        std::optional<Queued> oldest;
        if (selecting_.full() && !selecting_.empty()) oldest = selecting_.remove_oldest();
        selecting_.add(std::move(queued));
        return oldest;
    }
    Lane& lane = queued.peek.stage == ClientStage::Bound ? bound_ : requesting_;
    if (lane.full()) return lane.replace_newest(std::move(queued));
    lane.add(std::move(queued));
    return std::nullopt;
}

void Lanes::add_to_backlog(Queued queued) {
    if (backlog_bytes_max_ == 0 || !Backlog::can_keep(queued)) {
        return dropped_.push_back(std::move(queued));
    }
    Backlog& backlog =
        queued.peek.stage == ClientStage::Selecting ? late_selecting_ : late_requests_;
    drop_replaced(backlog, queued);
    backlog.add(queued);
    while (late_requests_.bytes() + late_selecting_.bytes() > backlog_bytes_max_) {
        Backlog& loser = late_selecting_.empty() ? late_requests_ : late_selecting_;
        dropped_.push_back(loser.remove_first());
    }
}

/// The client has asked again or gone on, so its earlier message needs no answer.
void Lanes::drop_replaced(Backlog& backlog, const Queued& later) {
    if (auto earlier = backlog.remove_like(later)) {
        earlier->is_copy = true;
        dropped_.push_back(std::move(*earlier));
    }
}

/// Drops only a few at a time, because the caller holds a lock and must report each.
void Lanes::drop_stale(Backlog& backlog, MonotonicTime now) {
    for (int count = 0; count < 2 && backlog.is_first_stale(now); ++count) {
        dropped_.push_back(backlog.remove_first());
    }
}

void Lanes::clear_backlogs() {
    late_requests_ = Backlog(kUnderWayMax);
    late_selecting_ = Backlog(kSelectingWaitMax);
}

void Lanes::forget_message(std::uint64_t message_hash) {
    const auto found = in_flight_.find(message_hash);
    if (found != in_flight_.end()) in_flight_.erase(found);
}

/// A datagram whose client has another in progress moves to the end of the backlog. Otherwise a
/// client with many identifiers could keep all others behind it.
void Lanes::pick_from(Backlog& backlog, Picker& picker, MonotonicTime now) {
    constexpr std::size_t kDroppedMax = 1024, kPassedMax = 256;
    std::vector<Queued> passed;
    while (!backlog.empty() && !picker.full() && dropped_.size() < kDroppedMax &&
           passed.size() < kPassedMax) {
        const bool is_stale = backlog.is_first_stale(now);
        Queued queued = backlog.remove_first();
        if (is_stale) {
            dropped_.push_back(std::move(queued));
        } else if (picker.takes(queued)) {
            in_flight_.insert(queued.peek.message_hash);
        } else {
            passed.push_back(std::move(queued));
        }
    }
    for (const Queued& queued : passed) backlog.add(queued);
}

Batch Lanes::take(std::size_t batch_max, MonotonicTime now) {
    Picker picker(batch_max, under_way_);
    const auto leader = std::exchange(leads_next_, nullptr);
    if (leader != nullptr) (this->*leader).pick(picker);
    const auto pick = [&](Lane Lanes::* lane) {
        if (picker.full()) return;
        (this->*lane).pick(picker);
        if (picker.has_refused_loner() && leader == nullptr) leads_next_ = lane;
    };
    pick(&Lanes::bound_);
    pick(&Lanes::requesting_);
    pick_from(late_requests_, picker, now);
    pick(&Lanes::selecting_);
    pick_from(late_selecting_, picker, now);
    Batch batch = picker.take();
    under_way_.add(batch.clients);
    if (!batch.empty()) batch_times_.insert(batch.queued_at);
    return batch;
}

void Lanes::done(const Batch& batch) {
    under_way_.remove(batch.clients);
    for (const std::uint64_t message_hash : batch.message_hashes) forget_message(message_hash);
    const auto found = batch_times_.find(batch.queued_at);
    if (found != batch_times_.end()) batch_times_.erase(found);
}

std::size_t Lanes::size() const {
    return bound_.size() + requesting_.size() + selecting_.size() + late_requests_.size() +
           late_selecting_.size();
}

MonotonicTime Lanes::oldest() const {
    const MonotonicTime waiting =
        std::min({bound_.oldest(), requesting_.oldest(), selecting_.oldest(),
                  late_requests_.oldest(), late_selecting_.oldest()});
    return batch_times_.empty() ? waiting : std::min(waiting, *batch_times_.begin());
}

}  // namespace leasehold
