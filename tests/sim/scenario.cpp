#include "scenario.h"

#include <algorithm>

#include "base/random.h"

namespace leasehold::sim {

namespace {

/// What each scenario promises beside its own.
constexpr std::string_view kOfIpv6[] = {"IPv6 acks", "IPv6 renewals", "delegated-len changed",
                                        "prefixes of another length"};

std::vector<Scenario> of_three_frontends() {
    return {
        {.name = "calm",
         .story = "three frontends, nothing fails: one answer to each broadcast",
         .one_answer_each = true,
         .promises = {"acks", "renewals", "broadcasts answered once"}},
        {.name = "death",
         .story = "three frontends, one dies, packets are lost",
         .packet_lost = 100,
         .packet_doubled = 30,
         .frontend_dies = 10,
         .dies_after_offer = 30,
         .promises = {"packets lost", "frontends died", "takeovers", "heirs' ACKs for the dead"}},
        {.name = "contention",
         .story = "crowds of new clients on few addresses, coming and going",
         .clients = 16,
         .clients6 = 8,
         .addresses = 34,
         .packet_lost = 20,
         .client_releases = 20,
         .client_reboots = 10,
         .crowds = 15,
         .promises = {"conflicts", "crowds", "releases", "reboots",
                      "addresses of a second subnet"}},
        {.name = "in-doubt",
         .story = "connections to the database die before and after COMMIT",
         .packet_lost = 20,
         .answer_lost = 80,
         .request_lost = 40,
         .frontend_dies = 5,
         .client_releases = 10,
         .promises = {"in-doubt commits", "repeats applied before", "frontends died"}},
        {.name = "database",
         .story = "the database is slow, goes away, and comes back",
         .packet_lost = 20,
         .answer_lost = 10,
         .database_down = 40,
         .database_slow = 40,
         .client_reboots = 10,
         .promises = {"database down", "database slow", "store errors"}},
        {.name = "everything",
         .story = "all of it at once, with clients that decline",
         .clients = 14,
         .clients6 = 7,
         .addresses = 34,
         .packet_lost = 100,
         .packet_doubled = 50,
         .answer_lost = 30,
         .request_lost = 30,
         .frontend_dies = 10,
         .database_down = 10,
         .database_slow = 20,
         .client_releases = 20,
         .client_declines = 20,
         .client_reboots = 10,
         .crowds = 10,
         .frontend_leaves = 5,
         .frontend_freezes = 5,
         .gossip_cuts = 10,
         .promises = {"conflicts", "in-doubt commits", "declines", "takeovers", "frontends frozen",
                      "gossip cuts", "frontends left"}},
    };
}

std::vector<Scenario> with_reservations() {
    return {
        {.name = "reserved",
         .story = "half of the clients have reserved addresses, the others crowd what is left",
         .clients = 16,
         .clients6 = 8,
         .addresses = 24,
         .reservations = 8,
         .packet_lost = 50,
         .packet_doubled = 30,
         .answer_lost = 10,
         .frontend_dies = 10,
         .client_releases = 20,
         .client_reboots = 10,
         .promises = {"reserved addresses", "addresses of a second subnet", "releases", "reboots",
                      "takeovers"}},
    };
}

std::vector<Scenario> without_a_database() {
    return {
        {.name = "outage",
         .story = "the database goes away over and over; known leases are told again meanwhile",
         .packet_lost = 50,
         .packet_doubled = 30,
         .answer_lost = 10,
         .request_lost = 10,
         .frontend_dies = 3,
         .database_down = 60,
         .client_releases = 20,
         .client_declines = 10,
         .client_reboots = 5,
         .frontend_freezes = 3,
         .renewals_in_outage = true,
         .promises = {"database down", "renewed in outage", "releases"}},
    };
}

std::vector<Scenario> of_five_frontends() {
    return {
        {.name = "shared-address",
         .story = "five frontends behind one address die, freeze, and are cut off for long",
         .frontends = 5,
         .packet_lost = 30,
         .packet_doubled = 20,
         .answer_lost = 10,
         .frontend_dies = 5,
         .dies_after_offer = 10,
         .database_down = 5,
         .client_releases = 20,
         .client_reboots = 10,
         .crowds = 5,
         .frontend_leaves = 4,
         .frontend_freezes = 5,
         .gossip_cuts = 20,
         .one_way_links = 10,
         .database_cuts = 5,
         .always_gossips = true,
         .shares_addresses = true,
         .promises = {"shared addresses taken", "second holders", "probes answered",
                      "messages among two holders", "frontends frozen", "frontends left"}},
        {.name = "cluster",
         .story = "five frontends die, leave and come back, 0 to 20 % loss",
         .frontends = 5,
         .packet_doubled = 20,
         .frontend_dies = 8,
         .dies_after_offer = 10,
         .client_releases = 5,
         .client_reboots = 10,
         .frontend_leaves = 6,
         .drawn_loss_max = 200,
         .always_gossips = true,
         .promises = {"frontends died", "frontends left", "suspicions", "refutations",
                      "deaths told", "leaves told", "rejoins", "indirect probes", "takeovers",
                      "broadcasts answered twice", "heirs' ACKs for the dead"}},
        {.name = "frozen",
         .story = "five frontends stand still and go on where they were",
         .frontends = 5,
         .packet_lost = 20,
         .client_releases = 20,
         .client_reboots = 10,
         .frontend_freezes = 15,
         .always_gossips = true,
         .promises = {"frontends frozen", "suspicions", "refutations", "deaths told", "rejoins",
                      "broadcasts answered twice"}},
        {.name = "split",
         .story = "five frontends, of which some cannot gossip with the others, but all serve",
         .frontends = 5,
         .packet_lost = 20,
         .client_releases = 10,
         .client_reboots = 10,
         .gossip_cuts = 30,
         .always_gossips = true,
         .promises = {"gossip cuts", "gossip cut off", "deaths told", "rejoins",
                      "broadcasts answered twice"}},
    };
}

/// What an election must live with, and leases must not notice.
std::vector<Scenario> of_bad_weather() {
    return {
        {.name = "storm",
         .story = "five frontends, half of all datagrams lost at worst, links that work one way",
         .frontends = 5,
         .packet_doubled = 20,
         .frontend_dies = 3,
         .client_releases = 5,
         .gossip_cuts = 10,
         .one_way_links = 100,
         .drawn_loss_max = 500,
         .always_gossips = true,
         .promises = {"one-way links", "gossip lost one way", "gossip cuts", "frontends died"}},
        {.name = "half-blind",
         .story = "some frontends lose the database, others each other, clocks jump by a day",
         .frontends = 4,
         .packet_lost = 20,
         .client_releases = 10,
         .client_reboots = 10,
         .frontend_freezes = 3,
         .freeze_max = 30,
         .gossip_cuts = 15,
         .database_cuts = 10,
         .clock_jumps = 5,
         .always_gossips = true,
         .promises = {"frontends without database", "gossip cuts", "clock jumps",
                      "frontends frozen"}},
        {.name = "flapping",
         .story = "ten frontends that die and come back all the time",
         .frontends = 10,
         .packet_lost = 20,
         .frontend_dies = 50,
         .client_reboots = 10,
         .always_gossips = true,
         .promises = {"frontends died", "rejoins"}},
        {.name = "any-size",
         .story = "three to fifty frontends die, leave, lose the database and each other",
         .frontends = 3,
         .frontends_max = 50,
         .packet_lost = 20,
         .packet_doubled = 10,
         .frontend_dies = 5,
         .client_releases = 5,
         .client_reboots = 10,
         .frontend_leaves = 3,
         .gossip_cuts = 10,
         .one_way_links = 20,
         .database_cuts = 2,
         .always_gossips = true,
         .promises = {"frontends died", "frontends left", "rejoins", "gossip cuts",
                      "frontends without database"}},
    };
}

/// What nothing seems to be wrong with.
std::vector<Scenario> of_hidden_faults() {
    return {
        {.name = "mute",
         .story = "frontends live and gossip, and answer nobody for up to a minute",
         .frontends = 5,
         .client_reboots = 20,
         .frontend_mutes = 10,
         .always_gossips = true,
         .max_ack_delay = seconds(60),
         .served_within = seconds(30),
         .promises = {"frontends mute"}},
        {.name = "clock-ahead",
         .story = "the database's clock is up to a day ahead, and is corrected",
         .clients = 16,
         .clients6 = 8,
         .addresses = 34,
         .packet_lost = 20,
         .frontend_dies = 3,
         .client_releases = 20,
         .client_reboots = 10,
         .database_ahead_max = 86'400,
         .promises = {"database clock set back", "releases"}},
    };
}

std::vector<Scenario> of_kea_s_modes() {
    return {
        {.name = "hot-standby",
         .story = "a primary, its standby, a backup and one more; a partner is given up after some "
                  "clients have waited",
         .frontends = 4,
         .packet_lost = 50,
         .frontend_dies = 8,
         .client_reboots = 20,
         .gossip_cuts = 10,
         .database_cuts = 5,
         .always_gossips = true,
         .max_ack_delay = seconds(5),
         .mode = HaMode::HotStandby,
         .max_unacked_clients = 2,
         .promises = {"frontends died", "gossip cuts", "takeovers"}},
        {.name = "load-balancing",
         .story = "a primary and a secondary share clients, with one that no list names",
         .frontends = 4,
         .packet_lost = 50,
         .frontend_dies = 8,
         .client_reboots = 20,
         .frontend_leaves = 5,
         .database_cuts = 5,
         .always_gossips = true,
         .max_ack_delay = seconds(5),
         .mode = HaMode::LoadBalancing,
         .max_unacked_clients = 2,
         .promises = {"frontends died", "frontends left", "takeovers"}},
    };
}

Scenario with_dns_updates() {
    return {.name = "dns",
            .story = "keepers update DNS while frontends, the database and DNS servers fail",
            .clients = 8,
            .addresses = 24,
            .packet_lost = 20,
            .answer_lost = 10,
            .request_lost = 10,
            .frontend_dies = 8,
            .database_down = 5,
            .database_slow = 10,
            .client_releases = 30,
            .client_declines = 10,
            .client_reboots = 20,
            .frontend_freezes = 15,
            .freeze_max = 40,
            .database_cuts = 3,
            .updates_dns = true,
            .client_renames = 20,
            .promises = {"renames", "frontends died", "DNS records added", "DNS records removed",
                         "DNS conflicts", "DNS duties lost", "DNS updates after the duty",
                         "DNS servers away", "DNS zones refusing", "DNS recoveries",
                         "DNS store errors"}};
}

std::vector<Scenario> of_all() {
    std::vector<Scenario> all = of_three_frontends();
    for (Scenario& one : with_reservations()) all.push_back(std::move(one));
    for (Scenario& one : without_a_database()) all.push_back(std::move(one));
    for (Scenario& one : of_five_frontends()) all.push_back(std::move(one));
    for (Scenario& one : of_bad_weather()) all.push_back(std::move(one));
    for (Scenario& one : of_hidden_faults()) all.push_back(std::move(one));
    for (Scenario& one : of_kea_s_modes()) all.push_back(std::move(one));
    for (Scenario& one : hardship_scenarios()) all.push_back(std::move(one));
    all.push_back(with_dns_updates());
    all.push_back(revision_scenario());
    all.push_back(failover_scenario());
    for (Scenario& one : all) {
        for (const std::string_view promise : kOfIpv6) one.promises.push_back(promise);
    }
    return all;
}

}  // namespace

std::span<const Scenario> scenarios() {
    static const std::vector<Scenario> kScenarios = of_all();
    return kScenarios;
}

Scenario with_drawn_size(Scenario scenario, std::uint64_t seed) {
    if (scenario.fails_over && seed % 2 == 1) {
        scenario.frontend_dies = scenario.frontend_leaves = scenario.frontend_freezes = 0;
        scenario.database_cuts = 0;
    }
    if (scenario.frontends_max == 0) return scenario;
    const std::uint64_t room = scenario.frontends_max - scenario.frontends;
    Random random(seed);
    const std::uint64_t more =
        seed % 25 == 0 ? room : random.below(1 + random.below(1 + random.below(room)));
    scenario.frontends += static_cast<unsigned>(more);
    return scenario;
}

const Scenario* find_scenario(std::string_view name) {
    const auto found = std::ranges::find(scenarios(), name, &Scenario::name);
    return found == scenarios().end() ? nullptr : &*found;
}

}  // namespace leasehold::sim
