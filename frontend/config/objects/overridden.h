#pragma once
// Finds the settings of a file that the configuration database overrides.

#include "config/objects/merge.h"

namespace leasehold {

/// The objects of `file` that have no effect, because `stored` has other values for them.
inline std::vector<ObjectKey> overridden_objects(const ConfigTree& file,
                                                 const ConfigObjects& stored) {
    std::vector<ObjectKey> overridden;
    if (stored.empty()) return overridden;
    for (const auto& [key, object] : split(file.root)) {
        if (key.kind == ObjectKind::ClassOrder) continue;
        const ObjectPtr other = find_object(stored, key);
        const bool hides_classes = key.kind == ObjectKind::Class &&
                                   !objects_of(stored, key.family, ObjectKind::Class).empty();
        if (other == nullptr ? hides_classes : other->body != object->body) {
            overridden.push_back(key);
        }
    }
    return overridden;
}

}  // namespace leasehold
