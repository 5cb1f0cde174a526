#include "config/document/secrets.h"
#include "config/keywords/keywords.h"
#include "control/effective_document.h"
#include "tests/config/parsing.h"

namespace leasehold {
namespace {

config_test::Settings compiled_section(const Json& dhcp, Family family) {
    const std::string text = Json{{numbered("Dhcp", family), dhcp}}.dump();
    auto settings = family == Family::V4 ? config_test::loaded(text) : config_test::loaded6(text);
    settings.document.clear();
    return settings;
}

/// Writes each default into `map`, which is a part of `dhcp`, and into the maps within it.
void try_each_default(const Json& dhcp, Json& map, Scope scope, Family family) {
    const auto without = compiled_section(dhcp, family);
    for (const Keyword& row : keywords()) {
        const std::string name(row.name);
        // The readers keep these two unset, and their users apply the default.
        if (name == "ddns-ttl-min" || name == "tcp-user-timeout") continue;
        if (!row.scopes.contain(scope)) continue;
        // A class has no lifetime by default: one that is written overrides that of the subnet.
        const bool is_class = scope == Scope::ClientClass4 || scope == Scope::ClientClass6;
        if (is_class && name.ends_with("-lifetime")) continue;
        if (map.contains(name) && row.inside != Scope::Free) {
            try_each_default(dhcp, map[name].is_array() ? map[name][0] : map[name], row.inside,
                             family);
        } else if (!map.contains(name) && !row.standard.text.empty()) {
            map[name] = default_of(row, family);
            EXPECT_TRUE(compiled_section(dhcp, family) == without)
                << name_of(scope) << ": " << name;
            map.erase(name);
        }
    }
}

TEST(KeywordRows, WritingADefaultChangesNothing) {
    for (const Family family : {Family::V4, Family::V6}) {
        Json dhcp = Json::parse(R"({
            "lease-database": {"type": "postgresql", "name": "d", "user": "u"},
            "interfaces-config": {"interfaces": []}, "cluster": {}, "lease-history": {},
            "multi-threading": {}, "expired-leases-processing": {}, "compatibility": {},
            "sanity-checks": {}, "dhcp-ddns": {"enable-updates": true},
            "client-classes": [{"name": "c"}], "control-sockets": [{"socket-type": "http"}],
            "loggers": [{"output-options": [{"output": "stdout"}]}] })");
        const bool v4 = family == Family::V4;
        dhcp["loggers"][0]["name"] = numbered("kea-dhcp", family);
        dhcp[numbered("subnet", family)][0] = {{"id", 1},
                                               {"subnet", v4 ? "192.0.2.0/24" : "2001:db8::/64"}};
        try_each_default(dhcp, dhcp, v4 ? Scope::Dhcp4 : Scope::Dhcp6, family);
    }
}

TEST(KeywordRows, FlagsThatGoByNameAreTheSameInEveryScope) {
    constexpr unsigned kByName = kIsSecret | kReadsFile | kWritesFile;
    for (const Keyword& flagged : keywords_with(kByName)) {
        EXPECT_EQ(names_secret(flagged.name), flagged.has(kIsSecret)) << flagged.name;
        for (const Keyword& row : keywords()) {
            if (row.name != flagged.name) continue;
            // Other libraries accept this library's parameters, and ignore them.
            if (!flagged.use.library.empty() && row.status == KeywordStatus::NoEffect) continue;
            EXPECT_EQ(row.use.flags & kByName, flagged.use.flags & kByName) << row.name;
        }
    }
}

}  // namespace
}  // namespace leasehold
