#include "server/observer/observer_log.h"

#include <gtest/gtest.h>

#include <cstdio>
#include <regex>
#include <sstream>

#include "config/log_format.h"
#include "domain/settings/log_settings.h"
#include "server/observer/observer_pattern.h"
#include "tests/server/patience.h"
#include "tests/support/files.h"
#include "tests/support/scratch_folder.h"

namespace leasehold {
namespace {

TEST(Log, TakesKeasPatterns) {
    EXPECT_EQ(pattern_from_kea(""), "%Y-%m-%d %H:%M:%S.%e %* [%n/%P.%t] %v");
    EXPECT_EQ(pattern_from_kea("%-5p [%c.%t] %m (100%%)\n"), "%* [%n.%t] %v (100%%)");
    EXPECT_EQ(pattern_from_kea("%d{%H:%M:%S} %m%n"), "%H:%M:%S %v");
    EXPECT_EQ(pattern_from_kea("%m %"), "%v ");
}

TEST(Log, TopicFollowsItsOwnLoggerBeforeTheProgramsOne) {
    LoggerConfig all, leases;
    all.name = "kea-dhcp4";
    all.severity = LogSeverity::Error;
    leases.name = "kea-dhcp4.leases";
    leases.severity = LogSeverity::Debug;
    leases.debug_level = 45;
    const auto log = Log::open({all, leases}, false);
    ASSERT_TRUE(log);
    EXPECT_FALSE(log->wants(LogTopic::Packets, LogSeverity::Info));
    EXPECT_TRUE(log->wants(LogTopic::Packets, LogSeverity::Error));
    EXPECT_TRUE(log->wants(LogTopic::Leases, LogSeverity::Debug, 45));
    EXPECT_FALSE(log->wants(LogTopic::Leases, LogSeverity::Debug, 46));
}

TEST(Log, SpeaksAsKeasDhcp6WhereThatIsServedAlone) {
    const test::ScratchFolder folder;
    LoggerConfig all;
    all.name = "kea-dhcp6";
    all.outputs = {{folder.path() + "/all", "[%c] %m"}};
    const auto log = Log::open({all}, false, Family::V6);
    ASSERT_TRUE(log);
    log->info(LogTopic::Server, "DHCP4_STARTED", "serves");
    log->info(LogTopic::Cluster, "LEASEHOLD_CLUSTER_LEFT", "has left");
    ASSERT_TRUE(log->settle(kPatience));
    EXPECT_EQ(test::text_of(folder.path() + "/all"),
              "[kea-dhcp6.dhcp6] DHCP6_STARTED serves\n"
              "[kea-dhcp6.ha-hooks] LEASEHOLD_CLUSTER_LEFT has left\n");
}

TEST(Log, WritesAnObjectOfJsonForEachLine) {
    const test::ScratchFolder folder;
    LoggerConfig all;
    all.name = "kea-dhcp4";
    all.outputs = {{folder.path() + "/all", std::string(kJsonPattern)}};
    const auto log = Log::open({all}, false, Family::V4, "host \"1\"");
    ASSERT_TRUE(log);
    log->warn(LogTopic::Leases, LogId::unchecked("DHCP4_X"),
              "a \"quote\", a line\nend, \x1b, \xc3\xa9 and \xff");
    log->info(LogTopic::Server, LogId::unchecked("DHCP4_Y"), "");
    ASSERT_TRUE(log->settle(kPatience));
    std::istringstream lines(test::text_of(folder.path() + "/all"));
    std::string line, date = R"(\{"time":"20\d\d-\d\d-\d\dT\d\d:\d\d:\d\d\.\d{6}Z",)";
    std::getline(lines, line);
    EXPECT_TRUE(std::regex_search(line, std::regex("^" + date))) << line;
    EXPECT_EQ(
        line.substr(line.find(',') + 1),
        R"("severity":"WARN","logger":"kea-dhcp4.leases","id":"DHCP4_X",)"
        R"("text":"a \"quote\", a line\\x0aend, \\x1b, é and \\xff","frontend":"host \"1\""})");
    std::getline(lines, line);
    EXPECT_EQ(line.substr(line.find(',') + 1),
              R"("severity":"INFO","logger":"kea-dhcp4.dhcp4","id":"DHCP4_Y",)"
              R"("text":"","frontend":"host \"1\""})");
    EXPECT_FALSE(std::getline(lines, line));
}

TEST(Log, EscapesAndLimitsEveryMessage) {
    const test::ScratchFolder folder;
    LoggerConfig all;
    all.name = "kea-dhcp4";
    all.outputs = {{folder.path() + "/all", "%m"}};
    const auto log = Log::open({all}, false);
    ASSERT_TRUE(log);
    log->info(LogTopic::Server, LogId::unchecked("A"),
              "x\r\nINFO FORGED \x1b[31m\x7f\xc2\x9b\xc3\xbc\n");
    log->write_anyway(LogTopic::Server, LogSeverity::Debug, LogId::unchecked("B"),
                      "\xe2\x80\xa8 \xe2\x80\xae \xe2\x80\xac \xc0\x8a \xed\xa0\x80 \xe2\x80");
    log->info(LogTopic::Server, LogId::unchecked("C"), std::string(4096, 'c'));
    log->info(LogTopic::Server, LogId::unchecked("D"),
              std::string(4095, 'd') + "\xc3\xbc" + std::string(98, 'd'));
    ASSERT_TRUE(log->settle(kPatience));
    EXPECT_EQ(test::text_of(folder.path() + "/all"),
              "A x\\x0d\\x0aINFO FORGED \\x1b[31m\\x7f\\x9b\xc3\xbc\n"
              "B \\u2028 \\u202e \\u202c \\xc0\\x8a \\xed\\xa0\\x80 \\xe2\\x80\n"
              "C " +
                  std::string(4096, 'c') + "\nD " + std::string(4095, 'd') +
                  "... (cut at 4096 bytes; 100 more)\n");
}

TEST(Log, SaysWhichOutputItCannotOpen) {
    LoggerConfig config;
    config.name = "kea-dhcp4";
    config.outputs = {{"/proc/no/such/place"}};
    const auto log = Log::open({config}, false);
    ASSERT_FALSE(log);
    EXPECT_EQ(
        log.error().message,
        "logger kea-dhcp4: cannot open output /proc/no/such/place: No such file or directory");
}

TEST(Log, LoggerTakesFromTheProgramsOneWhatItDoesNotSay) {
    const test::ScratchFolder folder;
    LoggerConfig all, leases;
    all.name = "kea-dhcp4";
    all.severity = LogSeverity::Debug;
    all.debug_level = 20;
    all.outputs = {{folder.path() + "/all", "%m"}};
    leases.name = "kea-dhcp4.leases";
    const auto log = Log::open({leases, all}, false);
    ASSERT_TRUE(log);
    EXPECT_TRUE(log->wants(LogTopic::Leases, LogSeverity::Debug, 20));
    EXPECT_FALSE(log->wants(LogTopic::Leases, LogSeverity::Debug, 21));
    log->info(LogTopic::Leases, LogId::unchecked("A"), "lease");
    ASSERT_TRUE(log->settle(kPatience));
    EXPECT_EQ(test::text_of(folder.path() + "/all"), "A lease\n");
}

// What logrotate does.
TEST(Log, WritesToANewFileOnceItIsReopened) {
    const test::ScratchFolder folder;
    const std::string path = folder.path() + "/log", rotated = path + ".1";
    LoggerConfig config;
    config.name = "kea-dhcp4";
    config.outputs = {{path, "%m"}};
    auto log = Log::open({config}, false);
    log->info(LogTopic::Server, LogId::unchecked("A"), "before");
    std::rename(path.c_str(), rotated.c_str());
    ASSERT_TRUE(log->reopen({config}));
    log->info(LogTopic::Server, LogId::unchecked("B"), "after");
    ASSERT_TRUE(log->settle(kPatience));
    EXPECT_EQ(test::text_of(rotated), "A before\n");
    EXPECT_EQ(test::text_of(path), "B after\n");
}

TEST(Log, KeepsItsOutputsIfANewOneCannotBeOpened) {
    auto log = Log::open({}, false);
    LoggerConfig config;
    config.name = "kea-dhcp4";
    config.severity = LogSeverity::None;
    config.outputs = {{"/proc/no/such/place"}};
    EXPECT_FALSE(log->reopen({config}));
    EXPECT_TRUE(log->wants(LogTopic::Server, LogSeverity::Error));
}

}  // namespace
}  // namespace leasehold
