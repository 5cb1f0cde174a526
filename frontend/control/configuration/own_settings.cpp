#include "control/configuration/own_settings.h"

#include <string>
#include <string_view>

namespace leasehold {

namespace {

/// Each is a path of keywords. A list on the way stands for all of its entries.
constexpr std::string_view kOwnSettings[] = {
    "server-tag",
    "server-id",
    "data-directory",
    "user-context/comment",
    "cluster/address",
    "cluster/weight",
    "cluster/port",
    "cluster/seeds",
    "dhcp-ddns/sender-ip",
    "subnet4/interface",
    "subnet6/interface",
    "shared-networks/interface",
    "shared-networks/subnet4/interface",
    "shared-networks/subnet6/interface",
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

/// A map that has nothing else goes too, as if it had not been written.
void erase_at(Json& json, std::string_view path) {
    if (json.is_array()) {
        for (Json& entry : json) erase_at(entry, path);
        return;
    }
    const std::size_t slash = path.find('/');
    const auto found = json.find(std::string(path.substr(0, slash)));
    if (found == json.end()) return;
    if (slash != std::string_view::npos) {
        erase_at(*found, path.substr(slash + 1));
        if (!found->is_object() || !found->empty()) return;
    }
    json.erase(found);
}

}  // namespace

void erase_own_settings(Json& dhcp) {
    for (const std::string_view path : kOwnSettings) erase_at(dhcp, path);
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
