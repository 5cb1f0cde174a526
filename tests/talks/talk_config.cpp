#include "talk_config.h"

#include <algorithm>
#include <nlohmann/json.hpp>
#include <sstream>

#include "config/load.h"

namespace leasehold::talks {

namespace {

using Json = nlohmann::ordered_json;

/// Numbers and booleans as such, everything else as a string.
Json scalar(const std::string& text) {
    if (text == "true" || text == "false") return text == "true";
    const bool number = !text.empty() && text.find_first_not_of("0123456789") == std::string::npos;
    const bool fraction = !number && text.find('.') != std::string::npos &&
                          text.starts_with("0.") &&
                          text.find_first_not_of("0123456789.") == std::string::npos;
    if (number) return std::stoull(text);
    if (fraction) return std::stod(text);
    return text;
}

bool is_number(const std::string& text) {
    return !text.empty() && text.find_first_not_of("0123456789") == std::string::npos;
}

/// Takes "PREFIX." off the name.
bool take(std::string& name, const std::string& prefix) {
    if (!name.starts_with(prefix + ".")) return false;
    name.erase(0, prefix.size() + 1);
    return true;
}

/// option.[always.][never.][csv.|hex.][class.CLASS.][SPACE/]NAME=DATA
void put_option(Json& level, std::string name, const Word& word) {
    Json option;
    for (bool more = true; more;) {
        more = true;
        if (take(name, "always")) {
            option["always-send"] = true;
        } else if (take(name, "never")) {
            option["never-send"] = true;
        } else if (take(name, "csv")) {
            option["csv-format"] = true;
        } else if (take(name, "hex")) {
            option["csv-format"] = false;
        } else if (take(name, "class")) {
            const std::size_t dot = name.find('.');
            option["client-classes"].push_back(name.substr(0, dot));
            name.erase(0, dot + 1);
        } else {
            more = false;
        }
    }
    if (const std::size_t slash = name.find('/'); slash != std::string::npos) {
        option["space"] = name.substr(0, slash);
        name.erase(0, slash + 1);
    }
    const bool code = is_number(name);
    option[code ? "code" : "name"] = scalar(name);
    if (code && !option.contains("csv-format")) option["csv-format"] = false;
    if (!word.value.empty()) option["data"] = word.value;
    level["option-data"].push_back(option);
}

/// "a,b" as a list of texts.
Json list_of(const std::string& text) {
    Json list = Json::array();
    for (std::size_t at = 0; at <= text.size();) {
        const std::size_t end = std::min(text.find(',', at), text.size());
        list.push_back(text.substr(at, end - at));
        at = end + 1;
    }
    return list;
}

bool is_list(const std::string& key) {
    static constexpr std::string_view kLists[] = {"client-classes",
                                                  "host-reservation-identifiers",
                                                  "evaluate-additional-classes",
                                                  "ip-addresses",
                                                  "require-client-classes",
                                                  "prefixes",
                                                  "requesters",
                                                  "excluded-prefixes",
                                                  "relay-supplied-options",
                                                  "mac-sources"};
    return std::ranges::find(kLists, key) != std::end(kLists);
}

/// option-def.NAME=CODE,TYPE[,array][,KEY=VALUE …]; "+" is the comma of record-types.
void put_option_def(Json& level, const std::string& name, const Word& word) {
    Json def{{"name", name}};
    std::istringstream words(word.value);
    std::string part;
    for (unsigned place = 0; std::getline(words, part, ','); ++place) {
        const std::size_t equals = part.find('=');
        if (place == 0) {
            def["code"] = scalar(part);
        } else if (place == 1) {
            def["type"] = part;
        } else if (equals == std::string::npos) {
            def[part] = true;
        } else {
            std::string value = part.substr(equals + 1);
            std::ranges::replace(value, '+', ',');
            def[part.substr(0, equals)] = value;
        }
    }
    level["option-def"].push_back(def);
}

void put(Json& level, const std::string& key, const Word& word) {
    if (key.starts_with("option.")) return put_option(level, key.substr(7), word);
    if (key.starts_with("option-def.")) return put_option_def(level, key.substr(11), word);
    if (key == "option-classes") {
        level["option-data"].back()["client-classes"] = list_of(word.value);
        return;
    }
    if (is_list(key)) {
        level[key] = list_of(word.value);
        return;
    }
    static constexpr std::string_view kTexts[] = {"client-class", "hostname", "test",
                                                  "template-test", "interface-id"};
    if (std::ranges::find(kTexts, key) != std::end(kTexts)) {
        level[key] = word.value;
        return;
    }
    if (key == "relay") {
        level["relay"]["ip-addresses"].push_back(word.value);
        return;
    }
    const std::size_t dot = key.find('.');
    if (dot == std::string::npos) {
        level[key] = scalar(word.value);
    } else {
        put(level[key.substr(0, dot)], key.substr(dot + 1), word);
    }
}

/// relationship=MODE begins one of high-availability, peer=NAME/ROLE a peer of the last one, whose
/// address is that of the frontend of its number in a cluster.
void put_high_availability(Json& dhcp, const Word& word) {
    Json& libraries = dhcp["hooks-libraries"];
    if (libraries.empty() || libraries.back()["library"] != "libdhcp_ha.so") {
        libraries.push_back({{"library", "libdhcp_ha.so"}});
    }
    Json& relationships = libraries.back()["parameters"]["high-availability"];
    if (word.key == "relationship") {
        relationships.push_back({{"mode", word.value}});
    } else if (word.key.starts_with("relationship.")) {
        put(relationships.back(), word.key.substr(13), word);
    } else if (word.key == "peer") {
        Json& relationship = relationships.back();
        const std::size_t slash = std::min(word.value.find('/'), word.value.size());
        const std::string name = word.value.substr(0, slash);
        // Before the reference to its peers, which a new key would move.
        if (!relationship.contains("peers")) relationship["this-server-name"] = name;
        Json& peers = relationship["peers"];
        peers.push_back({{"name", name},
                         {"role", word.value.substr(std::min(slash + 1, word.value.size()))},
                         {"url", "http://192.0.2." + std::to_string(peers.size() + 1) + ":8000/"}});
    } else {
        put(relationships.back()["peers"].back(), word.key.substr(5), word);
    }
}

bool is_of_high_availability(const std::string& key) {
    return key == "relationship" || key == "peer" || key.starts_with("relationship.") ||
           key.starts_with("peer.");
}

/// Parameters of a hook library. options=CODE and sub-options=CODE (or a name) begin an entry of
/// flex_option's, options.KEY= and sub-options.KEY= belong to the last one.
void put_parameter(Json& parameters, std::string key, const Word& word) {
    const bool inner = key.starts_with("sub-options");
    const std::string list = inner ? "sub-options" : "options";
    if (key != list && !key.starts_with(list + ".")) return put(parameters, key, word);
    Json& entries = (inner ? parameters["options"].back() : parameters)[list];
    if (take(key, list)) return put(entries.back(), key, word);
    entries.push_back({{is_number(word.value) ? "code" : "name", scalar(word.value)}});
}

/// PREFIX/LENGTH, of which delegated-len is said by itself.
Json pd_pool(const std::string& text) {
    const std::size_t slash = std::min(text.find('/'), text.size());
    return {{"prefix", text.substr(0, slash)},
            {"prefix-len", scalar(text.substr(std::min(slash + 1, text.size())))}};
}

/// The family of the first subnet.
Family family_of(std::span<const Word> words) {
    const auto subnet = std::ranges::find(words, "subnet", &Word::key);
    const bool v6 = subnet != words.end() && subnet->value.find(':') != std::string::npos;
    return v6 ? Family::V6 : Family::V4;
}

/// What every talk says of the server.
Json usual_server(Family family) {
    Json dhcp;
    dhcp["interfaces-config"]["interfaces"] = {"*"};
    if (family == Family::V4) dhcp["interfaces-config"]["dhcp-socket-type"] = "udp";
    dhcp["lease-database"] = {{"type", "sqlite"}, {"name", "of-the-talk"}};
    return dhcp;
}

/// Error: what the loader says.
Result<Configs> load(Family family, const Json& dhcp) {
    const std::string text = Json{{family == Family::V4 ? "Dhcp4" : "Dhcp6", dhcp}}.dump(1);
    const LoadedConfig loaded = parse_config(text, "talk");
    if (!loaded.configs.empty()) return loaded.configs;
    std::string problems = "the configuration is refused:";
    for (const ConfigProblem& problem : loaded.errors) problems += "\n    " + problem.text();
    return fail(problems + "\n" + text);
}

}  // namespace

std::vector<Word> config_words(const Talk& talk) {
    std::vector<Word> words;
    for (const Step& step : talk.steps) {
        if (step.kind != Step::Kind::Config) continue;
        words.insert(words.end(), step.words.begin(), step.words.end());
    }
    return words;
}

Result<Configs> config_of(std::span<const Word> words) {
    const Family family = family_of(words);
    const std::string subnet_list = family == Family::V4 ? "subnet4" : "subnet6";
    Json dhcp = usual_server(family);
    Json* level = &dhcp;
    Json* hosts = &dhcp;   // whose reservation is the last
    Json* around = &dhcp;  // what subnets stand in
    std::size_t subnets = 0;
    for (const Word& word : words) {
        if (word.key == "network") {
            around = &dhcp;
            if (!word.value.empty()) {
                dhcp["shared-networks"].push_back({{"name", word.value}});
                around = &dhcp["shared-networks"].back();
            }
            level = around;
        } else if (word.key == "subnet") {
            Json& list = (*around)[subnet_list];
            list.push_back({{"id", ++subnets}, {"subnet", word.value}});
            level = &list.back();
        } else if (word.key == "hook") {
            dhcp["hooks-libraries"].push_back({{"library", word.value}});
        } else if (word.key == "pool") {
            (*level)["pools"].push_back({{"pool", word.value}});
        } else if (word.key == "pd-pool") {
            (*level)["pd-pools"].push_back(pd_pool(word.value));
        } else if (word.key == "class") {
            dhcp["client-classes"].push_back({{"name", word.value}});
        } else if (word.key.starts_with("class.")) {
            put(dhcp["client-classes"].back(), word.key.substr(6), word);
        } else if (word.key == "host" || word.key == "global-host") {
            Json& scope = word.key == "host" ? *level : dhcp;
            const std::size_t slash = word.value.find('/');
            Json host{{word.value.substr(0, slash), word.value.substr(slash + 1)}};
            scope["reservations"].push_back(host);
            hosts = &scope;
        } else if (is_of_high_availability(word.key)) {
            put_high_availability(dhcp, word);
        } else if (word.key.starts_with("hook.")) {
            put_parameter(dhcp["hooks-libraries"].back()["parameters"], word.key.substr(5), word);
        } else if (word.key.starts_with("host.")) {
            put((*hosts)["reservations"].back(), word.key.substr(5), word);
        } else if (word.key.starts_with("pool.")) {
            put((*level)["pools"].back(), word.key.substr(5), word);
        } else if (word.key.starts_with("pd-pool.")) {
            put((*level)["pd-pools"].back(), word.key.substr(8), word);
        } else {
            put(*level, word.key, word);
        }
    }
    return load(family, dhcp);
}

}  // namespace leasehold::talks
