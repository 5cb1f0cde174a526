#include "control/configuration/shown_for_tools.h"

#include <algorithm>

#include "config/document/section.h"
#include "config/document/server_tag.h"
#include "config/document/tool_view.h"
#include "control/configuration/config_relationships.h"
#include "control/service/ha_status.h"

namespace leasehold {
namespace {

/// Stork's log viewer needs the full path.
void show_log_paths(Json& dhcp, const std::vector<LoggerConfig>& loaded) {
    Json& loggers = dhcp["loggers"];
    for (std::size_t i = 0; i < std::min(loggers.size(), loaded.size()); ++i) {
        const std::vector<LogOutputConfig>& outputs = loaded[i].outputs;
        for (const char* key : {"output-options", "output_options"}) {
            const auto shown = loggers[i].find(key);
            if (shown == loggers[i].end() || shown->size() != outputs.size()) continue;
            for (std::size_t j = 0; j < outputs.size(); ++j) {
                if (outputs[j].output.starts_with('/')) (*shown)[j]["output"] = outputs[j].output;
            }
        }
    }
}

/// Tools need a url. No server loads this one, so a copy that has lost its mark, or that goes to an
/// earlier release, is refused instead of changing who answers.
Json peer_for_tools(const std::string& name, std::string_view role, const HaServerStatus* server) {
    const bool is_heard = server != nullptr && server->member;
    return {{"name", name},
            {"role", role},
            {"url", "gossip://" + (is_heard ? server->member->member.endpoint.text() : "")}};
}

Json added_mark() { return {{kToolViewKey, kAddedForTools}}; }

/// Stork sends its remote- commands once for each database in config-databases, with the tags that
/// it finds in server-tag. It would send an empty tag as it is.
void show_config_control(Json& dhcp, const Config& config) {
    if (config.server_tag.empty()) dhcp["server-tag"] = kAllServers;
    if (!dhcp["config-control"].value("use-lease-database", false)) return;
    Json database{{"user-context", added_mark()}};
    for (const char* key : {"type", "name", "host", "port", "user"}) {
        if (dhcp["lease-database"].contains(key)) database[key] = dhcp["lease-database"][key];
    }
    dhcp["config-control"]["config-databases"] = Json::array({std::move(database)});
}

/// For a cluster without `high-availability`.
Json library_for_tools(const RelationshipStatus& status) {
    Json peers = Json::array();
    const auto add = [&](const HaServerStatus& server) {
        peers.push_back(peer_for_tools(server.name, role_for_tools(status, server), &server));
    };
    add(status.own);
    std::ranges::for_each(status.partners, add);
    std::sort(peers.begin(), peers.end(),
              [](const Json& one, const Json& other) { return one["name"] < other["name"]; });
    const Json relationship{{"this-server-name", status.own.name},
                            {"mode", name_of(status.config.mode)},
                            {"peers", std::move(peers)}};
    return {{"library", "libdhcp_ha.so"},
            {"parameters", {{"high-availability", Json::array({relationship})}}},
            {"user-context", added_mark()}};
}

void show_as_pair(Json& relationship, const HaRelationship& loaded, const std::string& name,
                  const RelationshipStatus* status) {
    const std::string& own = loaded.own_name.empty() ? name : loaded.own_name;
    relationship["this-server-name"] = own;
    Json& peers = relationship["peers"];
    for (Json& peer : peers) {
        const HaPeer* known = loaded.peer(peer.value("name", ""));
        // The peers of `loaded` are ordered by role.
        if (known == nullptr || known - loaded.peers.data() < 2 || known->role == HaRole::Backup) {
            continue;
        }
        peer["user-context"][std::string(kToolViewKey)] = peer["role"];
        peer["role"] = name_of(HaRole::Backup);
        peer["url"] = std::string(kToolViewScheme) + known->url;
    }
    if (loaded.peer(own) != nullptr) return;
    Json self = status == nullptr
                    ? peer_for_tools(own, name_of(HaRole::Backup), nullptr)
                    : peer_for_tools(own, role_for_tools(*status, status->own), &status->own);
    self["user-context"] = added_mark();
    peers.push_back(std::move(self));
}

}  // namespace

void show_for_tools(Json& document, const Config& config, const std::vector<LoggerConfig>& loggers,
                    const std::string& name, const ClusterStatus* cluster) {
    Json& dhcp = document[numbered("Dhcp", config.family)];
    show_log_paths(dhcp, loggers);
    if (config.follows_database) show_config_control(dhcp, config);
    const auto status_at = [&](std::size_t place) {
        const bool is_known = cluster != nullptr && place < cluster->relationships.size();
        return is_known ? &cluster->relationships[place] : nullptr;
    };
    const std::vector<Json*> shown = relationships_in(dhcp);
    for (std::size_t i = 0; i < std::min(shown.size(), config.high_availability.size()); ++i) {
        show_as_pair(*shown[i], config.high_availability[i], name, status_at(i));
    }
    const RelationshipStatus* all = status_at(0);
    if (config.high_availability.empty() && all != nullptr && !all->partners.empty()) {
        dhcp["hooks-libraries"].push_back(library_for_tools(*all));
    }
}

}  // namespace leasehold
