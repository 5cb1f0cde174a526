#include "events/hooks/answer.h"

#include <gtest/gtest.h>

#include "events/hooks/question.h"

namespace leasehold {
namespace {

testing::AssertionResult has_part(const std::string& text, std::string_view part) {
    if (text.find(part) != std::string::npos) return testing::AssertionSuccess();
    return testing::AssertionFailure() << "'" << part << "' is not in '" << text << "'";
}

TEST(PacketHookGreeting, SettlesTheVersionAndTheOptions) {
    EXPECT_EQ(hook_greeting(Family::V6, "a\"b"),
              "{\"version\":1,\"family\":6,\"frontend\":\"a\\\"b\"}\n");
    EXPECT_EQ(read_hook_greeting(R"({"version": 1, "options": [93, 77, 93]})", Family::V4).value(),
              (std::vector<std::uint16_t>{77, 93}));
    const std::pair<std::string, std::string> wrong[] = {
        {"hello", "expected a JSON map"},
        {R"({"version": 2})", "version: expected 1"},
        {R"({"version": 1, "option": []})", "did you mean 'options'?"},
        {R"({"version": 1, "options": [255]})", "codes from 1 to 254"},
        {R"({"version": 1, "options": 77})", "options: expected a list"},
    };
    for (const auto& [line, says] : wrong) {
        const auto read = read_hook_greeting(line, Family::V4);
        ASSERT_FALSE(read) << line;
        EXPECT_TRUE(has_part(read.error().message, says));
    }
}

TEST(PacketHookAnswer, NamesTheWrongFieldAndItsQuestion) {
    const std::pair<std::string, std::string> rows[] = {
        {R"("dorp": true)", "dorp: unknown field; did you mean 'drop'?"},
        {R"("drop": "yes")", "drop: expected true or false"},
        {R"("cache": 604801)", "cache: expected seconds from 0 to 604800"},
        {R"("classes": "gold")", "classes: expected a list of texts"},
        {R"("classes": [""])", "classes: expected names"},
        {R"("reason": 7)", "reason: expected a text"},
        {R"("reservation": [])", "reservation: expected a map"},
        {R"("reservation": {"ip-address": "::1"})", "reservation/ip-address: expected the IPv4"},
        {R"("reservation": {"prefixes": []})", "reservation/prefixes: unknown keyword"},
        {R"("option-data": [7])", "option-data: expected a list of maps"},
        {R"("option-data": [{"name": "routers", "data": "x"}])", "option-data[0]/data: "},
        {R"("option-data": [{"code": 51, "data": "9"}])", "may not set option 51"},
        {R"("reservation": {"option-data": [{"code": 54, "data": "192.0.2.1"}]})",
         "reservation/option-data: a hook may not set option 54"},
        {R"("drop": true "cache": 1)", "expected ','"},
        {R"("reason": )" + std::string(100, '['), "more than 64 brackets"},
        {R"("reason": ")" + std::string(kHookLineSizeMax, 'x') + '"', "longer than 64 KiB"},
    };
    for (const auto& [fields, says] : rows) {
        const auto answer = read_hook_answer(R"({"id": 7, )" + fields + "}", OptionSchema());
        ASSERT_TRUE(answer) << says;
        EXPECT_EQ(answer->id, 7U);
        EXPECT_EQ(answer->verdict, nullptr) << says;
        EXPECT_TRUE(has_part(answer->failure, says));
    }
}

TEST(PacketHookAnswer, FindsNoQuestionInOtherOutput) {
    for (const char* line : {"", "7", "[]", "{}", R"(asked {"id": 7})", R"({"id": -1})", "{"}) {
        EXPECT_FALSE(read_hook_answer(line, OptionSchema())) << line;
    }
}

TEST(PacketHookAnswer, TakesAWholeReservationOfTheFileAndNotesWhatHasNoEffect) {
    const auto answer = read_hook_answer(
        R"({"id": 1, "classes": ["a"], "cache": 5, "error": null, "reservation": {)"
        R"("hw-address": "02:00:00:00:00:01", "hostname": null, "client-classes": ["b"]},)"
        R"("option-data": [{"space": "mine", "code": 1, "data": "01"}]})",
        OptionSchema());
    ASSERT_TRUE(answer && answer->verdict != nullptr);
    EXPECT_EQ(*answer->verdict, (Verdict{.classes = {"a", "b"}, .host = Reservation{}}));
    EXPECT_EQ(answer->cache, seconds(5));
    EXPECT_TRUE(has_part(answer->note, "option-data[0]/space: is not sent"));
}

}  // namespace
}  // namespace leasehold
