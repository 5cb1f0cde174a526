#include "server/observer/full_pools.h"

#include <algorithm>
#include <vector>

#include "cluster/member.h"
#include "domain/clients/classify.h"
#include "domain/clients/network.h"

namespace leasehold {

void FullPools::note_refusal(const Request& request, LeaseKind kind, MonotonicTime now) {
    if (request.subnet == nullptr || is_in(request.classes, "REJECT")) return;
    const auto has_pool = [](const OpenSubnet& open) { return !open.pools.empty(); };
    if (std::ranges::none_of(open_subnets(request, kind), has_pool)) return;
    const std::lock_guard lock(mutex_);
    latest_[{kind, request.subnet->id}] = {request.subnet->prefix, now};
    has_any_ = true;
}

void FullPools::note_new_lease(const Request& request, LeaseKind kind) {
    if (!has_any_ || request.subnet == nullptr) return;
    const std::lock_guard lock(mutex_);
    latest_.erase({kind, request.subnet->id});
}

std::string FullPools::trouble(MonotonicTime now, bool is_clock_ahead) {
    const std::lock_guard lock(mutex_);
    std::erase_if(latest_, [&](const auto& one) { return now - one.second.at > kRemembered; });
    has_any_ = !latest_.empty();
    if (!has_any_) return "";
    std::vector<std::string> names;
    names.reserve(latest_.size());
    for (const auto& [key, refusal] : latest_) {
        names.push_back(refusal.subnet.text() + (key.first == LeaseKind::Pd ? " (prefixes)" : ""));
    }
    // TroubleWatch recognises a trouble by the words before its first number.
    if (is_clock_ahead) {
        return "clients get no lease, because their pools are full, and the database's clock needs "
               "its confirmation (leasehold-admin clock confirm). Leases from before its jump last "
               "for up to one more lifetime, in " +
               some_names(names);
    }
    return "clients get no lease, because their pools are full. Enlarge those, or shorten the "
           "lifetimes, in " +
           some_names(names);
}

}  // namespace leasehold
