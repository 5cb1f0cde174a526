#include "control/configuration/sent_changes.h"

#include <algorithm>
#include <set>
#include <string_view>
#include <utility>

#include "config/document/section.h"
#include "config/document/tool_view.h"
#include "config/document/tree_json.h"
#include "config/objects/pieces.h"
#include "config/objects/tags_in_use.h"
#include "config/written.h"

namespace leasehold {
namespace {

/// The entry of a map. Null if it is missing, or `map` is not a map.
const Json& entry_or_null(const Json& map, std::string_view key) {
    static const Json kNull;
    const auto found = map.find(key);
    return found == map.end() ? kNull : *found;
}

/// config-get shows a `comment` inside the user-context. These are two such contexts.
bool keeps_comment(const Json& sent, const Json& shown) {
    const Json& comment = entry_or_null(shown, "comment");
    return !comment.is_null() && entry_or_null(sent, "comment") == comment;
}

/// Makes the sender's changes to a map in `target`. Lists are replaced as a whole.
void apply_sent_edits(Json& target, const Json& sent, const Json& shown, const Json& written) {
    const auto edit_inside = [&](const std::string& key, const Json& value) {
        if (!target[key].is_object()) target[key] = Json::object();
        apply_sent_edits(target[key], value, entry_or_null(shown, key),
                         entry_or_null(written, key));
        if (target[key].empty()) target.erase(key);
    };
    for (const auto& [key, value] : sent.items()) {
        const Json& before = entry_or_null(shown, key);
        if (value == before || value == entry_or_null(written, key)) continue;
        if (value.is_object() && before.is_object()) {
            edit_inside(key, value);
        } else {
            target[key] = value;
        }
    }
    if (!written.is_object()) return;
    for (const auto& [key, value] : written.items()) {
        if (sent.contains(key)) continue;
        if (key == "comment" && keeps_comment(entry_or_null(sent, "user-context"),
                                              entry_or_null(shown, "user-context"))) {
            continue;
        }
        // In the file, a map such as dhcp-ddns may also have shared settings, which must stay.
        value.is_object() ? edit_inside(key, Json::object()) : (void)target.erase(key);
    }
}

/// A configuration, divided into what the database may hold and the rest.
struct DividedConfig {
    std::map<ObjectKey, std::string> bodies;
    Json rest;

    DividedConfig(ConfigNode root, const FamilyTags& tags) {
        for (const auto& [family, tag] : tags) {
            for (Piece& piece : take_apart(*root.find(numbered("Dhcp", family)), family)) {
                bodies.emplace(std::move(piece.key), json_of(piece.node).dump());
            }
        }
        rest = json_of(root);
    }
    bool has(const ObjectKey& key, const std::string& body) const {
        const auto found = bodies.find(key);
        return found != bodies.end() && found->second == body;
    }
    /// Null if there is no such object.
    Json value(const ObjectKey& key) const {
        const auto found = bodies.find(key);
        return found == bodies.end() ? Json() : Json::parse(found->second);
    }
};

/// The document as the loader would keep it if it were sent back unchanged.
ConfigNode as_if_sent_back(const Json& shown) {
    ConfigNode root = tree_of(shown);
    ConfigProblems ignored("");
    undo_tool_view(root, ignored);
    return WrittenConfig({std::move(root), ignored.origins()}).root();
}

ObjectPtr object_with_body(std::string body) {
    return std::make_shared<const ConfigObject>(ConfigObject{all_servers(), std::move(body)});
}

class SentComparison {
  public:
    SentComparison(const Configs& served, const Json& shown, const Configs& sent)
        : from_(*served.merged_from),
          tags_(tags_in_use(served)),
          written_(served.written->root(), tags_),
          shown_(as_if_sent_back(shown), tags_),
          sent_(sent.written->root(), tags_) {}

    Result<SentChanges> run() {
        add_changed_objects();
        if (auto deleted = add_deleted_objects(); !deleted) return std::unexpected(deleted.error());
        for (const auto& [family, tag] : tags_) complete_classes(family, tag);
        return edited_file().transform([&](std::optional<ConfigTree> file) {
            return SentChanges{std::move(file), std::move(changes_)};
        });
    }

  private:
    void add_changed_objects() {
        for (const auto& [key, body] : sent_.bodies) {
            if (written_.has(key, body) || shown_.has(key, body)) continue;
            Json value = sent_.value(key);
            if (const Json shown = shown_.value(key); value.is_object() && shown.is_object()) {
                const Json written = written_.value(key);
                Json edited = written.is_object() ? written : Json::object();
                apply_sent_edits(edited, value, shown, written);
                value = std::move(edited);
            }
            std::string text = value.dump();
            if (!written_.has(key, text)) changes_.emplace(key, object_with_body(std::move(text)));
        }
    }

    bool is_kept_comment(const ObjectKey& key) const {
        const auto global = [&](std::string_view name) {
            return per_tag_key(key.family, ObjectKind::Global, name, kAllServers);
        };
        return key == global("comment") && keeps_comment(sent_.value(global("user-context")),
                                                         shown_.value(global("user-context")));
    }

    Result<void> add_deleted_objects() {
        for (const auto& [key, body] : written_.bodies) {
            if (!sent_.bodies.contains(key) && !is_kept_comment(key))
                changes_.emplace(key, nullptr);
        }
        if (std::ranges::all_of(changes_, [](const auto& one) { return one.second != nullptr; })) {
            return {};
        }
        // The file's objects would come back, except classes as long as the database has any.
        for (const auto& [key, body] : DividedConfig(from_.file->root, tags_).bodies) {
            const ObjectKey order = class_order_key(key.family);
            const bool is_class = key.kind == ObjectKind::Class;
            const auto change = changes_.find(is_class ? order : key);
            if (change == changes_.end() || change->second != nullptr) continue;
            return fail(key.text() +
                        " is missing, but this frontend's file has it, and a command "
                        "deletes only from the database: send it too, or first remove it from the "
                        "file and reload that");
        }
        return {};
    }

    /// The first class in the database hides all of the file's, so they move there together.
    void complete_classes(Family family, const std::string& tag) {
        const ObjectKey order = class_order_key(family);
        if (objects_of(changes_, family, ObjectKind::Class).empty() && !changes_.contains(order)) {
            return;
        }
        for (const auto& [key, object] :
             objects_of(from_.state->objects, family, ObjectKind::Class)) {
            if (object->serves(tag)) return;
        }
        for (const auto& [key, body] : written_.bodies) {
            if (key == order || (key.family == family && key.kind == ObjectKind::Class)) {
                changes_.emplace(key, object_with_body(body));
            }
        }
    }

    Result<std::optional<ConfigTree>> edited_file() const {
        const Json before = json_of(from_.file->root);
        Json after = before;
        apply_sent_edits(after, sent_.rest, shown_.rest, written_.rest);
        for (const std::string name : {"Dhcp4", "Dhcp6"}) {
            if (entry_or_null(entry_or_null(before, name), "config-control") !=
                entry_or_null(entry_or_null(after, name), "config-control")) {
                return fail(name + "/config-control: a command cannot change it: edit the file");
            }
        }
        if (after == before) return std::nullopt;
        Origins origins = from_.file->origins;
        const Origin origin = origins.add("the command");
        return ConfigTree{tree_of(after, origin), std::move(origins)};
    }

    const MergedFrom& from_;
    const FamilyTags tags_;
    const DividedConfig written_, shown_, sent_;
    ConfigObjects changes_;
};

/// One list orders the classes of all tags. A class of another tag stays behind the class that it
/// followed, because its test may refer to that one.
void store_sent_order(Draft& draft, const ObjectKey& key, const ObjectPtr& sent,
                      const std::string& tag) {
    const Json own = sent == nullptr ? Json::array() : body_of(*sent);
    const std::set<Json> own_names(own.begin(), own.end());
    std::map<Json, std::vector<Json>> followers;  // the key null stands for the start
    Json previous;
    const ObjectPtr stored = draft.find(key);
    for (const Json& name : stored == nullptr ? Json::array() : body_of(*stored)) {
        if (own_names.contains(name)) previous = name;
        if (!name.is_string()) continue;
        const ObjectPtr one = draft.find({key.family, ObjectKind::Class, name.get<std::string>()});
        if (one != nullptr && !one->serves(tag)) followers[previous].push_back(name);
    }
    Json order = followers[Json()];
    for (const Json& name : own) {
        order.push_back(name);
        for (const Json& other : followers[name]) order.push_back(other);
    }
    order.empty() ? (void)draft.erase(key) : draft.put(key, all_servers(), order);
}

Tags tags_of_sent_object(const Draft& draft, const ObjectKey& key, const ConfigObject& object) {
    if (key.kind != ObjectKind::Subnet) return all_servers();
    const std::string name = body_of(object).value("shared-network-name", "");
    const ObjectPtr network = draft.find({key.family, ObjectKind::Network, name});
    return network == nullptr ? all_servers() : network->tags;
}

}  // namespace

Result<SentChanges> find_sent_changes(const Configs& served, const Json& shown,
                                      const Configs& sent) {
    for (const Family family : served.families()) {
        const Config &before = *served.of(family), &after = *sent.of(family);
        if (before.follows_database == after.follows_database &&
            before.server_tag == after.server_tag) {
            continue;
        }
        return fail(numbered("Dhcp", family) +
                    ": a command cannot change config-control or server-tag: edit the file");
    }
    return SentComparison(served, shown, sent).run();
}

Result<void> store_sent_changes(Draft& draft, const ConfigObjects& changes,
                                const FamilyTags& tags) {
    for (const auto& [seen, object] : changes) {
        const std::string& tag = tags.at(seen.family);
        if (seen.kind == ObjectKind::ClassOrder) {
            store_sent_order(draft, seen, object, tag);
            continue;
        }
        ObjectKey key = seen;
        if (is_per_tag(seen.kind)) {
            ObjectKey own =
                per_tag_key(seen.family, seen.kind, seen.name.substr(0, seen.name.rfind('@')), tag);
            if (draft.find(own) != nullptr) key = std::move(own);
        }
        const ObjectPtr stored = draft.find(key);
        const bool is_foreign = stored != nullptr && !stored->serves(tag);
        if (object == nullptr) {
            if (!is_foreign) draft.erase(key);
        } else if (is_foreign) {
            return fail(key.text() + " exists already for other server tags: choose another " +
                        (key.kind == ObjectKind::Subnet ? "id" : "name"));
        } else {
            draft.put(key,
                      stored != nullptr ? stored->tags : tags_of_sent_object(draft, key, *object),
                      body_of(*object));
        }
    }
    return {};
}

}  // namespace leasehold
