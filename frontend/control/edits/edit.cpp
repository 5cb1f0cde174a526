#include "control/edits/edit.h"

#include <algorithm>

#include "config/document/section.h"

namespace leasehold {

CommandAnswer Edit::nothing_to_delete(const ObjectKey& key, std::string text) const {
    if (const auto tags = own().check_tags(key); !tags) {
        return {CommandResult::Empty, text + ": " + tags.error().message, nullptr};
    }
    return {may_repeat() ? CommandResult::Done : CommandResult::Empty, std::move(text), nullptr};
}

std::string Edit::for_command() const { return " for the '" + std::string(command) + "' command"; }

std::string Edit::protocol() const { return numbered("IPv", family()); }

Result<void> check_arguments(const Edit& edit) {
    if (edit.arguments.is_object()) return {};
    return fail("no arguments specified" + edit.for_command());
}

Result<Json> only_entry(const Edit& edit, const std::string& key, const std::string& noun) {
    const auto list = edit.arguments.find(key);
    if (list == edit.arguments.end()) {
        return fail("missing '" + key + "' argument" + edit.for_command());
    }
    if (!list->is_array()) {
        return fail("'" + key + "' argument specified" + edit.for_command() + " is not a list");
    }
    if (list->size() != 1) {
        return fail("invalid number of " + noun + (noun.ends_with('s') ? "es" : "s") +
                    " specified" + edit.for_command() + ". Expected one " + noun);
    }
    if (!list->front().is_object()) {
        return fail("invalid " + noun + " specified" + edit.for_command() + ". Expected a map");
    }
    return as_body(list->front());
}

Json as_body(Json given) {
    if (given.is_array()) {
        for (Json& item : given) item = as_body(std::move(item));
    } else if (given.is_object()) {
        auto& entries = given.get_ref<Json::object_t&>();
        std::erase_if(entries, [](const auto& entry) {
            return entry.first == "metadata" || entry.second.is_null();
        });
        for (auto& [key, value] : entries) {
            if (key != "user-context") value = as_body(std::move(value));
        }
    }
    return given;
}

CommandAnswer unless_failed(const Result<void>& step, CommandAnswer answer) {
    if (!step) return failed(step.error().message);
    return answer;
}

}  // namespace leasehold
