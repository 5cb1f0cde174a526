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

namespace leasehold {

std::string config_hash(const Configs& configs) {
    return document_hash(effective_document(configs));
}

std::string document_hash(Json document) {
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
    const std::string text = to_text(without_secrets(std::move(document)));
    std::array<std::uint8_t, SHA256_DIGEST_LENGTH> digest{};
    SHA256(as_bytes(text).data(), text.size(), digest.data());
    return to_hex(digest);
}

}  // namespace leasehold
