#include "domain/v4/ping_check.h"

#include <algorithm>

#include "domain/ending_changes.h"
#include "domain/lease_marks.h"
#include "domain/v4/engine4_rules.h"
#include "domain/v4/owner.h"
#include "domain/v4/reserved.h"

namespace leasehold {
namespace {

/// The client's own row there, live or remembered, or nullptr.
const Lease* own_row_at(const Ip& address, const Facts& facts) {
    const auto found = std::ranges::find(facts.mine, address, &Lease::address);
    return found == facts.mine.end() ? nullptr : &*found;
}

/// When its client spoke of it last (Kea's cltt). Who reclaims an expired row says nothing of that.
DatabaseTime last_heard(const Lease& row) {
    if (row.state == LeaseState::Released) return row.changed_at;
    return row.expires_at - seconds(row.valid_lifetime);
}

}  // namespace

const PingCheck* wanted_ping(const Request4& request, const Ip& address, const Facts& facts) {
    const PingCheck& check = subnet_at(request, address).ping_check;
    if (!check.enabled || request.type != MessageType4::Discover) return nullptr;
    // This host would answer for each loopback address.
    if (address.bytes().front() == 127) return nullptr;
    if (std::ranges::find(request.pings, address, &PingAnswer::address) != request.pings.end()) {
        return nullptr;
    }
    if (reserved_address(request) == address) return nullptr;
    const Lease* own = own_row_at(address, facts);
    if (own == nullptr) {
        const Lease* row = facts.at(address);
        const bool had_it =
            row != nullptr && is_deleted_lease_of(*row, owner_of(request), facts.now);
        return had_it ? nullptr : &check;
    }
    const bool lately = facts.now - last_heard(*own) < seconds(check.recent_s);
    return is_live(*own, facts) || lately ? nullptr : &check;
}

bool is_found_in_use(const Request4& request, const Ip& address, const Facts& facts) {
    const Lease* own = own_row_at(address, facts);
    if (own != nullptr && is_live(*own, facts)) return false;
    return std::ranges::find(request.pings, PingAnswer{address, true}) != request.pings.end();
}

bool overrules_ping(const Request4& request, const Lease& row) {
    if (!is_found_by_ping(row)) return false;
    if (reserved_address(request) == row.address) return true;
    if (request.type == MessageType4::Request) return request.packet.ciaddr == row.address;
    const auto ping = std::ranges::find(request.pings, row.address, &PingAnswer::address);
    return ping != request.pings.end() ? !ping->in_use : request.ping_again == row.address;
}

std::vector<Change> end_of_quarantine(const Request4& request, const Ip& address,
                                      const Facts& facts) {
    const Lease* row = facts.at(address);
    if (row == nullptr || !overrules_ping(request, *row)) return {};
    return {release_now(*row)};
}

Decision4 quarantine(const Request4& request, const Ip& address, const Facts& facts) {
    const std::uint32_t probation = request.config->decline_probation_s;
    Decision4 decision = silence({EventKind::FoundInUse, address, {}, probation});
    decision.writes.decliner = kPingDecliner;
    const Lease* own = own_row_at(address, facts);
    if (const Lease* row = own != nullptr ? own : facts.at(address)) {
        decision.writes.changes.push_back(
            {address, row->write_id, LeaseState::Declined, /*keep_owner=*/false, probation});
        return decision;
    }
    Lease nobodys;
    nobodys.address = address;
    const Subnet& subnet = subnet_at(request, address);
    nobodys.subnet_id = subnet.id;
    if (const Pool* pool = subnet.pool_of(address)) nobodys.pool_id = pool->pool_id;
    nobodys.state = LeaseState::Declined;
    nobodys.valid_lifetime = probation;
    decision.writes.claims.push_back({nobodys});
    return decision;
}

}  // namespace leasehold
