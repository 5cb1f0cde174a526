// RFC 9686: a client registers an address that it made itself, so that people can find out whose
// it is. A registration is only a record: it never keeps a client from a lease (may_claim).

#include <algorithm>

#include "codec/option_defs6.h"
#include "codec/own_address.h"
#include "domain/clients/hosts.h"
#include "domain/clients/network.h"
#include "domain/clients/radius_clients.h"
#include "domain/lease_context.h"
#include "domain/overlap.h"
#include "domain/v6/engine6_rules.h"
#include "domain/v6/reply6.h"

namespace leasehold {
namespace {

/// Clients tell again of an address that has no end every 4 hours (RFC 9686 §4.6), and of others
/// while their router announces the prefix, for 30 days at most as RFC 4861 has it.
constexpr std::uint32_t kEndlessMax = 86400, kLifetimeMax = 30 * 86400;

/// A pool with more addresses than this cannot run out, and may well cover the addresses that hosts
/// make by SLAAC.
constexpr std::uint64_t kLargePool = std::uint64_t{1} << 32;

bool is_in_small_pool(const Request6& request, const Ip& address) {
    const Config& config = *request.config;
    return std::ranges::any_of(ids_of_network(*request.subnet, config), [&](std::uint32_t id) {
        const Pool* pool = config.subnet(id)->pool_of(address, LeaseKind::Na);
        return pool != nullptr && pool->size() <= kLargePool;
    });
}

bool is_in_own_prefix(const Request6& request, const Ip& address, const Facts& facts) {
    return std::ranges::any_of(facts.at_candidates, [&](const Lease& row) {
        return row.kind == LeaseKind::Pd && is_live(row, facts) &&
               row.client_id == request.client.value && space_of(row).contains(address);
    });
}

/// RFC 9686 §4.2.1: why the client may not register the address, or nothing.
std::optional<std::string> why_not(const Request6& request, const IaAddress& told, const Lease* row,
                                   const Facts& facts) {
    const Ip& address = told.address;
    if (!is_on_link(request, address) && !is_in_own_prefix(request, address, facts)) {
        return "the address is neither of this link nor in a prefix of the client";
    }
    const bool is_reserved = subnet_at(request, address).reserved.contains(address) ||
                             is_kept_for_other(request, address, facts);
    if (is_reserved) return "the address is reserved";
    if (told.valid != 0 && is_in_small_pool(request, address)) return "the address is in a pool";
    const Bytes nobody;
    if (row == nullptr || may_claim(*row, nobody, facts.now, kSkewMargin)) return std::nullopt;
    return row->state == LeaseState::Declined ? "the address was declined"
                                              : "the address is leased";
}

/// As the client has it, and not as the configuration would.
Lease lease_of(const Request6& request, const IaAddress& told) {
    Lease lease;
    lease.kind = LeaseKind::Na;
    lease.address = told.address;
    lease.prefix_length = told.length;
    lease.subnet_id = subnet_at(request, told.address).id;
    lease.state = LeaseState::Registered;
    lease.owner = owner_of(request, 0);
    lease.client_id = request.client.value;
    lease.hwaddr = hwaddr_of(request);
    lease.valid_lifetime =
        told.valid == kInfiniteLifetime ? kEndlessMax : std::min(told.valid, kLifetimeMax);
    lease.preferred_lifetime = std::min(told.preferred, lease.valid_lifetime);
    tell_of_client(request, lease);
    return lease;
}

}  // namespace

std::vector<Ia> registered_in(const OptionMap& options) {
    const auto all = options.all(option6::kIaAddress);
    if (all.size() != 1) return {};
    auto address = read_ia_address(*all.front());
    if (!address) return {};
    return {{Ia::Kind::Na, 0, 0, 0, {std::move(*address)}, {}}};
}

std::optional<std::string> broken_registration(const Request6& request) {
    const OptionMap& options = request.packet.options;
    for (const std::uint16_t code :
         {option6::kIaNa, option6::kIaTa, option6::kIaPd, option6::kOptionRequest}) {
        if (options.contains(code)) return "ADDR_REG_INFORM with option " + std::to_string(code);
    }
    if (request.ias.empty()) return "ADDR_REG_INFORM without one address (option 5)";
    const Ip& told = request.ias.front().addresses.front().address;
    const Ip& source = address_of_client(request.packet, request.arrival);
    if (told == source) return std::nullopt;
    return "ADDR_REG_INFORM for " + told.text() + " from " + source.text();
}

ClientId holder_of(const Request6& request, std::size_t index) {
    if (request.packet.type != MessageType6::AddrRegInform) return request.client;
    return own_address(request.ias[index].addresses.front().address, request.client.value);
}

std::vector<Ip> registration_candidates(const Request6& request) {
    const Ip& address = request.ias.front().addresses.front().address;
    std::vector<Ip> candidates{address};
    if (is_on_link(request, address)) return candidates;
    for (const Prefix& around : prefixes_around({address, 128}))
        candidates.push_back(around.address);
    return candidates;
}

Decision6 decide_registration(const Request6& request, Grant& grant) {
    const IaAddress& told = request.ias.front().addresses.front();
    const Lease* row = grant.facts.at(told.address);
    if (auto why = why_not(request, told, row, grant.facts)) {
        grant.event = {EventKind::Malformed, told.address, told.address.text() + ": " + *why};
        return {};
    }
    // Without a lifetime the client says that it uses the address no longer.
    const bool ends = told.valid == 0;
    if (!ends && request.leases_left == 0U) {
        grant.event = {EventKind::LeaseLimit, told.address,
                       told.address.text() + " is not registered"};
        return {};
    }
    Lease lease = lease_of(request, told);
    Decision6 decision{registration_reply(request, lease), {}, {}};
    grant.event = {EventKind::Registered, told.address, {}, told.valid};
    const bool is_registered = row != nullptr && row->state == LeaseState::Registered;
    if (ends) {
        grant.event.detail = "no longer";
        if (is_registered) {
            decision.writes.changes.push_back({row->address, row->write_id, LeaseState::Released,
                                               /*keep_owner=*/false, 0});
        }
        return decision;
    }
    const bool is_own = row != nullptr && name_one_client(row->owner, owner_of(request, 0));
    if (is_registered && !is_own) {
        grant.event.detail = "it was registered by duid=" + to_hex(row->client_id, ':');
    }
    decision.writes.claims.push_back({.lease = std::move(lease)});
    keep_user_context(decision.writes.claims.back().lease, is_own ? row : nullptr, grant.facts,
                      request.subnet->stores_relay_data);
    store_session(*request.config, request.verdict.get(), grant.facts,
                  decision.writes.claims.back().lease);
    return decision;
}

}  // namespace leasehold
