#include "talk_hook.h"

#include <sstream>
#include <utility>

#include "tests/server/log_file.h"

namespace leasehold::talks {
namespace {

const Log& log_of_talks() {
    static const Log kLog = silent_log();
    return kLog;
}

}  // namespace

std::string HookScript::check_questions(const std::string& expected) {
    const std::vector<std::string> asked = std::exchange(questions, {});
    const std::string last = asked.empty() ? "" : asked.back();
    std::istringstream words(expected);
    std::string word;
    words >> word;
    if (word != std::to_string(asked.size())) {
        return "expected " + word + " questions, got " + std::to_string(asked.size()) + " " + last;
    }
    while (words >> word) {
        if (last.find(word) == std::string::npos) return word.append(" is not in ").append(last);
    }
    return "";
}

ScriptedHook::ScriptedHook(Family family, HookScript& script)
    : script_(script), log_(Authority::Hook, hook_name(family), log_of_talks(), counters_) {}

std::vector<Datagram> ScriptedHook::answer() {
    std::string text;
    broker_.write_questions(text, kHookLineSizeMax);
    std::istringstream lines(text);
    for (std::string question; std::getline(lines, question);) {
        script_.questions.push_back(question);
        if (script_.answer == "silence") continue;
        std::string line = question.substr(0, question.find(','));  // {"id":7
        line += script_.answer == "{}" ? "}" : "," + script_.answer.substr(1);
        if (const auto read = read_hook_answer(line, *broker_.schema())) {
            broker_.take_answer(*read, {});
        }
    }
    broker_.expire(MonotonicTime{} + seconds(60));
    return broker_.take_done();
}

}  // namespace leasehold::talks
