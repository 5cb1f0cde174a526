#include "control/configuration/config_hash.h"

#include <openssl/sha.h>

#include <array>
#include <utility>

#include "base/bytes.h"
#include "control/caller.h"
#include "control/configuration/config_relationships.h"
#include "control/configuration/own_settings.h"
#include "control/effective_document.h"
#include "control/envelope.h"
#include "domain/settings/process_settings.h"

namespace leasehold {
namespace {

/// One line for each zone, without secrets. It is the same whichever file the zones come from.
std::string zones_for_hash(const DnsSettings& dns) {
    std::string text;
    const auto add = [&](const std::string& direction, const DnsZone& zone) {
        text += "\n" + direction + " " + zone.name;
        for (const DnsServer& server : zone.servers) {
            text += " " + server.text();
            if (!server.key) continue;
            text += " key " + server.key->name + " " +
                    std::to_string(static_cast<int>(server.key->algorithm)) + " " +
                    std::to_string(server.key->digest_bits);
        }
    };
    for (const auto& [name, zone] : dns.forward) add("forward", zone);
    for (const auto& [name, zone] : dns.reverse) add("reverse", zone);
    for (const auto& [first, classless] : dns.classless) add("reverse", classless.zone);
    return text;
}

}  // namespace

std::string config_hash(const Configs& configs) {
    return document_hash(effective_document(configs), configs);
}

std::string document_hash(Json document, const Configs& configs) {
    // Leave out the settings that may differ from host to host.
    for (Json& dhcp : document) {
        for (Json* relationship : relationships_in(dhcp)) relationship->erase("this-server-name");
        for (const char* key : {"control-socket", "control-sockets", "interfaces-config",
                                "lease-database", "loggers", "multi-threading"}) {
            dhcp.erase(key);
        }
        remove_late_defaults(dhcp);
        erase_own_settings(dhcp);
    }
    std::string text = to_text(without_secrets(std::move(document)));
    if (configs.process->dns) text += zones_for_hash(*configs.process->dns);
    std::array<std::uint8_t, SHA256_DIGEST_LENGTH> digest{};
    SHA256(as_bytes(text).data(), text.size(), digest.data());
    return to_hex(digest);
}

}  // namespace leasehold
