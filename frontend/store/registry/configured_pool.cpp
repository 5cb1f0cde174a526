#include "store/registry/configured_pool.h"

#include "store/lease_store.h"

namespace leasehold {
namespace {

/// What the column holds; a longer name is in no report.
constexpr std::size_t kNetworkNameMax = 255;

}  // namespace

std::vector<ConfiguredPool> configured_pools(const Config& config) {
    std::vector<ConfiguredPool> pools;
    for (const Subnet& subnet : config.subnets) {
        const SharedNetwork* network = config.network_of(subnet);
        for (const LeaseKind kind : kinds_of(config.family)) {
            for (const Pool& pool : subnet.pools_of(kind)) {
                ConfiguredPool made;
                made.kind = kind;
                made.subnet_id = subnet.id;
                made.subnet = subnet.prefix;
                if (network != nullptr && network->name.size() <= kNetworkNameMax) {
                    made.shared_network = network->name;
                }
                made.pool_id = pool.pool_id;
                made.range = pool.range;
                if (pool.delegated_length != 0) made.range.last = pool.at(pool.size() - 1);
                made.prefix_length = pool.length();
                made.addresses = pool.size();
                pools.push_back(std::move(made));
            }
        }
    }
    return pools;
}

}  // namespace leasehold
