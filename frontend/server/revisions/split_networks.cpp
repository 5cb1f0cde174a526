#include "server/revisions/split_networks.h"

#include <algorithm>

#include "config/objects/merge.h"
#include "domain/config.h"

namespace leasehold {
namespace {

bool is_split(const SharedNetwork& network, Family family, const ConfigObjects& before,
              const ConfigObjects& after) {
    const ObjectKey key{family, ObjectKind::Network, network.name};
    const ObjectPtr old = find_object(before, key), now = find_object(after, key);
    if (old == nullptr || (now != nullptr && now->revision == old->revision)) return false;
    return std::ranges::any_of(network.subnet_ids, [&](std::uint32_t id) {
        const ObjectPtr subnet = find_object(after, subnet_key(family, id));
        if (subnet == nullptr) return false;
        const auto body = tree_of_body(subnet->body);
        return body && body->text_at("shared-network-name") != network.name;
    });
}

}  // namespace

bool splits_network(const Configs& served, const ConfigState& state) {
    const ConfigObjects& before = served.merged_from->state->objects;
    for (const Family family : served.families()) {
        for (const SharedNetwork& network : served.of(family)->shared_networks) {
            if (is_split(network, family, before, state.objects)) return true;
        }
    }
    return false;
}

}  // namespace leasehold
