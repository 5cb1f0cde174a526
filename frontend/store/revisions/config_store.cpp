#include "store/revisions/config_store.h"

#include <cstdlib>
#include <limits>

namespace leasehold {

Result<std::set<std::uint32_t>> ConfigStore::subnet_ids(Family family) {
    return changes(0, std::numeric_limits<std::int64_t>::max())
        .transform([&](const ConfigObjects& all) {
            std::set<std::uint32_t> ids;
            for (const auto& one : objects_of(all, family, ObjectKind::Subnet)) {
                ids.insert(
                    static_cast<std::uint32_t>(std::strtoull(one.first.name.c_str(), nullptr, 10)));
            }
            return ids;
        });
}

Result<std::vector<Revision>> ConfigStore::revisions_of(const ObjectKey& key, std::uint64_t newest,
                                                        std::size_t limit) {
    auto all = revisions(newest, std::numeric_limits<std::size_t>::max());
    if (!all) return all;
    std::vector<Revision> found;
    for (const Revision& revision : *all) {
        if (found.size() == limit) break;
        const auto changed = changes(revision.number - 1, revision.number);
        if (!changed) return std::unexpected(changed.error());
        const auto entry = changed->find(key);
        if (entry == changed->end()) continue;
        // The oldest revision may also have the objects of those that are no longer kept.
        if (entry->second == nullptr || entry->second->revision == revision.number)
            found.push_back(revision);
    }
    return found;
}

Result<ChangeSummary> ConfigStore::summary_of(std::uint64_t revision) {
    return changes(0, revision - 1).and_then([&](const ConfigObjects& before) {
        return changes(revision - 1, revision).transform([&](const ConfigObjects& changed) {
            return summarize_changes(before, changed);
        });
    });
}

}  // namespace leasehold
