#include "cluster/health/conditions.h"

#include <algorithm>
#include <functional>
#include <utility>

#include "base/escape.h"
#include "base/text.h"
#include "cluster/gossip_codec.h"
#include "cluster/member_table.h"

namespace leasehold {

namespace {

/// Any one trouble leaves room for another.
constexpr std::size_t kTroubleTextMax = 480;
/// The room for the trouble that counts the omitted ones.
constexpr std::size_t kRemarkRoom = 80;

/// The gravest troubles come first, so that the shorter list has the same health.
std::vector<Trouble> for_gossip(std::vector<Trouble> troubles) {
    std::ranges::stable_sort(troubles, std::greater(), &Trouble::level);
    std::vector<Trouble> kept;
    std::size_t room = kTroublesSizeMax - kRemarkRoom;
    for (const Trouble& trouble : troubles) {
        Trouble told{trouble.part, trouble.level, escaped_line(trouble.text, kTroubleTextMax)};
        if (encoded_size(told) > room) {
            told.text = "its own cluster-status lists " +
                        counted(troubles.size() - kept.size(), "more trouble");
            kept.push_back(std::move(told));
            break;
        }
        room -= encoded_size(told);
        kept.push_back(std::move(told));
    }
    return kept;
}

}  // namespace

Duration Conditions::round_among(std::size_t members) {
    return std::max(seconds(2), milliseconds(100 * static_cast<std::int64_t>(members)));
}

void Conditions::set_own(MemberCondition own) {
    own.troubles = for_gossip(std::move(own.troubles));
    if (own == own_) return;
    own_ = std::move(own);
    ++version_;
}

void Conditions::receive(const GossipMessage& message, MonotonicTime now) {
    if (message.condition)
        heard_[message.sender] = {*message.condition, now, message.recent_answers};
}

std::vector<GossipToMember> Conditions::tick(std::span<const Member> members,
                                             const std::string& self, MonotonicTime now) {
    const Duration round = round_among(members.size());
    const auto is_absent = [&](const std::string& name) {
        const auto found = std::ranges::lower_bound(members, name, {}, &Member::name);
        return found == members.end() || found->name != name || is_gone(*found);
    };
    std::erase_if(heard_, [&](const auto& entry) {
        return is_absent(entry.first) || now - entry.second.at > Duration{round.us * kRoundsKept};
    });
    std::erase_if(told_, [&](const auto& entry) { return is_absent(entry.first); });
    std::vector<GossipToMember> due;
    for (const Member& member : members) {
        if (member.name == self || is_gone(member)) continue;
        const auto [told, is_new] = told_.try_emplace(member.name);
        const Duration pause = told->second.version == version_ ? round : Duration{round.us / 8};
        if (!is_new && now - told->second.at < pause) continue;
        told->second = {version_, now};
        due.push_back({member.name, gossip_from(self)});
        due.back().message.condition = own_;
        due.back().message.recent_answers = recent_answers_;
    }
    return due;
}

bool Conditions::has_member_without(TroublePart part) const {
    return std::ranges::any_of(heard_, [&](const auto& entry) {
        return std::ranges::none_of(entry.second.condition.troubles, [&](const Trouble& trouble) {
            return trouble.part == part || trouble.level == HealthLevel::Down;
        });
    });
}

std::optional<double> Conditions::recent_answers_of(const std::string& member,
                                                    const std::string& self) const {
    if (member == self) return recent_answers_;
    const auto found = heard_.find(member);
    return found == heard_.end() ? std::nullopt : found->second.recent_answers;
}

const MemberCondition* Conditions::of(const std::string& member) const {
    const auto found = heard_.find(member);
    return found == heard_.end() ? nullptr : &found->second.condition;
}

}  // namespace leasehold
