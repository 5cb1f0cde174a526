#include "server/revisions/with_revision.h"

#include <algorithm>
#include <utility>

#include "base/text.h"
#include "config/objects/overridden.h"
#include "config/objects/tags_in_use.h"
#include "config/written.h"

namespace leasehold {
namespace {

/// Ignores the tags, which do not matter once the objects are chosen.
bool has_same_bodies(const ConfigObjects& one, const ConfigObjects& other) {
    return std::ranges::equal(one, other, [](const auto& left, const auto& right) {
        return left.first == right.first &&
               (left.second == right.second || left.second->body == right.second->body);
    });
}

std::string text_of_errors(const std::vector<ConfigProblem>& errors) {
    constexpr std::size_t kShownMax = 5;
    std::string text;
    for (std::size_t i = 0; i < std::min(errors.size(), kShownMax); ++i) {
        text += (i == 0 ? "" : "; ") + text_of_merged(errors[i]);
    }
    if (errors.size() <= kShownMax) return text;
    return text + "; and " + counted(errors.size() - kShownMax, "more error");
}

}  // namespace

Configs without_revision(Configs file, bool file_is_edited) {
    file.merged_from =
        std::make_shared<const MergedFrom>(MergedFrom{{file.written, &file.written->tree()},
                                                      std::make_shared<const ConfigState>(),
                                                      file_is_edited});
    return file;
}

Result<LoadedConfig> with_revision(const Configs& base, const StatePtr& state,
                                   const CompileTree& compile) {
    const MergedFrom& from = *base.merged_from;
    LoadedConfig result{base};
    result.configs.merged_from =
        std::make_shared<const MergedFrom>(MergedFrom{from.file, state, from.file_is_edited});
    ConfigObjects objects;
    std::vector<Family> changed;
    for (const auto& tag : tags_in_use(base)) {
        ConfigObjects own = objects_for(state->objects, {tag});
        if (!has_same_bodies(own, objects_for(from.state->objects, {tag}))) {
            changed.push_back(tag.first);
        }
        objects.merge(own);
    }
    if (changed.empty()) return result;
    auto tree = merge(*from.file, objects);
    if (!tree) return std::unexpected(tree.error());
    LoadedConfig loaded = compile(std::move(*tree));
    if (loaded.configs.empty()) return fail(text_of_errors(loaded.errors));
    for (const Family family : changed) {
        (family == Family::V4 ? result.configs.v4 : result.configs.v6) = loaded.configs.of(family);
    }
    result.configs.written = loaded.configs.written;
    result.notes = std::move(loaded.notes);
    return result;
}

std::vector<ObjectKey> overridden_in_file(const Configs& configs) {
    const MergedFrom& from = *configs.merged_from;
    return overridden_objects(*from.file, objects_for(from.state->objects, tags_in_use(configs)));
}

}  // namespace leasehold
