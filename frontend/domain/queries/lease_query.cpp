#include "domain/queries/lease_query.h"

#include <algorithm>
#include <limits>
#include <utility>

#include "domain/clients/network.h"
#include "domain/lease_marks.h"
#include "domain/overlap.h"
#include "domain/queries/lease_query_rules.h"

namespace leasehold {
namespace {

Family family_of(const LeaseQuery& query) { return query.config->family; }

/// Of the rows found for an address: the lease of it, or of the prefix around it.
const Lease* lease_at(const LeaseQuery& query, const FoundLeases& found) {
    const Ip& address = query.search->addresses.front();
    const auto& lengths = query.config->lease_query.prefix_lengths;
    const Lease* best = nullptr;
    for (const Lease& row : found.rows) {
        const bool counts = row.kind != LeaseKind::Pd || !lengths ||
                            std::ranges::find(*lengths, row.prefix_length) != lengths->end();
        if (!counts || !is_held(row, found.now) || !space_of(row).contains(address)) continue;
        if (best == nullptr || row.prefix_length > best->prefix_length) best = &row;
    }
    return best;
}

bool concerns(const LeaseQuery& query, const Lease& row, DatabaseTime now) {
    const LeaseSearch& search = *query.search;
    const auto is_its = [&](const Subnet* subnet) { return subnet->id == row.subnet_id; };
    if (!search.subnets.empty() && std::ranges::none_of(search.subnets, is_its)) return false;
    // RFC 6926 §8.2: either time counts.
    const auto in_window = [&](DatabaseTime time) {
        return query.changed_from <= time && time <= query.changed_to;
    };
    if (!in_window(begun_at(row)) && !in_window(row.changed_at)) return false;
    return search.by == LeaseSearch::By::All || is_held(row, now);
}

}  // namespace

std::unexpected<Event> discard_stranger(const Ip& requester) {
    return discard(EventKind::Dropped,
                   requester.text() + " is not among the 'requesters' of libdhcp_lease_query");
}

bool is_held(const Lease& row, DatabaseTime now) {
    return row.state == LeaseState::Assigned && now < row.expires_at && !is_open_offer(row);
}

std::vector<const Lease*> leases_in(const LeaseQuery& query, const FoundLeases& found) {
    if (query.search->by == LeaseSearch::By::Address) {
        const Lease* lease = lease_at(query, found);
        return lease == nullptr ? std::vector<const Lease*>() : std::vector{lease};
    }
    std::vector<const Lease*> leases;
    for (const Lease& row : found.rows) {
        if (concerns(query, row, found.now)) leases.push_back(&row);
    }
    std::ranges::stable_sort(leases, std::greater(),
                             [](const Lease* lease) { return begun_at(*lease); });
    return leases;
}

bool is_known_free(const LeaseQuery& query, const FoundLeases& found) {
    if (query.search->by != LeaseSearch::By::Address) return false;
    const Ip& address = query.search->addresses.front();
    const auto has_it = [&](const Pool& pool) { return pool.range.contains(address); };
    return !found.rows.empty() ||
           std::ranges::any_of(query.config->subnets, [&](const Subnet& subnet) {
               return subnet.gives(address) || std::ranges::any_of(subnet.pd_pools, has_it);
           });
}

std::uint32_t seconds_since_heard(const Lease& lease, DatabaseTime now) {
    constexpr std::int64_t kMax = std::numeric_limits<std::uint32_t>::max() - 1;
    const std::int64_t passed = (now - begun_at(lease)).us / seconds(1).us;
    return static_cast<std::uint32_t>(std::clamp(passed, std::int64_t{0}, kMax));
}

std::uint32_t seconds_left(std::uint32_t lifetime, const Lease& lease, DatabaseTime now) {
    if (lifetime == kInfiniteLifetime) return lifetime;
    return lifetime - std::min(lifetime, seconds_since_heard(lease, now));
}

bool is_lease_query(Family family, std::uint8_t type) {
    return type == (family == Family::V4 ? static_cast<std::uint8_t>(MessageType4::LeaseQuery)
                                         : static_cast<std::uint8_t>(MessageType6::LeaseQuery));
}

bool may_ask(const LeaseQueryConfig& config, const Ip& requester) {
    return std::ranges::any_of(config.requesters,
                               [&](const Prefix& one) { return one.contains(requester); });
}

std::expected<LeaseQuery, Event> read_lease_query(ByteView wire, const Arrival& arrival, bool bulk,
                                                  std::shared_ptr<const Config> config,
                                                  const ServerIdentifiers& identifiers) {
    LeaseQuery query;
    query.config = std::move(config);
    query.bulk = bulk;
    const bool v4 = family_of(query) == Family::V4;
    const auto take = [&](auto packet) { query.packet = std::move(packet); };
    const Result<void> decoded = v4 ? decode4(wire).transform(take) : decode6(wire).transform(take);
    if (!decoded) return discard(EventKind::Malformed, decoded.error().message);
    const auto read =
        v4 ? read_query4(arrival, identifiers, query) : read_query6(arrival, identifiers, query);
    if (!read) return std::unexpected(read.error());
    return query;
}

std::optional<LeaseSearch> further_search(const LeaseQuery& query, const FoundLeases& found) {
    if (family_of(query) == Family::V4 || query.search->by != LeaseSearch::By::Address) {
        return std::nullopt;
    }
    const Lease* lease = lease_at(query, found);
    const Config& config = *query.config;
    const Subnet* subnet = lease == nullptr ? nullptr : config.subnet(lease->subnet_id);
    if (subnet == nullptr) return std::nullopt;
    LeaseSearch search{LeaseSearch::By::ClientId, lease->client_id, {lease->address}, {}};
    for (const std::uint32_t id : ids_of_network(*subnet, config)) {
        search.subnets.push_back(config.subnet(id));
    }
    return search;
}

std::vector<QueryAnswer> answers_to(const LeaseQuery& query, const FoundLeases& found) {
    return family_of(query) == Family::V4 ? answers4(query, found) : answers6(query, found);
}

QueryAnswer broken_off(const LeaseQuery& query, bool first, std::string_view why) {
    return family_of(query) == Family::V4 ? broken_off4(query, first, why)
                                          : broken_off6(query, first, why);
}

}  // namespace leasehold
