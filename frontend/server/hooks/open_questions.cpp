#include "server/hooks/open_questions.h"

#include <algorithm>
#include <utility>

namespace leasehold {
namespace {

std::size_t count_in(const std::map<std::uint64_t, std::size_t>& counts, std::uint64_t key) {
    const auto found = counts.find(key);
    return found == counts.end() ? 0 : found->second;
}

void subtract_in(std::map<std::uint64_t, std::size_t>& counts, std::uint64_t key,
                 std::size_t amount) {
    const auto found = counts.find(key);
    found->second -= amount;
    if (found->second == 0) counts.erase(found);
}

}  // namespace

OpenQuestions::Admission OpenQuestions::add(const HookQuestion& question, Datagram datagram,
                                            Sender sender, std::uint64_t cache_epoch,
                                            MonotonicTime now) {
    constexpr std::size_t kPlaceSize = 4096;
    const auto open = by_text_.find(question.text);
    Entry* entry = open == by_text_.end() ? nullptr : open->second;
    const auto is_copy = [&](const Waiter& one) { return one.datagram.wire == datagram.wire; };
    if (entry != nullptr && std::ranges::any_of(entry->waiters, is_copy)) return Admission::Copy;
    if (count_in(messages_of_client_, sender.client) >= kMessagesOfClientMax) {
        return Admission::Greedy;
    }
    const std::size_t places = 1 + (datagram.wire.size() + question.text.size()) / kPlaceSize;
    if (places_ + places + count_in(places_of_origin_, sender.origin) > kPlaces) {
        return Admission::Full;
    }
    if (entry == nullptr) {
        if (questions_max_ != 0 && by_id_.size() >= questions_max_) return Admission::Full;
        entry = &by_id_.emplace_hint(by_id_.end(), next_id_++, Entry{question, now, cache_epoch})
                     ->second;
        by_text_.emplace(entry->question.text, entry);
    }
    entry->waiters.push_back({std::move(datagram), sender, places});
    ++messages_of_client_[sender.client];
    places_of_origin_[sender.origin] += places;
    places_ += places;
    return Admission::Waits;
}

std::optional<std::uint64_t> OpenQuestions::oldest() const {
    return by_id_.empty() ? std::nullopt : std::optional(by_id_.begin()->first);
}

MonotonicTime OpenQuestions::oldest_turn_at() const {
    return by_id_.empty() ? MonotonicTime::never() : by_id_.begin()->second.turn_at;
}

void OpenQuestions::delay_successor(std::uint64_t id, MonotonicTime until) {
    const auto next = by_id_.upper_bound(id);
    if (next != by_id_.end()) next->second.turn_at = std::max(next->second.turn_at, until);
}

std::optional<OpenQuestions::Entry> OpenQuestions::take(std::uint64_t id) {
    const auto found = by_id_.find(id);
    if (found == by_id_.end()) return std::nullopt;
    by_text_.erase(found->second.question.text);
    Entry entry = std::move(found->second);
    by_id_.erase(found);
    delay_successor(id, entry.turn_at);
    for (const Waiter& waiter : entry.waiters) {
        subtract_in(messages_of_client_, waiter.sender.client, 1);
        subtract_in(places_of_origin_, waiter.sender.origin, waiter.places);
        places_ -= waiter.places;
    }
    return entry;
}

}  // namespace leasehold
