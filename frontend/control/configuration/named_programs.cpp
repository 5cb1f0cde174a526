#include "control/configuration/named_programs.h"

#include <algorithm>

#include "base/text.h"
#include "config/keywords/keywords.h"
#include "domain/settings/process_settings.h"

namespace leasehold {
namespace {

bool is_place_of(const Keyword& row, const MapPlace& place) {
    if (!row.use.library.empty() && place.keyword == "parameters") return true;
    return std::ranges::any_of(keywords(), [&](const Keyword& map) {
        return map.name == place.keyword && row.scopes.contain(map.inside);
    });
}

/// Each text has its length before it, so that no two values look alike.
void append_fixed_value(const ConfigNode& value, std::string& text) {
    text += std::to_string(value.text.size()) + ":" + value.text;
    for (const ConfigNode& item : value.children) append_fixed_value(item, text);
}

}  // namespace

MapPlace place_within(const ConfigNode& map, const MapPlace& place, std::string_view keyword) {
    MapPlace inner{place.section.empty() ? keyword : place.section, keyword, place.library};
    if (place.keyword == "hooks-libraries") {
        const HookLibrary* library = find_hook_library(map.text_at("library"));
        inner.library = library == nullptr ? "" : library->name;
    }
    return inner;
}

const Keyword* file_keyword(const MapPlace& place, std::string_view keyword) {
    static const std::vector<Keyword> kFileRows = keywords_with(kNamesFile);
    const Keyword* found = nullptr;
    for (const Keyword& row : kFileRows) {
        if (row.name != keyword) continue;
        const bool of_library = row.use.library == place.library;
        if (row.is_fixed()) {
            if (of_library && is_place_of(row, place)) return &row;
        } else if (of_library || row.use.library.empty()) {
            if (!row.has(kOpensDatabase) || is_place_of(row, place)) found = &row;
        }
    }
    return found;
}

std::optional<std::string> fixed_use_of(const ConfigNode& map, const MapPlace& place,
                                        std::string_view keyword) {
    const Keyword* row = file_keyword(place, keyword);
    if (row == nullptr || !row->is_fixed()) return std::nullopt;
    std::string text;
    for (const std::string_view part : {place.section, place.keyword, keyword}) {
        text.append(part).append("/");
    }
    const ConfigNode absent;
    append_fixed_value(*map.find(keyword), text);
    for (const std::string_view other : split(row->use.fixed_with, '|')) {
        text += "/";
        append_fixed_value(!other.empty() && map.has(other) ? *map.find(other) : absent, text);
    }
    return text;
}

std::optional<std::string> fixed_use_of_kerberos(const ConfigNode& hook) {
    const ConfigNode* parameters = hook.find("parameters");
    if (parameters == nullptr || !is_gss_tsig_library(hook.text_at("library"))) return std::nullopt;
    std::string text = "kerberos";
    const auto append = [&](const ConfigNode& map) {
        for (const char* key : {"client-keytab", "credentials-cache", "client-principal",
                                "server-principal", "ip-address", "port"}) {
            const std::string_view value = map.text_at(key);
            text.append("/").append(std::to_string(value.size())).append(":").append(value);
        }
    };
    append(*parameters);
    for (const ConfigNode& server : parameters->items("servers")) append(server);
    return text;
}

bool has_new_gss_peers(const Configs& wanted, const Configs& running) {
    const auto servers_of = [](const Configs& configs) -> std::span<const GssServer> {
        const auto& dns = configs.process->dns;
        return dns ? std::span(dns->gss_servers) : std::span<const GssServer>();
    };
    return std::ranges::any_of(servers_of(wanted), [&](const GssServer& server) {
        return std::ranges::count(servers_of(running), server.peers, &GssServer::peers) == 0;
    });
}

}  // namespace leasehold
