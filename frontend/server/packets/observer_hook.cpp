// Logs the questions to packet-hook and its verdicts: for traced clients, or for all at DEBUG.

#include "domain/clients/hook_clients.h"
#include "domain/clients/hosts.h"
#include "domain/hooks/verdict.h"
#include "server/packets/observer_packets.h"

namespace leasehold {
namespace {

constexpr LineKind kHookAsked{LogTopic::Packets, LogSeverity::Debug, "LEASEHOLD_HOOK_QUESTION"};
constexpr LineKind kHookVerdict{LogTopic::Packets, LogSeverity::Debug, "LEASEHOLD_HOOK_VERDICT"};
constexpr LineKind kHookMisplaced{LogTopic::Allocation, LogSeverity::Warn,
                                  "LEASEHOLD_HOOK_RESERVATION"};

std::string verdict_text(const Verdict& verdict) {
    std::string text = "packet-hook says ";
    if (!verdict.failure.empty()) {
        text = "packet-hook failed (" + verdict.failure + "), and " +
               (verdict.is_stale ? "its stale verdict says " : "on-failure says ");
    }
    if (verdict.drop) return text + "drop";
    text += "continue";
    if (!verdict.classes.empty()) text += "; classes";
    for (const std::string& name : verdict.classes) text += " " + name;
    if (!verdict.options.empty()) text += "; options";
    for (const OptionValue& option : verdict.options) text += " " + std::to_string(option.code);
    if (!verdict.host) return text;
    text += "; reservation";
    for (const Ip& address : addresses_of(*verdict.host)) text += " " + address.text();
    return verdict.host->hostname.empty() ? text : text + " " + verdict.host->hostname;
}

}  // namespace

void PacketObserver::asking_hook(const Request& request, const std::string& question) {
    const std::string begin = line_start(request, kHookAsked, kDebugDetail);
    if (begin.empty()) return;
    write(request, kHookAsked, begin + "the message waits for packet-hook: {" + question + "}");
}

void PacketObserver::advised(const Request& request) {
    if (const auto begin = line_start(request, kHookVerdict, kDebugDetail); !begin.empty()) {
        write(request, kHookVerdict, begin + verdict_text(*request.verdict));
    }
    const std::string misplaced = misplaced_hook_reservation(request);
    if (misplaced.empty()) return;
    if (const auto begin = line_start(request, kHookMisplaced); !begin.empty()) {
        write(request, kHookMisplaced, begin + "the reservation from packet-hook: " + misplaced);
    }
}

}  // namespace leasehold
