#include "cluster/subnet_lists.h"

#include <algorithm>
#include <utility>

#include "base/hash.h"
#include "cluster/gossip_codec.h"

namespace leasehold {

namespace {

constexpr Duration kFirstListWait = milliseconds(100), kLastListWait = seconds(10);

/// With `high-availability` only the choice of the subnet counts: a standby must not answer beside
/// its primary merely because a pool has grown. The name of an interface is each host's own.
std::uint64_t own_key_of(const Subnet& subnet, bool selection_only) {
    Writer out;
    out.bytes(subnet.prefix.address.bytes());
    out.u8(subnet.prefix.length);
    for (const Ip& relay : subnet.relay_addresses) out.bytes(relay.bytes());
    out.bytes(subnet.interface_id);
    if (selection_only) return hash64(out.view(), HashSeed::Name);
    const auto write_guard = [&](const ClassNames& names) {
        for (const std::string& name : names) out.u32(name_hash(name));
        out.u8(0);
    };
    write_guard(subnet.classes);
    write_guard(subnet.network_classes);
    for (const std::vector<Pool>* pools : {&subnet.pools, &subnet.pd_pools}) {
        for (const Pool& pool : *pools) {
            out.bytes(pool.range.first.bytes());
            out.bytes(pool.range.last.bytes());
            out.u8(pool.delegated_length);
            write_guard(pool.classes);
        }
    }
    return hash64(out.view(), HashSeed::Name);
}

}  // namespace

std::vector<SubnetKey> subnet_keys(const Configs& configs) {
    std::vector<SubnetKey> all;
    for (const Family family : configs.families()) {
        const Config& config = *configs.of(family);
        const bool selection_only = !config.high_availability.empty();
        // A client of a shared network may need any subnet of it.
        std::map<std::size_t, std::uint64_t> networks;
        for (const Subnet& subnet : config.subnets) {
            if (!subnet.network || selection_only) continue;
            networks[*subnet.network] += own_key_of(subnet, false);
        }
        for (const Subnet& subnet : config.subnets) {
            const std::uint64_t others = subnet.network ? networks[*subnet.network] : 0;
            all.push_back({family, subnet.id, own_key_of(subnet, selection_only) + others});
        }
    }
    return all;
}

void SubnetLists::set_own(std::uint64_t configuration, std::vector<SubnetKey> subnets) {
    configuration_ = configuration;
    own_ = std::move(subnets);
    Keys keys;
    for (const SubnetKey& subnet : own_) keys.push_back(subnet.key);
    std::ranges::sort(keys);
    own_keys_ = std::make_shared<const Keys>(std::move(keys));
    changed_ = true;
}

GossipMessage SubnetLists::question(List& list, const std::string& self, MonotonicTime now) {
    list.ask_at = now + list.wait;
    list.wait = std::min(list.wait + list.wait, kLastListWait);
    GossipMessage message = gossip_from(self);
    message.subnets_wanted = {list.configuration, static_cast<std::uint32_t>(list.received.size())};
    return message;
}

std::optional<GossipMessage> SubnetLists::receive(const GossipMessage& message,
                                                  const std::string& self, MonotonicTime now) {
    if (const auto& wanted = message.subnets_wanted) {
        if (wanted->configuration != configuration_ || wanted->first > own_keys_->size()) return {};
        const auto rest = std::span(*own_keys_).subspan(wanted->first);
        const auto keys = rest.first(std::min(rest.size(), kSubnetPageMax));
        GossipMessage reply = gossip_from(self);
        reply.subnets = SubnetPage{*wanted, static_cast<std::uint32_t>(own_keys_->size()),
                                   Keys(keys.begin(), keys.end())};
        return reply;
    }
    const auto found = lists_.find(message.sender);
    if (!message.subnets || found == lists_.end()) return {};
    const SubnetPage& page = *message.subnets;
    List& list = found->second;
    if (list.is_current || page.place.configuration != list.configuration ||
        page.place.first != list.received.size() || page.total > kSubnetsMax) {
        return {};
    }
    list.received.insert(list.received.end(), page.keys.begin(), page.keys.end());
    if (list.received.size() < page.total) {
        if (page.keys.empty()) return {};
        list.wait = kFirstListWait;
        return question(list, self, now);
    }
    std::ranges::sort(list.received);
    list.keys = std::make_shared<const Keys>(std::exchange(list.received, {}));
    list.is_current = list.answers = changed_ = true;
    return {};
}

void SubnetLists::follow(List& list, std::uint64_t configuration, MonotonicTime now) {
    const std::shared_ptr<const Keys> before = list.keys;
    if (list.keys == nullptr || list.configuration != configuration) {
        list = {list.answers ? list.keys : own_keys_,
                configuration,
                false,
                list.answers,
                {},
                now,
                kFirstListWait};
    }
    if (configuration == configuration_) {
        list.keys = own_keys_;
        list.is_current = true;
        list.wait = kFirstListWait;
    } else if (!list.answers) {
        list.is_current = false;  // our own hash has changed: find out whether it answers
    }
    changed_ = changed_ || list.keys != before;
}

std::vector<GossipToMember> SubnetLists::tick(std::span<const Member> members,
                                              const std::string& self, MonotonicTime now) {
    std::vector<GossipToMember> questions;
    for (const Member& member : members) {
        if (member.name == self || member.report.configuration == 0) continue;
        List& list = lists_[member.name];
        follow(list, member.report.configuration, now);
        if (list.is_current || member.state != MemberState::Alive || now < list.ask_at) continue;
        questions.push_back({member.name, question(list, self, now)});
    }
    std::erase_if(lists_, [&](const auto& entry) {
        return !std::ranges::binary_search(members, entry.first, {}, &Member::name);
    });
    if (std::exchange(changed_, false)) compare();
    watch_lags(members, self, now);
    return questions;
}

void SubnetLists::watch_lags(std::span<const Member> members, const std::string& self,
                             MonotonicTime now) {
    const std::map<std::string, Lag> before = std::exchange(lags_, {});
    const auto own = std::ranges::find(members, self, &Member::name);
    if (own == members.end()) return;
    for (const Member& member : members) {
        if (!revisions_differ(member, *own)) continue;
        const std::uint64_t older =
            std::min(member.report.revision.value().number, own->report.revision.value().number);
        const auto known = before.find(member.name);
        const bool stands_still = known != before.end() && known->second.older == older;
        const MonotonicTime since = stands_still ? known->second.since : now;
        lags_[member.name] = {older, since, now - since >= kCatchUpMax};
    }
}

void SubnetLists::compare() {
    lacking_.clear();
    for (const auto& [member, list] : lists_) {
        if (list.keys == own_keys_) continue;
        for (const SubnetKey& subnet : own_) {
            if (std::ranges::binary_search(*list.keys, subnet.key)) continue;
            std::shared_ptr<SubnetsByMember>& lacking = lacking_[subnet.family];
            if (lacking == nullptr) lacking = std::make_shared<SubnetsByMember>();
            (*lacking)[member].push_back(subnet.id);
        }
    }
}

std::shared_ptr<const SubnetsByMember> SubnetLists::lacking(Family family) const {
    const auto found = lacking_.find(family);
    return found == lacking_.end() ? nullptr : found->second;
}

const SubnetLists::List* SubnetLists::with_other_hash(const Member& member,
                                                      const Member& self) const {
    const auto found = lists_.find(member.name);
    if (found == lists_.end() || member.state != MemberState::Alive) return nullptr;
    // kea-dhcp4 and kea-dhcp6 each have a file of their own.
    if (member.report.dhcp6_alone != self.report.dhcp6_alone) return nullptr;
    const auto tags_of = [](const Member& one) {
        return one.report.revision.value_or(MemberRevision{}).tags;
    };
    if (tags_of(member) != tags_of(self)) return nullptr;
    return found->second.configuration == configuration_ ? nullptr : &found->second;
}

bool SubnetLists::differs(const Member& member, const Member& self) const {
    if (const auto lag = lags_.find(member.name); lag != lags_.end() && !lag->second.is_overdue) {
        return false;
    }
    const List* list = with_other_hash(member, self);
    return list != nullptr && list->answers && list->is_current;
}

bool SubnetLists::cannot_compare(const Member& member, const Member& self) const {
    const List* list = with_other_hash(member, self);
    return list != nullptr && !list->answers && list->wait == kLastListWait;
}

}  // namespace leasehold
