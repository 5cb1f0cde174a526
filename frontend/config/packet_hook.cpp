#include "config/packet_hook.h"

#include <utility>

#include "config/document/value.h"
#include "config/readers.h"

namespace leasehold {
namespace {

/// A relative path would depend on the folder in which the frontend was started.
std::string read_hook_path(const Section& hook, std::string_view key) {
    std::string path = hook.text(key).value_or("");
    if (!path.starts_with('/')) {
        hook.error(key, "expected a full path, which begins with '/', got '" + path + "'");
    }
    return path;
}

void read_hook_program(const Section& hook, HookSettings& settings) {
    if (hook.has("program") == hook.has("socket")) {
        return hook.error("",
                          "expected either 'program', which the frontend starts, or 'socket', at "
                          "which a running program listens");
    }
    if (hook.has("program")) {
        settings.command.push_back(read_hook_path(hook, "program"));
        for (Section::Item& item : hook.texts("arguments")) {
            settings.command.push_back(std::move(item.text));
        }
        return;
    }
    settings.socket = read_hook_path(hook, "socket");
    if (settings.socket.size() > kSocketPathMax) {
        hook.error("socket", "expected a path of at most " + std::to_string(kSocketPathMax) +
                                 " bytes, got " + std::to_string(settings.socket.size()));
    }
    if (!hook.texts("arguments").empty()) {
        hook.error("arguments", "only a 'program' takes arguments: remove them");
    }
}

}  // namespace

FailureRules read_failure_rules(const Section& section) {
    FailureRules rules;
    rules.drops = !equal_ignoring_case(section.text("on-failure").value_or(""), "continue");
    if (const auto time = section.integer("stale-time")) rules.stale_time = seconds(*time);
    if (const auto size = section.integer("cache-size")) {
        rules.cache_size = *size * FailureRules::kMebibyte;
    }
    return rules;
}

std::shared_ptr<const HookSettings> read_packet_hook(const Section& dhcp) {
    const auto hook = dhcp.map("packet-hook");
    if (!hook) return nullptr;
    HookSettings settings;
    read_hook_program(*hook, settings);
    if (!hook->has("on-failure")) {
        hook->error("",
                    "'on-failure' is missing: set it to continue to serve clients without the "
                    "hook when it fails, or to drop to leave them unanswered");
    }
    settings.failures = read_failure_rules(*hook);
    settings.classes = read_guard(*hook);
    if (const auto timeout = hook->integer("timeout")) settings.timeout = milliseconds(*timeout);
    return std::make_shared<const HookSettings>(std::move(settings));
}

}  // namespace leasehold
