#include "admin/config/class_order.h"

#include <map>
#include <nlohmann/json.hpp>
#include <set>

#include "config/objects/merge.h"

namespace leasehold {
namespace {

using ClassList = std::vector<std::string>;

/// For each tag, its classes among `order` that were stored before the import.
std::map<std::string, ClassList> classes_by_tag(const ClassList& order, const Draft& draft,
                                                const ConfigObjects& before, Family family) {
    std::map<std::string, ClassList> lists;
    for (const std::string& name : order) {
        const ObjectKey key{family, ObjectKind::Class, name};
        const ObjectPtr object = draft.find(key);
        if (object == nullptr || !before.contains(key)) continue;
        for (const std::string& tag : object->tags) lists[tag].push_back(name);
    }
    return lists;
}

}  // namespace

ClassList ordered_classes(const ConfigObjects& objects, Family family) {
    std::set<std::string> unplaced;
    for (const auto& one : objects_of(objects, family, ObjectKind::Class)) {
        unplaced.insert(one.first.name);
    }
    ClassList names;
    if (const ObjectPtr order = find_object(objects, class_order_key(family))) {
        const ConfigNode list = tree_of_body(order->body).value_or(ConfigNode());
        for (const ConfigNode& name : list.children) {
            if (unplaced.erase(name.text) > 0) names.push_back(name.text);
        }
    }
    names.insert(names.end(), unplaced.begin(), unplaced.end());
    return names;
}

ClassList fit_class_order(const ClassList& stored, const ClassList& file, bool early) {
    const std::set<std::string> in_file(file.begin(), file.end());
    const std::set<std::string> in_stored(stored.begin(), stored.end());
    ClassList order;
    auto next = file.begin();
    const auto take_new = [&] {
        while (next != file.end() && !in_stored.contains(*next)) order.push_back(*next++);
    };
    for (const std::string& name : stored) {
        const bool is_of_file = in_file.contains(name);
        if (early || is_of_file) take_new();
        order.push_back(is_of_file ? *next++ : name);
    }
    take_new();
    return order;
}

Tags update_class_order(Draft& draft, const ConfigObjects& before, Family family,
                        const ClassList& file, const std::string& tag) {
    const ClassList old = ordered_classes(before, family);
    ClassList remaining = old;
    std::erase_if(remaining, [&](const std::string& name) {
        return draft.find({family, ObjectKind::Class, name}) == nullptr;
    });
    // A tag's classes may test membership in those for all servers, so these come first.
    const ClassList order = fit_class_order(remaining, file, tag == kAllServers);
    if (order == old) return {};
    if (order.empty()) {
        draft.erase(class_order_key(family));
    } else {
        draft.put(class_order_key(family), all_servers(), order);
    }
    Tags reordered;
    auto was = classes_by_tag(old, draft, before, family);
    for (const auto& [other, names] : classes_by_tag(order, draft, before, family)) {
        if (other != tag && names != was[other]) reordered.push_back(other);
    }
    return reordered;
}

}  // namespace leasehold
