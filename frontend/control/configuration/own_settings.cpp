#include "control/configuration/own_settings.h"

#include <string>
#include <string_view>
#include <utility>

namespace leasehold {

namespace {

/// Each is a path of keywords. Where a path meets a list, it applies to every item.
constexpr std::string_view kOwnSettings[] = {
    "server-id",
    "data-directory",
    "user-context/comment",
    "dhcp-ddns/config-file",
    "cluster/address",
    "cluster/weight",
    "cluster/port",
    "cluster/seeds",
    "hooks-libraries/parameters/path",
    "hooks-libraries/parameters/base-name",
    "hooks-libraries/parameters/advanced/lease-query-ip",
    "hooks-libraries/parameters/high-availability/multi-threading",
    "hooks-libraries/parameters/high-availability/trust-anchor",
    "hooks-libraries/parameters/high-availability/cert-file",
    "hooks-libraries/parameters/high-availability/key-file",
    "hooks-libraries/parameters/high-availability/peers/trust-anchor",
    "hooks-libraries/parameters/high-availability/peers/cert-file",
    "hooks-libraries/parameters/high-availability/peers/key-file",
};

/// These stand in every effective document. They get their default values, so that a plain file
/// keeps the hash that it has in earlier releases.
constexpr std::pair<std::string_view, const char*> kOwnDefaults[] = {
    {"server-tag", ""},
    {"dhcp-ddns/sender-ip", "0.0.0.0"},
    {"subnet4/interface", ""},
    {"subnet6/interface", ""},
    {"shared-networks/interface", ""},
    {"shared-networks/subnet4/interface", ""},
    {"shared-networks/subnet6/interface", ""},
};

/// Gives the setting the value `standard`, or removes it if that is nullptr. A map that becomes
/// empty is removed too, as if it had not been written.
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
    for (const std::string_view path : kOwnSettings) erase_at(dhcp, path);
    for (const auto& [path, standard] : kOwnDefaults) erase_at(dhcp, path, standard);
    for (const std::string databases : {"hosts-database/", "hosts-databases/"}) {
        for (const char* key : {"host", "port", "user", "password", "password-file", "trust-anchor",
                                "cert-file", "key-file"}) {
            erase_at(dhcp, databases + key);
        }
    }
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
