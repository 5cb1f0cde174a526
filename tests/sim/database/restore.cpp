#include "database/restore.h"

#include "admin/import/restore_plan.h"
#include "store/lease_table/write_id.h"

namespace leasehold::sim {
namespace {

/// What leasehold-admin would read from the file of these configurations.
SubnetPlan subnet_plan_of(const Configs& configs) {
    std::vector<PlannedSubnet> all;
    for (const Config* config : {configs.v4.get(), configs.v6.get()}) {
        for (const Subnet& subnet : config->subnets) {
            PlannedSubnet& planned = all.emplace_back();
            planned.kind = config->family == Family::V4 ? LeaseKind::V4 : LeaseKind::Na;
            planned.id = subnet.id;
            planned.prefix = subnet.prefix;
            planned.lifetime_max = subnet.lifetimes.max;
            for (const Pool& pool : subnet.pools) planned.pools.push_back(pool.range);
            for (const Pool& pool : subnet.pd_pools) {
                Prefix whole{pool.range.first, pool.length()};
                while (whole.last() < pool.range.last) --whole.length;
                planned.delegated.push_back({whole, pool.length()});
            }
        }
    }
    return SubnetPlan(std::move(all));
}

}  // namespace

void restore(MemoryDatabase& database, std::span<const Lease> backup, const Configs& configs,
             Random& random, Counts& counts) {
    database.clear();
    database.overwrite(backup);
    for (const RestoredPool& pool : restored_pools(subnet_plan_of(configs))) {
        RestorePlanner planner(pool, database.now(), [&](RestoreStep step) {
            if (step.kind == RestoreStep::Kind::Drop)
                counts.add("overlapping prefixes in a backup");
            if (!step.writes()) return;
            step.lease.changed_at = database.now();
            step.lease.write_id = new_write_id(random);
            database.overwrite({&step.lease, 1});
        });
        for (Lease& row : database.rows()) planner.add(std::move(row));
        planner.finish();
    }
    counts.add("restores");
}

}  // namespace leasehold::sim
