#include "config/packet_hook.h"

#include <gtest/gtest.h>

#include "config/load.h"
#include "domain/config.h"

namespace leasehold {
namespace {

LoadedConfig with_packet_hook(const std::string& hook) {
    return parse_config(R"({"Dhcp4": {"lease-database": {"type": "memfile", "persist": false},
        "subnet4": [{"id": 1, "subnet": "192.0.2.0/24"}], "packet-hook": {)" +
                            hook + "}}}",
                        "file");
}

testing::AssertionResult has_part(const std::string& text, std::string_view part) {
    if (text.find(part) != std::string::npos) return testing::AssertionSuccess();
    return testing::AssertionFailure() << "'" << part << "' is not in '" << text << "'";
}

TEST(ConfigPacketHook, ReadsEveryKeyword) {
    const LoadedConfig loaded = with_packet_hook(
        R"("program": "/bin/hook", "arguments": ["a b", "c"], "on-failure": "continue",
           "client-classes": ["UNKNOWN"], "timeout": 250, "stale-time": 0, "cache-size": 2)");
    ASSERT_TRUE(loaded.errors.empty()) << loaded.errors.front().text();
    const HookSettings expected{
        .command = {"/bin/hook", "a b", "c"},
        .classes = {"UNKNOWN"},
        .timeout = milliseconds(250),
        .failures = {.drops = false, .stale_time = {}, .cache_size = 2 * FailureRules::kMebibyte}};
    EXPECT_EQ(*loaded.configs.v4->hook, expected);
}

TEST(ConfigPacketHook, RefusesIncompleteOrContradictorySettings) {
    const std::string drop = R"("on-failure": "drop", )";
    const std::pair<std::string, std::string> rows[] = {
        {R"("program": "/hook")", "packet-hook: 'on-failure' is missing"},
        {R"("on-failure": "drop")", "packet-hook: expected either 'program'"},
        {drop + R"("program": "/hook", "socket": "/s")", "expected either 'program'"},
        {drop + R"("program": "hook")", "packet-hook/program: expected a full path"},
        {drop + R"("socket": "")", "packet-hook/socket: expected a full path"},
        {drop + R"("socket": "/s", "arguments": ["a"])", "arguments: only a 'program' takes"},
        {drop + R"("socket": "/)" + std::string(107, 's') + '"', "at most 107 bytes, got 108"},
        {drop + R"("socket": "/s", "timeout": 0)", "packet-hook/timeout: expected"},
    };
    for (const auto& [hook, says] : rows) {
        const LoadedConfig loaded = with_packet_hook(hook);
        ASSERT_EQ(loaded.errors.size(), 1U) << hook;
        EXPECT_TRUE(has_part(loaded.errors.front().text(), says));
    }
}

TEST(ConfigPacketHook, NotesAClassForWhichTheHookWouldNeverBeAsked) {
    std::string notes;
    const auto loaded =
        with_packet_hook(R"("socket": "/s", "on-failure": "drop", "client-classes": ["gests"])");
    for (const ConfigProblem& note : loaded.notes) notes += note.text() + "\n";
    EXPECT_TRUE(has_part(notes, "the class 'gests' is not defined: nobody is in it\n"));
}

}  // namespace
}  // namespace leasehold
