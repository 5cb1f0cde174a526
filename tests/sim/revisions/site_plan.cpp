#include "revisions/site_plan.h"

#include <algorithm>

#include "config/document/section.h"
#include "config/objects/names.h"

namespace leasehold::sim {
namespace {

constexpr unsigned kFirstOfPool = 10;

Prefix planned_prefix(Family family, std::uint32_t id) {
    static const Prefix kOf4[] = {*Prefix::from_text("203.0.113.0/25"),
                                  *Prefix::from_text("192.0.2.0/24"),
                                  *Prefix::from_text("203.0.113.128/25")};
    static const Prefix kOf6[] = {*Prefix::from_text("2001:db8:2::/64"),
                                  *Prefix::from_text("2001:db8:1::/64"),
                                  *Prefix::from_text("2001:db8:3::/64")};
    return (family == Family::V4 ? kOf4 : kOf6)[id - 1];
}

/// Each size doubles the pool.
Prefix planned_prefix_pool(std::uint32_t id, unsigned size) {
    static const Ip kFirst = *Ip::from_text("2001:db8:100::");
    return {kFirst.plus_prefixes(id, 48), static_cast<std::uint8_t>(59 - size)};
}

/// The first and the last address.
std::pair<Ip, Ip> planned_pool(Family family, std::uint32_t id, unsigned size) {
    const Ip first = planned_prefix(family, id).address.plus(kFirstOfPool);
    return {first, first.plus(((family == Family::V4 ? 3U : 2U) << size) - 1)};
}

Bytes planned_host(const FamilyPlan& plan, std::size_t index) {
    return {2, 0, 0, 0, 0, static_cast<std::uint8_t>(plan.first_host + index)};
}

Ip home_address(Family family, unsigned offset) {
    return planned_prefix(family, kHomeSubnet).address.plus(offset);
}

/// JSON for a list of one option.
std::string option_list(std::uint16_t code, const std::string& data) {
    return R"([{"always-send":true,"code":)" + std::to_string(code) + R"(,"data":")" + data +
           R"("}])";
}

std::string subnet_body(const FamilyPlan& plan, std::uint32_t id) {
    const SubnetPlan& subnet = plan.subnet(id);
    const bool is_outside = plan.mistake == Mistake::PoolOutsideSubnet && id == kHomeSubnet;
    const auto [first, last] = planned_pool(plan.family, is_outside ? 1 : id, subnet.pool_size);
    std::string body = R"({"id":)" + std::to_string(id) + R"(,"option-data":)" +
                       option_list(subnet_mark_code(plan.family), std::to_string(subnet.mark));
    if (plan.family == Family::V6) {
        const Prefix pool = planned_prefix_pool(id, subnet.pool_size);
        body += R"(,"pd-pools":[{"delegated-len":)" + std::to_string(plan.delegated_length) +
                R"(,"prefix":")" + pool.address.text() + R"(","prefix-len":)" +
                std::to_string(pool.length) + "}]";
    }
    body += R"(,"pools":[{"pool":")" + first.text() + "-" + last.text() + R"("}])";
    body += R"(,"rapid-commit":true)";
    if (subnet.in_network) body += R"(,"shared-network-name":"floor")";
    return body + R"(,"subnet":")" + planned_prefix(plan.family, id).text() + R"("})";
}

void add_planned_objects(const FamilyPlan& plan, ConfigObjects& objects) {
    const Family family = plan.family;
    const auto add = [&](const ObjectKey& key, std::string body, std::string_view tag) {
        objects[key] =
            std::make_shared<const ConfigObject>(ConfigObject{{std::string(tag)}, std::move(body)});
    };
    const auto add_global = [&](std::string_view name, std::string body) {
        add(per_tag_key(family, ObjectKind::Global, name, kAllServers), std::move(body),
            kAllServers);
    };
    const auto add_option = [&](std::uint16_t code, const std::string& data, std::string_view tag) {
        const std::string name = numbered("dhcp", family) + "." + std::to_string(code);
        add(per_tag_key(family, ObjectKind::Option, name, tag), option_list(code, data), tag);
    };
    add_global("valid-lifetime", std::to_string(plan.lifetime));
    if (family == Family::V6) add_global("preferred-lifetime", std::to_string(plan.lifetime));
    add_global("renew-timer", std::to_string(plan.renew_after()));
    add_global("rebind-timer", std::to_string(2 * plan.renew_after()));
    const std::uint16_t code = global_mark_code(family);
    add_option(code, std::to_string(plan.mark), kAllServers);
    if (plan.tag_mark != 0) add_option(code, std::to_string(plan.tag_mark), kOwnTag);
    if (plan.has_network) {
        add({family, ObjectKind::Network, "floor"}, R"({"name":"floor"})", kAllServers);
    }
    for (std::uint32_t id = 1; id <= kPlannedSubnets; ++id) {
        if (plan.subnet(id).exists) add(subnet_key(family, id), subnet_body(plan, id), kAllServers);
    }
    for (std::size_t i = 0; i < plan.reserved.size(); ++i) {
        if (plan.reserved[i] == 0) continue;
        const HostIdentifier host{IdentifierType::HwAddress, planned_host(plan, i)};
        const std::string address = '"' + home_address(family, plan.reserved[i]).text() + '"';
        add(reservation_key(family, kHomeSubnet, host),
            R"({"hw-address":")" + to_hex(host.value, ':') +
                (family == Family::V4 ? R"(","ip-address":)" + address + "}"
                                      : R"(","ip-addresses":[)" + address + "]}"),
            kAllServers);
    }
    if (plan.mistake == Mistake::FileOnlySetting) add_global("lease-database", "{}");
    // Both codes are lists of DNS servers.
    if (plan.mistake == Mistake::BadOptionOfTag) {
        add_option(family == Family::V4 ? 6 : 23, "no address", kOwnTag);
    }
}

}  // namespace

std::uint16_t global_mark_code(Family family) { return family == Family::V4 ? 17 : 41; }
std::uint16_t subnet_mark_code(Family family) { return family == Family::V4 ? 18 : 42; }

bool FamilyPlan::is_wrong() const {
    const bool needs_network = std::ranges::any_of(
        subnets, [](const SubnetPlan& one) { return one.exists && one.in_network; });
    const bool reserves_twice = reserved[0] != 0 && reserved[0] == reserved[1];
    return mistake != Mistake::None || reserves_twice || (needs_network && !has_network);
}

bool FamilyPlan::is_on_link(std::uint32_t id) const {
    return id == kHomeSubnet ||
           (subnet(id).exists && subnet(id).in_network && subnet(kHomeSubnet).in_network);
}

bool FamilyPlan::has_room() const {
    for (std::uint32_t id = 1; id <= kPlannedSubnets; ++id) {
        if (is_on_link(id) && subnet(id).pool_size == kLargestPool) return true;
    }
    return false;
}

std::optional<Ip> FamilyPlan::reserved_for(ByteView hwaddr) const {
    for (std::size_t i = 0; i < reserved.size(); ++i) {
        if (reserved[i] != 0 && equal(planned_host(*this, i), hwaddr)) {
            return home_address(family, reserved[i]);
        }
    }
    return std::nullopt;
}

bool FamilyPlan::may_give(ByteView hwaddr, const Leased& lease, bool relayed) const {
    const std::uint32_t id = planned_subnet_of(lease);
    if (id == 0 || !subnet(id).exists || (relayed && !is_on_link(id))) return false;
    const Ip& address = lease.space.address;
    const unsigned size = subnet(id).pool_size;
    if (lease.kind == LeaseKind::Pd) return planned_prefix_pool(id, size).contains(address);
    for (const unsigned offset : reserved) {
        if (offset != 0 && address == home_address(family, offset)) {
            return reserved_for(hwaddr) == address;
        }
    }
    const auto [first, last] = planned_pool(family, id, size);
    return first <= address && address <= last;
}

bool FamilyPlan::must_keep(ByteView hwaddr, const Leased& lease, bool relayed) const {
    const auto own = lease.kind == LeaseKind::Pd ? std::nullopt : reserved_for(hwaddr);
    return may_give(hwaddr, lease, relayed) && (!own || *own == lease.space.address);
}

std::uint32_t planned_subnet_of(const Leased& lease) {
    const Family family = lease.kind == LeaseKind::V4 ? Family::V4 : Family::V6;
    for (std::uint32_t id = 1; id <= kPlannedSubnets; ++id) {
        const Prefix all = lease.kind == LeaseKind::Pd ? planned_prefix_pool(id, kLargestPool)
                                                       : planned_prefix(family, id);
        if (all.contains(lease.space.address)) return id;
    }
    return 0;
}

ConfigObjects planned_objects(const SitePlan& plan) {
    ConfigObjects objects;
    add_planned_objects(plan.v4, objects);
    add_planned_objects(plan.v6, objects);
    return objects;
}

std::string following_file(const std::string& tag, unsigned fetch_wait_s) {
    // Without the lease cache, every reply has exactly the configured lifetime.
    const std::string section =
        "{config-control: {use-lease-database: true, config-fetch-wait-time: " +
        std::to_string(fetch_wait_s) + "}, cache-threshold: 0" +
        (tag.empty() ? "" : ", server-tag: " + tag) + "}\n";
    return "Dhcp4: " + section + "Dhcp6: " + section;
}

}  // namespace leasehold::sim
