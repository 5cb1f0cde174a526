#include "cluster/sharing/address_holders.h"

#include <algorithm>
#include <tuple>
#include <utility>

#include "base/hash.h"
#include "cluster/member_table.h"

namespace leasehold {
namespace {

/// A frontend repeats its claims this often, and its fitness alone less often.
constexpr Duration kClaimEvery = milliseconds(300), kFitnessEvery = seconds(1);
constexpr Duration kFitnessKept = milliseconds(3500);
/// Each rank waits this much longer before it takes a vacant address.
constexpr Duration kRankDelay = milliseconds(300);
constexpr std::int64_t kRanksMax = 4;
/// A better frontend must have been there for so long before it gets the address.
constexpr Duration kHandOverPatience = milliseconds(1500);
constexpr Duration kKeepEvery = milliseconds(500);
/// The pauses between announcements double up to this one.
constexpr Duration kAnnouncePauseMax = seconds(10);
/// A host that answers for longer than a dead holder's kernel would is a stranger. It is probed
/// seldom, and must stay silent for longer.
constexpr Duration kStrangerAfter = milliseconds(3500), kStrangerProbeEvery = seconds(1);
constexpr unsigned kSilentProbes = 3, kSilentProbesOfStranger = 10;

bool claims_any(std::span<const AddressClaim> claims) {
    return std::ranges::any_of(claims, [](auto& one) { return one.hold != AddressHold::None; });
}

}  // namespace

struct AddressHolders::Contender {
    std::string_view name;
    Fitness fitness = Fitness::Unable;
    AddressHold hold = AddressHold::None;
    /// The other addresses that it claims: of this one's family, and in all.
    int of_family = 0, in_all = 0;
    std::uint64_t lot = 0;

    /// The lowest is the best holder.
    auto rank() const { return std::tuple(-static_cast<int>(fitness), of_family, in_all, lot); }
    /// The stronger of two claims wins. It ignores loads, which two frontends may see differently.
    auto strength() const { return std::tuple(hold, fitness, ~lot); }
};

std::vector<AddressClaim> AddressHolders::claims(MonotonicTime now) const {
    // A frontend that resumes after a pause must not claim what it has lost meanwhile.
    const bool is_stepping = now - stepped_at_ < kClaimKept;
    std::vector<AddressClaim> all;
    all.reserve(own_.size());
    for (const auto& [address, own] : own_) {
        all.push_back(is_stepping ? AddressClaim{address, own.fitness, own.hold}
                                  : AddressClaim{address});
    }
    return all;
}

auto AddressHolders::contenders(const Ip& address, MonotonicTime now) const
    -> std::vector<Contender> {
    std::vector<Contender> all;
    const auto add = [&](const std::string& name, std::span<const AddressClaim> claims) {
        const auto claim = std::ranges::find(claims, address, &AddressClaim::address);
        if (claim == claims.end()) return;
        Contender& one = all.emplace_back(name, claim->fitness, claim->hold);
        one.lot = hash64(as_bytes(name + address.text()), HashSeed::Election);
        for (const AddressClaim& other : claims) {
            if (other.hold == AddressHold::None || other.address == address) continue;
            ++one.in_all;
            if (other.address.is_v4() == address.is_v4()) ++one.of_family;
        }
    };
    add(self_, claims(now));
    for (const auto& [name, told] : heard_) {
        if (now - told.at < (claims_any(told.claims) ? kClaimKept : kFitnessKept)) {
            add(name, told.claims);
        }
    }
    return all;
}

bool AddressHolders::has_stranger(const Own& own, MonotonicTime now) {
    return !own.neighbour.empty() && own.neighbour_at - own.neighbour_since >= kStrangerAfter &&
           now - own.neighbour_at < kAnnouncePauseMax + kStrangerAfter;
}

void AddressHolders::hear_neighbour(const Ip& address, std::string hardware, MonotonicTime now) {
    const auto found = own_.find(address);
    if (found == own_.end() || found->second.hold == AddressHold::None) return;
    Own& own = found->second;
    const Duration run_ends_after = own.hold == AddressHold::Holding || has_stranger(own, now)
                                        ? kAnnouncePauseMax + kStrangerAfter
                                        : kClaimKept;
    if (own.neighbour.empty() || now - own.neighbour_at >= run_ends_after)
        own.neighbour_since = now;
    own.neighbour = std::move(hardware);
    own.neighbour_at = now;
    own.silent_probes = 0;
    // The neighbours' caches may now point to the other host.
    own.announce_due = std::min(own.announce_due, now + kLifetime);
}

void AddressHolders::contend(Own& own, std::span<const Contender> all, MonotonicTime now) {
    const Contender& self = all.front();
    const auto others = all.subspan(1);
    const bool gives_way = std::ranges::any_of(others, [&](const Contender& other) {
        return other.hold != AddressHold::None && other.strength() > self.strength();
    });
    if (gives_way || own.fitness == Fitness::Unable) {
        own.hold = AddressHold::None;
        own.neighbour.clear();
    } else if (own.hold == AddressHold::None) {
        const std::int64_t rank = std::ranges::count_if(
            others, [&](const Contender& other) { return other.rank() < self.rank(); });
        if (now - own.claimed_at < Duration{kRankDelay.us * std::min(rank, kRanksMax)}) return;
        own.hold = AddressHold::Taking;
        own.silent_probes = 0;
        own.probe_due = now;
    }
}

void AddressHolders::take(const Ip& address, Own& own, MonotonicTime now, Actions& actions) {
    if (now < own.probe_due) return;
    const bool is_wary = has_stranger(own, now);
    if (own.silent_probes++ < (is_wary ? kSilentProbesOfStranger : kSilentProbes)) {
        // Half a step less, so that a step which comes early is not skipped.
        own.probe_due = now + (is_wary ? kStrangerProbeEvery : Duration{kStep.us / 2});
        return actions.push_back({AddressAction::Kind::Probe, address});
    }
    own.hold = AddressHold::Holding;
    own.kept_at = own.best_at = own.announce_due = now;
    own.announce_pause = kStep;
    own.neighbour.clear();
    actions.push_back({AddressAction::Kind::Take, address});
}

void AddressHolders::keep(const Ip& address, Own& own, MonotonicTime now, Actions& actions) {
    if (now - own.kept_at >= kKeepEvery) {
        own.kept_at = now;
        actions.push_back({AddressAction::Kind::Keep, address});
    }
    if (now < own.announce_due) return;
    // A stranger that has come later shows itself only when it is asked.
    if (own.announce_pause >= kLifetime) actions.push_back({AddressAction::Kind::Probe, address});
    actions.push_back({AddressAction::Kind::Announce, address});
    own.announce_due = now + own.announce_pause;
    own.announce_pause = std::min(own.announce_pause + own.announce_pause, kAnnouncePauseMax);
}

std::string AddressHolders::reason_to_release(Own& own, std::span<const Contender> all,
                                              MonotonicTime now) {
    if (own.fitness == Fitness::Unable) return "this frontend cannot keep it";
    if (now - own.kept_at >= kLifetime) return "this frontend has stood still for too long";
    const Contender& self = all.front();
    const Contender* better = nullptr;
    bool has_rival = false;
    for (const Contender& other : all.subspan(1)) {
        if (other.strength() > self.strength()) return std::string(other.name) + " holds it too";
        has_rival = has_rival || other.hold == AddressHold::Holding;
        if (std::tuple(other.fitness, -other.of_family, -other.in_all) >
            std::tuple(self.fitness, -self.of_family, -self.in_all)) {
            better = &other;
        }
    }
    if (std::exchange(own.has_rival, has_rival) && !has_rival) {
        own.announce_due = now;
        own.announce_pause = kStep;
        own.neighbour.clear();
    }
    if (better == nullptr) own.best_at = now;
    const Duration patience =
        own.fitness == Fitness::NoDatabase ? kDatabasePatience : kHandOverPatience;
    if (better == nullptr || now - own.best_at < patience) return "";
    return std::string(better->name) + (better->fitness > self.fitness
                                            ? " can answer clients, and this frontend cannot"
                                            : " holds fewer addresses");
}

std::vector<AddressAction> AddressHolders::step(const std::map<Ip, Fitness>& own,
                                                MonotonicTime now) {
    Actions actions;
    stepped_at_ = now;
    std::erase_if(heard_, [&](const auto& entry) { return now - entry.second.at > kFitnessKept; });
    std::erase_if(own_, [&](const auto& entry) {
        if (own.contains(entry.first)) return false;
        if (entry.second.hold == AddressHold::Holding) {
            actions.push_back({AddressAction::Kind::Release, entry.first,
                               "this frontend is stopping, or no longer has it configured"});
        }
        return true;
    });
    for (const auto& [address, fitness] : own) {
        own_.try_emplace(address, Own{.claimed_at = now, .held_at = now}).first->second.fitness =
            fitness;
    }
    for (auto& [address, one] : own_) {
        const std::vector<Contender> all = contenders(address, now);
        for (const Contender& each : all) {
            if (each.hold != AddressHold::None) one.claimed_at = now;
            if (each.hold == AddressHold::Holding) one.held_at = now;
        }
        if (one.hold != AddressHold::Holding) {
            contend(one, all, now);
        } else if (std::string why = reason_to_release(one, all, now); !why.empty()) {
            one.hold = AddressHold::None;
            one.neighbour.clear();
            actions.push_back({AddressAction::Kind::Release, address, std::move(why)});
        }
        if (one.hold == AddressHold::Taking) take(address, one, now, actions);
        if (one.hold == AddressHold::Holding) keep(address, one, now, actions);
    }
    return actions;
}

void AddressHolders::receive(const GossipMessage& message, MonotonicTime now) {
    if (message.claims && message.sender != self_) heard_[message.sender] = {*message.claims, now};
}

bool AddressHolders::has_news(MonotonicTime now) const {
    const std::vector<AddressClaim> own = claims(now);
    if (own != told_.claims) return true;
    return !own.empty() && now - told_.at >= (claims_any(own) ? kClaimEvery : kFitnessEvery);
}

std::vector<GossipToMember> AddressHolders::tell(std::span<const Member> members,
                                                 MonotonicTime now) {
    if (has_news(now)) {
        told_ = {claims(now), now};
    } else if (own_.empty()) {
        return {};
    }
    if (told_.at == now) told_to_.clear();
    std::vector<GossipToMember> due;
    for (const Member& member : members) {
        if (member.name == self_ || is_gone(member) || std::ranges::contains(told_to_, member.name))
            continue;
        told_to_.push_back(member.name);
        due.push_back({member.name, gossip_from(self_)});
        due.back().message.claims = told_.claims;
    }
    return due;
}

std::vector<SharedAddressStatus> AddressHolders::status(MonotonicTime now) const {
    std::vector<SharedAddressStatus> all;
    for (const auto& [address, own] : own_) {
        SharedAddressStatus& one = all.emplace_back(address);
        const std::vector<Contender> each = contenders(address, now);
        const Contender strongest = std::ranges::max(each, {}, &Contender::strength);
        if (strongest.hold == AddressHold::Holding) one.holder = strongest.name;
        if (one.holder.empty()) one.vacant_for = now - own.held_at;
        if (has_stranger(own, now)) one.stranger = own.neighbour;
        one.has_able_frontend =
            std::ranges::max(each, {}, &Contender::fitness).fitness != Fitness::Unable;
    }
    return all;
}

}  // namespace leasehold
