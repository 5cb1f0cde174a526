// The answers while no database can be reached (known_leases.h). They promise nothing that was not
// committed before.

#include <algorithm>

#include "domain/clients/classify.h"
#include "domain/overlap.h"
#include "domain/v6/engine6_rules.h"
#include "domain/v6/reply6.h"

namespace leasehold {
namespace {

/// The rest of a lease that request.ias[index] names, if it is known to be the client's and the
/// configuration would renew it.
std::optional<Lease> rest_of_lease(const Request6& request, std::size_t index,
                                   const KnownLeases& known, MonotonicTime now) {
    const Ia& asked = request.ias[index];
    Lease row;
    row.kind = kind_of(asked);
    row.owner = owner_of(request, index);
    row.expires_at = DatabaseTime::never();
    for (const IaAddress& named : asked.addresses) {
        row.address = named.address;
        row.prefix_length = named.length;
        const std::uint32_t left = known.seconds_left(space_of(row), row.owner, now);
        if (left == 0) continue;
        Grant grant;
        grant.facts.mine = {row};
        auto lease = choose_lease(request, index, grant, {});
        if (!lease || space_of(*lease) != space_of(row)) continue;
        lease->valid_lifetime = std::min(lease->valid_lifetime, left);
        lease->preferred_lifetime = std::min(lease->preferred_lifetime, lease->valid_lifetime);
        return lease;
    }
    return std::nullopt;
}

}  // namespace

std::optional<Reply6> renew_in_outage(const Request6& request, const KnownLeases& known,
                                      MonotonicTime now, std::vector<Event>& events) {
    const MessageType6 type = request.packet.type;
    if (type != MessageType6::Renew && type != MessageType6::Rebind) return std::nullopt;
    if (!needs_facts(request) || is_in(request.classes, "REJECT")) return std::nullopt;
    std::vector<Lease> leases;
    std::vector<Ia> answers;
    for (std::size_t i = 0; i < request.ias.size(); ++i) {
        auto lease = rest_of_lease(request, i, known, now);
        // RFC 9915 §18.2.10.1: a client keeps the leases that a REPLY leaves out, and asks again.
        if (!lease) continue;
        const Ia& asked = request.ias[i];
        Ia answer{asked.kind, asked.iaid, 0, 0, {}, {}};
        answer.addresses.push_back({lease->address, lease->prefix_length, lease->preferred_lifetime,
                                    lease->valid_lifetime, options_of(request, *lease)});
        answers.push_back(std::move(answer));
        events.push_back({EventKind::RenewedInOutage, lease->address, {}, lease->valid_lifetime});
        if (asked.kind == Ia::Kind::Pd) events.back().prefix_length = lease->prefix_length;
        leases.push_back(std::move(*lease));
    }
    if (leases.empty()) return std::nullopt;
    return lease_reply(request, leases, std::move(answers));
}

}  // namespace leasehold
