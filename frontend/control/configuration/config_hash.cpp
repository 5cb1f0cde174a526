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

Json written_document(const Configs& configs) {
    Json document = Json::parse(configs.main()->agent_document, nullptr, false);
    for (const Family family : configs.families()) {
        document.update(Json::parse(configs.of(family)->document, nullptr, false));
    }
    return document;
}

std::string file_text(const Json& document) {
    return document.dump(2, ' ', false, Json::error_handler_t::replace) + "\n";
}

std::string config_hash(const Configs& configs) {
    Json document = Json::object();
    for (const Family family : configs.families()) {
        document.update(effective_document(*configs.of(family)));
    }
    return document_hash(std::move(document));
}

std::string document_hash(Json document) {
    // Settings of one host make no difference.
    document.erase("Control-agent");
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
