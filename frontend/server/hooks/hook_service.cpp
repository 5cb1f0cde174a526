#include "server/hooks/hook_service.h"

#include <unistd.h>

#include <utility>

#include "config/document/section.h"
#include "control/controlled_frontend.h"
#include "server/runtime/clock.h"

namespace leasehold {

Result<Switch> HookService::prepare(const Configs& wanted, const Configs& in_use) {
    for (const Family family : wanted.families()) {
        const auto& hook = wanted.of(family)->hook;
        if (hook == nullptr) continue;
        const HookSettings* before = in_use.of(family) ? in_use.of(family)->hook.get() : nullptr;
        const bool is_new = before == nullptr || !before->has_same_program(*hook);
        if (is_new && !hook->command.empty() && access(hook->path().c_str(), X_OK) != 0) {
            return system_error(hook_name(family) + ": expected a program that the user " +
                                std::to_string(geteuid()) + " may execute, got " + hook->path());
        }
        of(family).start_thread();
    }
    return Switch{[this, wanted] {
        for (const Family family : wanted.families()) broker(family).configure(*wanted.of(family));
    }};
}

void HookService::report(FrontendStatus& status) {
    for (const Family family : {Family::V4, Family::V6}) {
        const std::string error = broker(family).trouble(monotonic_now());
        if (error.empty()) continue;
        status.impair(TroublePart::Hook, numbered("packet-hook of Dhcp", family) + " fails", error);
    }
}

bool HookService::stop(Duration) {
    v4_.ask_to_stop();
    v6_.ask_to_stop();
    v4_.join();
    v6_.join();
    return true;
}

}  // namespace leasehold
