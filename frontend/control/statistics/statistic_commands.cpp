// Commands that show this frontend's counters and the cluster's lease counts: statistic-get,
// statistic-get-all, stat-lease4-get, stat-lease6-get. Lease and subnet statistics have only one
// sample, the newest.
#include <algorithm>
#include <charconv>
#include <limits>
#include <map>
#include <memory>

#include "config/document/section.h"
#include "control/arguments.h"
#include "control/command.h"
#include "control/statistics/statistic_samples.h"

namespace leasehold {
namespace {

constexpr auto kColumns4 = R"(["subnet-id", "total-addresses", "cumulative-assigned-addresses",
    "assigned-addresses", "declined-addresses"])";
constexpr auto kColumns6 = R"(["subnet-id", "total-nas", "cumulative-assigned-nas", "assigned-nas",
    "declined-addresses", "total-pds", "cumulative-assigned-pds", "assigned-pds"])";

using Statistics = std::map<std::string, std::uint64_t>;

/// The words in the names of the statistics for one kind of lease.
struct KindWords {
    std::string pool, leases;
};

KindWords words_of(LeaseKind kind) {
    if (kind == LeaseKind::V4) return {"pool", "addresses"};
    return kind == LeaseKind::Na ? KindWords{"pool", "nas"} : KindWords{"pd-pool", "pds"};
}

void add_total(std::uint64_t& total, std::uint64_t size) { total += std::min(size, ~total); }

/// Kea's statistics count declined addresses as assigned, too. Its tables do not.
std::int64_t assigned_of(const LeaseCount& count) { return count.assigned + count.declined; }

void add_count(Statistics& all, const std::string& prefix, LeaseKind kind,
               const LeaseCount& count) {
    const auto add = [&](const std::string& name, std::int64_t value) {
        all[prefix + name] += static_cast<std::uint64_t>(value);
    };
    const std::string leases = words_of(kind).leases;
    add("assigned-" + leases, assigned_of(count));
    add("cumulative-assigned-" + leases, count.given);
    add("reclaimed-leases", count.reclaimed);
    if (kind == LeaseKind::Pd) return;
    add("declined-addresses", count.declined);
    add("reclaimed-declined-addresses", count.reclaimed_declined);
}

/// Adds the statistics of a subnet and its pools. Without `counts` it adds only their sizes.
void add_leases(Statistics& all, const Subnet& subnet, LeaseKind kind, const LeaseCounts* counts) {
    const auto [pool_word, leases] = words_of(kind);
    const std::string total = "total-" + leases;
    const std::string of_subnet = "subnet[" + std::to_string(subnet.id) + "].";
    all[of_subnet + total];
    for (const Pool& pool : subnet.pools_of(kind)) {
        const std::string of_pool =
            of_subnet + pool_word + "[" + std::to_string(pool.pool_id) + "].";
        const bool is_first = all.emplace(of_pool + total, 0).second;
        add_total(all[of_pool + total], pool.size());
        add_total(all[of_subnet + total], pool.size());
        if (counts == nullptr || !is_first) continue;
        const auto counted = counts->pools.find({kind, subnet.id, pool.pool_id});
        add_count(all, of_pool, kind,
                  counted != counts->pools.end() ? counted->second : LeaseCount{});
    }
    if (counts != nullptr) add_count(all, of_subnet, kind, counts->of(kind, subnet.id));
}

void add_sums(Statistics& all, LeaseKind kind, const LeaseCounts& counts) {
    LeaseCount sum;
    for (const auto& [pool, count] : counts.pools) {
        if (pool.kind == kind) sum += count;
    }
    add_count(all, "", kind, sum);
}

/// Adds the counters of the subnets that `all` already has, such as "subnet[1].v4-lease-reuses".
void add_events(Statistics& all, const StatisticsTopic& frontend, const Configs& asked) {
    for (const auto& [name, value] : frontend.counters()) {
        if (!name.starts_with("subnet[") || !is_counter_of(asked, name)) continue;
        const std::string subnet = name.substr(0, name.find('.') + 1);
        if (all.contains(subnet + "total-addresses") || all.contains(subnet + "total-nas")) {
            all[name] = value;
        }
    }
}

/// Returns nullptr while the leases are still being counted, after a start or an upgrade.
std::shared_ptr<const LeaseCounts> whole_counts(const StatisticsTopic& frontend) {
    auto counts = frontend.lease_counts();
    return counts != nullptr && counts->complete ? counts : nullptr;
}

/// No subnet has this id.
constexpr std::uint32_t kNoSubnet = 0;

/// The global statistics, and those of all subnets or of `only` one.
Json statistics(StatisticsTopic& frontend, const Configs& asked,
                std::optional<std::uint32_t> only) {
    Statistics values;
    const auto counts = whole_counts(frontend);
    for (const Family family : asked.families()) {
        const Config& config = *asked.of(family);
        std::span<const Subnet> subnets = config.subnets;
        if (only) {
            const Subnet* subnet = config.subnet(*only);
            subnets = {subnet, subnet == nullptr ? 0U : 1U};
        }
        for (const LeaseKind kind : kinds_of(family)) {
            for (const Subnet& subnet : subnets) add_leases(values, subnet, kind, counts.get());
            if (counts != nullptr) add_sums(values, kind, *counts);
        }
    }
    add_events(values, frontend, asked);
    Json all = counter_samples(frontend);
    std::erase_if(all.get_ref<Json::object_t&>(),
                  [&](const auto& counter) { return !is_counter_of(asked, counter.first); });
    const std::string now = kea_time(frontend.host_time());
    for (const auto& [name, value] : values) all[name] = Json::array({Json::array({value, now})});
    return all;
}

CommandAnswer statistic_get_all(const CommandContext& context) {
    Json all = statistics(context.frontend(), context.asked.configs, std::nullopt);
    // Kea 3.0 lacks these sums, and kea-exporter 0.7 stops at them.
    for (const char* sum : {"assigned-addresses", "assigned-nas", "assigned-pds"}) all.erase(sum);
    return {CommandResult::Done, "", std::move(all)};
}

CommandAnswer statistic_global_get_all(const CommandContext& context) {
    return {CommandResult::Done, "",
            statistics(context.frontend(), context.asked.configs, kNoSubnet)};
}

std::uint32_t subnet_in(std::string_view statistic) {
    constexpr std::string_view kStart = "subnet[";
    std::uint32_t id = kNoSubnet;
    if (statistic.starts_with(kStart)) {
        std::from_chars(statistic.data() + kStart.size(), statistic.data() + statistic.size(), id);
    }
    return id;
}

CommandAnswer statistic_get(const CommandContext& context) {
    const auto name = context.arguments.find("name");
    if (name == context.arguments.end() || !name->is_string() ||
        name->get_ref<const std::string&>().empty()) {
        return failed("'name' parameter is missing, or no text");
    }
    const auto& wanted = name->get_ref<const std::string&>();
    const Json all = statistics(context.frontend(), context.asked.configs, subnet_in(wanted));
    const auto found = all.find(wanted);
    return {CommandResult::Done, "", found == all.end() ? Json::object() : Json{{wanted, *found}}};
}

/// The subnets that are asked for: one, a range, or all.
struct SubnetChoice {
    std::uint32_t first = 0, last = std::numeric_limits<std::uint32_t>::max();
    std::string text = "[all subnets]";
};

SubnetChoice subnets_in(const Json& given, std::optional<CommandAnswer>& wrong) {
    if (given.is_null() || given.empty()) return {};
    Arguments arguments(given);
    SubnetChoice chosen;
    if (arguments.has("subnet-range")) {
        Arguments range(arguments.map("subnet-range"));
        chosen.first = range.number("first-subnet-id");
        chosen.last = range.number("last-subnet-id");
        chosen.text = "[subnets " + std::to_string(chosen.first) + " through " +
                      std::to_string(chosen.last) + "]";
        if (chosen.last < chosen.first) {
            range.complain("'last-subnet-id' must not be less than 'first-subnet-id'");
        }
        if (arguments.has("subnet-id"))
            range.complain("expected 'subnet-id' or 'subnet-range', not both");
        wrong = range.wrong();
    } else {
        chosen.first = chosen.last = arguments.number("subnet-id");
        if (chosen.first == 0) arguments.complain("'subnet-id' parameter must be greater than 0");
        chosen.text = "[subnet-id=" + std::to_string(chosen.first) + "]";
    }
    if (arguments.wrong()) wrong = arguments.wrong();
    return chosen;
}

/// The number of addresses or prefixes in the pools.
std::uint64_t total_of(const std::vector<Pool>& pools) {
    std::uint64_t total = 0;
    for (const Pool& pool : pools) add_total(total, pool.size());
    return total;
}

/// A row of Kea's table.
Json row_of(const Subnet& subnet, const LeaseCounts& counts, Family family) {
    const LeaseCount count = counts.of(kinds_of(family).front(), subnet.id);
    Json row{subnet.id, total_of(subnet.pools), count.given, count.assigned, count.declined};
    if (family == Family::V4) return row;
    const LeaseCount prefixes = counts.of(LeaseKind::Pd, subnet.id);
    for (Json value :
         {Json(total_of(subnet.pd_pools)), Json(prefixes.given), Json(prefixes.assigned)}) {
        row.push_back(std::move(value));
    }
    return row;
}

CommandAnswer stat_lease_get(const CommandContext& context) {
    const Config& config = context.config;
    std::optional<CommandAnswer> wrong;
    const SubnetChoice chosen = subnets_in(context.arguments, wrong);
    if (wrong) return *wrong;
    const auto counts = whole_counts(context.frontend());
    if (counts == nullptr) {
        return failed("the leases are still being counted, after a start or an upgrade: try again");
    }
    Json rows = Json::array();
    for (const Subnet& subnet : config.subnets) {
        if (subnet.id < chosen.first || subnet.id > chosen.last) continue;
        rows.push_back(row_of(subnet, *counts, config.family));
    }
    const std::string name = numbered("stat-lease", config.family) + "-get" + chosen.text + ": ";
    if (rows.empty()) return {CommandResult::Empty, name + "no matching data", nullptr};
    Json columns = Json::parse(config.family == Family::V4 ? kColumns4 : kColumns6);
    return {CommandResult::Done,
            name + std::to_string(rows.size()) + " rows found",
            {{"result-set",
              {{"columns", std::move(columns)},
               {"rows", std::move(rows)},
               {"timestamp", kea_time(context.frontend().host_time())}}}}};
}

constexpr auto kCounts = "counts the leases of each subnet, of one, or of a `subnet-range`";

constexpr CommandRow kStatisticCommands[] = {
    {"stat-lease4-get", kCounts, stat_lease_get, CommandFamily::V4, Role::ReadOnly,
     RunsOn::CommandThread, takes("subnet-id subnet-range")},
    {"stat-lease6-get", kCounts, stat_lease_get, CommandFamily::V6, Role::ReadOnly,
     RunsOn::CommandThread, takes("subnet-id subnet-range")},
    {"statistic-get", "shows one of Kea's counters", statistic_get, CommandFamily::ByService,
     Role::ReadOnly, RunsOn::CommandThread, takes("name")},
    {"statistic-get-all", "shows all of Kea's counters", statistic_get_all,
     CommandFamily::ByService},
    {"statistic-global-get-all", "shows Kea's counters, without those of subnets",
     statistic_global_get_all, CommandFamily::ByService},
};

}  // namespace

std::span<const CommandRow> statistic_command_rows() { return kStatisticCommands; }

}  // namespace leasehold
