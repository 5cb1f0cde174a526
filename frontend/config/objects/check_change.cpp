#include "config/objects/check_change.h"

#include <algorithm>
#include <set>
#include <span>

#include "base/bytes.h"
#include "base/text.h"
#include "config/objects/merge.h"
#include "config/objects/mistakes.h"

namespace leasehold {
namespace {

constexpr std::size_t kProblemsShownMax = 10;

ObjectResult<void> check_object_sizes(const ConfigObjects& changes) {
    for (const auto& [key, object] : changes) {
        if (key.name.empty() || key.name.size() > kObjectNameMax || !is_storable_text(key.name)) {
            return bad_object(
                printable(ObjectKey{key.family, key.kind, key.name.substr(0, 60)}.text()),
                "expected a name of 1 to 1020 bytes of UTF-8");
        }
        if (object != nullptr && object->body.size() > kObjectBodyMax) {
            return bad_object(key.text(), "it has more than 4 MB of JSON, the most for one object");
        }
        // The loader reads all other kinds. An export must be able to read this one too.
        if (object != nullptr && key.kind == ObjectKind::Server) {
            const auto body = tree_of_body(object->body);
            if (!body) return bad_object(key.text(), body.error().message);
        }
    }
    return {};
}

/// The tags whose frontends see a change in this family. "all" stands for those whose tags have no
/// objects of their own.
std::set<std::string> affected_tags(Family family, const ConfigObjects& before,
                                    const Draft& draft) {
    std::set<std::string> tags;
    const auto add = [&](const ObjectKey& key, const ObjectPtr& object) {
        if (object == nullptr || key.family != family || key.kind == ObjectKind::Server) return;
        // A reservation reaches only the frontends that have its subnet.
        const auto parent = subnet_of_reservation(key);
        const ObjectPtr subnet =
            parent && object->serves(kAllServers) ? draft.find(*parent) : nullptr;
        const Tags& own = (subnet != nullptr ? subnet : object)->tags;
        tags.insert(own.begin(), own.end());
    };
    for (const auto& [key, object] : draft.changes()) {
        add(key, object);
        add(key, find_object(before, key));
    }
    if (tags.contains(std::string(kAllServers))) {
        for (const auto& [key, object] : draft.objects()) add(key, object);
    }
    return tags;
}

/// Changed objects that no frontend uses, together with the shared objects that they may need.
ConfigObjects untagged_changes(Family family, const Draft& draft) {
    ConfigObjects objects;
    for (const auto& [key, object] : draft.changes()) {
        const bool counts = object != nullptr && key.kind != ObjectKind::Server;
        if (counts && key.family == family && object->tags.empty()) objects.emplace(key, object);
    }
    if (objects.empty()) return objects;
    for (const auto& [key, object] : objects_for(draft.objects(), {{family, ""}})) {
        if (key.kind < ObjectKind::Network) objects.emplace(key, object);
    }
    for (const auto& network : objects_of(draft.objects(), family, ObjectKind::Network)) {
        objects.insert(network);
    }
    return objects;
}

class ChangeCheck {
  public:
    ChangeCheck(const ConfigTree& file, const Draft& draft, const CompileTree& compile)
        : file_(file), changes_(draft.changes()), compile_(compile) {
        for (const auto& [key, object] : draft.changes()) {
            changed_.insert(
                object == nullptr || !is_per_tag(key.kind)
                    ? key.text()
                    : per_tag_key(key.family, key.kind, name_without_tag(key, *object), kAllServers)
                          .text());
        }
    }

    /// `before` is called only if `after` has errors.
    ObjectResult<void> compare(Family family, const ConfigObjects& after,
                               const std::function<ConfigObjects()>& before,
                               const std::string& whose) {
        std::vector<ObjectError> errors = errors_of(after, family);
        if (errors.empty()) return {};
        std::set<std::string> known;
        for (const ObjectError& old : errors_of(before(), std::nullopt)) known.insert(old.message);
        // An object that cannot be merged hides all other errors, so it must be repaired first.
        if (!unmerged_)
            std::erase_if(errors, [&](const auto& one) { return known.contains(one.message); });
        if (errors.empty()) return {};
        ObjectError all{whose};
        for (std::size_t i = 0; i < std::min(errors.size(), kProblemsShownMax); ++i) {
            all.message += (i == 0 ? "" : "; ") + errors[i].message;
            all.places.insert(all.places.end(), errors[i].places.begin(), errors[i].places.end());
        }
        if (errors.size() > kProblemsShownMax) {
            all.message += "; and " + counted(errors.size() - kProblemsShownMax, "more error");
        }
        return std::unexpected(std::move(all));
    }

    ChangeFindings findings() const {
        return {{notes_.begin(), notes_.end()}, {mistakes_.begin(), mistakes_.end()}};
    }

  private:
    void add_findings(const LoadedConfig& loaded, Family family) {
        for (const ConfigProblem& note : loaded.notes) {
            if (notes_.size() < kProblemsShownMax && changed_.contains(note.file)) {
                notes_.insert(text_of_merged(note));
            }
        }
        if (const auto& config = loaded.configs.of(family)) {
            for (std::string& text : likely_mistakes(*config, changes_))
                mistakes_.insert(std::move(text));
        }
    }

    /// The file's own settings may not load here, as when a password file is on another host. The
    /// mistakes are then looked for without those settings.
    void add_findings_without(std::span<const ConfigProblem> errors, const ConfigObjects& objects,
                              Family family) {
        if (errors.empty() || std::ranges::any_of(errors, &ConfigProblem::is_of_object)) return;
        ConfigTree file = file_;
        for (const ConfigProblem& error : errors) {
            const auto keys = split(error.path, '/');
            if (keys.empty()) continue;
            ConfigNode* section = file.root.find(keys[0]);
            if (section == nullptr) continue;
            if (keys.size() > 1 && (keys[0] == "Dhcp4" || keys[0] == "Dhcp6")) {
                section->erase(keys[1].substr(0, keys[1].find('[')));
            } else {
                file.root.erase(keys[0]);
            }
        }
        if (auto tree = merge(std::move(file), objects))
            add_findings(compile_(std::move(*tree)), family);
    }

    /// `changed` is the objects' family if they include the change, and nullopt if they precede it.
    std::vector<ObjectError> errors_of(const ConfigObjects& objects,
                                       std::optional<Family> changed) {
        auto tree = merge(file_, objects);
        if (changed) unmerged_ = !tree;
        if (!tree) return {tree.error()};
        // leasehold-admin may have no file, and then a tag without objects has nothing to check.
        if (tree->root.find("Dhcp4") == nullptr && tree->root.find("Dhcp6") == nullptr) return {};
        const LoadedConfig loaded = compile_(std::move(*tree));
        if (changed) add_findings(loaded, *changed);
        if (changed) add_findings_without(loaded.errors, objects, *changed);
        std::vector<ObjectError> errors;
        errors.reserve(loaded.errors.size());
        for (const ConfigProblem& error : loaded.errors)
            errors.push_back({text_of_merged(error), {error.file, error.other_place}});
        return errors;
    }

    const ConfigTree& file_;
    const ConfigObjects& changes_;
    const CompileTree& compile_;
    std::set<std::string> changed_;  ///< the sources that merge() gives the changed objects
    std::set<std::string> notes_, mistakes_;
    bool unmerged_ = false;
};

}  // namespace

std::string text_of_merged(const ConfigProblem& problem) {
    if (!problem.is_of_object) return problem.text();
    ConfigProblem shown = problem;
    const auto skip = [&](std::string_view list) {
        if (!shown.path.starts_with(list)) return false;
        const std::size_t slash = shown.path.find('/');
        shown.path.erase(0, slash == std::string::npos ? slash : slash + 1);
        return true;
    };
    skip("Dhcp");
    const bool in_network = skip("shared-networks[");
    const bool in_subnet = skip("subnet4[") || skip("subnet6[");
    const bool is_global = !skip("reservations[") && !in_network;
    if (!in_subnet && !skip("client-classes[") && !skip("option-def[") && is_global) {
        skip("option-data[");
    }
    return shown.text();
}

ObjectResult<ChangeFindings> check_change(const ConfigTree& file, const ConfigObjects& before,
                                          const Draft& draft, const CompileTree& compile) {
    ObjectResult<void> valid = check_object_sizes(draft.changes());
    ChangeCheck checker(file, draft, compile);
    for (const Family family : {Family::V4, Family::V6}) {
        for (const std::string& tag : affected_tags(family, before, draft)) {
            if (!valid) break;
            const FamilyTags tags = {{family, tag}};
            valid = checker.compare(
                family, objects_for(draft.objects(), tags),
                [&] { return objects_for(before, tags); },
                tag == kAllServers ? "" : "for the server tag '" + tag + "': ");
        }
        const ConfigObjects untagged = untagged_changes(family, draft);
        if (valid && !untagged.empty()) {
            valid = checker.compare(
                family, untagged, [&] { return objects_for(before, {{family, ""}}); }, "");
        }
    }
    return valid.transform([&] { return checker.findings(); });
}

}  // namespace leasehold
