#include "control/effective_document.h"

#include <algorithm>

#include "base/text.h"
#include "codec/option_value.h"
#include "config/document/section.h"
#include "config/document/tree_json.h"
#include "config/written.h"
#include "domain/settings/process_settings.h"
#include "domain/subnet_ids.h"

namespace leasehold {
namespace {

/// The defaults that config-get adds to a map. Completion adds those that depend on other settings.
Json shown_defaults(Scope scope, Family family) {
    Json map = Json::object();
    for (const Keyword& row : keywords()) {
        if (!row.scopes.contain(scope) || !row.standard.shown_in.contain(scope)) continue;
        map[std::string(row.name)] = default_of(row, family);
    }
    return map;
}

/// Adds the entries of `standard` that `map` lacks, also within nested maps.
void fill(Json& map, const Json& standard) {
    for (const auto& [key, value] : standard.items()) {
        Json& own = map[key];
        if (own.is_null()) {
            own = value;
        } else if (own.is_object() && value.is_object()) {
            fill(own, value);
        }
    }
}

/// Kea keeps a comment in the user-context.
void move_comments(Json& json) {
    if (json.contains("comment")) {
        Json comment = std::move(json["comment"]);
        json.erase("comment");
        json["user-context"].emplace("comment", std::move(comment));
    }
    for (const auto& [key, value] : json.items()) {
        const bool is_free = json.is_object() && (key == "user-context" || key == "parameters");
        if (value.is_structured() && !is_free) move_comments(value);
    }
}

/// Writes octets in Kea's one spelling, "0A0B" or "0a:0b": Stork reads no other.
void spell_octets(Json& written, bool separated) {
    if (!written.is_string()) return;
    const auto octets = option_from_hex(written.get<std::string>());
    if (!octets) return;
    std::string text = to_hex(*octets, separated ? ':' : '\0');
    for (char& digit : text) {
        if (!separated && digit >= 'a') digit = static_cast<char>(digit - 'a' + 'A');
    }
    written = std::move(text);
}

/// An option from a hosts database may be malformed, because the loader never saw it.
bool is_option(const Json& option) {
    const auto has = [&](const char* key, bool (Json::*is)() const noexcept) {
        const auto found = option.find(key);
        return found == option.end() || ((*found).*is)();
    };
    return option.is_object() && has("space", &Json::is_string) && has("name", &Json::is_string) &&
           has("code", &Json::is_number_unsigned) && has("csv-format", &Json::is_boolean);
}

/// A logger without a severity has that of the program's main logger, whose name is `program`.
void complete_loggers(Json& loggers, const std::string& program) {
    std::string severity = "INFO";
    for (const Json& one : loggers) {
        if (one.value("name", Json()) != program) continue;
        const Json own = one.value("severity", Json());
        if (own.is_string()) severity = own.get<std::string>();
    }
    for (Json& one : loggers) {
        fill(one, {{"severity", severity}});
        fill(one, shown_defaults(Scope::Logger, Family::V4));
        for (const char* key : {"output-options", "output_options"}) {
            if (!one.contains(key)) continue;
            for (Json& output : one[key])
                fill(output, shown_defaults(Scope::LogOutput, Family::V4));
        }
    }
}

/// Roughly the length of the node as JSON text.
std::size_t text_size_of(const ConfigNode& node) {
    std::size_t size = node.text.size() + 2;
    for (const std::string& key : node.keys) size += key.size() + 3;
    for (const ConfigNode& child : node.children) size += text_size_of(child);
    return size;
}

bool uses_key(const ConfigNode& node, std::string_view key) {
    return node.has(key) || std::ranges::any_of(node.children, [&](const ConfigNode& child) {
               return uses_key(child, key);
           });
}

/// Copies the values of the older keywords for DNS updates to the current ones, whose defaults
/// would override them.
void translate_old_ddns_keywords(Json& dhcp) {
    const Json old = dhcp["dhcp-ddns"];
    for (const std::string name : {"override-no-update", "override-client-update",
                                   "replace-client-name", "generated-prefix"}) {
        for (const std::string& key : {"ddns-" + name, name}) {
            // As in the loader, an empty text counts as not given.
            if (old.contains(key) && old[key] != Json("")) dhcp.emplace("ddns-" + name, old[key]);
        }
    }
    if (dhcp.value("ddns-use-conflict-resolution", Json()) == Json(false)) {
        dhcp.emplace("ddns-conflict-resolution-mode", "no-check-with-dhcid");
    }
}

/// Adds the defaults to the parts of one section.
class Completion {
  public:
    explicit Completion(const Config& config) : config_(config) {}

    /// `has_old_mode`: some level of the section uses Kea 1's reservation-mode.
    void run(Json& dhcp, const ProcessSettings& process, bool has_old_mode) {
        move_comments(dhcp);
        if (config_.dhcp_ddns.enable_updates) translate_old_ddns_keywords(dhcp);
        Json standard = defaults(Scope::Dhcp4, Scope::Dhcp6);
        // The defaults of newer keywords would override the older keywords that they replace.
        for (const char* key :
             {"reservations-global", "reservations-in-subnet", "reservations-out-of-pool"}) {
            if (has_old_mode) standard.erase(key);
        }
        const Json& ddns = dhcp["dhcp-ddns"];
        const bool old_names = ddns.contains("qualifying-suffix") ||
                               ddns.contains("hostname-char-set") ||
                               ddns.contains("hostname-char-replacement");
        for (const char* key :
             {"ddns-qualifying-suffix", "hostname-char-set", "hostname-char-replacement"}) {
            if (old_names) standard.erase(key);
        }
        fill(dhcp, standard);
        add_libraries(dhcp["hooks-libraries"]);
        if (!dhcp.contains("control-socket")) fill(dhcp, {{"control-sockets", Json::array()}});
        fill(dhcp, server_values(process));
        fill_lifetime(dhcp, Json::object());
        definitions(dhcp);
        options(dhcp);
        for (Json& one : dhcp["client-classes"]) complete_class(one);
        complete_loggers(dhcp["loggers"], numbered("kea-dhcp", family_));
        hosts(dhcp);
        for (Json& network : dhcp["shared-networks"]) complete_network(network, dhcp);
        for (Json& subnet : dhcp[numbered("subnet", family_)]) complete_subnet(subnet);
    }

    /// `dhcp` must have at least the global lifetimes.
    void complete_network(Json& network, Json& dhcp) {
        fill_lifetime(dhcp, Json::object());
        fill(network, network_defaults_);
        if (!config_.follows_database) fill_lifetime(network, dhcp);
        options(network);
        for (Json& subnet : network[numbered("subnet", family_)]) complete_subnet(subnet);
    }

    void complete_subnet(Json& json) {
        json["id"] = ids_.of(json.value("id", 0U));
        fill(json, subnet_defaults_);
        const Subnet* subnet = config_.subnet(json["id"].get<std::uint32_t>());
        if (subnet != nullptr) {
            if (!config_.follows_database) fill(json, values_of(*subnet));
            json["subnet"] = subnet->text();
        }
        options(json);
        hosts(json);
        for (const char* key : {"pools", "pd-pools"}) {
            if (!json.contains(key)) continue;
            for (Json& pool : json[key]) {
                fill(pool, pool_defaults_);
                options(pool);
            }
        }
    }

    void complete_class(Json& one) {
        fill(one, class_defaults_);
        for (Json& option : one["option-data"]) {
            fill(option, option_defaults_);
            // An option that the class defines itself is not in the global schema.
            if (definition_of(option)) complete_option(option);
        }
    }

    void complete_host(Json& host) const {
        fill(host, host_defaults_);
        for (const auto type :
             {IdentifierType::HwAddress, IdentifierType::Duid, IdentifierType::CircuitId,
              IdentifierType::ClientId, IdentifierType::FlexId}) {
            const auto identifier = host.find(std::string(name_of(type)));
            if (identifier == host.end()) continue;
            spell_octets(*identifier, type <= IdentifierType::Duid);
        }
        options(host);
    }

  private:
    Json defaults(Scope of4, Scope of6) const {
        return shown_defaults(family_ == Family::V4 ? of4 : of6, family_);
    }

    /// Stork and pykeadhcp decide by the libraries which commands they may send.
    void add_libraries(Json& libraries) const {
        std::vector<std::string> names = {"libdhcp_lease_cmds.so", "libdhcp_host_cmds.so",
                                          "libdhcp_stat_cmds.so"};
        if (config_.follows_database) {
            names.insert(names.end(), {"libdhcp_cb_cmds.so", "libdhcp_subnet_cmds.so"});
        }
        for (const std::string& name : names) {
            const bool is_there = std::ranges::any_of(libraries, [&](const Json& library) {
                return library.value("library", std::string()).ends_with(name);
            });
            if (!is_there) libraries.push_back({{"library", name}});
        }
    }

    Json server_values(const ProcessSettings& process) const {
        Json identifiers = Json::array();
        for (const IdentifierType type : config_.host_identifiers) {
            identifiers.push_back(std::string(name_of(type)));
        }
        return {
            {"decline-probation-period", config_.decline_probation_s},
            {"expired-leases-processing", {{"hold-reclaimed-time", config_.hold_reclaimed_s}}},
            {"host-reservation-identifiers", identifiers},
            {"lease-database", {{"type", "memfile"}}},
            {"multi-threading",
             {{"thread-pool-size", process.workers}, {"packet-queue-size", process.lane_size}}}};
    }

    /// A missing valid-lifetime is inherited from `outer`, and clamped to the limits that apply.
    static void fill_lifetime(Json& map, const Json& outer) {
        if (map.contains("valid-lifetime")) return;
        const auto said = [&](const char* key, std::uint32_t otherwise) {
            return map.value(key, outer.value(key, otherwise));
        };
        const std::uint32_t standard = outer.value("valid-lifetime", Lifetimes{}.standard);
        map["valid-lifetime"] = std::min(std::max(standard, said("min-valid-lifetime", 0)),
                                         said("max-valid-lifetime", 0xffffffff));
    }

    static Json values_of(const Subnet& subnet) {
        Json values{{"cache-threshold", subnet.lease_cache.threshold},
                    {"calculate-tee-times", subnet.renewal_times.calculate},
                    {"t1-percent", subnet.renewal_times.t1_percent},
                    {"t2-percent", subnet.renewal_times.t2_percent},
                    {"max-valid-lifetime", subnet.lifetimes.max},
                    {"min-valid-lifetime", subnet.lifetimes.min},
                    {"valid-lifetime", subnet.lifetimes.standard}};
        if (subnet.renewal_times.renew) values["renew-timer"] = *subnet.renewal_times.renew;
        if (subnet.renewal_times.rebind) values["rebind-timer"] = *subnet.renewal_times.rebind;
        if (!subnet.prefix.address.is_v4()) {
            values["max-preferred-lifetime"] = subnet.preferred.max;
            values["min-preferred-lifetime"] = subnet.preferred.min;
            values["preferred-lifetime"] = subnet.preferred.standard;
        }
        return values;
    }

    void hosts(Json& around) const {
        if (!around.contains("reservations")) return;
        for (Json& host : around["reservations"]) complete_host(host);
    }

    void definitions(Json& dhcp) {
        for (Json& one : dhcp["option-def"]) fill(one, definition_defaults_);
    }

    void options(Json& around) const {
        for (Json& option : around["option-data"]) {
            if (!is_option(option)) continue;
            fill(option, option_defaults_);
            complete_option(option);
        }
    }

    std::optional<OptionDef> definition_of(const Json& option) const {
        const std::string space = option["space"].get<std::string>();
        const OptionSchema& schema = config_.option_schema;
        return option.contains("code") ? schema.find(space, option["code"].get<std::uint16_t>())
                                       : schema.find(space, option.value("name", ""));
    }

    void complete_option(Json& option) const {
        const auto def = definition_of(option);
        fill(option, {{"csv-format", def.has_value()}});
        if (def) fill(option, {{"code", def->code}, {"name", std::string(def->name)}});
        if (option["csv-format"] == false && option.contains("data")) {
            spell_octets(option["data"], false);
        }
    }

    const Config& config_;
    SubnetIds ids_;
    const Family family_ = config_.family;
    const Json network_defaults_ = defaults(Scope::SharedNetwork4, Scope::SharedNetwork6);
    const Json subnet_defaults_ = defaults(Scope::Subnet4, Scope::Subnet6);
    const Json pool_defaults_ = defaults(Scope::Pool4, Scope::Pool6);
    const Json host_defaults_ = defaults(Scope::Reservation4, Scope::Reservation6);
    const Json class_defaults_ = defaults(Scope::ClientClass4, Scope::ClientClass6);
    const Json definition_defaults_ = shown_defaults(Scope::OptionDef, family_);
    const Json option_defaults_ = shown_defaults(Scope::OptionData, family_);
};

}  // namespace

Json default_of(const Keyword& row, Family family) {
    const std::string_view text = row.standard.of(family);
    if (row.type == ValueType::Map) return shown_defaults(row.inside, family);
    if (row.type == ValueType::MapList || row.type == ValueType::TextList) {
        return text.empty() ? Json::array() : Json(split(text, ','));
    }
    const bool is_text = row.type == ValueType::Text || !Json::accept(text);
    return is_text ? Json(text) : Json::parse(text);
}

Json effective_document(const Configs& configs) {
    Json document = Json::object();
    for (const Family family : configs.families()) {
        const Config& config = *configs.of(family);
        const ConfigNode& written = *configs.written->section(family).node;
        // Measured: the values, with the defaults that are added, and one copy of them.
        require_memory(30 * text_size_of(written) + 6000 * config.subnets.size());
        Json& dhcp = document[numbered("Dhcp", family)] = json_of(written);
        Completion(config).run(dhcp, *configs.process, uses_key(written, "reservation-mode"));
    }
    return document;
}

Json effective_document(const Configs& configs, std::span<const std::string_view> skipped) {
    Json document = Json::object();
    for (const Family family : configs.families()) {
        const ConfigNode& written = *configs.written->section(family).node;
        Json& dhcp = document[numbered("Dhcp", family)] = Json::object();
        for (std::size_t i = 0; i < written.keys.size(); ++i) {
            if (std::ranges::count(skipped, written.keys[i]) > 0) continue;
            dhcp[written.keys[i]] = json_of(written.children[i]);
        }
        Completion(*configs.of(family))
            .run(dhcp, *configs.process, uses_key(written, "reservation-mode"));
    }
    return document;
}

Json effective_agent(const Configs& configs) {
    const ConfigNode* written = configs.written->root().find("Control-agent");
    if (written == nullptr) return Json::object();
    Json agent = json_of(*written);
    if (agent.contains("loggers")) complete_loggers(agent["loggers"], "kea-ctrl-agent");
    return {{"Control-agent", std::move(agent)}};
}

Json effective_ddns(const Configs& configs) {
    const ConfigNode* written = configs.written->root().find("DhcpDdns");
    if (written == nullptr || written->empty()) return Json::object();
    require_memory(30 * text_size_of(*written));
    Json ddns = json_of(*written);
    move_comments(ddns);
    return {{"DhcpDdns", std::move(ddns)}};
}

Json effective_subnet(const Subnet& subnet, const Configs& configs, Family family) {
    Json json = json_of(*configs.written->section(family).subnets.at(subnet.id).node);
    json["id"] = subnet.id;
    move_comments(json);
    Completion(*configs.of(family)).complete_subnet(json);
    return json;
}

Json effective_network(std::size_t place, const Configs& configs, Family family) {
    const WrittenSection& section = configs.written->section(family);
    const std::vector<std::uint32_t>& subnet_ids = section.network_subnets.at(place);
    Json network = json_of(section.node->items("shared-networks")[place]);
    for (std::size_t i = 0; i < subnet_ids.size(); ++i) {
        network[numbered("subnet", family)][i]["id"] = subnet_ids[i];
    }
    move_comments(network);
    Json dhcp = Json::object();
    for (const char* key : {"valid-lifetime", "min-valid-lifetime", "max-valid-lifetime"}) {
        if (section.node->has(key)) dhcp[key] = json_of(*section.node->find(key));
    }
    Completion(*configs.of(family)).complete_network(network, dhcp);
    return network;
}

Json effective_classes(const Configs& configs, Family family) {
    Json classes = Json::array();
    Completion completion(*configs.of(family));
    for (const ConfigNode& one : configs.written->section(family).node->items("client-classes")) {
        Json& shown = classes.emplace_back(json_of(one));
        move_comments(shown);
        completion.complete_class(shown);
    }
    return classes;
}

void remove_late_defaults(Json& dhcp) {
    const Json standard = default_of(*find_keyword(Scope::Dhcp6, "mac-sources"), Family::V6);
    if (dhcp.value("mac-sources", Json()) == standard) dhcp.erase("mac-sources");
}

void complete_hosts(std::vector<Json>& hosts, const Config& config) {
    const Completion completion(config);
    for (Json& host : hosts) {
        move_comments(host);
        completion.complete_host(host);
    }
}

}  // namespace leasehold
