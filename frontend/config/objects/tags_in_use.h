#pragma once
// The families of a loaded configuration that follow the database, with their server tags.

#include "config/objects/merge.h"
#include "domain/config.h"
#include "domain/configs.h"

namespace leasehold {

inline FamilyTags tags_in_use(const Configs& configs) {
    FamilyTags tags;
    for (const Family family : configs.families()) {
        const Config& config = *configs.of(family);
        if (config.follows_database) tags.emplace(family, config.server_tag);
    }
    return tags;
}

}  // namespace leasehold
