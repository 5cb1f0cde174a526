#include "sim_config.h"

#include "hardships/greed.h"
#include "hardships/hosts_in_pools.h"

namespace leasehold::sim {
namespace {

/// What subnets 1 and 2 are, of one family.
struct Plan {
    Prefix subnets[2];
    Ip prefixes[2];  ///< where those to delegate begin
};
const Plan kPlan4{{{Ip::v4(0xc0000200), 24}, {Ip::v4(0xcb007100), 24}}, {}};
const Plan kPlan6{{*Prefix::from_text("2001:db8:1::/64"), *Prefix::from_text("2001:db8:2::/64")},
                  {*Ip::from_text("2001:db8:100::"), *Ip::from_text("2001:db8:200::")}};
/// Where reserved prefixes begin.
const Ip kReservedPrefixes = *Ip::from_text("2001:db8:300::");
constexpr std::uint32_t kPoolAt = 10, kReservedAt = 200;

Pool make_prefix_pool(const Prefix& all, std::uint8_t delegated_length) {
    Pool pool{{all.first(), all.last()}, 0, {}};
    pool.delegated_length = delegated_length;
    return pool;
}

std::vector<Subnet> make_subnets(const Plan& plan, const Layout& layout, unsigned addresses) {
    const unsigned in_second = layout.shared ? addresses / 2 : 0;
    std::vector<Subnet> subnets(layout.shared ? 2 : 1);
    for (std::size_t i = 0; i < subnets.size(); ++i) {
        Subnet& subnet = subnets[i];
        subnet.id = static_cast<std::uint32_t>(i + 1);
        subnet.prefix = plan.subnets[i];
        const Ip first = subnet.prefix.address.plus(kPoolAt);
        const unsigned size = i == 0 ? addresses - in_second : in_second;
        subnet.pools = {{{first, first.plus(size - 1)}, 0, {}}};
        const std::uint32_t lifetime = layout.hardships.lifetime;
        subnet.lifetimes = subnet.preferred = {lifetime, lifetime, lifetime};
        subnet.renewal_times.renew = layout.hardships.renew_after;
        subnet.renewal_times.rebind = layout.hardships.rebind_after;
        subnet.rapid_commit = true;
        if (layout.shared) subnet.network = 0;
        if (layout.hardships.hosts_in_pools && i == 0) put_hosts_in_pool(subnet);
        for (const Reservation& host : layout.reservations) {
            const Ip reserved = reserved_for(host).front().address;
            if (subnet.prefix.contains(reserved)) subnet.reserved.add(reserved);
        }
    }
    return subnets;
}

std::vector<Reservation> reservations_of(Family family, const Layout& layout) {
    std::vector<Reservation> all = layout.reservations;
    std::erase_if(all, [&](const Reservation& host) {
        return host.address.has_value() != (family == Family::V4);
    });
    return all;
}

HaRelationship make_relationship(const Scenario& scenario) {
    HaRelationship relationship;
    relationship.mode = *scenario.mode;
    relationship.max_ack_delay_ms = static_cast<std::uint32_t>(scenario.max_ack_delay.us / 1000);
    relationship.max_unacked_clients = scenario.max_unacked_clients;
    const HaRole second =
        *scenario.mode == HaMode::LoadBalancing ? HaRole::Secondary : HaRole::Standby;
    for (const HaRole role : {HaRole::Primary, second, HaRole::Backup}) {
        HaPeer& peer = relationship.peers.emplace_back();
        peer.name = "f" + std::to_string(relationship.peers.size() - 1);
        peer.role = role;
    }
    return relationship;
}

std::shared_ptr<const Config> make_config(const Scenario& scenario, const Layout& layout,
                                          Family family, std::vector<Subnet> subnets) {
    auto config = std::make_shared<Config>();
    config->family = family;
    config->subnets = std::move(subnets);
    if (config->subnets.size() > 1) config->shared_networks = {{"floor", {1, kSecondSubnet}}};
    config->reservations = Reservations(reservations_of(family, layout));
    const bool outlasts_run = layout.hardships.greedy_clients || layout.hardships.hosts_in_pools;
    config->decline_probation_s = outlasts_run ? 3600 : 30;
    if (layout.hardships.greedy_clients)
        config->client_limits = {kGreedLeasesMax, kGreedDeclinesMax};
    config->hold_reclaimed_s = 60;
    config->renewals_in_outage = family == Family::V4 && scenario.renewals_in_outage;
    if (layout.dns_mode) {
        config->dhcp_ddns.enable_updates = config->ddns.send_updates = true;
        config->ddns.conflict_mode = *layout.dns_mode;
        for (Subnet& subnet : config->subnets) subnet.ddns = config->ddns;
    }
    if (scenario.mode) {
        config->high_availability = {make_relationship(scenario)};
        for (Subnet& subnet : config->subnets) subnet.relationship = 0;
    }
    return config;
}

}  // namespace

Layout::Layout(const Scenario& scenario, std::uint64_t seed)
    : shared(seed % 3 == 2),
      addresses(scenario.addresses),
      hardships(scenario.hardships.value_or(Hardships())) {
    if (scenario.hardships) delegated_length = kDelegatedMin;
    // Four seeds of seven have the default mode, which has the most rules.
    if (scenario.updates_dns) dns_mode = static_cast<ConflictMode>(seed % 7 < 4 ? seed % 7 : 0);
    constexpr unsigned kSome = 4;
    // Who declined a reserved address is rightly given another for a while.
    const bool reserves = seed % 5 == 4 && scenario.client_declines == 0 && !scenario.hardships &&
                          !scenario.changes_revisions;
    const unsigned some = reserves ? kSome : 0;
    const unsigned count = scenario.reservations > 0 ? scenario.reservations : some;
    const auto reserve = [&](const Plan& plan, unsigned i, unsigned client) {
        Reservation host;
        host.identifier = {IdentifierType::HwAddress,
                           {2, 0, 0, 0, 0, static_cast<std::uint8_t>(client)}};
        const bool in_pool = i % 2 == 0;
        host.subnet_id = shared && !in_pool ? kSecondSubnet : 1;
        host.address =
            plan.subnets[host.subnet_id - 1].address.plus((in_pool ? kPoolAt : kReservedAt) + i);
        return host;
    };
    for (unsigned i = 0; i < count; ++i) reservations.push_back(reserve(kPlan4, i, i));
    for (unsigned i = 0; i < count / 2; ++i) {
        Reservation& host = reservations.emplace_back(reserve(kPlan6, i, scenario.clients + i));
        host.prefixes = {{*host.address, 128},
                         {kReservedPrefixes.plus_prefixes(i, kDelegatedMin), kDelegatedMin}};
        host.address.reset();
    }
}

std::vector<Prefix> reserved_for(const Reservation& host) {
    if (host.address) return {{*host.address, 32}};
    return host.prefixes;
}

bool is_of_second_subnet(const Ip& address) {
    return kPlan4.subnets[1].contains(address) || kPlan6.subnets[1].contains(address);
}

Configs make_configs(const Scenario& scenario, const Layout& layout) {
    std::vector<Subnet> subnets6 = make_subnets(kPlan6, layout, layout.addresses / 2);
    for (Subnet& subnet : subnets6) {
        const Prefix all{
            kPlan6.prefixes[subnet.id - 1],
            static_cast<std::uint8_t>(layout.hardships.prefix_pool + (layout.shared ? 1 : 0))};
        subnet.pd_pools = {make_prefix_pool(all, layout.delegated_length)};
    }
    return {
        make_config(scenario, layout, Family::V4, make_subnets(kPlan4, layout, layout.addresses)),
        make_config(scenario, layout, Family::V6, std::move(subnets6))};
}

}  // namespace leasehold::sim
