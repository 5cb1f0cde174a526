#include "control/configuration/config_relationships.h"

namespace leasehold {
namespace {

/// The maps of the list that `map` has under `key`; none if there is no such list.
std::vector<Json*> maps_of(Json& map, const char* key) {
    std::vector<Json*> maps;
    const auto list = map.find(key);
    if (list == map.end() || !list->is_array()) return maps;
    for (Json& item : *list) {
        if (item.is_object()) maps.push_back(&item);
    }
    return maps;
}

}  // namespace

std::vector<Json*> relationships_in(Json& section) {
    std::vector<Json*> all;
    for (Json* hook : maps_of(section, "hooks-libraries")) {
        const auto parameters = hook->find("parameters");
        if (parameters == hook->end() || !parameters->is_object()) continue;
        for (Json* relationship : maps_of(*parameters, "high-availability")) {
            all.push_back(relationship);
        }
    }
    return all;
}

}  // namespace leasehold
