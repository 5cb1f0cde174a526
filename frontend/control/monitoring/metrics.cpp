#include "control/monitoring/metrics.h"

#include <algorithm>
#include <array>
#include <cstdio>
#include <optional>

#include "control/monitoring/event_metrics.h"
#include "control/monitoring/exposition.h"
#include "control/monitoring/pool_levels.h"
#include "control/monitoring/script_metrics.h"
#include "control/service/health.h"

namespace leasehold {
namespace {

/// A metric that is built from the frontend's counters.
struct CountedMetric {
    MetricName name;  ///< its labels are "family", one other, both in that order, or none
    /// The statistics, without a prefix such as "pkt4-". The part that '*' matches becomes the
    /// label's value. Without a '*', the whole name does.
    std::array<std::string_view, 10> statistics;
};

/// A statistic that matches two rows belongs to the first.
constexpr CountedMetric kCounters[] = {
    // tidy: table
    {"leasehold_packets_received_total", {"*-received"}},
    {"leasehold_packets_sent_total", {"*-sent"}},
    {"leasehold_packets_dropped_total",
     {"parse-failed", "admin-filtered", "rfc-violation", "not-for-us", "not-elected", "duplicate",
      "queue-full", "rate-limited", "processing-failed", "send-failed"}},
    {"leasehold_allocation_failures_total", {"allocation-fail", "allocation-fail-no-pools"}},
    {"leasehold_reservation_conflicts_total", {"reservation-conflicts"}},
    {"leasehold_lease_events_total", {"leases-*"}},
    {"leasehold_client_limit_refusals_total", {"limit-*"}},
    {"leasehold_claim_conflicts_total", {"claim-conflicts"}},
    {"leasehold_pings_sent_total", {"pings-sent"}},
    {"leasehold_hook_cache_hits_total", {"hook-cache-hits"}},
    {"leasehold_hook_failures_total", {"hook-failure-*"}},
    {"leasehold_hook_stale_verdicts_total", {"hook-stale-verdicts"}},
    {"leasehold_hook_restarts_total", {"hook-restarts"}},
    {"leasehold_radius_access_answers_total", {"radius-access-*"}},
    {"leasehold_radius_cache_hits_total", {"radius-cache-hits"}},
    {"leasehold_radius_failures_total", {"radius-failure-*"}},
    {"leasehold_radius_stale_verdicts_total", {"radius-stale-verdicts"}},
    {"leasehold_radius_answers_ignored_total", {"radius-ignored-*"}},
    {"leasehold_radius_accounting_records_total", {"radius-accounting-records"}},
    {"leasehold_gossip_received_total", {"gossip-received"}},
    {"leasehold_gossip_sent_total", {"gossip-sent"}},
    {"leasehold_gossip_errors_total", {"gossip-*"}},
    {"leasehold_messages_handed_over_total", {"messages-handed-over"}},
    {"leasehold_messages_taken_back_total", {"messages-taken-back"}},
    {"leasehold_dns_records_added_total", {"dns-records-added"}},
    {"leasehold_dns_records_removed_total", {"dns-records-removed"}},
    {"leasehold_dns_conflicts_total", {"dns-conflicts"}},
    {"leasehold_dns_refused_total", {"dns-refused"}},
    {"leasehold_dns_no_zone_total", {"dns-no-zone"}},
    {"leasehold_dns_server_failures_total", {"dns-server-failures"}},
    {"leasehold_dns_answers_ignored_total", {"dns-answers-ignored"}},
    {"leasehold_dns_gss_keys_total", {"dns-gss-keys"}},
    {"leasehold_dns_gss_failures_total", {"dns-gss-failures"}},
    {"leasehold_database_errors_total", {"*-failed"}},
};

struct MeasuredMetric {
    CountedMetric metric;
    double scale = 1;
};

constexpr MeasuredMetric kHistograms[] = {
    // tidy: table
    {{"leasehold_answer_duration_seconds", {"*-sent"}}, 1e6},
    {{"leasehold_hook_answer_duration_seconds", {"hook-answers"}}, 1e6},
    {{"leasehold_radius_answer_duration_seconds", {"radius-answers"}}, 1e6},
    {{"leasehold_batch_messages", {"batches"}}, 1},
    {{"leasehold_database_call_duration_seconds",
      {"database-reads", "database-writes", "reservation-reads"}},
     1e6},
};

/// The label's value, or nothing if the statistic does not match the pattern.
std::optional<std::string_view> value_in(std::string_view statistic, std::string_view pattern) {
    const std::size_t star = pattern.find('*');
    if (star == pattern.npos) return statistic == pattern ? std::optional(statistic) : std::nullopt;
    const std::string_view behind = pattern.substr(star + 1);
    if (statistic.size() < pattern.size() || !statistic.starts_with(pattern.substr(0, star)) ||
        !statistic.ends_with(behind)) {
        return std::nullopt;
    }
    return statistic.substr(star, statistic.size() - star - behind.size());
}

/// "pkt4-ack-sent" → family="ipv4", type="ack". Returns nothing for another metric's statistic.
std::optional<Labels> labels_of(std::string_view statistic, const CountedMetric& metric) {
    Labels labels;
    const std::string_view names = metric.name.row().labels;
    const std::string_view last = names.substr(names.rfind(' ') + 1);
    const std::size_t digit = statistic.find_first_of("46");
    const bool has_family = statistic.starts_with("pkt") || statistic.starts_with("v");
    if (has_family != names.starts_with("family")) return std::nullopt;
    if (has_family) {
        labels.push_back({"family", statistic[digit] == '4' ? "ipv4" : "ipv6"});
        statistic.remove_prefix(digit + 2);
    }
    for (const std::string_view pattern : metric.statistics) {
        const auto value = value_in(statistic, pattern);
        if (!value || pattern.empty()) continue;
        if (!last.empty() && last != "family") {
            labels.push_back({std::string(last), std::string(*value)});
        }
        return labels;
    }
    return std::nullopt;
}

void add_counters(Exposition& page, const StatisticsTopic& frontend) {
    auto left = frontend.counters();
    for (const CountedMetric& metric : kCounters) {
        page.begin(metric.name);
        std::erase_if(left, [&](const auto& statistic) {
            auto labels = labels_of(statistic.first, metric);
            if (labels) page.add(std::move(*labels), static_cast<double>(statistic.second));
            return labels.has_value();
        });
    }
    for (const auto& [metric, scale] : kHistograms) {
        page.begin(metric.name);
        for (const auto& [statistic, histogram] : frontend.histograms()) {
            auto labels = labels_of(statistic, metric);
            if (labels) page.add(std::move(*labels), *histogram, scale);
        }
    }
}

void add_pools(Exposition& page, const PoolLevels& levels) {
    const auto labels_of_pool = [](const PoolLevel& level) {
        const auto& [kind, subnet_id, pool_id] = level.pool;
        const char* name = kind == LeaseKind::V4   ? "ipv4"
                           : kind == LeaseKind::Na ? "ipv6"
                                                   : "prefix";
        return Labels{{"kind", name},
                      {"subnet", level.subnet},
                      {"subnet_id", std::to_string(subnet_id)},
                      {"pool", pool_id == kOutsidePools ? "" : std::to_string(pool_id)}};
    };
    page.begin("leasehold_pool_size");
    for (const PoolLevel& level : levels.pools) {
        if (level.pool.pool_id != kOutsidePools) page.add(labels_of_pool(level), level.size);
    }
    if (!levels.counted) return;
    page.begin("leasehold_pool_leases");
    for (const PoolLevel& level : levels.pools) {
        for (const auto& [state, count] : {std::pair("assigned", level.leases.assigned),
                                           std::pair("declined", level.leases.declined)}) {
            Labels labels = labels_of_pool(level);
            labels.push_back({"state", state});
            page.add(std::move(labels), static_cast<double>(count));
        }
    }
    page.begin("leasehold_pool_reserved");
    for (const PoolLevel& level : levels.pools) {
        if (level.pool.pool_id == kOutsidePools) continue;
        page.add(labels_of_pool(level), static_cast<double>(level.reserved));
    }
    page.begin("leasehold_pool_free");
    for (const PoolLevel& level : levels.pools) {
        if (level.pool.pool_id != kOutsidePools) page.add(labels_of_pool(level), level.free());
    }
}

/// A family without DNS updates shows zeros, so that the page always has the same metrics.
void add_dns(Exposition& page, const FrontendStatus& status, const Configs& configs) {
    const auto add = [&](MetricName name, auto value_of) {
        page.begin(name);
        for (const Family family : configs.families()) {
            const auto found = status.dns.find(family);
            page.add({{"family", family == Family::V4 ? "ipv4" : "ipv6"}},
                     found == status.dns.end() ? 0 : static_cast<double>(value_of(found->second)));
        }
    };
    add("leasehold_dns_backlog", [](const DnsBacklog& backlog) { return backlog.records; });
    add("leasehold_dns_backlog_age_seconds",
        [](const DnsBacklog& backlog) { return age_of(backlog).us / seconds(1).us; });
    add("leasehold_dns_keeper", [](const DnsBacklog& backlog) { return !backlog.keeper.empty(); });
    page.begin("leasehold_dns_database_failing");
    page.add({}, status.dns_errors.empty() ? 0 : 1);
    page.begin("leasehold_dns_gss_key_valid_seconds");
    for (const GssKeyStatus& key : status.gss_keys) {
        const std::int64_t left = key.valid_for.us / seconds(1).us;
        page.add({{"server", key.id}}, static_cast<double>(left));
    }
}

/// A frontend without config-control shows zeros.
void add_revision(Exposition& page, const FrontendStatus& status) {
    const ServedRevision served = status.revision.value_or(ServedRevision{});
    page.begin("leasehold_config_revision");
    page.add({}, static_cast<double>(served.number));
    page.begin("leasehold_config_refused_revision");
    page.add({}, static_cast<double>(served.refused));
    page.begin("leasehold_config_refusals_total");
    page.add({}, static_cast<double>(status.revisions_refused));
}

void add_denials(Exposition& page, const DenialCounts& counts) {
    page.begin("leasehold_control_refusals_total");
    for (std::size_t i = 0; i < counts.size(); ++i) {
        page.add({{"reason", std::string(kDenialNames[i])}}, static_cast<double>(counts[i]));
    }
}

void add_failover(Exposition& page, const FailoverStatus& status) {
    const auto add = [&](MetricName name, std::uint64_t value) {
        page.begin(name);
        page.add({}, static_cast<double>(value));
    };
    add("leasehold_failovers_total", status.failovers);
    add("leasehold_failover_restored_leases_total", status.restored);
    add("leasehold_failover_conflicts_total", status.conflicts);
    add("leasehold_failover_incomplete", status.last && status.last->needs_attention ? 1 : 0);
    add("leasehold_failover_refusing", status.refusal.empty() ? 0 : 1);
    add("leasehold_failover_unprotected", status.unprotected.empty() ? 0 : 1);
    add("leasehold_failover_memory_bytes", status.memory_bytes);
    const auto unix_seconds = [](DatabaseTime time) {
        return static_cast<std::uint64_t>(time.us / seconds(1).us);
    };
    add("leasehold_restore_doubt_end_timestamp_seconds",
        status.doubt ? unix_seconds(status.doubt->ends_at) : 0);
    add("leasehold_backup_last_success_timestamp_seconds", unix_seconds(status.backups.made_at));
    add("leasehold_backup_failing", status.backups.error.empty() ? 0 : 1);
}

/// Adds a line for each level, with the value 1 for the current one.
void add_health(Exposition& page, const Health& health) {
    for (const HealthLevel level :
         {HealthLevel::Ok, HealthLevel::Impaired, HealthLevel::Down, HealthLevel::Unreachable}) {
        page.add({{"level", std::string(name_of(level))}}, level == health.level ? 1 : 0);
    }
}

void add_addresses_and_relays(Exposition& page, const FrontendStatus& status) {
    page.begin("leasehold_shared_address_held");
    for (const SharedAddressStatus& one : status.shared_addresses)
        page.add({{"address", one.address.text()}}, one.holder == status.name ? 1 : 0);
    if (status.relay_messages == nullptr) return;
    page.begin("leasehold_relay_messages_total");
    for (const auto& [relay, count] : status.relay_messages())
        page.add({{"relay", relay.text()}}, static_cast<double>(count));
}

void add_other_servers(Exposition& page, const FrontendStatus& status) {
    page.begin("leasehold_unexpected_servers");
    for (const auto& [family, count] : status.unexpected_servers)
        page.add({{"family", family == Family::V4 ? "ipv4" : "ipv6"}}, static_cast<double>(count));
}

void add_troubles(Exposition& page, std::span<const Trouble> troubles) {
    page.begin("leasehold_troubles");
    std::array<unsigned, std::size(kTroubleParts)> counts{};
    for (const Trouble& each : troubles) ++counts[static_cast<std::size_t>(each.part)];
    for (std::size_t i = 0; i < counts.size(); ++i) {
        page.add({{"part", std::string(kTroubleParts[i])}}, counts[i]);
    }
}

/// Each member is in exactly one of these states.
constexpr std::string_view kSeenAs[] = {"serving", "idle", "suspect", "dead", "left"};

std::size_t state_of(const Member& member) {
    if (member.state == MemberState::Alive) return member.serving ? 0 : 1;
    return static_cast<std::size_t>(member.state);
}

void add_cluster(Exposition& page, const ClusterStatus& cluster, std::span<const Trouble> own) {
    page.begin("leasehold_cluster_health");
    add_health(page, health_of(cluster, own));
    std::array<unsigned, std::size(kSeenAs)> counts{};
    page.begin("leasehold_config_info");
    for (const MemberStatus& each : cluster.members) {
        ++counts[state_of(each.member)];
        if (each.member.name != cluster.self) continue;
        std::array<char, 17> hash{};
        std::snprintf(hash.data(), hash.size(), "%016llx",
                      static_cast<unsigned long long>(each.member.report.configuration));
        page.add({{"hash", hash.data()}}, 1);
    }
    page.begin("leasehold_cluster_members");
    for (std::size_t i = 0; i < counts.size(); ++i) {
        page.add({{"state", std::string(kSeenAs[i])}}, counts[i]);
    }
}

}  // namespace

std::string metrics_page(ControlledFrontend& frontend) {
    Exposition page;
    page.begin("leasehold_build_info");
    page.add({{"version", frontend.version().own}}, 1);
    add_counters(page, frontend);
    add_pools(page, pool_levels(frontend));
    const FrontendStatus status = frontend.status();
    add_revision(page, status);
    add_denials(page, status.denials);
    add_other_servers(page, status);
    add_addresses_and_relays(page, status);
    add_failover(page, status.failover);
    EventsStatus events = status.events;
    // The outbox reports its faults only as troubles.
    for (const Trouble& each : status.troubles) {
        if (each.part == TroublePart::Outbox) events.store_error = each.text;
    }
    add_event_metrics(page, events, frontend.configs());
    add_script_metrics(page, status.scripts);
    add_dns(page, status, frontend.configs());
    const std::vector<Trouble> troubles = troubles_of(status);
    add_troubles(page, troubles);
    page.begin("leasehold_health");
    add_health(page, health_of(troubles));
    if (const auto cluster = frontend.cluster()) add_cluster(page, *cluster, troubles);
    return page.text();
}

}  // namespace leasehold
