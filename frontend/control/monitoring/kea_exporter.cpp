#include "control/monitoring/kea_exporter.h"

#include <algorithm>
#include <map>
#include <span>
#include <utility>

#include "control/monitoring/exposition.h"
#include "control/monitoring/pool_levels.h"

namespace leasehold {
namespace {

struct Operation {
    std::string_view statistic, operation;
};

constexpr Operation kSent4[] = {
    {"pkt4-ack-sent", "ack"}, {"pkt4-nak-sent", "nak"}, {"pkt4-offer-sent", "offer"}};
constexpr Operation kReceived4[] = {
    // tidy: table
    {"pkt4-discover-received", "discover"}, {"pkt4-request-received", "request"},
    {"pkt4-release-received", "release"},   {"pkt4-decline-received", "decline"},
    {"pkt4-inform-received", "inform"},     {"pkt4-unknown-received", "unknown"},
    {"pkt4-parse-failed", "parse-failed"},  {"pkt4-receive-drop", "drop"},
};
constexpr Operation kSent6[] = {{"pkt6-advertise-sent", "advertise"}, {"pkt6-reply-sent", "reply"}};
constexpr Operation kReceived6[] = {
    // tidy: table
    {"pkt6-receive-drop", "drop"},
    {"pkt6-parse-failed", "parse-failed"},
    {"pkt6-solicit-received", "solicit"},
    {"pkt6-request-received", "request"},
    {"pkt6-renew-received", "renew"},
    {"pkt6-rebind-received", "rebind"},
    {"pkt6-release-received", "release"},
    {"pkt6-decline-received", "decline"},
    {"pkt6-infrequest-received", "infrequest"},
    {"pkt6-unknown-received", "unknown"},
};

struct PacketMetric {
    MetricName name;
    std::span<const Operation> operations;
};

constexpr PacketMetric kPackets[] = {
    {"kea_dhcp4_packets_sent_total", kSent4},
    {"kea_dhcp4_packets_received_total", kReceived4},
    {"kea_dhcp6_packets_sent_total", kSent6},
    {"kea_dhcp6_packets_received_total", kReceived6},
};

void add_packets(Exposition& page, const StatisticsTopic& frontend) {
    const auto counters = frontend.counters();
    for (const PacketMetric& metric : kPackets) {
        page.begin(metric.name);
        for (const auto& [name, value] : counters) {
            const auto row = std::ranges::find(metric.operations, name, &Operation::statistic);
            if (row == metric.operations.end()) continue;
            page.add({{"operation", std::string(row->operation)}}, static_cast<double>(value));
        }
    }
}

/// A metric with a value for each pool.
struct PoolMetric {
    MetricName name;
    LeaseKind kind;
    double (*value)(const PoolLevel& level);
};

double size_of(const PoolLevel& level) { return level.size; }
/// Kea counts declined addresses as assigned, too.
double assigned_of(const PoolLevel& level) {
    return static_cast<double>(level.leases.assigned + level.leases.declined);
}
double declined_of(const PoolLevel& level) { return static_cast<double>(level.leases.declined); }
double reclaimed_of(const PoolLevel& level) { return static_cast<double>(level.leases.reclaimed); }
double restored_of(const PoolLevel& level) {
    return static_cast<double>(level.leases.reclaimed_declined);
}

constexpr PoolMetric kPools[] = {
    // tidy: table
    {"kea_dhcp4_addresses_total", LeaseKind::V4, size_of},
    {"kea_dhcp4_addresses_assigned_total", LeaseKind::V4, assigned_of},
    {"kea_dhcp4_addresses_declined_total", LeaseKind::V4, declined_of},
    {"kea_dhcp4_addresses_reclaimed_total", LeaseKind::V4, reclaimed_of},
    {"kea_dhcp4_addresses_declined_reclaimed_total", LeaseKind::V4, restored_of},
    {"kea_dhcp6_na_total", LeaseKind::Na, size_of},
    {"kea_dhcp6_na_assigned_total", LeaseKind::Na, assigned_of},
    {"kea_dhcp6_addresses_declined_total", LeaseKind::Na, declined_of},
    {"kea_dhcp6_addresses_reclaimed_total", LeaseKind::Na, reclaimed_of},
    {"kea_dhcp6_addresses_declined_reclaimed_total", LeaseKind::Na, restored_of},
    {"kea_dhcp6_pd_total", LeaseKind::Pd, size_of},
    {"kea_dhcp6_pd_assigned_total", LeaseKind::Pd, assigned_of},
};

/// Adds a line for each pool, and one for the subnet with an empty "pool" label. Prefixes get only
/// the subnet's line, without that label.
void add_pools_of(Exposition& page, const PoolMetric& metric, const std::vector<PoolLevel>& pools) {
    const bool by_pool = metric.kind != LeaseKind::Pd;
    const auto add = [&](const PoolLevel& level, const std::string& pool, double value) {
        Labels labels{{"subnet", level.subnet},
                      {"subnet_id", std::to_string(level.pool.subnet_id)}};
        if (by_pool) labels.push_back({"pool", pool});
        page.add(std::move(labels), value);
    };
    double sum = 0;
    for (std::size_t i = 0; i < pools.size(); ++i) {
        const CountedPool& pool = pools[i].pool;
        if (pool.kind != metric.kind) continue;
        const double value = metric.value(pools[i]);
        if (by_pool && pool.pool_id != kOutsidePools) add(pools[i], pools[i].range, value);
        sum += value;
        const bool goes_on = i + 1 < pools.size() && pools[i + 1].pool.kind == pool.kind &&
                             pools[i + 1].pool.subnet_id == pool.subnet_id;
        if (!goes_on) add(pools[i], "", std::exchange(sum, 0));
    }
}

/// A metric that counts events in each subnet.
struct SubnetMetric {
    MetricName name;
    std::string_view statistic;
    std::string_view context;  ///< the value of the label "context", if it has one
};

constexpr SubnetMetric kSubnets[] = {
    // tidy: table
    {"kea_dhcp4_allocations_failed_total", "v4-allocation-fail-subnet", "subnet"},
    {"kea_dhcp4_allocations_failed_total", "v4-allocation-fail-shared-network", "shared-network"},
    {"kea_dhcp4_allocations_failed_total", "v4-allocation-fail-no-pools", "no-pools"},
    {"kea_dhcp4_allocations_failed_total", "v4-allocation-fail-classes", "classes"},
    {"kea_dhcp4_reservation_conflicts_total", "v4-reservation-conflicts", ""},
    {"kea_dhcp4_leases_reused_total", "v4-lease-reuses", ""},
    {"kea_dhcp6_allocations_failed_total", "v6-allocation-fail-subnet", "subnet"},
    {"kea_dhcp6_allocations_failed_total", "v6-allocation-fail-shared-network", "shared-network"},
    {"kea_dhcp6_allocations_failed_total", "v6-allocation-fail-no-pools", "no-pools"},
    {"kea_dhcp6_allocations_failed_total", "v6-allocation-fail-classes", "classes"},
    {"kea_dhcp6_reservation_conflicts_total", "v6-reservation-conflicts", ""},
};

struct SubnetCounter {
    std::uint32_t subnet_id;
    std::string name;
    double value;
};

/// "subnet[7].v4-lease-reuses"
std::vector<SubnetCounter> counted_in_subnets(const StatisticsTopic& frontend) {
    constexpr std::string_view kBegin = "subnet[";
    std::vector<SubnetCounter> all;
    for (const auto& [name, value] : frontend.counters()) {
        const std::size_t end = name.find("].");
        if (!name.starts_with(kBegin) || end == name.npos) continue;
        const auto id = std::stoul(name.substr(kBegin.size(), end - kBegin.size()));
        all.push_back(
            {static_cast<std::uint32_t>(id), name.substr(end + 2), static_cast<double>(value)});
    }
    return all;
}

void add_subnets(Exposition& page, const StatisticsTopic& frontend) {
    const std::vector<SubnetCounter> counters = counted_in_subnets(frontend);
    std::map<std::pair<Family, std::uint32_t>, std::string> prefixes;
    const Configs configs = frontend.configs();
    for (const Family family : configs.families()) {
        for (const Subnet& subnet : configs.of(family)->subnets) {
            prefixes[{family, subnet.id}] = subnet.text();
        }
    }
    for (const SubnetMetric& metric : kSubnets) {
        page.begin(metric.name);
        const Family family = metric.statistic.starts_with("v4") ? Family::V4 : Family::V6;
        for (const auto& [id, name, value] : counters) {
            const auto prefix = prefixes.find({family, id});
            if (name != metric.statistic || prefix == prefixes.end()) continue;
            Labels labels{{"subnet", prefix->second}, {"subnet_id", std::to_string(id)}};
            if (!metric.context.empty()) labels.push_back({"context", std::string(metric.context)});
            page.add(std::move(labels), value);
        }
    }
}

}  // namespace

std::string kea_exporter_page(StatisticsTopic& frontend) {
    Exposition page;
    add_packets(page, frontend);
    const PoolLevels levels = pool_levels(frontend);
    for (const PoolMetric& metric : kPools) {
        page.begin(metric.name);
        if (levels.counted || metric.value == size_of) add_pools_of(page, metric, levels.pools);
    }
    add_subnets(page, frontend);
    return page.text();
}

}  // namespace leasehold
