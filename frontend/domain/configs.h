#pragma once
// One whole configuration: the tree as it was written, and what the loader compiled from it. Its
// parts never change, so any thread may keep a copy. Only the parts in use need their headers.

#include <memory>
#include <vector>

#include "codec/family.h"

namespace leasehold {

struct Config;           // domain/config.h
struct ProcessSettings;  // domain/settings/process_settings.h
struct MergedFrom;       // config/objects/merge.h
class WrittenConfig;     // config/written.h

/// All members are nullptr if the configuration could not be loaded.
struct Configs {
    /// The rules of each family; nullptr: the family is not served.
    std::shared_ptr<const Config> v4, v6;
    std::shared_ptr<const ProcessSettings> process = nullptr;
    std::shared_ptr<const WrittenConfig> written = nullptr;
    /// Set once `written` has the objects of the configuration database laid over the file.
    std::shared_ptr<const MergedFrom> merged_from = nullptr;

    bool empty() const { return v4 == nullptr && v6 == nullptr; }
    const std::shared_ptr<const Config>& of(Family family) const {
        return family == Family::V4 ? v4 : v6;
    }
    std::vector<Family> families() const {
        std::vector<Family> served;
        for (const Family family : {Family::V4, Family::V6}) {
            if (of(family) != nullptr) served.push_back(family);
        }
        return served;
    }
    /// The family that names the loggers and that commands mean by default: V4 if it is served.
    Family main_family() const { return v4 != nullptr ? Family::V4 : Family::V6; }
    /// The same configuration without the rules of the other family.
    Configs only(Family family) const {
        return {family == Family::V4 ? v4 : nullptr, family == Family::V6 ? v6 : nullptr, process,
                written, merged_from};
    }
};

}  // namespace leasehold
