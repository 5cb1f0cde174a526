#include "server/database/subnet_counts.h"

#include <utility>

#include "domain/limits/limits.h"
#include "store/lease_store.h"

namespace leasehold {

void publish_subnet_counts(const LeaseCounts& counts, const ServedFamily& family) {
    const std::shared_ptr<const Limits> limits = family.config.current()->limits;
    if (limits == nullptr) return;
    PoolView::SubnetCounts counted;
    for (const auto& [id, values] : limits->subnets) {
        for (const LeaseKind kind : kinds_of(family.view.family())) {
            if (values.leases(kind) > kSlotsMax) counted[{kind, id}] = counts.of(kind, id).assigned;
        }
    }
    family.view.with([&](PoolView& view) { view.set_counted_leases(std::move(counted)); });
}

}  // namespace leasehold
