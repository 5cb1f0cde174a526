#pragma once
// What a run is made of and which trouble it promises: one row per scenario. A run in which a
// promised trouble never happened has tested nothing and fails.

#include <cstdint>
#include <optional>
#include <span>
#include <string_view>
#include <vector>

#include "base/time.h"
#include "domain/high_availability.h"

namespace leasehold::sim {

/// What only the scenarios in hardships/ have. In these runs no packet is lost, so promise P8 is
/// checked every second. There may be more clients than the pools have room for, frontends keep
/// their free maps up to date, and delegated-len always changes, beginning at its shortest.
struct Hardships {
    unsigned routers = 0;  ///< further clients of DHCPv6, who want only a prefix
    /// The length of all pools of prefixes together. The default leaves room for every client: a
    /// third of it may be leased, and each lease in the way of one that is larger.
    std::uint8_t prefix_pool = 55;
    std::uint8_t delegated_max = 61;
    unsigned length_lasts_max = 60;  ///< seconds until delegated-len changes again
    std::uint32_t lifetime = 40, renew_after = 12, rebind_after = 26;  ///< seconds
    bool restores = false;       ///< every minute or so, from a backup of up to 40 s before
    unsigned commit_stalls = 0;  ///< of 1,000 commits, for up to 25 s
    bool greedy_clients = false;
    bool hosts_in_pools = false;  ///< hardships/hosts_in_pools.h
};

struct Scenario {
    std::string_view name;
    std::string_view story;
    unsigned frontends = 3;
    unsigned frontends_max = 0;  ///< each run draws its own number, from `frontends` up to this
    unsigned clients = 12;       ///< of DHCPv4
    unsigned clients6 = 6;       ///< of DHCPv6, who want addresses, prefixes, or both
    unsigned addresses = 16;     ///< of IPv4; of IPv6 half as many
    /// So many clients have a reserved address, every other one of the pool; 0: in some seeds a few
    /// have (sim_config.h). Of DHCPv6 half as many.
    unsigned reservations = 0;
    // Chances, each in 1,000.
    unsigned packet_lost = 0;
    unsigned packet_doubled = 0;
    unsigned answer_lost = 0;       ///< of a store call: the connection dies after COMMIT
    unsigned request_lost = 0;      ///< of a store call: it dies before
    unsigned frontend_dies = 0;     ///< every second, each
    unsigned dies_after_offer = 0;  ///< after each OFFER: the client will name a dead server
    unsigned database_down = 0;     ///< every second, for up to 10 s
    unsigned database_slow = 0;     ///< every second, for up to 10 s: calls take up to 3 s
    unsigned client_releases = 0;   ///< every second, each bound client
    unsigned client_declines = 0;   ///< of an ACK: the client finds the address in use
    unsigned client_reboots = 0;    ///< every second, each client
    unsigned crowds = 0;  ///< every second: all clients leave, as many new ones come at once
    unsigned frontend_leaves = 0;   ///< every second, each: as at SIGTERM; it comes back
    unsigned frontend_freezes = 0;  ///< every second, each, for up to freeze_max seconds
    unsigned freeze_max = 15;
    unsigned gossip_cuts = 0;    ///< every second: some cannot gossip with the others, up to 30 s
    unsigned one_way_links = 0;  ///< every second: gossip from one to another is lost, up to 30 s
    /// Every second, each, for up to a minute: it lives and gossips, and answers nobody.
    unsigned frontend_mutes = 0;
    unsigned database_cuts = 0;  ///< every second, each: it alone loses the database, up to 30 s
    /// Every second, each: its clock goes on a day later (a machine that was moved). Backwards no
    /// monotonic clock goes, and leases ask the database's (P5).
    unsigned clock_jumps = 0;
    /// Of packets and of gossip: each run draws its own loss up to this, in place of packet_lost.
    unsigned drawn_loss_max = 0;
    /// In every seed; otherwise in three of four, and in the rest each frontend is alone.
    bool always_gossips = false;
    /// Nothing fails, so once all have found each other each broadcast has exactly one answer.
    bool one_answer_each = false;
    Duration max_ack_delay = seconds(10);
    /// Whatever happens, no client waits longer for its lease.
    std::optional<Duration> served_within = std::nullopt;
    /// The database's clock begins up to so many seconds ahead, and is corrected in the first half.
    unsigned database_ahead_max = 0;
    /// `high-availability`: the first two are the primary and its partner, the third is a backup;
    /// no list names the others.
    std::optional<HaMode> mode = std::nullopt;
    unsigned max_unacked_clients = 0;
    bool renewals_in_outage = false;  ///< serve-during-outage: renewals
    bool updates_dns = false;         ///< clients have names, and every frontend runs keepers
    unsigned client_renames = 0;      ///< of 1,000, every second, each client
    bool changes_revisions = false;   ///< frontends follow and write a configuration database
    bool fails_over = false;          ///< to standbys that lack the last commits
    /// The relay knows only a shared address of each family. Half of the cuts of gossip also cut
    /// the frontends' link, and all last four times as long.
    bool shares_addresses = false;
    std::optional<Hardships> hardships = std::nullopt;
    /// Names of counts that no run over many seeds may end without.
    std::vector<std::string_view> promises;
    /// Of 1,000 broadcasts in seeds with gossip, so many may be answered by several.
    unsigned answered_twice_max = 1000;
};

std::span<const Scenario> scenarios();
/// Those of them that have hardships.
std::vector<Scenario> hardship_scenarios();
Scenario revision_scenario();
Scenario failover_scenario();
const Scenario* find_scenario(std::string_view name);
/// With as many frontends as this seed draws: mostly small clusters, which take less time, and each
/// twenty-fifth of the greatest size. With failovers, no frontend fails in odd seeds.
Scenario with_drawn_size(Scenario scenario, std::uint64_t seed);

}  // namespace leasehold::sim
