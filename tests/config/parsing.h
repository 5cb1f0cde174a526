#pragma once
// parse() for the tests of the configuration: a text in memory, a few named files, an environment.

#include <gtest/gtest.h>

#include <map>
#include <string>

#include "config/document/section.h"
#include "config/document/tree_json.h"
#include "config/load.h"
#include "config/written.h"
#include "domain/config.h"
#include "domain/settings/process_settings.h"

namespace leasehold::config_test {

using Words = std::map<std::string, std::string>;

/// Everything that a file sets for one family: its rules, the process settings, and its section.
struct Settings : Config, ProcessSettings {
    std::string document;  ///< {"Dhcp4": …} or {"Dhcp6": …}, as JSON with sorted keys

    bool operator==(const Settings&) const = default;
};

/// nullptr: the family is not served.
inline std::shared_ptr<const Settings> settings_of(const Configs& configs, Family family) {
    if (configs.of(family) == nullptr) return nullptr;
    const nlohmann::json document{
        {numbered("Dhcp", family), json_of(*configs.written->section(family).node)}};
    return std::make_shared<const Settings>(
        Settings{*configs.of(family), *configs.process, document.dump()});
}

struct Parsed : LoadedConfig {
    std::shared_ptr<const Settings> config = settings_of(configs, Family::V4);
    std::shared_ptr<const Settings> config6 = settings_of(configs, Family::V6);
};

inline Parsed parse(std::string_view text, const Words& files = {}, const Words& environment = {},
                    const HostFacts& host = {}) {
    const ReadFile read_file = [&](const std::string& path) -> Result<std::string> {
        const auto found = files.find(path);
        if (found == files.end()) return fail("no file '" + path + "'");
        return found->second;
    };
    const Environment variable = [&](const std::string& name) -> std::optional<std::string> {
        const auto found = environment.find(name);
        if (found == environment.end()) return std::nullopt;
        return found->second;
    };
    return {parse_config(text, "test.conf", {read_file, variable, OtherSections::Check, host})};
}

inline std::string texts(const std::vector<ConfigProblem>& problems) {
    std::string out;
    for (const ConfigProblem& problem : problems) out += problem.text() + "\n";
    return out;
}

/// The configuration of a text that must load.
inline Settings loaded(std::string_view text, const Words& files = {},
                       const Words& environment = {}) {
    const Parsed result = parse(text, files, environment);
    EXPECT_EQ(texts(result.errors), "");
    return result.config ? *result.config : Settings{};
}

/// The same of Dhcp6.
inline Settings loaded6(std::string_view text, const Words& files = {}) {
    const Parsed result = parse(text, files);
    EXPECT_EQ(texts(result.errors), "");
    return result.config6 ? *result.config6 : Settings{};
}

/// All errors of a text that must not load.
inline std::string errors(std::string_view text, const Words& files = {},
                          const Words& environment = {}) {
    const Parsed result = parse(text, files, environment);
    EXPECT_EQ(result.config, nullptr);
    EXPECT_EQ(result.config6, nullptr);
    return texts(result.errors);
}

inline std::string notes(std::string_view text) { return texts(parse(text).notes); }

}  // namespace leasehold::config_test
