#include "control/edits/changes_json.h"

#include "config/document/section.h"
#include "config/objects/draft.h"

namespace leasehold {
namespace {

std::string_view word_of(ObjectKind kind) {
    switch (kind) {
        case ObjectKind::Server:
            return "server";
        case ObjectKind::Global:
            return "global-parameter";
        case ObjectKind::OptionDef:
            return "option-def";
        case ObjectKind::Option:
            return "option";
        case ObjectKind::Class:
            return "class";
        case ObjectKind::ClassOrder:
            return "class-order";
        case ObjectKind::Network:
            return "shared-network";
        case ObjectKind::Subnet:
            return "subnet";
        case ObjectKind::Reservation:
            return "reservation";
    }
    return "unknown";
}

Json version_json(const ObjectKey& key, const ObjectPtr& object) {
    if (object == nullptr) return nullptr;
    Json value = body_of(*object);
    // without_secrets() recognises a user-context by its key.
    if (key.kind == ObjectKind::Global) {
        value = {{std::string(name_without_tag(key, *object)), std::move(value)}};
    }
    return {{"server-tags", object->tags}, {"value", std::move(value)}};
}

}  // namespace

Json changes_json(const ConfigObjects& before, const ConfigObjects& changes, std::uint64_t skip,
                  std::size_t limit) {
    constexpr std::size_t kBodiesMax = 4U << 20U;
    Json shown = Json::array();
    std::size_t size = 0;
    for (const auto& [key, object] : changes) {
        if (shown.size() >= limit || size > kBodiesMax) break;
        if (skip > 0) {
            --skip;
            continue;
        }
        const ObjectPtr old = find_object(before, key);
        size += (old ? old->body.size() : 0) + (object ? object->body.size() : 0);
        shown.push_back({{"service", numbered("dhcp", key.family)},
                         {"kind", word_of(key.kind)},
                         {"name", name_without_tag(key, object ? *object : *old)},
                         {"before", version_json(key, old)},
                         {"after", version_json(key, object)}});
    }
    return shown;
}

}  // namespace leasehold
