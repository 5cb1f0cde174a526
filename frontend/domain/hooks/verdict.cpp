#include "domain/hooks/verdict.h"

#include <algorithm>
#include <utility>

namespace leasehold {

Verdict Verdict::blank(Authority authority) {
    if (authority == Authority::Hook) return {};
    return {.is_of_hook = false, .radius = RadiusAdvice{}};
}

std::string name_of(Authority authority) {
    return authority == Authority::Hook ? "packet-hook" : "RADIUS";
}

std::shared_ptr<const Verdict> dropping_verdict(Authority authority, std::string reason) {
    auto verdict = std::make_shared<Verdict>(Verdict::blank(authority));
    verdict->drop = true;
    verdict->reason = std::move(reason);
    return verdict;
}

std::shared_ptr<const Verdict> joined_verdict(std::shared_ptr<const Verdict> earlier,
                                              std::shared_ptr<const Verdict> later) {
    if (earlier == nullptr) return later;
    if (later == nullptr) return earlier;
    const Verdict& of_radius = earlier->is_of_hook ? *later : *earlier;
    auto both = std::make_shared<Verdict>(earlier->is_of_hook ? *earlier : *later);
    both->radius = of_radius.radius;
    if (of_radius.drop) {
        both->drop = true;
        both->reason = of_radius.reason;
    }
    for (const std::string& name : of_radius.classes) {
        if (std::ranges::count(both->classes, name) == 0) both->classes.push_back(name);
    }
    if (!both->host) {
        both->host = of_radius.host;
    } else if (of_radius.host && !both->host->address && both->host->prefixes.empty()) {
        both->host->address = of_radius.host->address;
        both->host->prefixes = of_radius.host->prefixes;
    }
    // A failure without a stale verdict matters more, because the client may lack classes.
    if (!of_radius.failure.empty() && (both->failure.empty() || both->is_stale)) {
        both->failure = of_radius.failure;
        both->is_stale = of_radius.is_stale;
    }
    return both;
}

}  // namespace leasehold
