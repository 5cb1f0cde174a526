#include "cluster/relationship.h"

#include <algorithm>

#include "base/text.h"

namespace leasehold {

namespace {

/// From waiting by ready to the state that follows is one look.
constexpr unsigned kStepsMax = 4;
/// An incarnation starts at the database's microseconds and grows by one with each thing said: who
/// is ahead by so many has started anew.
constexpr std::uint64_t kStartedAnew = 100'000;
/// While configurations differ, two may each take a client for the other's: then heirs answer so
/// soon.
constexpr Duration kAckDelayInChange = seconds(2);
/// By which the ids of DHCPv6 differ.
constexpr std::uint32_t kDhcp6 = 0x64686336;

bool answers_in(HaState state) {
    switch (state) {
        case HaState::LoadBalancing:
        case HaState::HotStandby:
        case HaState::PartnerDown:
        case HaState::PassiveBackup:
        case HaState::PartnerInMaintenance:
            return true;
        default:
            return false;
    }
}

std::string in_quotes(std::string_view name) { return "\"" + std::string(name) + "\""; }

}  // namespace

Relationship::Relationship(HaRelationship config, std::string self, MonotonicTime now,
                           Family family)
    : config_(std::move(config)), self_(std::move(self)), family_(family), since_(now) {
    pause_in(state_);
}

std::uint32_t Relationship::id() const {
    const std::uint32_t id = has_peers() ? name_hash(config_.peers.front().name) : tag_id_;
    return family_ == Family::V4 ? id : id ^ kDhcp6;
}

MemberPart Relationship::part() const {
    const HaState told = disabled_ && answers_in(state_) ? HaState::Waiting : state_;
    return {id(), name_hash(own_name()), told, maintained_.empty() ? 0 : name_hash(maintained_)};
}

const HaPeer* Relationship::peer_of(const Member& member) const {
    const MemberPart* part = member.report.part(id());
    if (member.name == self_) return config_.own_peer();
    if (part == nullptr) return nullptr;
    const auto found = std::ranges::find_if(
        config_.peers, [&](const HaPeer& peer) { return name_hash(peer.name) == part->name; });
    return found == config_.peers.end() ? nullptr : &*found;
}

std::string Relationship::name_of(const Member& member) const {
    const HaPeer* peer = peer_of(member);
    return peer != nullptr ? peer->name : member.name;
}

std::size_t Relationship::place_of(const Member& member) const {
    const HaPeer* peer = peer_of(member);
    return peer != nullptr ? static_cast<std::size_t>(peer - config_.peers.data())
                           : Candidate::kNoPlace;
}

HaRole Relationship::role_of(const Member& member) const {
    if (const HaPeer* peer = peer_of(member)) return peer->role;
    // Nobody's list names it: one more of those that help, as any number may.
    if (config_.mode == HaMode::LoadBalancing) return HaRole::Secondary;
    return config_.mode == HaMode::HotStandby ? HaRole::Standby : HaRole::Backup;
}

HaRole Relationship::own_role() const {
    Member self;
    self.name = self_;
    return role_of(self);
}

bool Relationship::is_active(const Member& member) const {
    const bool ours = member.name == self_ || member.report.part(id()) != nullptr ||
                      (id() == 0 && member.report.parts.empty());
    return ours && role_of(member) != HaRole::Backup;
}

HaState Relationship::state_of(const Member& member) const {
    if (member.name == self_) return this->part().state;
    const MemberPart* part = member.report.part(id());
    return part != nullptr ? part->state : HaState::LoadBalancing;
}

/// Kea's max-unacked-clients: somebody else may still hear a partner that we do not.
bool Relationship::waits_for_clients(const Member& member,
                                     const UnansweredCounts& unanswered) const {
    if (never_takes_over()) return true;
    const HaPeer* own = config_.own_peer();
    const bool has_clients =
        config_.mode == HaMode::LoadBalancing ||
        place_of(member) < (own != nullptr ? static_cast<std::size_t>(own - config_.peers.data())
                                           : Candidate::kNoPlace);
    if (!has_clients || config_.max_unacked_clients == 0) return false;
    const auto found = unanswered.find(member.name);
    const std::size_t waiting = found == unanswered.end() ? 0 : found->second.waiting;
    return waiting <= config_.max_unacked_clients;
}

bool Relationship::never_takes_over() const {
    const HaPeer* own = config_.own_peer();
    return own != nullptr && !own->auto_failover;
}

std::vector<const HaPeer*> Relationship::absent_peers() const {
    std::vector<const HaPeer*> absent;
    for (const HaPeer& peer : config_.peers) {
        if (peer.name == own_name() || peer.role == HaRole::Backup) continue;
        if (find_partner(peer.name) == nullptr) absent.push_back(&peer);
    }
    return absent;
}

std::optional<Duration> Relationship::silence_of(const std::string& name, MonotonicTime now) const {
    const auto heard = heard_at_.find(name);
    return heard == heard_at_.end() ? std::nullopt : std::optional(now - heard->second);
}

Relationship::Partner Relationship::look_at(const Member& member,
                                            const UnansweredCounts& unanswered) {
    Partner partner{member.name, name_of(member)};
    const HaState state = state_of(member);
    partner.lives = member.state == MemberState::Alive || member.state == MemberState::Suspect;
    partner.incarnation = member.incarnation;
    if (member.state == MemberState::Alive) given_up_.erase(partner.name);
    if (member.state == MemberState::Left && never_takes_over() &&
        !given_up_.contains(partner.name)) {
        partner.standing = Standing::Held;
    } else if (member.state == MemberState::Left) {
        partner.trouble = "has left";
    } else if (!member.serving) {
        partner.trouble = "does not serve";
    } else if (!answers_in(state)) {
        partner.trouble = "is in the state " + std::string(leasehold::name_of(state));
    } else if (member.state == MemberState::Alive) {
        partner.standing = Standing::Answers;
    } else if (!has_peers() || given_up_.contains(partner.name)) {
        // Without `high-availability` its heirs answer at once, at worst twice.
        partner.trouble = "does not answer";
    } else if (member.state == MemberState::Suspect || waits_for_clients(member, unanswered)) {
        partner.standing = Standing::Held;
    } else {
        given_up_.insert(partner.name);
        partner.trouble = "does not answer";
    }
    return partner;
}

void Relationship::look(std::span<const Member> members, const UnansweredCounts& unanswered,
                        bool settled, MonotonicTime now) {
    const std::vector<Partner> before = std::move(partners_);
    partners_.clear();
    for (const Member& member : members) {
        if (member.name == self_) serves_ = member.serving && !disabled_;
        if (member.name == self_ || !is_active(member)) continue;
        partners_.push_back(look_at(member, unanswered));
        const Partner& partner = partners_.back();
        if (member.state == MemberState::Alive) heard_at_[partner.name] = now;
        const auto known = std::ranges::find(before, partner.member, &Partner::member);
        if (partner.standing == Standing::Held &&
            (known == before.end() || known->standing != Standing::Held)) {
            news_.push_back(
                {"HA_COMMUNICATION_INTERRUPTED", true,
                 in_quotes(partner.name) + " does not answer; its clients are left to it for now"});
        }
    }
    for (unsigned step = 0; step < kStepsMax && !paused_; ++step) {
        const HaState next = next_state(members, settled);
        if (next == state_) break;
        enter(next, now);
    }
    elect(members);
}

HaState Relationship::next_state(std::span<const Member> members, bool settled) {
    if (own_role() == HaRole::Backup) {
        why_ = "its role is backup";
        return HaState::Backup;
    }
    if (config_.mode == HaMode::PassiveBackup) {
        why_ = "it is the primary";
        return HaState::PassiveBackup;
    }
    if (state_ == HaState::Waiting) {
        if (!settled) return HaState::Waiting;
        why_ = "it has asked who is there";
        return HaState::Ready;
    }
    // Whoever maintains another answers, so that never all rest, whatever they order each other.
    if (keeps_maintaining()) return HaState::PartnerInMaintenance;
    if (is_told_to_rest(members)) return HaState::InMaintenance;
    return state_beside_partners();
}

bool Relationship::keeps_maintaining() {
    if (maintained_.empty()) return false;
    const Partner* partner = find_partner(maintained_);
    why_ = "ha-maintenance-start: " + in_quotes(maintained_) + " may be shut down";
    const bool same_life =
        partner != nullptr && partner->incarnation < maintained_incarnation_ + kStartedAnew;
    if (partner != nullptr && partner->lives && same_life) {
        maintained_incarnation_ = partner->incarnation;
        return true;
    }
    maintained_.clear();
    return false;
}

bool Relationship::is_told_to_rest(std::span<const Member> members) {
    const auto answers = [](const Partner& partner) {
        return partner.standing == Standing::Answers;
    };
    rests_ = rests_ && std::ranges::any_of(partners_, answers);
    why_ = "a partner may shut it down";
    if (rests_) return true;
    return std::ranges::any_of(members, [&](const Member& member) {
        const MemberPart* part = member.report.part(id());
        // One that has lost its database since answers nobody, whatever it ordered.
        return member.name != self_ && member.state == MemberState::Alive && member.serving &&
               part != nullptr && part->state == HaState::PartnerInMaintenance &&
               part->maintains == name_hash(own_name());
    });
}

HaState Relationship::state_beside_partners() {
    const HaState normal =
        config_.mode == HaMode::LoadBalancing ? HaState::LoadBalancing : HaState::HotStandby;
    const auto counts = [](const Partner& partner) { return partner.standing != Standing::Away; };
    const auto found = std::ranges::find_if(partners_, counts);
    if (found != partners_.end()) {
        why_ = in_quotes(found->name) + " is there";
        return normal;
    }
    if (!partners_.empty()) {
        why_ = in_quotes(partners_.front().name) + " " + partners_.front().trouble;
        return HaState::PartnerDown;
    }
    const std::vector<const HaPeer*> absent = absent_peers();
    why_ = absent.empty() ? "it has no partner"
                          : in_quotes(absent.front()->name) + " has not been heard of";
    const bool waits = never_takes_over() && std::ranges::any_of(absent, [&](const HaPeer* peer) {
                           return !given_up_.contains(peer->name);
                       });
    return absent.empty() || waits ? normal : HaState::PartnerDown;
}

void Relationship::enter(HaState state, MonotonicTime now) {
    const bool answered = answers_in(state_), answers = answers_in(state);
    news_.push_back({"HA_STATE_TRANSITION", false,
                     in_quotes(own_name()) + " goes from " +
                         std::string(leasehold::name_of(state_)) + " to " +
                         std::string(leasehold::name_of(state)) + ": " + why_});
    if (answered != answers) {
        news_.push_back({answers ? "HA_LOCAL_DHCP_ENABLE" : "HA_LOCAL_DHCP_DISABLE", false,
                         in_quotes(own_name()) + (answers ? " answers clients in this state"
                                                          : " leaves clients to others in this "
                                                            "state")});
    }
    state_ = state;
    since_ = now;
    reason_ = why_;
    ordered_scopes_.reset();
    pause_in(state);
}

void Relationship::pause_in(HaState state) {
    const auto pause = config_.pauses.find(state);
    if (pause == config_.pauses.end() || pause->second == HaPause::Never) return;
    if (pause->second == HaPause::Once && !paused_once_.insert(state).second) return;
    paused_ = true;
    news_.push_back({"HA_STATE_MACHINE_PAUSED", false,
                     in_quotes(own_name()) + " stays in the state " +
                         std::string(leasehold::name_of(state)) + " until ha-continue"});
}

Duration Relationship::ack_delay_among(std::span<const Member> members) const {
    const Duration configured = milliseconds(config_.max_ack_delay_ms);
    const auto self = std::ranges::find(members, self_, &Member::name);
    const std::uint64_t own = self == members.end() ? 0 : self->report.configuration;
    const bool differ = std::ranges::any_of(members, [&](const Member& member) {
        const std::uint64_t its = member.report.configuration;
        return member.state == MemberState::Alive && is_active(member) && its != 0 && its != own;
    });
    return has_peers() && own != 0 && differ ? std::min(configured, kAckDelayInChange) : configured;
}

void Relationship::elect(std::span<const Member> members) {
    const auto standing = [&](const Member& member) {
        if (member.name == self_) return member.serving ? Standing::Answers : Standing::Away;
        return std::ranges::find(partners_, member.name, &Partner::member)->standing;
    };
    std::vector<Candidate> serving, living, able;  // the able ones are alive, and give leases
    for (const Member& member : members) {
        if (!is_active(member)) continue;
        Candidate candidate{member.name, member.report.weight, place_of(member)};
        // The one that a passive backup stands behind keeps its clients, whatever becomes of it.
        const bool only = config_.mode == HaMode::PassiveBackup;
        if (!answers_in(state_of(member)) && !only) continue;
        if (member.state == MemberState::Alive) living.push_back(candidate);
        if (member.state == MemberState::Alive && member.gives_leases()) able.push_back(candidate);
        const Standing its = standing(member);
        candidate.held = its == Standing::Held;
        if (its != Standing::Away || only) serving.push_back(candidate);
    }
    // Who never takes over leaves their clients to those that it knows nothing of, too.
    for (const HaPeer* peer : never_takes_over() ? absent_peers() : std::vector<const HaPeer*>()) {
        if (given_up_.contains(peer->name)) continue;
        const auto place = static_cast<std::size_t>(peer - config_.peers.data());
        serving.push_back({peer->name, 100, place, /*held=*/true});
    }
    const bool is_able = std::ranges::count(able, self_, &Candidate::name) > 0;
    // If nobody is able either, the living ones divide the clients for renewals in an outage.
    std::vector<Candidate>& fallback = able.empty() ? living : able;
    std::vector<Candidate>& candidates = serving.empty() ? fallback : serving;
    // Nobody answers in this state, and neither does this frontend.
    if (candidates.empty()) candidates.push_back({"nobody"});
    const Duration ack_delay = ack_delay_among(members);
    if (candidates == elected_from_ && ordered_scopes_ == elected_scopes_ &&
        ack_delay == elected_delay_ && is_able == elected_able_) {
        return;
    }
    elected_from_ = candidates;
    elected_scopes_ = ordered_scopes_;
    elected_delay_ = ack_delay;
    elected_able_ = is_able;
    ++elections_;
    const bool divides = config_.mode == HaMode::LoadBalancing;
    election_ = Election(self_, std::move(candidates),
                         {ack_delay, !divides, divides && has_peers() ? config_.scope_count() : 0});
    if (is_able) election_.rank_last();
    if (!ordered_scopes_) return;
    std::array<bool, kBuckets> buckets{};
    for (std::size_t bucket = 0; bucket < kBuckets; ++bucket) {
        const HaPeer& owner = config_.peers[config_.scope_of(static_cast<std::uint8_t>(bucket))];
        buckets[bucket] = std::ranges::count(*ordered_scopes_, owner.name) > 0;
    }
    election_.take_only(buckets);
}

std::vector<std::string> Relationship::scopes_of(std::string_view member) const {
    const bool self = member == self_;
    if (self && ordered_scopes_) return *ordered_scopes_;
    const auto has = [&](std::size_t bucket) {
        const auto number = static_cast<std::uint8_t>(bucket);
        if (self) return election_.answers(number, {});
        return !election_.is_held(number) && election_.owner(number) == member;
    };
    std::vector<std::string> scopes;
    if (!has_peers()) {
        for (std::size_t bucket = 0; bucket < kBuckets; ++bucket) {
            if (has(bucket)) return {std::string(member)};
        }
        return scopes;
    }
    for (std::size_t place = 0; place < config_.scope_count(); ++place) {
        for (std::size_t bucket = place; bucket < kBuckets; bucket += config_.scope_count()) {
            if (!has(bucket)) continue;
            scopes.push_back(config_.peers[place].name);
            break;
        }
    }
    return scopes;
}

const Relationship::Partner* Relationship::find_partner(std::string_view name) const {
    const auto found = std::ranges::find_if(partners_, [&](const Partner& partner) {
        return partner.name == name || partner.member == name;
    });
    return found == partners_.end() ? nullptr : &*found;
}

HaAnswer Relationship::reset(MonotonicTime now) {
    if (state_ == HaState::Waiting) return {0, "HA state machine already in WAITING state."};
    why_ = "ha-reset";
    paused_ = false;
    maintained_.clear();
    rests_ = false;
    enter(HaState::Waiting, now);
    return {0, "HA state machine reset."};
}

HaAnswer Relationship::resume() {
    if (!paused_) return {0, "HA state machine is not paused."};
    paused_ = false;
    news_.push_back({"HA_STATE_MACHINE_CONTINUED", false, in_quotes(own_name()) + " goes on"});
    return {0, "HA state machine continues."};
}

HaAnswer Relationship::take_scopes(const std::vector<std::string>& names) {
    std::string known;
    for (std::size_t place = 0; has_peers() && place < config_.scope_count(); ++place) {
        known += (place == 0 ? "" : ", ") + config_.peers[place].name;
    }
    for (const std::string& name : names) {
        const HaPeer* peer = config_.peer(name);
        const auto place = peer == nullptr ? Candidate::kNoPlace
                                           : static_cast<std::size_t>(peer - config_.peers.data());
        if (place < config_.scope_count()) continue;
        return {1, "no clients belong to " + in_quotes(name) + "; 'scopes' may name " +
                       (known.empty() ? "nobody without high-availability" : known)};
    }
    ordered_scopes_ = names;
    return {0, "New HA scopes configured."};
}

HaAnswer Relationship::maintain(const std::string& partner) {
    if (!answers_in(state_)) {
        return {1, "Unable to transition the server from the " +
                       std::string(leasehold::name_of(state_)) +
                       " to partner-in-maintenance state: it answers nobody itself."};
    }
    if (!serves_) {
        return {1,
                "This server does not serve (its database, or dhcp-disable): nobody would answer "
                "the partner's clients."};
    }
    const std::string names = join(partners_, ", ", &Partner::name);
    if (partner.empty() && partners_.size() > 1) {
        return {1, "several partners are there: name the one to be shut down by 'server-name': " +
                       names};
    }
    const Partner* found = partner.empty() ? (partners_.empty() ? nullptr : &partners_.front())
                                           : find_partner(partner);
    if (found == nullptr && !partner.empty() && config_.peer(partner) == nullptr) {
        return {1, "no partner is called " + in_quotes(partner) + "; there are: " + names};
    }
    const HaPeer* peer = config_.peer(partner);
    if (found == nullptr && peer != nullptr && peer->role == HaRole::Backup) {
        return {0, in_quotes(partner) +
                       " is a backup, which answers nobody: it can be safely shut "
                       "down."};
    }
    if (found != nullptr && !maintained_.empty() && maintained_ != found->name) {
        return {1, in_quotes(maintained_) +
                       " is being maintained: one at a time (end that by "
                       "ha-maintenance-cancel)."};
    }
    if (found == nullptr || !found->lives) {
        for (const HaPeer* absent : absent_peers()) {
            if (partner.empty() || absent->name == partner) given_up_.insert(absent->name);
        }
        if (found != nullptr) given_up_.insert(found->name);
        return {0,
                "Server is now in the partner-down state as its partner appears to be offline for "
                "maintenance."};
    }
    maintained_ = found->name;
    maintained_incarnation_ = found->incarnation;
    return {0,
            "Server is now in the partner-in-maintenance state and its partner is in-maintenance "
            "state. The partner can be now safely shut down."};
}

HaAnswer Relationship::end_maintenance() {
    if (maintained_.empty()) {
        return {1,
                "Unable to cancel the maintenance for the server not in the "
                "partner-in-maintenance state."};
    }
    maintained_.clear();
    return {0, "Server maintenance successfully canceled."};
}

HaAnswer Relationship::be_maintained(bool wanted) {
    if (!wanted) {
        if (!rests_ && state_ != HaState::InMaintenance) {
            return {1, "Unable to cancel the maintenance: this server is not in maintenance."};
        }
        rests_ = false;
        return {0, "Server maintenance canceled."};
    }
    const bool others_answer = std::ranges::any_of(
        partners_, [](const Partner& partner) { return partner.standing == Standing::Answers; });
    // Kea's number for a refusal that its partner must not take for trouble.
    constexpr int kRefused = 1001;
    if (!others_answer || !maintained_.empty()) {
        return {kRefused,
                "Unable to transition the server to the in-maintenance state: nobody "
                "else would answer its clients."};
    }
    rests_ = true;
    return {0, "Server is in-maintenance state."};
}

}  // namespace leasehold
