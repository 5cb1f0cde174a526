#include "cluster/election.h"

#include <algorithm>
#include <functional>
#include <tuple>

#include "base/check.h"
#include "base/hash.h"
#include "cluster/member_version.h"

namespace leasehold {
namespace {

/// How much this frontend wants the bucket; the same wherever it is reckoned.
std::uint64_t score(std::string_view name, std::size_t bucket) {
    std::string key(name);
    key.push_back(static_cast<char>(bucket));
    return hash64(as_bytes(key), HashSeed::Election);
}

bool counts(const Member& member) { return member.state == MemberState::Alive && member.serving; }

std::vector<Candidate> candidates_of(std::span<const Member> members) {
    const bool anybody_serves = std::ranges::any_of(members, counts);
    std::vector<Candidate> candidates;
    for (const Member& member : members) {
        const bool alive = member.state == MemberState::Alive;
        if (anybody_serves ? counts(member) : alive) {
            candidates.push_back({member.name, member.report.weight});
        }
    }
    return candidates;
}

/// The order of a bucket is its owner, then the others by score.
bool comes_before(std::span<const Candidate> candidates, std::size_t other, std::size_t self,
                  std::size_t bucket) {
    const std::uint64_t own = score(candidates[self].name, bucket);
    const std::uint64_t its = score(candidates[other].name, bucket);
    return its > own || (its == own && other < self);
}

/// Where one has all: how many would come before this one.
std::uint16_t rank_by_place(std::span<const Candidate> candidates, std::size_t index) {
    const auto key = [&](std::size_t i) { return std::tuple(candidates[i].place, i); };
    std::size_t before = 0;
    for (std::size_t i = 0; i < candidates.size(); ++i) before += key(i) < key(index) ? 1U : 0U;
    return static_cast<std::uint16_t>(before);
}

}  // namespace

std::array<std::uint16_t, kBuckets> owners_of_buckets(std::span<const Candidate> candidates,
                                                      std::size_t scopes) {
    check(std::ranges::adjacent_find(candidates, std::greater_equal(), &Candidate::name) ==
              candidates.end(),
          "the names of candidates ascend, none twice");
    std::array<std::uint16_t, kBuckets> owners{};
    if (candidates.empty()) return owners;
    struct Bid {
        bool its_place;
        std::uint64_t score;
        std::uint16_t bucket;
        std::uint16_t candidate;
    };
    std::vector<Bid> bids;
    bids.reserve(candidates.size() * kBuckets);
    std::size_t weights = 0;
    for (std::size_t i = 0; i < candidates.size(); ++i) {
        weights += candidates[i].weight;
        for (std::size_t bucket = 0; bucket < kBuckets; ++bucket) {
            bids.push_back({scopes > 0 && bucket % scopes == candidates[i].place,
                            score(candidates[i].name, bucket), static_cast<std::uint16_t>(bucket),
                            static_cast<std::uint16_t>(i)});
        }
    }
    std::ranges::sort(bids, [](const Bid& left, const Bid& right) {
        return std::tie(right.its_place, right.score, left.bucket, left.candidate) <
               std::tie(left.its_place, left.score, right.bucket, right.candidate);
    });
    // Highest score first: a bucket goes to who wants it most and has room. Every bucket is bid for
    // by everybody, and all have room for all buckets together: none is left over.
    std::vector<std::size_t> room;
    for (const Candidate& candidate : candidates) {
        room.push_back((kBuckets * candidate.weight + weights - 1) / weights);
    }
    std::array<bool, kBuckets> taken{};
    for (const Bid& bid : bids) {
        if (taken[bid.bucket] || room[bid.candidate] == 0) continue;
        taken[bid.bucket] = true;
        --room[bid.candidate];
        owners[bid.bucket] = bid.candidate;
    }
    return owners;
}

Election::Election(std::string_view self, std::vector<Candidate> candidates,
                   const ElectionRules& rules)
    : candidates_(std::move(candidates)),
      one_active_(rules.one_active),
      max_ack_delay_(rules.max_ack_delay) {
    std::ranges::sort(candidates_, {}, &Candidate::name);
    const auto repeated = std::ranges::unique(candidates_, {}, &Candidate::name);
    candidates_.erase(repeated.begin(), repeated.end());
    const auto found = std::ranges::lower_bound(candidates_, self, {}, &Candidate::name);
    counted_ = found != candidates_.end() && found->name == self;
    position_ = counted_ ? static_cast<std::size_t>(found - candidates_.begin()) : 0;
    ranks_.fill(kNever);
    if (!one_active_) owners_ = owners_of_buckets(candidates_, rules.scopes);
    for (std::size_t i = 0; one_active_ && i < candidates_.size(); ++i) {
        if (rank_by_place(candidates_, i) == 0) owners_.fill(static_cast<std::uint16_t>(i));
    }
    if (alone()) return;
    ahead_.resize(kBuckets);
    for (std::size_t bucket = 0; bucket < kBuckets; ++bucket) {
        const std::uint16_t first = owners_[bucket];
        std::vector<std::uint16_t>& ahead = ahead_[bucket];
        if (!counted_ || first != position_) ahead.push_back(first);
        for (std::size_t i = 0; !ahead.empty() && i < candidates_.size(); ++i) {
            if (i == first) continue;
            const bool is_ahead =
                !counted_ || (one_active_ ? std::tuple(candidates_[i].place, i) <
                                                std::tuple(candidates_[position_].place, position_)
                                          : comes_before(candidates_, i, position_, bucket));
            if (is_ahead) ahead.push_back(static_cast<std::uint16_t>(i));
        }
        if (counted_) ranks_[bucket] = static_cast<std::uint16_t>(ahead.size());
    }
}

Election::Election(const std::string& self, std::span<const Member> members, Duration max_ack_delay)
    : Election(self, candidates_of(members), ElectionRules{max_ack_delay}) {
    const bool lives = std::ranges::any_of(members, [&](const Member& member) {
        return member.name == self && member.state == MemberState::Alive;
    });
    if (lives) rank_last();
}

void Election::rank_last() {
    if (!counted_) ranks_.fill(static_cast<std::uint16_t>(candidates_.size()));
}

bool Election::answers(std::uint8_t bucket, Duration waited) const {
    if (alone()) return true;
    return ranks_[bucket] != kNever && waited.us >= ranks_[bucket] * max_ack_delay_.us;
}

std::optional<std::string> Election::answerer(
    std::uint8_t bucket, Duration waited, const std::function<bool(const std::string&)>& can_answer,
    bool steps_in) const {
    if (answers(bucket, waited)) return std::nullopt;
    const bool is_out = ranks_[bucket] == kNever;
    if (ahead_.empty() || (is_out && !steps_in)) return owner(bucket);
    const std::string* first = nullptr;
    std::int64_t rank = 0;
    for (const std::uint16_t index : ahead_[bucket]) {
        if (!can_answer(candidates_[index].name)) continue;
        if (rank++ == 0) first = &candidates_[index].name;
    }
    if (first == nullptr || (!is_out && waited.us >= rank * max_ack_delay_.us)) return std::nullopt;
    return *first;
}

std::string Election::owner(std::uint8_t bucket) const {
    return alone() ? "" : candidates_[owners_[bucket]].name;
}

bool Election::is_held(std::uint8_t bucket) const {
    return !alone() && candidates_[owners_[bucket]].held;
}

void Election::take_only(const std::array<bool, kBuckets>& buckets) {
    ahead_.clear();
    for (std::size_t bucket = 0; bucket < kBuckets; ++bucket) {
        ranks_[bucket] = buckets[bucket] ? 0 : kNever;
    }
}

std::size_t Election::size() const { return counted_ ? candidates_.size() : 1; }

std::size_t Election::position() const { return position_; }

Share Election::share() const {
    // Whoever has all clients has all addresses for them.
    if (one_active_ && ranks_[0] == 0) return {};
    return {static_cast<std::uint32_t>(position()), static_cast<std::uint32_t>(size())};
}

const Election* ClusterView::election_of(const Subnet* subnet) const {
    if (relationships.empty() || subnet == nullptr) return &election;
    if (!subnet->relationship || *subnet->relationship >= relationships.size()) return nullptr;
    return &relationships[*subnet->relationship];
}

bool others_serve(const std::string& self, std::span<const Member> members) {
    // Releases before 0.4 neither set serves_partly nor pass it on. While one of them is a member,
    // any frontend that has its database may be giving leases (promise P1).
    const bool has_old_release = std::ranges::any_of(
        members, [](const Member& member) { return release_in(member.report.version) == "0.1.0"; });
    return std::ranges::any_of(members, [&](const Member& member) {
        const bool here =
            member.state == MemberState::Alive || member.state == MemberState::Suspect;
        const bool may_give = member.gives_leases() || (has_old_release && member.report.database);
        return here && may_give && member.name != self;
    });
}

bool others_differ(const std::string& self, std::span<const Member> members) {
    const auto own = std::ranges::find(members, self, &Member::name);
    if (own == members.end()) return false;
    return std::ranges::any_of(members, [&](const Member& other) {
        return others_serve(self, {&other, 1}) &&
               other.report.dhcp6_alone == own->report.dhcp6_alone &&
               other.report.configuration != own->report.configuration;
    });
}

std::vector<Member> helpers_of(const std::string& self, std::span<const Member> members) {
    const auto own = std::ranges::find(members, self, &Member::name);
    std::vector<Member> helpers;
    for (const Member& other : members) {
        if (own == members.end() || other.name == self) continue;
        if (other.state == MemberState::Alive && other.serving && !is_in_maintenance(other) &&
            other.report.configuration == own->report.configuration &&
            other.report.dhcp6_alone == own->report.dhcp6_alone) {
            helpers.push_back(other);
        }
    }
    return helpers;
}

bool came_to_sole_shared_address(const Arrival& arrival, const ClusterView& cluster) {
    const std::vector<Ip>& shared = cluster.identifiers.shared;
    return std::ranges::contains(shared, arrival.interface_address) &&
           std::ranges::count(shared, arrival.interface_address.is_v4(), &Ip::is_v4) == 1;
}

namespace {

/// The election that decides who answers this message; nullptr: nobody else could.
const Election* deciding(const Request& request, const ClusterView& cluster) {
    // A relay may send to several shared addresses. Their holders must learn that from gossip.
    if (std::ranges::contains(cluster.identifiers.shared, request.arrival.interface_address) &&
        (came_to_sole_shared_address(request.arrival, cluster) || !cluster.relays_heard ||
         !relayed_message(request))) {
        return nullptr;
    }
    const Election* election = cluster.election_of(request.subnet);
    return election == nullptr || election->alone() ? nullptr : election;
}

template <class Key>
bool is_listed(const std::map<std::string, std::vector<Key>>& lists, const std::string& member,
               Key key) {
    const auto found = lists.find(member);
    return found != lists.end() && std::ranges::binary_search(found->second, key);
}

/// A hash of some octets and a number, without allocating.
std::uint64_t hash_with(ByteView bytes, std::uint64_t number) {
    std::array<std::uint8_t, 8> octets{};
    for (std::size_t i = 0; i < octets.size(); ++i) {
        octets[i] = static_cast<std::uint8_t>(number >> (8 * i));
    }
    return hash64(bytes, HashSeed::Known) ^ hash64(octets, HashSeed::Name);
}

}  // namespace

/// Two relays on one link forward the same message, maybe with the same giaddr or link-address, and
/// the copy of one says nothing about the other. So the hash covers the way that the message took.
/// It leaves out options that a relay may vary by server. The time that the client has waited tells
/// a retransmission from a copy.
std::optional<RelayedMessage> relayed_message(const Request& request) {
    const Config& config = *request.config;
    const bool watches =
        request.subnet != nullptr ? request.subnet->watches_relays : config.watches_relays;
    if (!watches || !config.high_availability.empty()) return std::nullopt;
    const AnyPacket packet = request.message();
    std::uint64_t relay = 0, transaction = 0;
    if (const Packet4* v4 = packet.v4()) {
        if (v4->giaddr.is_unspecified()) return std::nullopt;
        relay = hash_with(request.arrival.source.bytes(), v4->giaddr.number());
        const auto type = static_cast<const Request4&>(request).type;
        transaction = std::uint64_t{v4->xid} << 8 | static_cast<std::uint8_t>(type);
    } else {
        const Packet6& v6 = *packet.v6();
        const Ip& to = request.arrival.destination;
        if (v6.relays.empty() || to == kAllRelaysAndServers6 || to == kAllServers6) return {};
        // A router may have other servers for each of its links.
        for (const Relay6& hop : v6.relays) {
            relay = hash_with(hop.link.bytes(), relay);
            // The peer is the relay before this one, or else the client.
            if (&hop != &v6.relays.back()) relay = hash_with(hop.peer.bytes(), relay);
        }
        relay = hash_with(request.arrival.source.bytes(), relay);
        transaction = std::uint64_t{v6.transaction} << 8 | static_cast<std::uint8_t>(v6.type);
    }
    const Heard heard = request.heard();
    if (!heard.by_all) return std::nullopt;
    const auto waited_ms = static_cast<std::uint64_t>(heard.waited.us / 1000);
    return RelayedMessage{relay,
                          hash_with(request.client.value, relay ^ (waited_ms << 40 | transaction))};
}

std::optional<std::string> answered_by_other(const Request& request, const ClusterView& cluster,
                                             Duration measured) {
    const Election* election = deciding(request, cluster);
    if (election == nullptr) return std::nullopt;
    const Heard heard = request.heard();
    const Duration waited = std::max(heard.waited, measured);
    if (!heard.by_all || election->answers(heard.bucket, waited)) return std::nullopt;
    const auto relayed = cluster.relays_heard ? relayed_message(request) : std::nullopt;
    const auto can_answer = [&](const std::string& member) {
        if (relayed && !is_listed(*cluster.relays_heard, member, relayed->relay)) return false;
        return cluster.subnets_lacking == nullptr || request.subnet == nullptr ||
               !is_listed(*cluster.subnets_lacking, member, request.subnet->id);
    };
    return election->answerer(heard.bucket, waited, std::cref(can_answer),
                              /*steps_in=*/relayed.has_value());
}

bool is_unknown_to_a_helper(const Request& request, const ClusterView& cluster) {
    if (deciding(request, cluster) == nullptr || !request.heard().by_all) return true;
    const auto relayed = cluster.relays_heard ? relayed_message(request) : std::nullopt;
    return relayed && std::ranges::any_of(cluster.helpers, [&](const Member& helper) {
               return !is_listed(*cluster.relays_heard, helper.name, relayed->relay);
           });
}

std::optional<Unanswered> unanswered(const Request& request, const ClusterView& cluster) {
    const Election* election = deciding(request, cluster);
    if (election == nullptr) return std::nullopt;
    const Heard heard = request.heard();
    if (!heard.by_all || !election->is_held(heard.bucket)) return std::nullopt;
    return Unanswered{election->owner(heard.bucket), hash64(request.client.value, HashSeed::Known),
                      heard.waited > election->max_ack_delay()};
}

}  // namespace leasehold
