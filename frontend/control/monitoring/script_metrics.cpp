#include "control/monitoring/script_metrics.h"

#include <utility>

namespace leasehold {

void add_script_metrics(Exposition& page, std::span<const ScriptStatus> scripts) {
    const auto add = [&](std::uint64_t ScriptCounts::* count, const char* result = nullptr) {
        for (const ScriptStatus& script : scripts) {
            if (!script.is_local) continue;
            Labels labels{{"family", script.family == Family::V4 ? "ipv4" : "ipv6"},
                          {"subscriber", script.name}};
            if (result != nullptr) labels.push_back({"result", result});
            page.add(std::move(labels), static_cast<double>(script.counts.*count));
        }
    };
    page.begin("leasehold_script_calls_total");
    add(&ScriptCounts::succeeded, "succeeded");
    add(&ScriptCounts::failed, "failed");
    add(&ScriptCounts::timed_out, "timed-out");
    page.begin("leasehold_script_dropped_total");
    add(&ScriptCounts::dropped);
    page.begin("leasehold_script_backlog");
    add(&ScriptCounts::waiting);
}

}  // namespace leasehold
