// Logs the questions to RADIUS and packet-hook, and their verdicts: for traced clients, or for all
// at DEBUG.

#include "codec/radius/radius_dictionary.h"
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

constexpr LineKind kRadiusAsked{LogTopic::Packets, LogSeverity::Debug, "LEASEHOLD_RADIUS_QUESTION"};
constexpr LineKind kRadiusVerdict{LogTopic::Packets, LogSeverity::Debug,
                                  "LEASEHOLD_RADIUS_VERDICT"};

std::string attributes_text(const std::string& encoded) {
    static const RadiusDictionary kDictionary;
    return kDictionary.text_of(decode_attributes(as_bytes(encoded)).value_or(RadiusAttributes()));
}

std::string authorities_of(const Verdict& verdict) {
    if (!verdict.is_of_hook) return "RADIUS";
    return verdict.radius ? "RADIUS with packet-hook" : "packet-hook";
}

std::string verdict_text(const Verdict& verdict) {
    std::string text = authorities_of(verdict) + " says ";
    if (!verdict.failure.empty()) {
        text = authorities_of(verdict) + " failed (" + verdict.failure + "), and " +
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

void PacketObserver::asking(Authority authority, const Request& request,
                            const std::string& question) {
    const LineKind& kind = authority == Authority::Hook ? kHookAsked : kRadiusAsked;
    const std::string begin = line_start(request, kind, kDebugDetail);
    if (begin.empty()) return;
    write(request, kind,
          begin + "the message waits for " + name_of(authority) + ": " +
              (authority == Authority::Hook ? "{" + question + "}" : attributes_text(question)));
}

void PacketObserver::advised(const Request& request) {
    const Verdict& verdict = *request.verdict;
    const LineKind& kind = verdict.is_of_hook ? kHookVerdict : kRadiusVerdict;
    if (const auto begin = line_start(request, kind, kDebugDetail); !begin.empty()) {
        write(request, kind, begin + verdict_text(verdict));
    }
    const std::string misplaced = misplaced_hook_reservation(request);
    if (misplaced.empty()) return;
    if (const auto begin = line_start(request, kHookMisplaced); !begin.empty()) {
        write(request, kHookMisplaced,
              begin + "the reservation from " + authorities_of(verdict) + ": " + misplaced);
    }
}

}  // namespace leasehold
