#include "store/revisions/address_plan.h"

#include <algorithm>
#include <cstdlib>
#include <optional>
#include <set>

#include "config/document/value.h"
#include "config/objects/merge.h"
#include "config/written.h"
#include "domain/config.h"
#include "domain/overlap.h"

namespace leasehold {
namespace {

/// The names of subnets and of reservations begin with the subnet's id.
std::uint32_t subnet_id_in(const ObjectKey& key) {
    return static_cast<std::uint32_t>(std::strtoull(key.name.c_str(), nullptr, 10));
}

ConfigNode tree_or_nothing(const ConfigObject& object) {
    return tree_of_body(object.body).value_or(ConfigNode());
}

/// Skips invalid values, which the loader reports.
std::optional<SubnetSpace> subnet_space(const ConfigNode& body, Family family) {
    const bool v4 = family == Family::V4;
    const auto prefix = network_of(std::string(body.text_at("subnet")));
    if (!prefix || prefix->address.is_v4() != v4) return std::nullopt;
    SubnetSpace subnet{*prefix};
    for (const ConfigNode& pool : body.items("pools")) {
        const auto range = pool_range(std::string(pool.text_at("pool")));
        if (range && range->first.is_v4() == v4) subnet.pools.push_back(*range);
    }
    std::ranges::sort(subnet.pools);
    for (const ConfigNode& pool : body.items("pd-pools")) {
        const auto space = network_of(std::string(pool.text_at("prefix")) + "/" +
                                      std::string(pool.text_at("prefix-len")));
        const ConfigNode* length = pool.find("delegated-len");
        if (!space || v4 || space->address.is_v4() || length == nullptr) continue;
        const auto bits = std::clamp<std::int64_t>(integer_of(*length).value_or(0), 1, 128);
        subnet.delegated.push_back(
            {{space->first(), space->last()}, static_cast<std::uint8_t>(bits)});
    }
    return subnet;
}

/// The bodies of the classes or shared networks in use, by name.
std::map<std::string, ConfigNode, std::less<>> named_bodies(const ConfigObjects& file,
                                                            const ConfigObjects& stored,
                                                            Family family, ObjectKind kind) {
    std::map<std::string, ConfigNode, std::less<>> bodies;
    for (const ConfigObjects* source : {&stored, &file}) {
        // Any class in the database hides all of the file's.
        if (kind == ObjectKind::Class && !bodies.empty()) break;
        for (const auto& [key, object] : objects_of(*source, family, kind)) {
            if (!object->tags.empty()) bodies.try_emplace(key.name, tree_or_nothing(*object));
        }
    }
    return bodies;
}

struct GlobalValue {
    std::string_view key;
    std::string tag;
    ConfigNode value;
};

/// The values of kAdmissionGlobals. Of those with one key, an earlier one overrides a later one.
std::vector<GlobalValue> admission_globals(const ConfigObjects& file, const ConfigObjects& stored,
                                           Family family) {
    std::vector<GlobalValue> values;
    for (const ConfigObjects* source : {&stored, &file}) {
        for (const std::string_view name : kAdmissionGlobals) {
            for (const auto& [key, object] :
                 objects_of(*source, family, ObjectKind::Global, std::string(name) + "@")) {
                const std::string tag = key.name.substr(name.size() + 1);
                values.insert(tag == kAllServers ? values.end() : values.begin(),
                              {name, tag, tree_or_nothing(*object)});
            }
        }
    }
    return values;
}

const ConfigNode* global_for(std::span<const GlobalValue> values, const ConfigObject& subnet,
                             std::string_view key) {
    const auto found = std::ranges::find_if(values, [&](const GlobalValue& one) {
        return one.key == key && (one.tag == kAllServers || subnet.serves(one.tag));
    });
    return found == values.end() ? nullptr : &found->value;
}

/// True if the changes have an object that several subnets depend on.
bool has_shared_settings(const ConfigObjects& changes, Family family) {
    return !objects_of(changes, family, ObjectKind::Network).empty() ||
           !objects_of(changes, family, ObjectKind::Class).empty() ||
           std::ranges::any_of(kAdmissionGlobals, [&](std::string_view name) {
               return !objects_of(changes, family, ObjectKind::Global, name).empty();
           });
}

/// `touched` has the ids of the subnets whose reservations matter. The global ones always do, and
/// if one of those has changed, so do all others.
AddressPlan plan_of_objects(const ConfigObjects& file, const ConfigObjects& stored, Family family,
                            const std::set<std::uint32_t>& touched) {
    AddressPlan plan;
    const auto networks = named_bodies(file, stored, family, ObjectKind::Network);
    const auto class_bodies = named_bodies(file, stored, family, ObjectKind::Class);
    ClassNodes classes;
    for (const auto& [name, body] : class_bodies) classes.emplace(name, &body);
    plan.drop_tests = drop_tests(classes);
    const std::vector<GlobalValue> globals = admission_globals(file, stored, family);
    std::set<std::pair<Ip, std::uint8_t>> stored_prefixes;
    for (const ConfigObjects* source : {&stored, &file}) {
        const auto is_used = [&](const ObjectKey& key, const ConfigObject& object) {
            return !object.tags.empty() && (source == &stored || !stored.contains(key));
        };
        for (const auto& [key, object] : objects_of(*source, family, ObjectKind::Subnet)) {
            if (!is_used(key, *object)) continue;
            const ConfigNode body = tree_or_nothing(*object);
            auto subnet = subnet_space(body, family);
            if (!subnet) continue;
            const auto network = networks.find(body.text_at("shared-network-name"));
            subnet->admission = read_admission(
                body, network == networks.end() ? nullptr : &network->second, classes,
                [&](std::string_view name) { return global_for(globals, *object, name); });
            const std::pair prefix(subnet->prefix.address, subnet->prefix.length);
            if (source == &stored) stored_prefixes.insert(prefix);
            if (source == &file && stored_prefixes.contains(prefix)) continue;
            plan.subnets.emplace(subnet_id_in(key), std::move(*subnet));
        }
        for (const auto& [key, object] : objects_of(*source, family, ObjectKind::Reservation)) {
            const std::uint32_t id = subnet_id_in(key);
            const bool matters = id == kGlobalReservations || touched.contains(id) ||
                                 touched.contains(kGlobalReservations);
            if (matters && is_used(key, *object)) {
                plan.add_reservation(key, tree_or_nothing(*object));
            }
        }
    }
    return plan;
}

bool reaches_any(std::span<const ConfigUse> frontends, const ObjectKey& key,
                 const ObjectPtr& object) {
    return object != nullptr && is_read_by_any(frontends, key.family, *object);
}

AddressPlan subnets_of_loaded(const Configs& configs, Family family) {
    const WrittenSection& section = configs.written->section(family);
    const auto networks = section.node->items("shared-networks");
    ClassNodes classes;
    for (const ConfigNode& one : section.node->items("client-classes"))
        classes.emplace(one.text_at("name"), &one);
    std::map<std::uint32_t, const ConfigNode*> network_of_subnet;
    for (std::size_t i = 0; i < networks.size(); ++i) {
        for (const std::uint32_t id : section.network_subnets.at(i))
            network_of_subnet[id] = &networks[i];
    }
    const FindGlobal global = [&](std::string_view key) { return section.node->find(key); };
    AddressPlan plan;
    plan.drop_tests = drop_tests(classes);
    for (const Subnet& subnet : configs.of(family)->subnets) {
        plan.add_subnet(subnet);
        plan.subnets[subnet.id].admission = read_admission(
            *section.subnets.at(subnet.id).node, network_of_subnet[subnet.id], classes, global);
    }
    return plan;
}

}  // namespace

void AddressPlan::add_subnet(const Subnet& subnet) {
    SubnetSpace& space = subnets[subnet.id] = {subnet.prefix};
    for (const Pool& pool : subnet.pools) space.pools.push_back(pool.range);
    for (const Pool& pool : subnet.pd_pools) {
        space.delegated.push_back({pool.range, pool.delegated_length});
    }
}

void AddressPlan::add_reservation(const ObjectKey& key, const ConfigNode& body) {
    const auto add = [&](const std::string& text) {
        const auto space = network_of(text);
        if (!space || space->address.is_v4() != (key.family == Family::V4)) return;
        reserved.emplace(space->address,
                         ReservedSpace{*space, key.name.substr(key.name.find('/') + 1),
                                       subnet_id_in(key) == kGlobalReservations});
    };
    if (body.has("ip-address")) add(std::string(body.text_at("ip-address")) + "/32");
    for (const ConfigNode& address : body.items("ip-addresses")) add(address.text + "/128");
    for (const ConfigNode& prefix : body.items("prefixes")) add(prefix.text);
}

void AddressPlan::add_reservation(const Reservation& host) {
    for (const Prefix& space : reserved_spaces(host)) {
        reserved.emplace(space.address, ReservedSpace{space, host.identifier.text(),
                                                      host.subnet_id == kGlobalReservations});
    }
}

const SubnetSpace* AddressPlan::subnet(std::uint32_t id) const {
    const auto found = subnets.find(id);
    return found == subnets.end() ? nullptr : &found->second;
}

std::set<std::uint32_t> AddressChange::subnets_with_other_hosts() const {
    std::set<std::uint32_t> ids;
    for (const auto& [id, old] : before.subnets) {
        const SubnetSpace* now = after.subnet(id);
        if (now != nullptr && now->admission.hosts != old.admission.hosts) ids.insert(id);
    }
    return ids;
}

std::vector<Prefix> reserved_spaces(const Reservation& host) {
    std::vector<Prefix> spaces = host.prefixes;
    if (host.address) spaces.push_back({*host.address, 32});
    return spaces;
}

SubnetsByAddress::SubnetsByAddress(const AddressPlan& plan) {
    for (const auto& [id, subnet] : plan.subnets) {
        prefixes_[subnet.prefix.length].emplace(subnet.prefix.first(), id);
        for (const DelegatedRange& pool : subnet.delegated) {
            pools_.emplace(pool.range.last, OwnedPool{pool, id});
        }
    }
}

const SubnetsByAddress::OwnedPool* SubnetsByAddress::delegating(const Ip& address) const {
    const auto found = pools_.lower_bound(address);
    const bool has_it = found != pools_.end() && found->second.pool.range.contains(address);
    return has_it ? &found->second : nullptr;
}

std::uint32_t SubnetsByAddress::holding(const Ip& address, bool is_delegated,
                                        const std::function<bool(std::uint32_t)>& test) const {
    const auto passes = [&](std::uint32_t id) { return !test || test(id); };
    if (is_delegated) {
        const OwnedPool* found = delegating(address);
        return found != nullptr && passes(found->subnet_id) ? found->subnet_id : 0;
    }
    for (const auto& [length, ids] : prefixes_) {
        for (auto [one, end] = ids.equal_range(first_of_network(address, length)); one != end;
             ++one) {
            if (passes(one->second)) return one->second;
        }
    }
    return 0;
}

bool is_read_by_any(std::span<const ConfigUse> frontends, Family family,
                    const ConfigObject& object) {
    return std::ranges::any_of(frontends, [&](const ConfigUse& use) {
        const std::string& tag = family == Family::V4 ? use.tag4 : use.tag6;
        return !tag.empty() && object.serves(tag);
    });
}

AddressChange change_to(const ConfigObjects& file, const ConfigObjects& stored, Family family) {
    return {family,
            {},
            plan_of_objects(file, stored, family, {kGlobalReservations}),
            /*lacks_before=*/true};
}

AddressChanges address_changes(const ConfigObjects& file, const ConfigObjects& before,
                               const ConfigObjects& after, std::span<const ConfigUse> frontends) {
    const ConfigObjects changed = changes_between(before, after);
    std::optional<ConfigObjects> served;  // a copy of `after`, if some of that reaches no frontend
    for (const auto& [key, object] : changed) {
        if (object == nullptr || !reaches_any(frontends, key, find_object(before, key)) ||
            reaches_any(frontends, key, object)) {
            continue;
        }
        if (!served) served = after;
        served->erase(key);
    }
    AddressChanges changes;
    for (const Family family : {Family::V4, Family::V6}) {
        std::set<std::uint32_t> touched;
        for (const ObjectKind kind : {ObjectKind::Subnet, ObjectKind::Reservation}) {
            for (const auto& one : objects_of(changed, family, kind)) {
                touched.insert(subnet_id_in(one.first));
            }
        }
        if (touched.empty() && !has_shared_settings(changed, family)) continue;
        const auto plan_change = [&] {
            return AddressChange{family, plan_of_objects(file, before, family, touched),
                                 plan_of_objects(file, served ? *served : after, family, touched)};
        };
        changes.push_back(plan_change());
        // Only the plans show which subnets inherit a changed setting.
        const std::size_t count = touched.size();
        touched.merge(changes.back().subnets_with_other_hosts());
        if (touched.size() > count) changes.back() = plan_change();
    }
    return changes;
}

AddressChanges address_changes(const Configs& before, const Configs& after) {
    AddressChanges changes;
    for (const Family family : before.families()) {
        if (after.of(family) == nullptr) continue;
        const Config &old = *before.of(family), &now = *after.of(family);
        AddressChange change{family, subnets_of_loaded(before, family),
                             subnets_of_loaded(after, family)};
        if (change.before.subnets == change.after.subnets && old.reservations == now.reservations &&
            change.before.drop_tests == change.after.drop_tests) {
            continue;
        }
        for (const Reservation& host : old.reservations.all()) change.before.add_reservation(host);
        for (const Reservation& host : now.reservations.all()) change.after.add_reservation(host);
        changes.push_back(std::move(change));
    }
    return changes;
}

}  // namespace leasehold
