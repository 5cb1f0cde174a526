#include "cluster/relationships.h"

#include <algorithm>

#include "base/check.h"

namespace leasehold {

std::vector<HaRelationship> relationships_of(const Config& config, const ClusterConfig& cluster) {
    if (!config.high_availability.empty()) return config.high_availability;
    HaRelationship all;
    all.heartbeat_delay_ms = cluster.heartbeat_delay_ms;
    all.max_response_delay_ms = cluster.max_response_delay_ms;
    all.max_ack_delay_ms = cluster.max_ack_delay_ms;
    all.max_unacked_clients = 0;
    return {all};
}

Relationships::Relationships(std::vector<HaRelationship> configs, std::string self,
                             MonotonicTime now, Family family)
    : self_(std::move(self)), family_(family) {
    replace(std::move(configs), now);
}

void Relationships::replace(std::vector<HaRelationship> configs, MonotonicTime now) {
    check(!configs.empty() && configs.size() <= kMemberPartsMax,
          "a frontend has a part in at least one relationship, and not in more than it can tell");
    std::vector<Relationship> all;
    for (HaRelationship& config : configs) {
        const auto known = std::ranges::find_if(all_, [&](const Relationship& relationship) {
            return relationship.config().peers == config.peers &&
                   relationship.config().mode == config.mode;
        });
        if (known == all_.end()) {
            all.emplace_back(std::move(config), self_, now, family_);
        } else {
            known->replace_config(std::move(config));
            all.push_back(std::move(*known));
        }
    }
    all_ = std::move(all);
}

void Relationships::set_tag(const std::string& tag) {
    for (Relationship& each : all_) each.set_tag(tag);
}

void Relationships::set_disabled(bool disabled) {
    for (Relationship& each : all_) each.set_disabled(disabled);
}

void Relationships::look(std::span<const Member> members, const UnansweredCounts& unanswered,
                         bool settled, MonotonicTime now) {
    for (Relationship& each : all_) each.look(members, unanswered, settled, now);
}

ClusterView Relationships::view(ServerIdentifiers identifiers,
                                std::span<const Member> members) const {
    ClusterView view{std::move(identifiers), all_.front().election(),
                     leasehold::others_serve(self_, members)};
    view.others_differ = others_differ(self_, members);
    if (all_.front().config().peers.empty()) return view;
    const Duration delay = milliseconds(all_.front().config().max_ack_delay_ms);
    view.election = Election(self_, members, delay);
    for (const Relationship& each : all_) view.relationships.push_back(each.election());
    return view;
}

std::vector<MemberPart> Relationships::parts() const {
    std::vector<MemberPart> parts;
    for (const Relationship& each : all_) parts.push_back(each.part());
    return parts;
}

std::uint64_t Relationships::elections() const {
    std::uint64_t all = 0;
    for (const Relationship& each : all_) all += each.elections();
    return all;
}

std::vector<HaNews> Relationships::take_news() {
    std::vector<HaNews> news;
    for (Relationship& each : all_) {
        for (HaNews& one : each.take_news()) news.push_back(std::move(one));
    }
    return news;
}

Result<Relationship*> Relationships::find(const std::string& server_name) {
    std::vector<const HaRelationship*> configs;
    for (const Relationship& each : all_) configs.push_back(&each.config());
    return which_is_meant(configs, server_name).transform([this](std::size_t place) {
        return &all_[place];
    });
}

Result<std::size_t> which_is_meant(std::span<const HaRelationship* const> configs,
                                   const std::string& server_name) {
    if (server_name.empty() && configs.size() == 1) return 0;
    std::string names;
    for (std::size_t place = 0; place < configs.size(); ++place) {
        const HaRelationship& each = *configs[place];
        const bool has_it =
            each.peers.empty() || each.own_name == server_name || each.peer(server_name) != nullptr;
        if (!server_name.empty() && has_it) return place;
        for (const HaPeer& peer : each.peers) {
            names += (names.empty() ? "" : ", ") + peer.name;
        }
    }
    if (server_name.empty()) {
        return fail(
            "this server is in several relationships: 'server-name' must name a peer of "
            "one of them: " +
            names);
    }
    return fail("no relationship has a peer \"" + server_name + "\"; there are: " + names);
}

}  // namespace leasehold
