#include "events/send_queue.h"

#include <algorithm>
#include <utility>

namespace leasehold {
namespace {

using Purpose = SendQueue::Attempt::Purpose;

/// After so many different events without a success, the receiver probably rejects everything.
constexpr unsigned kSuspectsInARowMax = 8;
constexpr Duration kProofLasts = seconds(2), kConvictionLasts = seconds(5);
/// Batches grow only while they are this quick, so that a slow receiver stays within its timeout.
constexpr Duration kQuickBatch = seconds(2);
constexpr Duration kPendingPause = milliseconds(500);

/// 1, 2, 4, 8, 16 and then 32 s.
Duration pause_after_tries(unsigned tries) { return seconds(1L << std::min(tries - 1, 5U)); }

}  // namespace

bool SendQueue::is_held(const StoredEvent& stored) const {
    return suspects_.contains(stored.event.lease.address);
}

bool SendQueue::doubts_receiver() const { return suspects_in_a_row_ >= kSuspectsInARowMax; }

bool SendQueue::has_fresh() const {
    return !std::ranges::all_of(events_, [&](const StoredEvent& one) { return is_held(one); });
}

std::size_t SendQueue::held_count() const {
    return static_cast<std::size_t>(
        std::ranges::count_if(events_, [&](const StoredEvent& one) { return is_held(one); }));
}

bool SendQueue::is_jammed() const {
    return suspects_.size() < kSuspectsInARowMax && held_count() >= kHeldMax;
}

std::size_t SendQueue::read_limit() const { return batch_max_ + std::min(held_count(), kHeldMax); }

void SendQueue::refill(std::vector<StoredEvent> events) {
    events_ = std::move(events);
    // A limit or a command may have deleted a suspect.
    std::erase_if(suspects_, [&](const auto& entry) {
        return !std::ranges::binary_search(events_, entry.second.id, {}, &StoredEvent::id);
    });
}

std::optional<SendQueue::Attempt> SendQueue::next_retry(MonotonicTime now) const {
    const auto first =
        std::ranges::min_element(suspects_, {}, [](const auto& entry) { return entry.second.due; });
    if (first == suspects_.end() || first->second.due > now) return std::nullopt;
    const Suspect& suspect = first->second;
    const bool is_proven = suspect.is_last_try_pending ||
                           (proofs_ > suspect.proofs_seen && now < proven_at_ + kProofLasts);
    const bool has_had_its_tries = suspect.tries + 1 >= kTriesMax;
    if (has_had_its_tries && !is_proven && witness_ && is_jammed()) {
        return Attempt{Purpose::Proof, {*witness_}};
    }
    const bool is_last = (has_had_its_tries && is_proven) || now < suspect.convicted_until;
    const auto stored = std::ranges::lower_bound(events_, suspect.id, {}, &StoredEvent::id);
    return Attempt{is_last ? Purpose::LastTry : Purpose::Retry, {stored->event}, {suspect.id}};
}

std::optional<SendQueue::Attempt> SendQueue::next(MonotonicTime now) const {
    if (doubts_receiver() && witness_) return Attempt{Purpose::Proof, {*witness_}};
    if (is_retrys_turn_ || !has_fresh()) {
        if (auto retry = next_retry(now)) return retry;
    }
    const std::size_t size =
        searched_ > 0 ? std::min((searched_ + 1) / 2, batch_size_) : batch_size_;
    Attempt batch;
    batch.events.reserve(std::min(size, events_.size()));
    for (const StoredEvent& stored : events_) {
        if (is_held(stored)) continue;
        // A script gets all leases of an exchange in one call, so a small batch does not split
        // them.
        const bool continues_exchange =
            searched_ == 0 && !batch.ids.empty() && batch.ids.size() < batch_max_ &&
            stored.event.cause != nullptr && stored.event.write_id == batch.events.back().write_id;
        if (batch.ids.size() >= size && !continues_exchange) break;
        batch.events.push_back(stored.event);
        batch.ids.push_back(stored.id);
    }
    if (batch.ids.empty()) return std::nullopt;
    return batch;
}

void SendQueue::accept(const Attempt& attempt, std::size_t count, MonotonicTime now) {
    if (attempt.purpose == Purpose::Proof && !is_jammed()) {
        suspects_in_a_row_ = 0;
        return;
    }
    for (std::size_t i = count; i-- > 0;) {
        // Receivers may ignore test events, so those prove nothing.
        if (attempt.events[i].kind == LeaseEventKind::Test) continue;
        witness_ = attempt.events[i];
        ++proofs_;
        proven_at_ = now;
        suspects_in_a_row_ = 0;
        // The proof is short-lived, so suspects that have had their tries get the last one now.
        for (auto& [address, suspect] : suspects_) {
            if (suspect.tries + 1 >= kTriesMax) suspect.due = std::min(suspect.due, now);
        }
        break;
    }
    if (attempt.purpose == Purpose::Proof) return;
    const auto taken = std::span(attempt.ids).first(count);
    std::erase_if(
        events_, [&](const StoredEvent& one) { return std::ranges::binary_search(taken, one.id); });
    if (attempt.purpose == Purpose::Batch) {
        searched_ -= std::min(searched_, count);
    } else if (suspects_.at(attempt.events.front().lease.address).tries == 0) {
        suspects_.erase(attempt.events.front().lease.address);
    } else {
        // The receiver has changed its mind, so its other rejections count no longer.
        suspects_.clear();
    }
}

void SendQueue::note_rejection(const Ip& address, std::uint64_t id, const Delivery& delivery,
                               MonotonicTime now) {
    Suspect& suspect = suspects_[address];
    suspect.id = id;
    ++(delivery.may_be_outage ? suspect.silences : suspect.tries);
    suspect.due = now + pause_after_tries(suspect.tries + suspect.silences);
    suspect.is_last_try_pending = false;
    suspect.proofs_seen = proofs_;
}

StoredEvent SendQueue::drop_suspect(const Ip& address, MonotonicTime now) {
    const auto is_of_address = [&](const StoredEvent& one) {
        return one.event.lease.address == address;
    };
    const auto place = std::ranges::find_if(events_, is_of_address);
    StoredEvent dropped = std::move(*place);
    const auto rest = events_.erase(place);
    const auto successor = std::find_if(rest, events_.end(), is_of_address);
    Suspect& suspect = suspects_.at(address);
    if (successor == events_.end()) {
        suspects_.erase(address);
    } else {
        const MonotonicTime until =
            suspect.tries > 0 ? now + kConvictionLasts : suspect.convicted_until;
        suspect = {successor->id, 0, proofs_, now, until};
    }
    return dropped;
}

SendQueue::Settled SendQueue::settle(const Attempt& attempt, const Delivery& delivery,
                                     MonotonicTime begun, MonotonicTime now) {
    const std::size_t taken = std::min(delivery.taken, attempt.events.size());
    const std::size_t left = attempt.events.size() - taken;
    Settled settled;
    if (taken > 0) accept(attempt, taken, now);
    if (attempt.purpose != Purpose::Proof) {
        settled.delivered = attempt.ids;
        settled.delivered.resize(taken);
        is_retrys_turn_ = attempt.purpose == Purpose::Batch;
    }
    if (left == 0 || (delivery.kind == Delivery::Kind::Done && taken > 0)) {
        if (now - begun < kQuickBatch) batch_size_ = std::min(2 * batch_size_, batch_max_);
        return settled;
    }
    const Ip& address = attempt.events[taken].lease.address;
    if (delivery.kind == Delivery::Kind::Pending) {
        settled.should_pause = attempt.purpose == Purpose::Proof;
        if (settled.should_pause) return settled;
        Suspect& suspect = suspects_[address];
        suspect.id = attempt.ids[taken];
        suspect.due = now + kPendingPause;
        suspect.is_last_try_pending = attempt.purpose == Purpose::LastTry;
        return settled;
    }
    settled.failed = true;
    if (delivery.kind != Delivery::Kind::Rejected) {
        // The batch may have been too large for the receiver's timeout.
        batch_size_ = (left + 1) / 2;
        settled.should_pause = true;
        return settled;
    }
    if (attempt.purpose == Purpose::Proof) {
        witness_.reset();
        suspects_in_a_row_ = kSuspectsInARowMax;
    } else if (attempt.purpose == Purpose::LastTry && !delivery.may_be_outage) {
        settled.dropped = drop_suspect(address, now);
    } else if (attempt.purpose != Purpose::Batch) {
        note_rejection(address, attempt.ids.front(), delivery, now);
    } else if (left == 1 || delivery.is_exact) {
        note_rejection(address, attempt.ids[taken], delivery, now);
        ++suspects_in_a_row_;
        searched_ = 0;
        batch_size_ = 1;
    } else {
        searched_ = left;
        settled.failed = false;
    }
    settled.should_pause = settled.failed && doubts_receiver();
    return settled;
}

}  // namespace leasehold
