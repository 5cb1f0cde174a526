#include "control/edits/own_objects.h"

#include <algorithm>

namespace leasehold {
namespace {

std::vector<ObjectKey> classes_in(const ConfigObjects& of_file, Family family) {
    const ObjectPtr order = find_object(of_file, class_order_key(family));
    const Json names = order == nullptr ? Json() : body_of(*order);
    std::vector<ObjectKey> keys;
    keys.reserve(names.size());
    for (const Json& name : names) {
        keys.push_back({family, ObjectKind::Class, name.get<std::string>()});
    }
    return keys;
}

std::unexpected<Error> stays_in_file(const ObjectKey& key) {
    return fail(key.text() +
                " is in this frontend's file, and the database cannot delete it: move it to the "
                "database with `leasehold-admin config import`, or remove it from each frontend's "
                "file, and reload");
}

}  // namespace

bool OwnObjects::uses_stored(const ObjectKey& key) const {
    const ObjectPtr stored = workspace_.find(key);
    return stored != nullptr && stored->serves(tag_);
}

bool OwnObjects::uses_stored_classes(Family family) const {
    return std::ranges::any_of(objects_of(workspace_.objects(), family, ObjectKind::Class),
                               [&](const auto& one) { return one.second->serves(tag_); });
}

ObjectPtr OwnObjects::find(const ObjectKey& key) const {
    if (uses_stored(key)) return workspace_.find(key);
    ObjectPtr of_file = find_object(workspace_.of_file(), key);
    if (of_file == nullptr) return nullptr;
    if (key.kind == ObjectKind::Class && uses_stored_classes(key.family)) return nullptr;
    if (key.kind != ObjectKind::Subnet) return of_file;
    const bool is_replaced = std::ranges::any_of(
        workspace_.labelled(key.family, key.kind, prefix_label(body_of(*of_file))),
        [&](const ObjectKey& other) { return uses_stored(other); });
    return is_replaced ? nullptr : of_file;
}

std::vector<ObjectKey> OwnObjects::labelled(Family family, ObjectKind kind,
                                            const std::string& label) const {
    std::vector<ObjectKey> keys = workspace_.labelled(family, kind, label);
    std::erase_if(keys, [&](const ObjectKey& key) { return !uses_stored(key); });
    for (ObjectKey& key : workspace_.labelled_in_file(family, kind, label)) {
        if (!uses_stored(key) && find(key) != nullptr) keys.push_back(std::move(key));
    }
    return keys;
}

std::vector<ObjectKey> OwnObjects::classes(Family family) const {
    std::vector<ObjectKey> keys;
    for (const std::string& name : workspace_.class_names(family)) {
        ObjectKey key{family, ObjectKind::Class, name};
        if (uses_stored(key)) keys.push_back(std::move(key));
    }
    return keys.empty() ? classes_in(workspace_.of_file(), family) : keys;
}

Result<void> OwnObjects::check_tags(const ObjectKey& key) const {
    const ObjectPtr stored = workspace_.find(key);
    if (stored == nullptr || stored->serves(tag_)) return {};
    return fail(key.text() + " is stored with the server tags " + to_text(stored->tags) +
                ", so this frontend does not use it: change it with the remote- commands");
}

/// The database's classes replace all of the file's, so the first one must bring them along.
Result<void> OwnObjects::copy_classes_of_file(Family family) const {
    for (const ObjectKey& key : classes_in(workspace_.of_file(), family)) {
        if (const auto free = check_tags(key); !free) {
            return fail("the file's classes must be stored too, but " + free.error().message);
        }
        workspace_.put(key, all_servers(), body_of(*workspace_.of_file().at(key)));
    }
    return {};
}

Result<void> OwnObjects::put(const ObjectKey& key, const Json& body) const {
    if (const ObjectPtr old = find(key); old != nullptr && body_of(*old) == body) return {};
    if (auto free = check_tags(key); !free) return free;
    if (key.kind == ObjectKind::Class && !uses_stored_classes(key.family)) {
        if (auto copied = copy_classes_of_file(key.family); !copied) return copied;
    }
    const ObjectPtr stored = workspace_.find(key);
    workspace_.put(key, stored == nullptr ? all_servers() : stored->tags, body);
    return {};
}

Result<void> OwnObjects::erase(const ObjectKey& key) const {
    const ObjectPtr stored = workspace_.find(key);
    if (stored == nullptr || !stored->serves(tag_)) return stays_in_file(key);
    workspace_.erase(key);
    if (key.kind == ObjectKind::Class && !uses_stored_classes(key.family) &&
        workspace_.of_file().contains(class_order_key(key.family))) {
        return fail("without " + key.text() +
                    " the database has no class, and those of the file would return: remove "
                    "client-classes from each frontend's file first, and reload");
    }
    if (find(key) != nullptr) return stays_in_file(key);
    if (key.kind != ObjectKind::Subnet) return {};
    const auto uncovered = labelled(key.family, key.kind, prefix_label(body_of(*stored)));
    if (!uncovered.empty() && !uses_stored(uncovered[0])) return stays_in_file(uncovered[0]);
    for (const ObjectKey& host : workspace_.reservations_of(key)) workspace_.erase(host);
    return {};
}

}  // namespace leasehold
