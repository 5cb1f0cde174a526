#include "domain/clients/radius_clients.h"

#include <algorithm>
#include <charconv>

#include "base/hash.h"
#include "domain/clients/classify.h"
#include "domain/clients/network.h"
#include "domain/hooks/radius_settings.h"
#include "domain/hooks/verdict.h"
#include "domain/lease_context.h"
#include "domain/lease_marks.h"
#include "domain/lease_reuse.h"

namespace leasehold {
namespace {

bool has_pool_for(const Subnet& subnet, const std::string& name) {
    const auto lets_class_in = [&](const Pool& pool) {
        return pool.classes.empty() || std::ranges::count(pool.classes, name) > 0;
    };
    return std::ranges::any_of(subnet.pools.empty() ? subnet.pd_pools : subnet.pools,
                               lets_class_in);
}

std::optional<Ip> framed_address_of(const Verdict& verdict) {
    constexpr std::uint8_t kAddressLength = 128;
    if (!verdict.host) return std::nullopt;
    for (const Prefix& prefix : verdict.host->prefixes) {
        if (prefix.length == kAddressLength) return prefix.address;
    }
    return verdict.host->address;
}

/// True if the write of `next` makes the event "renewed" (store/events/change_events.h).
bool continues_lease(const Lease& row, const Lease& next, DatabaseTime now) {
    return row.state == next.state && row.expires_at > now && !is_open_offer(row) &&
           !is_fixed_offer(row) && row.prefix_length == next.prefix_length &&
           name_one_client(row.owner, next.owner);
}

constexpr DatabaseTime kSessionEpoch = DatabaseTime{} + seconds(1'520'420'400);

/// Kea's format: the address, and the seconds and milliseconds since 2018-03-07 11:00 UTC.
std::string session_id_at(const Ip& address, DatabaseTime start) {
    const std::int64_t since_ms = std::max<std::int64_t>((start - kSessionEpoch).us / 1000, 0);
    return address.text() + "@" + std::to_string(since_ms / 1000) + "." +
           std::to_string(1000 + since_ms % 1000).substr(1);
}

/// What the subnet must offer, by the Access-Accept and the reselect-subnet parameters.
struct Demands {
    std::string pool = {};  ///< empty: any
    std::optional<Ip> address = {};
};

Demands demands_of(const Request& request) {
    const RadiusSettings* settings = request.config->radius.get();
    const Verdict* verdict = request.verdict.get();
    if (verdict == nullptr || !verdict->radius || settings == nullptr) return {};
    return {settings->access.reselects_by_pool ? verdict->radius->pool : "",
            settings->access.reselects_by_address ? framed_address_of(*verdict) : std::nullopt};
}

}  // namespace

const Subnet* reselected_subnet(
    const Request& request, const std::function<const Subnet*(const Config::SubnetTest&)>& select) {
    const Demands demands = demands_of(request);
    const Subnet* selected = request.subnet;
    if (demands.address && selected != nullptr && selected->prefix.contains(*demands.address)) {
        return selected;
    }
    const auto has_pool = [&](const Subnet& subnet) { return has_pool_for(subnet, demands.pool); };
    if (!demands.pool.empty() && (selected == nullptr || !has_pool(*selected))) {
        return select(has_pool);
    }
    if (!demands.address) return selected;
    return request.config->first_subnet_holding(
        *demands.address, [&](const Subnet& subnet) { return lets_in(subnet, request.classes); });
}

std::string reselection_text(const Request& request) {
    const Demands demands = demands_of(request);
    const std::string pool =
        demands.pool.empty() ? "" : "a pool for the class '" + demands.pool + "'";
    if (!demands.address) return pool;
    return (pool.empty() ? "" : pool + " and ") + "the address " + demands.address->text();
}

void store_session(const Config& config, const Verdict* verdict, const Facts& facts, Lease& next) {
    if (config.radius == nullptr) return;
    const Lease* row = row_at(next.address, facts);
    std::optional<AccountingSession> session;
    if (next.state == LeaseState::Declined) {
        // The event "declined" is the only one that ends a running lease, so it needs the session.
        if (row != nullptr && is_live(*row, facts)) session = session_in(row->user_context);
        if (!session && !session_in(next.user_context)) return;
    } else if (next.owner.empty()) {
        return;
    } else if (row != nullptr && continues_lease(*row, next, facts.now)) {
        // A lease command may have replaced the whole context.
        if (row->user_context == next.user_context) return;
        session = session_in(row->user_context);
    } else if (config.radius->accounts_in(next.subnet_id)) {
        session = {session_id_at(next.address, facts.now),
                   verdict != nullptr && verdict->radius ? verdict->radius->echo : Bytes()};
    } else if (next.user_context.empty()) {
        return;
    }
    change_user_context(next, with_session(next.user_context, session), facts);
}

AccountingSession session_of(const Lease& lease) {
    if (auto stored = session_in(lease.user_context)) return *stored;
    const bool has_client = lease.owner.size() >= kOwnerKeyHeader;
    const Bytes client = has_client ? owner_key_in_subnet(lease.owner, 0) : Bytes();
    return {lease.address.text() + "@0." + std::to_string(hash64(client, HashSeed::Name))};
}

std::optional<DatabaseTime> start_of(const AccountingSession& session) {
    const std::string& id = session.id;
    const std::size_t at = id.find('@');
    if (at == std::string::npos) return std::nullopt;
    double since_s = 0;
    std::from_chars(id.data() + at + 1, id.data() + id.size(), since_s, std::chars_format::fixed);
    const bool is_time = since_s >= 1 && since_s <= UINT32_MAX;
    if (!is_time) return std::nullopt;
    return kSessionEpoch + milliseconds(static_cast<std::int64_t>(since_s * 1000));
}

}  // namespace leasehold
