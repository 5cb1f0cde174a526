#include "cluster/relay_watch.h"

#include <algorithm>
#include <utility>

#include "cluster/gossip_codec.h"

namespace leasehold {

namespace {

/// At 50,000 messages a second, 97 % are still there when a question about them comes.
constexpr std::size_t kRecentSlots = 65'536;
/// Sightings are collected for so long, and longer in a cluster of more than eight.
constexpr Duration kCollectFor = milliseconds(20);
constexpr std::size_t kQuestionsPerTick = 4 * kSightingsMax, kToldMax = 16'384;
constexpr Duration kSweepEvery = seconds(60);

Sighting sighting_of(std::uint64_t message, Duration age, bool is_answer) {
    const std::int64_t age_ms = std::clamp<std::int64_t>(age.us / 1000, 0, 0xffff);
    return {message, static_cast<std::uint16_t>(age_ms), is_answer};
}

}  // namespace

bool RelayWatch::note(const RelayedMessage& relayed, MonotonicTime arrived) {
    if (!has_others_.load(std::memory_order_relaxed)) return false;
    const std::lock_guard lock(mutex_);
    if (recent_.empty()) recent_.resize(kRecentSlots);
    recent_[relayed.message % kRecentSlots] = {relayed, arrived};
    auto relay = asked_at_.find(relayed.relay);
    if (relay == asked_at_.end()) {
        if (asked_at_.size() >= kRelaysMax) return false;
        relay = asked_at_.emplace(relayed.relay, arrived - kAskEvery).first;
    }
    if (arrived - relay->second < kAskEvery || to_ask_.size() >= kQuestionsPerTick) return false;
    relay->second = arrived;
    to_ask_.push_back({relayed, arrived});
    return to_ask_.size() == 1;
}

void RelayWatch::receive(const GossipMessage& message, MonotonicTime now) {
    for (const Sighting& sighting : message.sightings) {
        if (told_.size() >= kToldMax) return;
        told_.push_back({message.sender, sighting, now - milliseconds(sighting.age_ms)});
    }
}

MonotonicTime RelayWatch::next_due() const {
    const std::lock_guard lock(mutex_);
    if (!to_ask_.empty() || !told_.empty()) return next_tick_;
    return std::max(next_tick_,
                    asked_.empty() ? next_sweep_ : asked_.front().arrived + kAnswerWait);
}

std::vector<GossipToMember> RelayWatch::tick(std::span<const Member> members,
                                             const std::string& self, MonotonicTime now) {
    const auto is_other = [&](const Member& member) {
        return member.state == MemberState::Alive && member.name != self;
    };
    const auto others = std::ranges::count_if(members, is_other);
    has_others_.store(others > 0, std::memory_order_relaxed);
    if (now < next_due()) return {};
    next_tick_ = now + Duration{kCollectFor.us * (1 + others / 8)};

    Sightings out;
    bool changed = compare(out, now);
    changed = forget_unanswered(now) || changed;
    changed = forget_old(members, now) || changed;
    if (changed) {
        auto heard = std::make_shared<RelaysByMember>();
        for (const auto& [member, relays] : confirmed_) {
            std::vector<std::uint64_t>& its = (*heard)[member];
            for (const auto& [relay, at] : relays) its.push_back(relay);
        }
        heard_ = std::move(heard);
    }

    std::vector<Noted> questions;
    {
        const std::lock_guard lock(mutex_);
        questions.swap(to_ask_);
    }
    asked_.insert(asked_.end(), questions.begin(), questions.end());
    std::vector<GossipToMember> all;
    for (const Member& member : members) {
        if (!is_other(member)) continue;
        std::vector<Sighting>& its = out[member.name];
        for (const Noted& one : questions) {
            its.push_back(sighting_of(one.relayed.message, now - one.arrived, false));
        }
        for (std::size_t i = 0; i < its.size(); ++i) {
            if (i % kSightingsMax == 0) all.push_back({member.name, gossip_from(self)});
            all.back().message.sightings.push_back(its[i]);
        }
    }
    return all;
}

std::optional<RelayWatch::Noted> RelayWatch::copy_of(const Told& told) const {
    const std::lock_guard lock(mutex_);
    if (recent_.empty()) return std::nullopt;
    const Noted& own = recent_[told.sighting.message % kRecentSlots];
    const Duration apart = std::max(own.arrived - told.arrived, told.arrived - own.arrived);
    const bool is_copy = own.relayed.message == told.sighting.message && apart <= kCopiesWithin;
    return is_copy && asked_at_.contains(own.relayed.relay) ? std::optional(own) : std::nullopt;
}

bool RelayWatch::compare(Sightings& out, MonotonicTime now) {
    bool changed = false;
    for (Told& told : std::exchange(told_, {})) {
        const std::optional<Noted> own = copy_of(told);
        if (!own) {
            if (now - told.arrived < kAnswerWait) told_.push_back(std::move(told));
            continue;
        }
        const auto [entry, is_new] = confirmed_[told.member].try_emplace(own->relayed.relay);
        entry->second = std::max(entry->second, own->arrived);
        changed = changed || is_new;
        if (told.sighting.is_answer) continue;
        out[told.member].push_back(sighting_of(own->relayed.message, now - own->arrived, true));
    }
    return changed;
}

bool RelayWatch::forget_unanswered(MonotonicTime now) {
    bool changed = false;
    for (; !asked_.empty() && now - asked_.front().arrived >= kAnswerWait; asked_.pop_front()) {
        const Noted& question = asked_.front();
        for (auto& [member, relays] : confirmed_) {
            const auto entry = relays.find(question.relayed.relay);
            if (entry == relays.end() || entry->second >= question.arrived) continue;
            relays.erase(entry);
            changed = true;
        }
    }
    return changed;
}

bool RelayWatch::forget_old(std::span<const Member> members, MonotonicTime now) {
    if (now < next_sweep_) return false;
    next_sweep_ = now + kSweepEvery;
    const auto is_old = [&](const auto& entry) { return now - entry.second > kKept; };
    std::size_t forgotten = std::erase_if(confirmed_, [&](const auto& entry) {
        return std::ranges::find(members, entry.first, &Member::name) == members.end();
    });
    for (auto& [member, relays] : confirmed_) forgotten += std::erase_if(relays, is_old);
    const std::lock_guard lock(mutex_);
    std::erase_if(asked_at_, is_old);
    return forgotten > 0;
}

}  // namespace leasehold
