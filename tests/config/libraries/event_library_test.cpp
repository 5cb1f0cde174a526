#include "domain/events/legal_log_settings.h"
#include "domain/events/script_settings.h"
#include "domain/events/subscriber_settings.h"
#include "tests/config/parsing.h"

namespace leasehold {
namespace {

struct LibraryRead {
    std::vector<std::shared_ptr<const SubscriberSettings>> subscribers;
    std::string notes;  ///< each without the part of its place that all share

    const SubscriberSettings& first() const { return *subscribers.at(0); }
};

/// On a host that has programs in /bin, and folders in /var/log.
LibraryRead read_library(const std::string& name, const std::string& parameters,
                         const std::string& more = "", const config_test::Words& variables = {}) {
    HostFacts host;
    host.output_place = [](const std::string& path) {
        using Kind = OutputPlace::Kind;
        if (path.starts_with("/bin/")) return OutputPlace{Kind::File};
        return OutputPlace{path.starts_with("/var/log/") ? Kind::Other : Kind::Missing};
    };
    const auto parsed = config_test::parse(
        "Dhcp4:\n  lease-database: {type: postgresql, name: kea, user: kea}\n  hooks-libraries:\n"
        "    - {library: libdhcp_" +
            name + ".so, parameters: {" + parameters + "}}\n" + more,
        {}, variables, host);
    EXPECT_EQ(config_test::texts(parsed.errors), "");
    LibraryRead read{parsed.configs.v4 ? parsed.configs.v4->subscribers : Config().subscribers, ""};
    for (const ConfigProblem& note : parsed.notes) {
        const std::size_t at = note.path.find("parameters");
        if (at != std::string::npos)
            read.notes += note.path.substr(at) + ": " + note.message + "\n";
    }
    return read;
}

TEST(ConfigEventLibraries, RunsAScriptLocallyByDefault) {
    const auto read = read_library("run_script", "name: /bin/x, sync: false");
    EXPECT_EQ(read.notes, "");
    EXPECT_EQ(read.first().name, "run_script");
    EXPECT_EQ(read.first().mode, DeliveryMode::Local);
    EXPECT_EQ(read.first().backlog_max, 100'000U);
    EXPECT_EQ(read.first().script->path, "/bin/x");
}

TEST(ConfigEventLibraries, ReadsTheLimitsOfEachScript) {
    const auto read = read_library(
        "run_script", "name: x, timeout: 5, max-processes: 2, max-backlog: 7",
        "    - {library: libdhcp_run_script.so,\n"
        "       parameters: {name: /bin/y, delivery: everywhere, max-backlog-age: 60}}\n",
        {{"KEA_HOOK_SCRIPTS_PATH", "/bin"}});
    EXPECT_EQ(read.notes, "");
    EXPECT_EQ(read.first().script->path, "/bin/x");
    EXPECT_EQ(read.first().script->timeout_ms, 5U);
    EXPECT_EQ(read.first().script->processes_max, 2U);
    EXPECT_EQ(read.first().backlog_max, 7U);
    EXPECT_EQ(read.subscribers.at(1)->name, "run_script-2");
    EXPECT_EQ(read.subscribers.at(1)->mode, DeliveryMode::Everywhere);
    EXPECT_EQ(read.subscribers.at(1)->backlog_age_max_s, 60U);
}

TEST(ConfigEventLibraries, OnlyWarnsOfMistakesThatEarlierReleasesAccepted) {
    EXPECT_EQ(read_library("run_script", "").notes,
              "parameters: warning: no script is run: give its full path as 'name'\n");
    EXPECT_EQ(read_library("run_script", "name: /opt/x").notes,
              "parameters/name: warning: there is no file /opt/x: install the program there, or "
              "correct its name\n");
    const auto read = read_library("run_script", "name: /bin/x, max-processes: 0, path: /tmp");
    EXPECT_EQ(read.first().script->processes_max, 8U);
    EXPECT_EQ(read.notes,
              "parameters/max-processes: warning: expected an integer from 1 to 256, got 0: it is "
              "ignored\n"
              "parameters/path: has no effect on run_script with local delivery\n");
    EXPECT_EQ(read_library("legal_log", "path: /missing").notes,
              "parameters/path: warning: there is no folder /missing: the entries wait until you "
              "create it, or correct 'path'\n");
}

TEST(ConfigEventLibraries, KeepsALegalLogForAMonthByDefault) {
    const auto read = read_library("legal_log", "");
    EXPECT_EQ(read.notes, "");
    EXPECT_EQ(read.first().mode, DeliveryMode::Once);
    EXPECT_EQ(read.first().backlog_age_max_s, 30U * 86'400);
    EXPECT_FALSE(read.first().wants_reply);
    EXPECT_EQ(read.first().legal_log->folder, "/var/log/kea");
    EXPECT_EQ(read_library("legal_log", "delivery: local").first().mode, DeliveryMode::Once);
}

TEST(ConfigEventLibraries, ReadsTheFilesOfALegalLog) {
    const auto read = read_library(
        "legal_log",
        "path: /var/log/x/, base-name: law, time-unit: month, count: 3, prerotate: /bin/a, "
        "postrotate: /bin/b, timestamp-format: '%s', mark-continuation-lines: true, "
        "response-parser-format: pkt4.yiaddr");
    EXPECT_EQ(read.notes, "");
    const LegalLogSettings& log = *read.first().legal_log;
    EXPECT_EQ(log.folder + " " + log.base_name + " " + log.prerotate + " " + log.postrotate + " " +
                  log.timestamp_format,
              "/var/log/x law /bin/a /bin/b %s");
    EXPECT_EQ(log.unit, LegalLogSettings::TimeUnit::Month);
    EXPECT_EQ(log.count, 3U);
    EXPECT_TRUE(log.marks_continuation && read.first().wants_reply);
    EXPECT_EQ(read_library("legal_log", "base-name: ../x").first().legal_log->base_name, ".._x");
}

TEST(ConfigEventLibraries, WritesStandardEntriesIfAFormatIsWrong) {
    const auto read = read_library("legal_log", "request-parser-format: x");
    EXPECT_FALSE(read.first().legal_log->request_format);
    EXPECT_TRUE(read.first().legal_log->problem.starts_with("request-parser-format: column 1"));
    EXPECT_TRUE(read.notes.starts_with("parameters/request-parser-format: warning: "));
}

TEST(ConfigEventLibraries, RestartsALegalLogWhenASubnetOptsOut) {
    const auto with = [](const std::string& value) {
        return read_library("legal_log", "",
                            "  shared-networks: [{name: n, subnet4: [{subnet: 192.0.2.0/24},\n"
                            "    {subnet: 10.0.0.0/8, user-context: {legal-logging: " +
                                value + "}}]}]\n");
    };
    EXPECT_EQ(with("false").first().legal_log->unlogged_subnets, std::set<std::uint32_t>{2});
    EXPECT_TRUE(with("true").first().legal_log->unlogged_subnets.empty());
    EXPECT_NE(with("false").first().written, with("true").first().written);
}

TEST(ConfigEventLibraries, ReadsTheOtherTypesOfALegalLog) {
    using Type = LegalLogSettings::Type;
    EXPECT_EQ(read_library("legal_log", "type: syslog, facility: AUTH").first().legal_log->facility,
              4U);
    const auto table = read_library("legal_log", "type: mysql, name: law, user: kea, port: 3307",
                                    "", {{"LEASEHOLD_DB_PASSWORD", "of the leases"}});
    EXPECT_EQ(table.notes, "");
    EXPECT_EQ(table.first().legal_log->type, Type::Database);
    EXPECT_EQ(table.first().legal_log->database.port, 3307);
    EXPECT_EQ(table.first().legal_log->database.password, "");
    for (const char* wrong :
         {"type: cql", "type: mysql", "type: postgresql, name: a, user: b, ssl-mode: ful"}) {
        const auto read = read_library("legal_log", wrong);
        EXPECT_EQ(read.first().legal_log->type, Type::Unusable) << wrong;
        EXPECT_NE(read.first().legal_log->problem, "") << wrong;
    }
}

}  // namespace
}  // namespace leasehold
