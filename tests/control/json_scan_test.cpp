#include "control/json_scan.h"

#include <gtest/gtest.h>

#include "control/envelope.h"

namespace leasehold {
namespace {

using State = JsonScan::State;

State scan(std::string_view text) { return JsonScan().add(text); }

TEST(JsonScan, FindsTheEndOfAMapWhereverItIsCut) {
    const std::string text = R"( # {"
        {"a": "}\"}", /* } **/ "b": [{}, // }
         1]} )";
    const std::size_t end = text.rfind('}') + 1;
    for (std::size_t cut = 0; cut <= text.size(); ++cut) {
        JsonScan scan;
        EXPECT_EQ(scan.add(text.substr(0, cut)), cut < end ? State::Open : State::Complete) << cut;
        EXPECT_EQ(scan.add(text.substr(cut)), State::Complete) << cut;
    }
}

TEST(JsonScan, CountsValuesAndFindsTheCommand) {
    JsonScan scan;
    scan.add(R"({"arguments": {"command": "a", "b": [ ], "c": [1, /* , */ "2,3", {}]},
                 "command" : "config-set", "remote-address": "command"})");
    EXPECT_EQ(scan.values(), 9U);
    EXPECT_EQ(scan.command(), "config-set");
}

TEST(JsonScan, SkipsBlanksOnlyBetweenTokens) {
    const std::string text = R"(  {  "a\\"  :  [  ],  /* *  / */  "command"  :  "  a  b  "  }  )";
    for (std::size_t cut = 0; cut <= text.size(); ++cut) {
        JsonScan scan;
        scan.add(text.substr(0, cut));
        EXPECT_EQ(scan.add(text.substr(cut)), State::Complete) << cut;
        EXPECT_EQ(scan.values(), 2U) << cut;
        EXPECT_EQ(scan.command(), "  a  b  ") << cut;
    }
    EXPECT_EQ(scan("    "), State::Open);
    EXPECT_EQ(scan("{/ * */}"), State::Wrong);
}

TEST(JsonScan, RefusesWhatCannotBecomeAMap) {
    for (const std::string_view text :
         {"version-get", "\"a\"", "}", "GET / HTTP/1.1", "/x", "{/x"}) {
        EXPECT_EQ(scan(text), State::Wrong) << text;
    }
}

// Whoever opens brackets without end must not use up our stack.
TEST(JsonScan, BoundsItsDepth) {
    EXPECT_EQ(scan(std::string(64, '[')), State::Open);
    EXPECT_EQ(scan(std::string(65, '[')), State::Wrong);
    EXPECT_FALSE(parse_json(std::string(1'000'000, '[') + std::string(1'000'000, ']')));
}

TEST(Envelope, ReplacesWhatIsNoUtf8) {
    EXPECT_EQ(to_text(to_json({CommandResult::Error, "\xff", nullptr})),
              "{\"result\":1,\"text\":\"\xef\xbf\xbd\"}");
}

}  // namespace
}  // namespace leasehold
