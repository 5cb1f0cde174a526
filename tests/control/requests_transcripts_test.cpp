// Plays tests/transcripts: requests as text, and the answers that they must get.
#include <cstdlib>
#include <fstream>

#include "tests/control/transcript_player.h"

namespace leasehold::test {
namespace {

HttpAnswer play(const Json& step, SmallFrontend& frontend, std::unique_ptr<Bed>& bed) {
    prepare_step(step, frontend, bed);
    return send_step(step, frontend);
}

/// Few subnets of the transcripts have a router, so only a step that expects warnings gets them.
void drop_unexpected_mistakes(Json& heard, const Json& expected) {
    if (heard.is_array() && expected.is_array() && heard.size() == expected.size()) {
        for (std::size_t i = 0; i < heard.size(); ++i)
            drop_unexpected_mistakes(heard[i], expected[i]);
    }
    const Json::json_pointer mistakes("/arguments/likely-mistakes");
    if (!heard.is_object() || !heard.contains(mistakes) || expected.contains(mistakes)) return;
    heard["arguments"].erase("likely-mistakes");
    if (heard["arguments"].empty()) heard.erase("arguments");
}

class Transcript : public testing::TestWithParam<std::filesystem::path> {};

TEST_P(Transcript, IsAnsweredAsWritten) {
    std::ifstream file(GetParam());
    const Json steps = Json::parse(file, nullptr, false);
    ASSERT_TRUE(steps.is_array() && !steps.empty()) << GetParam();
    std::unique_ptr<Bed> bed;
    SmallFrontend frontend;
    for (const Json& step : steps) {
        SCOPED_TRACE(step.value("about", ""));
        const HttpAnswer answer = play(step, frontend, bed);
        EXPECT_EQ(answer.status, step.value("status", 200U));
        Json heard = Json::parse(answer.body, nullptr, false);
        for (const Json& key : step.value("varies", Json()))
            heard["arguments"].erase(key.get<std::string>());
        drop_unexpected_mistakes(heard, step.at("answer"));
        EXPECT_EQ(heard, step.at("answer")) << answer.body;
    }
}

/// A script that worked with `released` works with `today`: nothing is missing or different,
/// except texts for people, hashes, and preferred-lft, whose default was not Kea's. A command that
/// was refused may do anything now.
bool keeps_promise(const Json& released, const Json& today) {
    if (released.is_array()) {
        return today.is_array() && std::ranges::equal(released, today, keeps_promise);
    }
    if (!released.is_object() || !today.is_object()) return released == today;
    const Json result = released.value("result", Json(0));
    if (result != 0 && result != 3) return true;
    for (const auto& [key, value] : released.items()) {
        if (!today.contains(key)) return false;
        if (key == "text" || key == "hash" || key == "preferred-lft") continue;
        if (!keeps_promise(value, today[key])) return false;
    }
    return true;
}

/// Takes the commands that the release lacked out of today's answer to list-commands.
Json without_new_commands(Json today, const Json& released) {
    const Json& old = released.at("arguments");
    std::erase_if(today.at("arguments").get_ref<Json::array_t&>(),
                  [&old](const Json& name) { return std::ranges::count(old, name) == 0; });
    return today;
}

/// `./dev soak released` names the unpacked release in LEASEHOLD_RELEASE.
class ReleasedTranscript : public testing::TestWithParam<std::filesystem::path> {};
GTEST_ALLOW_UNINSTANTIATED_PARAMETERIZED_TEST(ReleasedTranscript);

TEST_P(ReleasedTranscript, StillWorks) {
    std::ifstream list("tests/released/corrected.txt");
    const std::string corrected(std::istreambuf_iterator<char>(list), {});
    std::ifstream file(GetParam());
    std::unique_ptr<Bed> bed;
    SmallFrontend frontend;
    for (Json step : Json::parse(file)) {
        // A command that was refused may succeed today, which would change the later answers.
        const Json& released = step["answer"].is_array() ? step["answer"][0] : step["answer"];
        if (released.value("result", 0) == 1) step["unix"] = {{"command", "version-get"}};
        std::string answer = play(step, frontend, bed).body;
        if (released.value("result", 0) == 1) continue;
        // The changelog tells scripts to confirm a change that takes addresses from live leases.
        if (answer.contains("To confirm the change")) {
            step["unix"]["arguments"]["protect-leases"] = false;
            answer = play(step, frontend, bed).body;
        }
        const std::string line = stem_of(GetParam()) + ": " + step.value("about", "") + "\n";
        if (corrected.find("\n" + line) != std::string::npos) continue;
        Json today = Json::parse(answer, nullptr, false);
        if (step["unix"] == Json{{"command", "list-commands"}}) {
            today = without_new_commands(std::move(today), released);
        }
        EXPECT_TRUE(keeps_promise(step.at("answer"), today))
            << line << "was " << step.at("answer") << "\nnow " << answer;
    }
}

std::vector<std::filesystem::path> released_transcripts() {
    const char* release = std::getenv("LEASEHOLD_RELEASE");
    return release == nullptr ? std::vector<std::filesystem::path>()
                              : transcript_files(release / kTranscriptFolder);
}

INSTANTIATE_TEST_SUITE_P(Files, ReleasedTranscript, testing::ValuesIn(released_transcripts()));

INSTANTIATE_TEST_SUITE_P(Files, Transcript, testing::ValuesIn(transcript_files()),
                         [](const auto& about) {
                             std::string name = stem_of(about.param);
                             std::ranges::replace(name, '-', '_');
                             return name;
                         });

}  // namespace
}  // namespace leasehold::test
