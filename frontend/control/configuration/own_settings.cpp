#include "control/configuration/own_settings.h"

#include <string>
#include <string_view>

#include "config/keywords/keywords.h"

namespace leasehold {

namespace {

/// Gives the setting the value `standard`, or removes it if that is nullptr. A map that becomes
/// empty is removed too, as if it had not been written. A path applies to every item of a list.
void erase_at(Json& json, std::string_view path, const char* standard = nullptr) {
    if (json.is_array()) {
        for (Json& entry : json) erase_at(entry, path, standard);
        return;
    }
    const std::size_t slash = path.find('/');
    const auto found = json.find(std::string(path.substr(0, slash)));
    if (found == json.end()) return;
    if (slash != std::string_view::npos) {
        erase_at(*found, path.substr(slash + 1), standard);
        if (!found->is_object() || !found->empty()) return;
    } else if (standard != nullptr) {
        *found = standard;
        return;
    }
    json.erase(found);
}

}  // namespace

void erase_own_settings(Json& dhcp) {
    static const auto kPaths = keyword_paths(kPerHost);
    for (const auto& [path, row] : kPaths) {
        // Released hashes have all of config-control or none of it, and the texts that stand in
        // every effective document with their default values.
        if (path.starts_with("config-control/")) continue;
        const bool stays = row->type == ValueType::Text && row->standard.shown_in != Scopes();
        erase_at(dhcp, path, stays ? std::string(row->standard.text).c_str() : nullptr);
    }
    erase_at(dhcp, "user-context/comment");
    const auto libraries = dhcp.find("hooks-libraries");
    if (libraries == dhcp.end()) return;
    // Their folder depends on the distribution and the processor.
    for (Json& library : *libraries) {
        const auto file = library.find("library");
        if (file == library.end() || !file->is_string()) continue;
        const auto path = file->get<std::string>();
        *file = path.substr(path.rfind('/') + 1);
    }
}

}  // namespace leasehold
