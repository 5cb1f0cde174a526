// Kea's commands that change a client class: class-add, class-update and class-del.
#include "base/text.h"
#include "control/arguments.h"
#include "control/edits/runner.h"

namespace leasehold {
namespace {

Result<Json> sent_class(const Edit& edit) {
    auto sent =
        check_arguments(edit).and_then([&] { return only_entry(edit, "client-classes", "class"); });
    if (sent && text_at(*sent, "name").empty()) return fail("a class needs a 'name'");
    return sent;
}

CommandAnswer class_is(const ObjectKey& key, const std::string& state,
                       CommandResult result = CommandResult::Done) {
    return {result, "Class '" + key.name + "' " + state, nullptr};
}

CommandAnswer class_add(const Edit& edit) {
    const auto sent = sent_class(edit);
    if (!sent) return failed(sent.error().message);
    const ObjectKey key{edit.family(), ObjectKind::Class, text_at(*sent, "name")};
    const ObjectPtr old = edit.own().find(key);
    if (old != nullptr && !(edit.may_repeat() && body_of(*old) == *sent)) {
        return failed("Can't add class: Client Class: " + key.name + " has already been defined");
    }
    return unless_failed(edit.own().put(key, *sent), class_is(key, "added"));
}

CommandAnswer class_update(const Edit& edit) {
    auto sent = sent_class(edit);
    if (!sent) return failed(sent.error().message);
    const ObjectKey key{edit.family(), ObjectKind::Class, text_at(*sent, "name")};
    const ObjectPtr old = edit.own().find(key);
    if (old == nullptr) {
        return unless_failed(edit.own().check_tags(key),
                             class_is(key, "is not found", CommandResult::Empty));
    }
    // As in Kea, a template stays one if the update has no test.
    const std::string template_test = text_at(body_of(*old), "template-test");
    if (!template_test.empty() && !sent->contains("test")) {
        sent->emplace("template-test", template_test);
    }
    return unless_failed(edit.own().put(key, *sent), class_is(key, "updated"));
}

/// True if the expression has member('name'). Strings in expressions cannot contain quotes.
bool asks_for_member(std::string_view test, const std::string& name) {
    const std::string quoted = "'" + name + "'";
    for (std::size_t at = test.find(quoted); at != test.npos; at = test.find(quoted, at + 1)) {
        std::string_view before = trimmed(test.substr(0, at));
        if (!before.ends_with('(')) continue;
        before.remove_suffix(1);
        if (trimmed(before).ends_with("member")) return true;
    }
    return false;
}

CommandAnswer class_del(const Edit& edit) {
    if (const auto valid = check_arguments(edit); !valid) {
        return failed(valid.error().message);
    }
    Arguments arguments(edit.arguments);
    const ObjectKey key{edit.family(), ObjectKind::Class, arguments.text("name")};
    if (arguments.wrong()) return *arguments.wrong();
    const OwnObjects own = edit.own();
    if (own.find(key) == nullptr)
        return edit.nothing_to_delete(key, class_is(key, "not found").text);
    // In a list, a later edit may remove the reference. The loader checks the end result.
    for (const ObjectKey& other :
         edit.in_list ? std::vector<ObjectKey>() : own.classes(key.family)) {
        const Json body = body_of(*own.find(other));
        if (asks_for_member(text_at(body, "test") + text_at(body, "template-test"), key.name)) {
            return class_is(key, "is used by class '" + other.name + "'", CommandResult::Error);
        }
    }
    return unless_failed(own.erase(key), class_is(key, "deleted"));
}

constexpr auto kOfClass = takes("base-revision client-classes comment dry-run protect-leases");

constexpr CommandRow kClassEdits[] = {
    edit_row("class-add", "adds the class in the list `client-classes`, after all others",
             class_add, CommandFamily::ByArguments, kOfClass),
    edit_row("class-update", "replaces a class, which keeps its place", class_update,
             CommandFamily::ByArguments, kOfClass),
    edit_row("class-del", "deletes the class `name`, unless another class tests it", class_del,
             CommandFamily::ByArguments,
             takes("base-revision comment dry-run name protect-leases")),
};

}  // namespace

std::span<const CommandRow> class_edit_rows() { return kClassEdits; }

}  // namespace leasehold
