#include "admin/config/change_report.h"

#include <algorithm>
#include <map>
#include <set>

#include "admin/config/object_list.h"
#include "admin/config/tag_objects.h"
#include "base/escape.h"
#include "base/text.h"
#include "config/document/secrets.h"
#include "config/objects/merge.h"

namespace leasehold {
namespace {

struct FlatSetting {
    std::string value;  ///< as JSON; empty for a pool, whose path says all
    bool is_secret = false;

    std::string shown() const {
        if (is_secret) return std::string(kHiddenSecret);
        return without_secrets(value, secrets_in_value(value));
    }
};
/// By path, such as "pools[192.0.2.10 - 192.0.2.99]/option-data[routers]/data". The path of an
/// object that is a single value is empty.
using FlatSettings = std::map<std::string, FlatSetting>;

/// Names a list's entry by its content, so that inserting one does not change all later ones.
std::string label_of_entry(const ConfigNode& entry) {
    for (const char* key : {"pool", "prefix", "name", "code"}) {
        if (entry.has(key)) return std::string(entry.text_at(key));
    }
    return "";
}

std::string flat_value(const ConfigNode& node) {
    if (node.kind == NodeKind::Null) return "null";
    if (node.kind == NodeKind::Plain) return node.text;
    if (node.kind == NodeKind::Quoted) return json_text(node.text);
    if (node.kind == NodeKind::Map) return "{}";
    return "[" + join(node.children, ", ", flat_value) + "]";
}

/// Where a node is: only a user-context has keys that the user chose.
enum class Enclosure : std::uint8_t { Keywords, UserContext, Secret };

Enclosure enclosure_under(Enclosure outer, std::string_view key) {
    if (outer == Enclosure::Keywords) return key == "user-context" ? Enclosure::UserContext : outer;
    return names_secret(key) ? Enclosure::Secret : outer;
}

void flatten(const ConfigNode& node, const std::string& path, Enclosure where, FlatSettings& flat) {
    const auto has_children = [](const ConfigNode& child) { return !child.children.empty(); };
    if (node.keys.empty() && std::ranges::none_of(node.children, has_children)) {
        flat[path] = {flat_value(node), where == Enclosure::Secret};
        return;
    }
    const std::string prefix = node.kind == NodeKind::List ? path + "["
                               : path.empty()              ? ""
                                                           : path + "/";
    std::map<std::string, std::size_t> labels;
    for (std::size_t i = 0; i < node.children.size(); ++i) {
        const ConfigNode& child = node.children[i];
        if (node.kind == NodeKind::Map) {
            const std::string& key = node.keys[i];
            if (where == Enclosure::Keywords && key == "pool") {
                flat[path] = {};
            } else {
                flatten(child, prefix + key, enclosure_under(where, key), flat);
            }
            continue;
        }
        std::string label = where == Enclosure::Keywords ? label_of_entry(child) : "";
        const std::size_t count = ++labels[label];
        if (count > 1 || label.empty()) label += "#" + std::to_string(count);
        flatten(child, prefix + label + "]", where, flat);
    }
}

FlatSettings flat_settings(const ObjectKey& key, const ObjectPtr& object) {
    FlatSettings flat;
    if (object == nullptr) return flat;
    const ConfigNode body = tree_of_body(object->body).value_or(ConfigNode());
    const bool is_one_option = key.kind == ObjectKind::Option && body.children.size() == 1;
    const Enclosure where =
        key.kind == ObjectKind::Global
            ? enclosure_under(Enclosure::Keywords, name_without_tag(key, *object))
            : Enclosure::Keywords;
    flatten(is_one_option ? body.children.front() : body, "", where, flat);
    return flat;
}

/// "DHCPv4 subnet 7 (192.0.2.0/24) [site-a]"
std::string heading_of(const ObjectKey& key, const ConfigObject& object, const FlatSettings& flat) {
    std::string text =
        ObjectKey{key.family, key.kind, std::string(name_without_tag(key, object))}.text();
    const auto hint = flat.find(key.kind == ObjectKind::Subnet ? "subnet"
                                : is_per_tag(key.kind)         ? "name"
                                                               : "ip-address");
    if (hint != flat.end() && key.kind != ObjectKind::Global && hint->second.value.size() > 2) {
        const std::string& quoted = hint->second.value;
        text += " (" + quoted.substr(1, quoted.size() - 2) + ")";
    }
    if (key.kind == ObjectKind::Server || object.tags == all_servers()) return text;
    return text + " [" + tags_text(object.tags) + "]";
}

std::vector<std::string> setting_lines(const FlatSettings& old, const FlatSettings& now) {
    std::set<std::string> paths;
    for (const FlatSettings* side : {&old, &now}) {
        for (const auto& setting : *side) paths.insert(setting.first);
    }
    std::vector<std::string> lines;
    for (const std::string& path : paths) {
        const auto was = old.find(path), is = now.find(path);
        const bool has_value = !(was == old.end() ? is : was)->second.value.empty();
        const std::string name = path.empty() || !has_value ? path : path + ": ";
        if (was == old.end()) {
            lines.push_back("+ " + name + is->second.shown());
        } else if (is == now.end()) {
            lines.push_back("- " + name + was->second.shown());
        } else if (was->second.value != is->second.value) {
            lines.push_back("~ " + name + was->second.shown() + " -> " + is->second.shown());
        }
    }
    return lines;
}

void print_change(const ObjectKey& key, const ObjectPtr& old, const ObjectPtr& now,
                  ChangeDetail detail, std::ostream& out) {
    const FlatSettings was = flat_settings(key, old), is = flat_settings(key, now);
    const bool is_changed = old != nullptr && now != nullptr;
    out << (is_changed       ? "~ "
            : now != nullptr ? "+ "
                             : "- ")
        << safe_line(now != nullptr ? heading_of(key, *now, is) : heading_of(key, *old, was));
    std::vector<std::string> lines = setting_lines(was, is);
    if (lines.size() == 1 && (was.contains("") || is.contains(""))) {
        out << ": " << safe_line(lines.front().substr(2)) << "\n";
        return;
    }
    out << "\n";
    if (!is_changed && detail == ChangeDetail::Brief) return;
    if (is_changed && lines.empty() && old->body != now->body) {
        lines.emplace_back("~ the order of its pools or options");
    }
    if (is_changed && old->tags != now->tags) {
        lines.push_back("~ server tags: " + tags_text(old->tags) + " -> " + tags_text(now->tags));
    }
    for (const std::string& line : lines) out << "    " << safe_line(line) << "\n";
}

}  // namespace

std::string safe_line(std::string_view text) {
    constexpr std::size_t kLineMax = 8000;
    return escaped_line(text, kLineMax);
}

std::string summary_of_changes(const ConfigObjects& before, const ConfigObjects& changes) {
    std::size_t added = 0, changed = 0, deleted = 0;
    for (const auto& [key, object] : changes) {
        ++(object == nullptr ? deleted : before.contains(key) ? changed : added);
    }
    return std::to_string(added) + " added, " + std::to_string(changed) + " changed, " +
           std::to_string(deleted) + " deleted";
}

void print_changes(const ConfigObjects& before, const ConfigObjects& changes, ChangeDetail detail,
                   std::ostream& out) {
    for (const auto* change : in_reading_order(changes)) {
        const auto& [key, now] = *change;
        const ObjectPtr old = find_object(before, key);
        if (old != nullptr || now != nullptr) print_change(key, old, now, detail, out);
    }
}

std::vector<std::string> new_secrets(const ObjectKey& key, const ObjectPtr& before,
                                     const ObjectPtr& after) {
    std::vector<std::string> paths;
    if (key.kind != ObjectKind::Global && after->body.find("user-context") == std::string::npos) {
        return paths;
    }
    const FlatSettings old = flat_settings(key, before);
    for (const auto& [path, setting] : flat_settings(key, after)) {
        const auto was = old.find(path);
        const bool is_new = was == old.end() || was->second.value != setting.value;
        if (setting.is_secret && is_new) paths.push_back(path);
    }
    return paths;
}

}  // namespace leasehold
