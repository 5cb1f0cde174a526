#include "store/revisions/memory_config_store.h"

#include <algorithm>
#include <iterator>

namespace leasehold {

Result<std::vector<Revision>> MemoryConfigStore::revisions(std::uint64_t newest,
                                                           std::size_t limit) {
    std::vector<Revision> found;
    for (auto at = revisions_.upper_bound(newest);
         at != revisions_.begin() && found.size() < limit;) {
        found.push_back((--at)->second.revision);
    }
    return found;
}

Result<ConfigObjects> MemoryConfigStore::changes(std::uint64_t after, std::uint64_t upto) {
    ConfigObjects all;
    for (auto at = revisions_.upper_bound(after); at != revisions_.end() && at->first <= upto;
         ++at) {
        for (const auto& [key, object] : at->second.objects) all.insert_or_assign(key, object);
    }
    return all;
}

Result<bool> MemoryConfigStore::append(const Revision& base, const Revision& revision,
                                       const ConfigObjects& changes) {
    if (const auto next = revisions_.find(revision.number); next != revisions_.end()) {
        return next->second.revision.is_same(revision);
    }
    if (!base.is_same(revisions_.empty() ? Revision{} : revisions_.rbegin()->second.revision)) {
        return false;
    }
    ConfigState& added = revisions_[revision.number] = {revision, changes};
    added.revision.made_at = now_();
    for (auto& [key, object] : added.objects) {
        if (object == nullptr) continue;
        object = std::make_shared<const ConfigObject>(
            ConfigObject{object->tags, object->body, revision.number});
    }
    return true;
}

Result<void> MemoryConfigStore::report(const ConfigUse& use) {
    (uses_[use.frontend] = use).reported_at = now_();
    return {};
}

Result<std::vector<ConfigUse>> MemoryConfigStore::uses() {
    std::vector<ConfigUse> all;
    all.reserve(uses_.size());
    for (const auto& [name, use] : uses_) all.push_back(use);
    return all;
}

Result<bool> MemoryConfigStore::forget_oldest(Duration keep) {
    const DatabaseTime now = now_();
    std::erase_if(uses_,
                  [&](const auto& use) { return use.second.reported_at + kConfigUseKept < now; });
    if (revisions_.size() < 2) return false;
    const auto oldest = revisions_.begin();
    ConfigState& next = std::next(oldest)->second;
    const bool is_used = std::ranges::any_of(
        uses_, [&](const auto& use) { return use.second.revision == oldest->first; });
    if (is_used || next.revision.made_at + keep >= now) return false;
    for (const auto& entry : oldest->second.objects) {
        if (entry.second != nullptr) next.objects.insert(entry);
    }
    revisions_.erase(oldest);
    return true;
}

}  // namespace leasehold
