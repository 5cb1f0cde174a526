#include <algorithm>

#include "admin/rehearse/comparison.h"
#include "base/text.h"
#include "domain/clients/classify.h"
#include "domain/clients/network.h"

namespace leasehold {
namespace {

std::string why_moved(const Rehearsal& rehearsal, const GivenLease& before,
                      const GivenLease& after) {
    const Request& request = *rehearsal.request;
    const Ip& address = before.prefix.address;
    if (is_reserved_for_sender(request, after)) return "the new one is reserved for the client";
    if (before.prefix.length != after.prefix.length) return "delegated-len differs";
    if (before.kind != LeaseKind::Pd && !is_in_network(request, address)) {
        return "the old one is not in the client's subnet or shared network";
    }
    if (!is_reserved_for_sender(request, before)) {
        const auto [subnet, pool, other_pool] = place_of_given(request, before);
        if (pool == nullptr) return "the old one is in no pool, and not reserved for the client";
        if (!admits(pool->classes, request.classes) || !lets_in(*subnet, request.classes)) {
            return "the old one is in a pool for other classes";
        }
        if (subnet->used.contains(address)) {
            return "the old one is that of a router, relay or server, and not reserved";
        }
    }
    for (const Grant& grant : rehearsal.grants) {
        const std::vector<Lease>& own = grant.facts.mine;
        if (std::ranges::count(own, after.prefix.address, &Lease::address) > 0) {
            return "the client has a lease of the new one";
        }
        if (std::ranges::count(own, address, &Lease::address) > 0) {
            return "the old one is reserved for another client";
        }
    }
    return "the old one is leased to another client, or under another identifier";
}

}  // namespace

const GivenLease* counterpart_of(const GivenLease& lease, const ReplyValues& reply) {
    for (const GivenLease& other : reply.leases) {
        if (other.kind == lease.kind && other.iaid == lease.iaid) return &other;
    }
    return nullptr;
}

std::string general_reason(const Rehearsal& rehearsal, LeaseKind kind) {
    const std::string reason = refusal_reason(rehearsal, kind);
    return join(split(reason, ' '), " ", [](std::string_view word) {
        return Ip::from_text(word) ? std::string_view("another address") : word;
    });
}

std::optional<ReplyDifference> address_difference(const ReplyPair& pair) {
    const ReplyValues& reply = *pair.rehearsal.reply;
    // A BOOTP client that knows its address may or may not hear it again.
    if (pair.rehearsal.grants.front().event.kind == EventKind::Informed) return std::nullopt;
    for (const GivenLease& before : pair.old.reply.leases) {
        const GivenLease* after = counterpart_of(before, reply);
        if (after == nullptr) {
            const std::string why = general_reason(pair.rehearsal, before.kind);
            return {{"would get no " + before.noun() + ": " + why, "was " + before.text()}};
        }
        if (after->prefix == before.prefix) continue;
        const std::string why = why_moved(pair.rehearsal, before, *after);
        return {{"would get another " + before.noun() + ": " + why,
                 before_and_after(before.text(), after->text(), pair.sources.of_lease(*after))}};
    }
    for (const GivenLease& after : reply.leases) {
        if (counterpart_of(after, pair.old.reply) != nullptr) continue;
        return {{"would get an additional " + after.noun(),
                 before_and_after("", after.text(), pair.sources.of_lease(after))}};
    }
    return std::nullopt;
}

}  // namespace leasehold
