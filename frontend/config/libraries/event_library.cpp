#include "config/libraries/event_library.h"

#include <algorithm>
#include <memory>
#include <utility>

#include "base/text.h"
#include "config/check.h"
#include "config/readers.h"
#include "config/subscribers/event_subscribers.h"

namespace leasehold {
namespace {

ConfigNode parameters_of(const Section& hook) {
    const auto parameters = hook.map("parameters");
    return parameters ? parameters->node() : ConfigNode{NodeKind::Map, hook.origin()};
}

/// The library's name, with a number from its second entry on. The backlog is stored under this
/// name, so it must survive the correction of a path.
std::string unused_name(std::string_view library, const Config& config) {
    std::string name(library);
    const auto has_it = [&](const auto& subscriber) { return subscriber->name == name; };
    for (unsigned number = 2; std::ranges::any_of(config.subscribers, has_it); ++number) {
        name = std::string(library) + "-" + std::to_string(number);
    }
    return name;
}

}  // namespace

EventLibrary::EventLibrary(const Section& hook, bool json, const LoadContext& context)
    : context_(context),
      node_(parameters_of(hook)),
      parameters_(node_, hook.path("parameters"), hook.problems(), hook.family()) {
    const std::string& path = parameters_.path();
    ConfigNode strict{NodeKind::Map}, lenient{NodeKind::Map};
    for (std::size_t i = 0; i < node_.keys.size(); ++i) {
        ConfigNode& part = find_keyword(Scope::EventLibrary, node_.keys[i]) ? lenient : strict;
        part.keys.push_back(node_.keys[i]);
        part.key_origins.push_back(node_.key_origins[i]);
        part.children.push_back(node_.children[i]);
    }
    check_hook_keywords(strict, Scope::HookParameters, path, false, json, hook.problems(),
                        /*is_beside_secret=*/lenient.has("password"));

    ConfigProblems found(hook.problems().origins());
    check_hook_keywords(lenient, Scope::EventLibrary, path, false, json, found);
    for (const ConfigProblem& error : found.take_errors()) {
        const std::string key = error.path.substr(path.size() + 1);
        warn(key, error.message + ": it is ignored");
        node_.erase(key);
        wrong_.insert(key);
    }
    hook.problems().append(std::move(found));
}

void EventLibrary::warn(std::string_view key, const std::string& message) const {
    const std::string path = key.empty() ? parameters_.path() : parameters_.path(key);
    parameters_.problems().warn(parameters_.origin(key), path, message);
}

void EventLibrary::note_unused(const std::string& kind) const {
    for (const std::string& key : node_.keys) {
        const Keyword* own = find_keyword(Scope::EventLibrary, key);
        // The check of the keywords has noted all others.
        const bool is_silent = own != nullptr ? own->status == KeywordStatus::Built
                                              : find_keyword(Scope::HookParameters, key) != nullptr;
        if (is_silent && !used_.contains(key)) parameters_.note(key, "has no effect on " + kind);
    }
}

std::string EventLibrary::program(std::string_view key) const {
    std::string path = parameters_.text(key).value_or("");
    if (path.empty()) return path;
    if (!path.starts_with('/')) {
        const std::string folder = context_.environment("KEA_HOOK_SCRIPTS_PATH").value_or("");
        path = (folder.empty() ? "/usr/share/kea/scripts" : folder) + "/" + path;
    }
    if (context_.host.output_place(path).kind != OutputPlace::Kind::File) {
        warn(key, "there is no file " + path + ": install the program there, or correct its name");
    }
    return path;
}

void EventLibrary::read_delivery(SubscriberSettings& settings) {
    const std::string mode = lower_case(parameters_.text("delivery").value_or(""));
    if (mode == "once") settings.mode = DeliveryMode::Once;
    if (mode == "everywhere") settings.mode = DeliveryMode::Everywhere;
    if (mode == "local" && settings.mode != DeliveryMode::Local) {
        warn("delivery",
             "expected once or everywhere, because 'local' could lose entries: the "
             "frontend uses once");
    }
    settings.backlog_max = parameters_.integer("max-backlog").value_or(settings.backlog_max);
    uses({"delivery", "max-backlog"});
    if (settings.mode == DeliveryMode::Local) return;
    settings.backlog_age_max_s = read_backlog_age(parameters_).value_or(settings.backlog_age_max_s);
    uses({"max-age", "max-backlog-age"});
}

std::string EventLibrary::written() const {
    // The order of the keywords does not count, because config-get sorts them.
    std::set<std::string> lines;
    for (std::size_t i = 0; i < node_.keys.size(); ++i) {
        lines.insert(node_.keys[i] + ": " + json_text(node_.children[i].text) + "\n");
    }
    std::string text;
    for (const std::string& line : lines) text += line;
    return text;
}

void read_event_libraries(const Section& dhcp, bool json, const LoadContext& context,
                          Config& config) {
    constexpr std::size_t kUsualEntriesMax = 16;
    std::size_t entries = 0;
    for (const Section& hook : dhcp.list("hooks-libraries")) {
        const HookLibrary* known = find_hook_library(hook.text("library").value_or(""));
        if (known == nullptr || (known->name != "run_script" && known->name != "legal_log"))
            continue;
        EventLibrary library(hook, json, context);
        SubscriberSettings settings = known->name == "run_script"
                                          ? read_run_script(library)
                                          : read_legal_log(library, dhcp, config);
        if (++entries == kUsualEntriesMax + 1) {
            library.warn("",
                         "more than 16 entries of run_script and legal_log: each takes a thread, "
                         "and each durable one a row for every event, so merge some of them");
        }
        settings.name = unused_name(known->name, config);
        settings.written = library.written() + settings.written;
        config.subscribers.push_back(
            std::make_shared<const SubscriberSettings>(std::move(settings)));
    }
}

}  // namespace leasehold
