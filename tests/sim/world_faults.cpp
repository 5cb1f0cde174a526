#include <algorithm>
#include <set>
#include <utility>

#include "domain/pools/reserve.h"
#include "hardships/greed.h"
#include "world_state.h"

namespace leasehold::sim {

namespace {

Endpoint gossip_endpoint_of(unsigned number) {
    return {frontend_address(Family::V4, number), kGossipPort};
}

/// Those of prefixes are the largest that any delegated-len gives.
std::vector<IpRange> reserves_in(const Configs& configs) {
    std::vector<IpRange> reserves;
    for (const Family family : configs.families()) {
        for (const Subnet& subnet : configs.of(family)->subnets) {
            std::vector<Pool> pools = subnet.pd_pools;
            for (Pool& pool : pools) pool.delegated_length = kDelegatedMin;
            pools.append_range(subnet.pools);
            for (const Pool& part : parts_of(pools, PoolPart::Reserve)) {
                reserves.push_back(part.range);
            }
        }
    }
    return reserves;
}

}  // namespace

void World::trouble_database() {
    const Duration length = seconds(1 + static_cast<std::int64_t>(random_.below(9)));
    if (!database_.down && happens(scenario_.database_down)) {
        result_.counts.add("database down");
        tell("the database goes down");
        database_.down = true;
        timeline_.after(length, [this] { database_.down = false; });
    }
    if (!database_.slow && happens(scenario_.database_slow)) {
        result_.counts.add("database slow");
        tell("the database becomes slow");
        database_.slow = true;
        timeline_.after(length, [this] { database_.slow = false; });
    }
}

void World::correct_clock() {
    result_.counts.add("database clock set back");
    tell("the database's clock is set back by " + std::to_string(database_.ahead.us / 1'000'000) +
         " s");
    database_.ahead = {};
}

void World::trouble_links() {
    if (!gossips_ || !happens(scenario_.one_way_links)) return;
    const auto endpoint = [this] {
        return gossip_endpoint_of(static_cast<unsigned>(random_.below(nodes_.size())));
    };
    const Endpoint from = endpoint(), to = endpoint();
    if (from == to) return;
    result_.counts.add("one-way links");
    tell("gossip from " + from.text() + " to " + to.text() + " is lost");
    gossip_.silence(from, to);
    timeline_.after(up_to(30), [this, from, to] { gossip_.hear_again(from, to); });
}

void World::trouble_gossip() {
    if (!gossips_ || gossip_.is_cut() || !happens(scenario_.gossip_cuts)) return;
    std::set<Endpoint> island;
    std::set<std::string> names;
    for (unsigned i = 0; i < nodes_.size(); ++i) {
        if (!random_.chance(1, 2)) continue;
        island.insert(gossip_endpoint_of(i));
        names.insert(name_of_node(i));
    }
    if (island.empty()) return;
    result_.counts.add("gossip cuts");
    tell(std::to_string(island.size()) + " of the frontends are cut off from gossip");
    gossip_.cut_off(std::move(island));
    if (link_ && random_.chance(1, 2)) link_->cut_off(std::move(names));
    timeline_.after(up_to(link_ ? 120 : 30), [this] {
        gossip_.cut_off({});
        if (link_) link_->cut_off({});
    });
}

void World::trouble_frontend(unsigned number) {
    const std::string name = name_of_node(number);
    Node* node = nodes_[number].get();
    if (node != nullptr && happens(scenario_.frontend_dies)) {
        kill_node(number);
        node = nullptr;
    }
    if (node == nullptr || node->frozen() || node->leaving()) return;
    if (happens(scenario_.frontend_freezes)) {
        result_.counts.add("frontends frozen");
        tell(name + " stands still");
        gossip_oracle_.excuse(name);
        node->freeze();
        timeline_.after(up_to(scenario_.freeze_max), [this, number, life = lives_[number]] {
            if (life == lives_[number]) thaw_node(number);
        });
    } else if (!node->is_mute() && happens(scenario_.frontend_mutes)) {
        // Two at least go on.
        const auto answers = [](const std::unique_ptr<Node>& one) {
            return one && !one->is_mute();
        };
        if (std::ranges::count_if(nodes_, answers) < 3) return;
        result_.counts.add("frontends mute");
        tell(name + " falls silent");
        node->mute(true);
        timeline_.after(up_to(60), [this, number, life = lives_[number]] {
            if (life == lives_[number]) nodes_[number]->mute(false);
        });
    } else if (happens(scenario_.database_cuts)) {
        result_.counts.add("frontends without database");
        tell(name + " alone loses the database");
        node->cut_database(true);
        timeline_.after(up_to(30), [this, number, life = lives_[number]] {
            if (life == lives_[number]) nodes_[number]->cut_database(false);
        });
    } else if (happens(scenario_.clock_jumps)) {
        result_.counts.add("clock jumps");
        tell("the clock of " + name + " jumps by a day");
        gossip_oracle_.excuse(name);
        node->jump(seconds(86'400));
        gossip_oracle_.thaws(name);
        // By its next beat it has the database's time again.
        timeline_.after(seconds(30), [this, name] { gossip_oracle_.excuse_no_longer(name); });
    } else if (happens(scenario_.frontend_leaves)) {
        result_.counts.add("frontends left");
        tell(name + " leaves");
        node->leave([this, number, life = lives_[number]] {
            // Not from within the frontend itself.
            timeline_.after(Duration{}, [this, number, life] {
                if (life == lives_[number]) end_node(number);
            });
        });
    }
}

void World::thaw_node(unsigned number) {
    if (!nodes_[number] || !nodes_[number]->frozen()) return;
    tell(name_of_node(number) + " goes on");
    gossip_oracle_.excuse_no_longer(name_of_node(number));
    gossip_oracle_.thaws(name_of_node(number));
    nodes_[number]->thaw();
}

void World::trouble_clients() {
    for (const auto& client : clients_) {
        if (happens(scenario_.client_releases)) client->release();
        if (happens(scenario_.client_reboots)) client->reboot();
    }
    if (!happens(scenario_.crowds)) return;
    result_.counts.add("crowds");
    tell("a crowd comes");
    ++visitors_;
    for (Client* client : first_clients(honest_)) {
        client->replace(visitors_, Duration{static_cast<std::int64_t>(random_.below(20'000))});
    }
    leases_.forget_all();
}

/// In the file that all frontends have. Each reads it when it is told to; until then it gives
/// prefixes of the length from before.
void World::change_delegated_length() {
    if (!database_.faults_on) return;
    const unsigned lengths = layout_.hardships.delegated_max - kDelegatedMin + 1U;
    const auto further = static_cast<unsigned>(1 + random_.below(lengths - 1));
    const unsigned place = (layout_.delegated_length - kDelegatedMin + further) % lengths;
    layout_.delegated_length = static_cast<std::uint8_t>(kDelegatedMin + place);
    config6_.publish(make_configs(scenario_, layout_).v6);
    result_.counts.add("delegated-len changed");
    tell("delegated-len is " + std::to_string(layout_.delegated_length) + " from now on");
    // NOLINTNEXTLINE(modernize-loop-convert): the node at this place may be another by then
    for (unsigned i = 0; i < nodes_.size(); ++i) {
        timeline_.after(up_to(30), [this, i] {
            if (nodes_[i]) nodes_[i]->reload();
        });
    }
    oracle_.lengths_differ_until(timeline_.now() + seconds(31));
    starvation_.excuse();
    timeline_.after(up_to(layout_.hardships.length_lasts_max),
                    [this] { change_delegated_length(); });
}

void World::begin_hardships() {
    timeline_.after(up_to(60), [this] { change_delegated_length(); });
    if (layout_.hardships.restores) timeline_.after(up_to(60), [this] { back_up(); });
    if (!layout_.hardships.greedy_clients) return;
    add_client({LeaseKind::V4});
    add_client({LeaseKind::Na});
    ask_greedily(0);
}

void World::begin_failovers() {
    surroundings_.repairs_failovers = !options_.break_repair;
    surroundings_.refuses_old_primaries = !options_.break_refusal;
    oracle_.allow_freezes(seconds(scenario_.freeze_max));
    const auto kill = [this] {
        const auto number = static_cast<unsigned>(random_.below(nodes_.size()));
        if (nodes_[number]) kill_node(number);
    };
    failovers_.emplace(database_, timeline_, random_.split(), oracle_, result_.counts,
                       Failovers::Hooks{surroundings_.cluster.tell, kill},
                       surroundings_.repairs_failovers, scenario_.frontend_dies > 0);
}

void World::back_up() {
    tell("a backup is made");
    const DatabaseCopy backup{database_.rows.rows(), database_.ledger};
    timeline_.after(up_to(40), [this, backup] { lose_database(backup); });
}

/// All frontends are killed with it, so none remembers a write. Nobody tells them of the restore.
void World::lose_database(DatabaseCopy backup) {
    const Duration outage = seconds(1) + up_to(3);
    if (timeline_.now() + outage >= kRunStart + kFaultsLast) return;
    tell("the database is lost");
    database_.down = true;
    for (unsigned i = 0; i < nodes_.size(); ++i) {
        if (nodes_[i]) end_node(i);
    }
    timeline_.after(outage, [this, copy = std::move(backup)] {
        tell("the backup is restored");
        result_.counts.add("restores");
        result_.counts.add("leases lost by a restore",
                           oracle_.restored(copy.rows, first_clients(clients_.size()),
                                            reserves_in(configs()), database_.rows.now()));
        database_.rows.clear();
        database_.rows.overwrite(copy.rows);
        database_.ledger = copy.ledger;
        database_.ledger.identity = Identity::Copy;
        oracle_.database_changed(database_.rows.rows(), database_.rows.now());
        database_.down = false;
        timeline_.after(up_to(60), [this] { back_up(); });
    });
}

void World::ask_greedily(unsigned turn) {
    result_.counts.add("messages of the greedy router");
    const Saying saying = greedy_solicit(turn);
    send(saying, say(saying));
    timeline_.after(seconds(2), [this, turn] { ask_greedily(turn + 1); });
}

void World::stop_faults() {
    tell("faults stop");
    database_.faults_on = database_.down = database_.slow = false;
    gossip_.cut_off({});
    gossip_.hear_all();
    if (link_) link_->cut_off({});
    if (dns_) dns_->stop_faults();
    gossip_.set_faults(0, 0);
    database_.cut_off.clear();
    for (unsigned i = 0; i < nodes_.size(); ++i) thaw_node(i);
    for (const auto& node : nodes_) {
        if (node) node->mute(false);
    }
}

}  // namespace leasehold::sim
