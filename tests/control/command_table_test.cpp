// What must hold for every row of the table of commands.
#include "control/requests/command_table.h"

#include <fstream>
#include <set>

#include "tests/control/transcript_player.h"

namespace leasehold::test {
namespace {

using Names = std::set<std::string, std::less<>>;

/// Which commands have a transcript that shows this.
struct Shown {
    Names done, not_found, wrong;
};

void add(const Json& step, Shown& shown) {
    const Json request = step.value("unix", step.value("http", Json()));
    if (!request.is_object() || !request.value("command", Json()).is_string()) return;
    const auto name = request["command"].get<std::string>();
    const Json& answer = step["answer"].is_array() ? step["answer"][0] : step["answer"];
    const auto result = static_cast<CommandResult>(answer.value("result", -1));
    if (result == CommandResult::Done) shown.done.insert(name);
    if (result == CommandResult::Empty || step.contains("misses")) {
        shown.not_found.insert(name);
    } else if (result == CommandResult::Error && request.contains("arguments")) {
        shown.wrong.insert(name);
    }
}

Shown all_shown() {
    Shown shown;
    for (const auto& path : transcript_files()) {
        std::ifstream file(path);
        for (const Json& step : Json::parse(file)) add(step, shown);
    }
    return shown;
}

// What cannot be shown of a command.
const Names kRefused = {"config-backend-pull", "subnet4o6-select-test"};
const Names kWithoutArguments = {
    "build-report",       "class-list",        "cluster-status",    "config-backend-pull",
    "config-get",         "config-reload",     "hook-cache-clear",  "interface-list",
    "interface-redetect", "config-hash-get",   "list-commands",     "network4-list",
    "network6-list",      "server-tag-get",    "status-get",        "subnet4-list",
    "subnet6-list",       "version-get",       "statistic-get-all", "statistic-global-get-all",
    "features-get",       "option-list",       "account-list",      "keyword-list",
    "settings-get",       "other-server-list", "relay-list"};
const Names kSeeksNothing = {"account-add",
                             "password-set",
                             "class-add",
                             "config-apply",
                             "network4-add",
                             "network6-add",
                             "subnet4-add",
                             "subnet6-add",
                             "config-set",
                             "config-test",
                             "config-write",
                             "dhcp-disable",
                             "dhcp-enable",
                             "ha-sync",
                             "lease4-add",
                             "lease4-write",
                             "lease6-add",
                             "lease6-write",
                             "leases-reclaim",
                             "reservation-add",
                             "reservation-bulk-apply",
                             "shutdown",
                             "ha-sync-complete-notify",
                             "statistic-remove-all",
                             "statistic-reset-all",
                             "statistic-sample-age-set-all",
                             "statistic-sample-count-set-all"};

TEST(CommandTable, HasTranscriptsOfEachKindForEachCommand) {
    const Shown shown = all_shown();
    for (const CommandRow& row : commands()) {
        EXPECT_NE(shown.done.contains(row.name), kRefused.contains(row.name)) << row.name;
        if (kRefused.contains(row.name) || kWithoutArguments.contains(row.name)) continue;
        EXPECT_TRUE(shown.wrong.contains(row.name)) << row.name;
        const bool sets = row.name.starts_with("remote-") && row.name.ends_with("-set");
        EXPECT_NE(shown.not_found.contains(row.name), sets || kSeeksNothing.contains(row.name))
            << row.name;
    }
}

/// As Kea's do: no argument is a wrong one.
TEST(CommandTable, ReadsNoArgumentsWhereACommandHasNone) {
    SmallFrontend frontend;
    for (const std::string& name : kWithoutArguments) {
        if (find_command(name)->is_strict()) continue;
        const auto asked = [&](const Json& request) {
            return *answer_unix(request.dump(), {"ops"}, frontend, &frontend.access);
        };
        EXPECT_EQ(asked({{"command", name}, {"arguments", {"x"}}}), asked({{"command", name}}));
    }
}

TEST(CommandTable, KnowsTheArgumentsOfEachCommand) {
    for (const CommandRow& row : commands()) {
        const bool has_names = !row.arguments.known.empty() || !row.arguments.documented.empty();
        const bool needs_names =
            row.is_strict() || !(kWithoutArguments.contains(row.name) || row.has(kPlaceholder));
        EXPECT_EQ(has_names, needs_names) << row.name;
        EXPECT_EQ(row.is_strict(), row.arguments.has(kDryRun)) << row.name;
    }
}

/// Everything that a command can change in the small frontend, as text.
std::string state_of(SmallFrontend& frontend, Bed* bed) {
    std::string state = frontend.file + frontend.remembered_interfaces;
    const auto note = [&](auto number) { state += " " + std::to_string(number); };
    for (const char* read : {"config-get", "config-log", "status-get", "cluster-status",
                             "statistic-global-get-all", "lease4-get-all", "lease6-get-all"}) {
        state += send_step({{"unix", {{"command", read}}}}, frontend).body;
    }
    note(frontend.exit_value().value_or(-1));
    note(frontend.lease_files_written);
    note(frontend.interface_scans);
    note(frontend.hook_caches_cleared);
    note(frontend.traces().size());
    for (const Family family : {Family::V4, Family::V6})
        note(frontend.stores.dns->requests(family, 1000).value().size());
    for (const Subscription& row : frontend.stores.events->subscriptions().value())
        note(frontend.stores.events->backlog(row.id).value().events);
    // The samples that a counter keeps only show once it has counted on.
    StatisticHistory later = frontend.history;
    for (unsigned i = 1; i <= 30; ++i) {
        later.look({{"pkt4-received", 1000 + i}, {"pkt4-ack-sent", 1000 + i}},
                   frontend.host_time() + seconds(i));
    }
    for (const std::string& name : later.names()) note(later.samples(name)->size());
    if (bed == nullptr) return state;
    for (const char* table :
         {"reservation", "reservation_ipv6", "account", "credential", "other_server", "frontend"}) {
        for (const Row& row : bed->sql(std::string("SELECT * FROM ") + table).rows) {
            for (const Cell& cell : row)
                state += cell.index() == 0 ? "NULL" : testing::PrintToString(cell);
        }
    }
    return state;
}

/// Sends the step's request with one more argument, and returns the first answer.
Json send_with(Json step, const std::string& argument, SmallFrontend& frontend) {
    Json& arguments = step[step.contains("unix") ? "unix" : "http"]["arguments"];
    arguments[argument] = true;
    const Json answer = Json::parse(send_step(step, frontend).body);
    return answer.is_array() ? answer[0] : answer;
}

/// Each command has a transcript in which it succeeds, so a new one cannot escape this test.
TEST(CommandTable, EachWriteObeysDryRunAndRefusesAnUnknownArgumentWhichAReadNames) {
    Names with_effect;
    for (const auto& path : transcript_files()) {
        std::ifstream file(path);
        std::unique_ptr<Bed> bed;
        SmallFrontend frontend;
        for (const Json& step : Json::parse(file)) {
            prepare_step(step, frontend, bed);
            Shown shown;
            add(step, shown);
            const Json request = step.value("unix", step.value("http", Json()));
            const CommandRow* row =
                shown.done.empty() ? nullptr : find_command(*shown.done.begin());
            if (row == nullptr || request.value("arguments", Json()).is_array()) {
                send_step(step, frontend);
                continue;
            }
            SCOPED_TRACE(stem_of(path) + ": " + request.dump());
            const std::string before = row->is_strict() ? state_of(frontend, bed.get()) : "";
            const Json unknown = send_with(step, "colour", frontend);
            // As in Kea, a few reads take any argument for a filter, and refuse one that is none.
            if (!row->is_strict() && unknown["result"] == 1) continue;
            EXPECT_TRUE(unknown.value("text", "").contains("'colour'")) << unknown;
            if (!row->is_strict()) continue;
            EXPECT_EQ(unknown["result"], 1);
            const Json dry = send_with(step, kDryRun, frontend);
            EXPECT_EQ(dry["result"], 0) << dry;
            EXPECT_EQ(state_of(frontend, bed.get()), before);
            send_step(step, frontend);
            if (state_of(frontend, bed.get()) != before) with_effect.emplace(row->name);
        }
    }
    // These change nothing in their transcripts. For all others, state_of() sees what the real
    // command does, and so what a dry run would.
    const Names without_effect = {"config-test", "dns-repair", "ha-continue", "ha-sync",
                                  "ha-sync-complete-notify"};
    for (const CommandRow& row : commands()) {
        if (!row.is_strict() || kRefused.contains(row.name)) continue;
        EXPECT_NE(with_effect.contains(row.name), without_effect.contains(row.name)) << row.name;
    }
}

TEST(CommandTable, GivesEachCommandTheFamilyInItsName) {
    for (const CommandRow& row : commands()) {
        const std::size_t at = row.name.find_first_of("46");
        const char digit = at == row.name.npos ? ' ' : row.name[at];
        EXPECT_EQ(row.family == CommandFamily::V4, digit == '4') << row.name;
        EXPECT_EQ(row.family == CommandFamily::V6, digit == '6') << row.name;
    }
}

TEST(CommandTable, ListsEveryCommandOnce) {
    SmallFrontend frontend;
    frontend.use_config_control(nullptr, {{Family::V4, ""}});
    const Json answer = Json::parse(*answer_unix(R"({"command": "list-commands"})", {}, frontend));
    EXPECT_EQ(answer["result"], 0);
    std::vector<std::string> names = answer["arguments"];
    EXPECT_EQ(names.size(), commands().size());
    EXPECT_TRUE(std::ranges::is_sorted(names));
    EXPECT_EQ(std::ranges::adjacent_find(names), names.end());
}

/// Each command with each role, over HTTP and over a unix socket.
TEST(CommandTable, TakesACommandFromWhoeverHasItsRole) {
    for (const CommandRow& row : commands()) {
        const std::string request = Json{{"command", row.name}}.dump();
        for (const Role role : {Role::ReadOnly, Role::Operator, Role::Admin}) {
            SCOPED_TRACE(request + " " + std::string(kRoleNames[static_cast<std::size_t>(role)]));
            SmallFrontend frontend;
            const Caller caller{"ops at 192.0.2.7", role};
            const auto http = answer_http(request, caller, frontend, &frontend.access);
            const auto unix = answer_unix(request, caller, frontend, &frontend.access);
            const bool may = row.role <= role;
            EXPECT_EQ(http->status, may ? 200U : 403U);
            EXPECT_EQ(unix->find("needs the role") == std::string::npos, may);
            // What may change something is logged with who did it; what was refused has not.
            const std::size_t logged = may && row.writes() ? 2 : 0;
            ASSERT_EQ(frontend.logged.size(), logged);
            if (logged > 0) {
                EXPECT_TRUE(frontend.logged[0].starts_with(std::string(row.name) +
                                                           " by ops at 192.0.2.7: "))
                    << frontend.logged[0];
            }
        }
    }
}

TEST(Requests, ShowPasswordsToAnAdminOnly) {
    SmallFrontend frontend;
    frontend.file = R"({"Dhcp4": {"lease-database": {"type": "memfile", "password": "geheim"}}})";
    ASSERT_TRUE(frontend.reload());
    const auto shown = [&](Role role) {
        const std::string request = R"({"command": "config-get"})";
        return answer_unix(request, {"ops", role}, frontend)->find("geheim") != std::string::npos;
    };
    EXPECT_TRUE(shown(Role::Admin));
    EXPECT_FALSE(shown(Role::Operator));
    EXPECT_FALSE(shown(Role::ReadOnly));
}

TEST(Requests, ShowTheReservationsOfEachDatabase) {
    SmallFrontend frontend;
    frontend.file = "Dhcp4: {subnet4: [{id: 1, subnet: 192.0.2.0/24}]}\n";
    ASSERT_TRUE(frontend.reload());
    const auto ask = [&](const Json& request) {
        return Json::parse(*answer_unix(request.dump(), {"ops"}, frontend, &frontend.access));
    };
    const auto add = [&](const std::string& hardware) {
        const Json host{{"subnet-id", 1}, {"hw-address", hardware}};
        return ask({{"command", "reservation-add"}, {"arguments", {{"reservation", host}}}});
    };
    const auto other = test::make_bed(BedKind::Sqlite);
    frontend.hosts.emplace_back(other->session());
    EXPECT_EQ(add("02:00:00:00:00:01")["result"], 0);
    frontend.hosts.clear();
    frontend.hosts.emplace_back(other->session(), /*readonly=*/true);
    EXPECT_EQ(add("02:00:00:00:00:02")["result"], 1);
    const auto own = test::make_bed(BedKind::Sqlite);
    frontend.hosts.emplace_back(own->session());
    EXPECT_EQ(add("02:00:00:00:00:02")["result"], 0);
    const Json all = ask({{"command", "reservation-get-all"}, {"arguments", {{"subnet-id", 1}}}});
    EXPECT_EQ(all["text"], "2 IPv4 host(s) found.");
    Json from{{"limit", 5}};
    for (const char* hardware : {"02:00:00:00:00:01", "02:00:00:00:00:02"}) {
        const Json page = ask({{"command", "reservation-get-page"}, {"arguments", from}});
        ASSERT_EQ(page["arguments"]["count"], 1) << page;
        EXPECT_EQ(page["arguments"]["hosts"][0]["hw-address"], hardware);
        from.update(page["arguments"]["next"]);
    }
    EXPECT_EQ(ask({{"command", "reservation-get-page"}, {"arguments", from}})["result"], 3);
}

/// Exporters tell by them which subnet is full.
TEST(Requests, ShowWhatHappenedInEachSubnet) {
    SmallFrontend frontend;
    frontend.file = "Dhcp4: {subnet4: [{id: 1, subnet: 192.0.2.0/24}]}\n";
    ASSERT_TRUE(frontend.reload());
    frontend.counted.emplace_back("subnet[1].v4-allocation-fail", 5);
    frontend.counted.emplace_back("subnet[7].v4-allocation-fail", 6);
    const auto ask = [&](const std::string& command) {
        return Json::parse(*answer_unix(command, {"ops"}, frontend))["arguments"];
    };
    const Json all = ask(R"({"command": "statistic-get-all"})");
    EXPECT_EQ(all.at("subnet[1].v4-allocation-fail")[0][0], 5);
    EXPECT_FALSE(all.contains("subnet[7].v4-allocation-fail"));
    const Json global = ask(R"({"command": "statistic-global-get-all"})");
    EXPECT_FALSE(global.contains("subnet[1].v4-allocation-fail"));
}

/// Whoever sends commands may be on another host.
TEST(Requests, NameNoFilesOutsideTheFoldersOfKea) {
    SmallFrontend frontend;
    frontend.file = R"({"Dhcp4": {"loggers": [{"name": "kea-dhcp4",
        "output-options": [{"output": "/srv/dhcp.log"}]}]}})";
    ASSERT_TRUE(frontend.reload());
    const auto taken = [&](const std::string& output) {
        const std::string request =
            R"({"command": "config-test", "arguments": {"Dhcp4": {"loggers": [{"name": "kea-dhcp4",
                "output-options": [{"output": ")" +
            output + R"("}]}]}}})";
        const Json answer = Json::parse(*answer_unix(request, {"ops"}, frontend));
        EXPECT_EQ(answer["result"], 0) << answer;
        return answer.value("text", "").find("config-set would refuse it") == std::string::npos;
    };
    for (const char* good : {"/srv/dhcp.log", "/var/log/kea/a.log", "a.log", "stdout"}) {
        EXPECT_TRUE(taken(good)) << good;
    }
    for (const char* bad : {"/srv/other.log", "/var/log/kea/../cron", "../cron", "/etc/kea/a"}) {
        EXPECT_FALSE(taken(bad)) << bad;
    }
}

TEST(CommandTable, LogsNoPasswords) {
    SmallFrontend frontend;
    for (const std::string keyword : {"password", "pasword", "Passwd", "client-secret"}) {
        const std::string request =
            R"({"command": "config-set", "arguments": {"Dhcp4": {"lease-database":
                {"type": "memfile", "hostname": "db", ")" +
            keyword + R"(": "geheim"}}}})";
        (void)answer_unix(request, {"ops"}, frontend);
        const std::string& logged = frontend.logged.back();
        EXPECT_EQ(logged.find("geheim"), std::string::npos) << logged;
        EXPECT_NE(logged.find("memfile"), std::string::npos) << logged;
        EXPECT_NE(logged.find(R"("hostname":"db")"), std::string::npos) << logged;
    }
}

TEST(Requests, TellWhatOnlyARestartCanChange) {
    SmallFrontend frontend;
    frontend.only_after = "restart this frontend";
    const std::string request = R"({"command": "config-test", "arguments": {"Dhcp4": {}}})";
    const Json answer = Json::parse(*answer_unix(request, {"ops"}, frontend));
    EXPECT_EQ(answer["result"], 0);
    const auto text = answer["text"].get<std::string>();
    EXPECT_TRUE(text.ends_with("config-set would refuse it: restart this frontend")) << text;
}

TEST(Requests, NamesTheServiceThatDhcpDisableStops) {
    SmallFrontend frontend;
    frontend.file = "Dhcp6: {}\n";
    ASSERT_TRUE(frontend.reload());
    const Json answer = Json::parse(*answer_unix(R"({"command": "dhcp-disable"})", {}, frontend));
    EXPECT_EQ(answer["text"], "DHCPv6 service disabled");
}

TEST(Requests, TakesOnlyTheCommandsThatAnEndpointAllows) {
    SmallFrontend frontend;
    const Caller allowed{"ops", Role::Admin, /*is_restricted=*/true};
    EXPECT_EQ(answer_http(R"({"command": "version-get"})", allowed, frontend)->status, 200U);
    const HttpAnswer refused = *answer_http(R"({"command": "build-report"})", allowed, frontend);
    EXPECT_EQ(refused, (HttpAnswer{403, R"({"result":403,"text":"Forbidden"})"}));
}

}  // namespace
}  // namespace leasehold::test
