#include "world.h"

#include <algorithm>
#include <cstdio>
#include <memory>
#include <optional>
#include <set>
#include <utility>
#include <vector>

#include "base/hash.h"
#include "hardships/greed.h"
#include "world_state.h"

namespace leasehold::sim {

namespace {

constexpr Duration kCalmLasts = seconds(60);
// By then all frontends have found each other, and again after the faults.
constexpr Duration kViewsAgreeAfter = seconds(20);

/// By turns an address and a prefix, as a router does, and one of both alone.
std::vector<LeaseKind> wishes_of6(unsigned number) {
    if (number % 3 == 1) return {LeaseKind::Na};
    if (number % 3 == 2) return {LeaseKind::Pd};
    return {LeaseKind::Na, LeaseKind::Pd};
}

bool has_gossip(const Scenario& scenario, std::uint64_t seed) {
    // Without gossip, frontends on different revisions answer the same message, which is the harder
    // case. Such a seed is also cheaper.
    if (scenario.changes_revisions) return seed % 5 == 1;
    return scenario.always_gossips || seed % 4 != 0;
}

}  // namespace

World::World(const Scenario& scenario, std::uint64_t seed, const RunOptions& options)
    : scenario_(with_drawn_size(scenario, seed)),
      layout_(scenario, seed),
      options_(options),
      random_(hash64(as_bytes(scenario.name), HashSeed::Probe) + seed),
      subscriber_(SubscriberWorld::for_run(seed, layout_.hardships.restores || scenario.fails_over,
                                           options.break_outbox, timeline_, oracle_,
                                           result_.counts)),
      database_{MemoryDatabase([this] { return timeline_.now() + database_.ahead; },
                               StoreOptions{.unsafe_claim_for_tests = options.break_claim,
                                            .listener = subscriber_}),
                StalledCommits(!options.break_revocation)},
      gossips_(has_gossip(scenario, seed)),
      shared_identifiers_(seed % 8 == 0),
      packet_lost_(scenario.drawn_loss_max == 0
                       ? scenario.packet_lost
                       : static_cast<unsigned>(random_.below(scenario.drawn_loss_max + 1))),
      gossip_(timeline_, random_.split(), result_.counts),
      surroundings_{database_,
                    timeline_,
                    scenario_,
                    oracle_,
                    result_.counts,
                    config_,
                    config6_,
                    {database_, scenario_, config_, gossip_, gossip_oracle_,
                     [this](const std::string& what) { tell(what); }}} {
    gossip_.set_faults(packet_lost_, scenario.packet_doubled);
    gossip_oracle_.forbid_false_deaths(scenario.one_answer_each);
    const Configs first = make_configs(scenario, layout_);
    config_.publish(first.v4);
    config6_.publish(first.v6);
    oracle_.one_network();
    if (scenario.database_ahead_max > 0) {
        database_.ahead =
            seconds(1 + static_cast<std::int64_t>(random_.below(scenario.database_ahead_max)));
        timeline_.after(up_to(kFaultsLast.us / 2'000'000), [this] { correct_clock(); });
    }
    if (layout_.dns_mode) {
        surroundings_.dns =
            &dns_.emplace(timeline_, random_.split(), *layout_.dns_mode, result_.counts,
                          [this](const std::string& what) { tell(what); });
    }
    surroundings_.subscriber = subscriber_.get();
    if (subscriber_) subscriber_->subscribe(database_);
    if (scenario.changes_revisions) {
        surroundings_.revisions =
            &revisions_.emplace(scenario_, options.break_revisions, timeline_, random_.split(),
                                oracle_, result_.counts, surroundings_.cluster.tell);
    }
    if (scenario.shares_addresses) {
        surroundings_.cluster.link = &link_.emplace(timeline_, result_.counts);
    }
    if (scenario.fails_over) begin_failovers();
    if (layout_.hardships.restores) surroundings_.repairs_failovers = !options.break_repair;
    if (layout_.hardships.hosts_in_pools) {
        hosts_.emplace(first, timeline_, random_.split(), result_.counts);
        if (!options.break_ping) surroundings_.pinged = &*hosts_;
    }
    add_nodes_and_clients();
    if (scenario.hardships) {
        begin_hardships();
    } else if (revisions_) {
        timeline_.after(up_to(10), [this] { start_writers(); });
    } else if (random_.chance(1, 2)) {
        timeline_.after(up_to(60), [this] { change_delegated_length(); });
    }
}

void World::add_nodes_and_clients() {
    nodes_.resize(scenario_.frontends);
    lives_.resize(scenario_.frontends);
    for (unsigned i = 0; i < scenario_.frontends; ++i) start_node(i);
    for (unsigned i = 0; i < scenario_.clients; ++i) add_client({LeaseKind::V4});
    for (unsigned i = 0; i < scenario_.clients6; ++i) add_client(wishes_of6(i));
    for (unsigned i = 0; i < layout_.hardships.routers; ++i) add_client({LeaseKind::Pd});
    honest_ = clients_.size();
    if (dns_) {
        name_clients();
        oracle_.allow_freezes(seconds(scenario_.freeze_max));
    }
}

void World::add_client(std::vector<LeaseKind> wishes) {
    const auto number = static_cast<unsigned>(clients_.size());
    clients_.push_back(std::make_unique<Client>(
        number, std::move(wishes), timeline_, random_.split(), result_.counts,
        [this, number](const Saying& saying) { transmit(number, saying); }));
    if (scenario_.hardships) clients_.back()->pause_after_refusals();
    clients_.back()->start_after(milliseconds(static_cast<std::int64_t>(random_.below(3000))));
}

void World::start_node(unsigned number) {
    const Ip address = frontend_address(Family::V4, number);
    NodeIdentity identity{number, scenario_.frontends, address, {}, gossips_};
    for (unsigned i = 0; i < scenario_.frontends; ++i) {
        if (i != number && !shared_identifiers_) continue;
        identity.identifiers.ours.push_back(frontend_address(Family::V4, i));
        identity.identifiers.duids.push_back(frontend_identifier(Family::V6, i));
    }
    ++lives_[number];
    nodes_[number] = std::make_unique<Node>(surroundings_, random_.split(), identity,
                                            [this, number](std::span<const Outgoing> all) {
                                                for (const Outgoing& outgoing : all)
                                                    to_client(number, outgoing);
                                            });
}

void World::end_node(unsigned number) {
    if (gossips_) gossip_oracle_.dies(name_of_node(number));
    nodes_[number].reset();
    ++lives_[number];
    timeline_.after(up_to(20), [this, number] {
        tell(name_of_node(number) + " starts again");
        start_node(number);
    });
}

void World::kill_node(unsigned number) {
    result_.counts.add("frontends died");
    tell(name_of_node(number) + " dies");
    end_node(number);
}

void World::tell(const std::string& what) {
    const std::string line = std::to_string((timeline_.now() - kRunStart).us) + " " + what;
    result_.history_hash =
        hash64(as_bytes(std::to_string(result_.history_hash) + line), HashSeed::Probe);
    if (options_.verbose) std::printf("%12s\n", line.c_str());
}

void World::through_network(std::function<void()> deliver) {
    if (happens(packet_lost_)) return result_.counts.add("packets lost");
    const auto delay = [this] {
        return Duration{200 + static_cast<std::int64_t>(random_.below(5000))};
    };
    if (happens(scenario_.packet_doubled)) {
        result_.counts.add("packets doubled");
        timeline_.after(delay(), deliver);
    }
    timeline_.after(delay(), std::move(deliver));
}

void World::transmit(unsigned client, const Saying& saying) {
    const Message message = say(saying);
    tell(clients_[client]->name() + " sends " + message.name);
    if (message.to_all && saying.asks_for_leases()) {
        leases_.asked(client, timeline_.now());
        // A client that has waited for long is answered by heirs too (RFC 3074 §4).
        const bool waits_long = saying.waited.value_or(Duration{}) >= scenario_.max_ack_delay;
        if (gossips_) {
            answers_.asked(client, saying, views_should_agree() && !waits_long,
                           scenario_.one_answer_each);
        }
    }
    send(saying, message);
}

void World::send(const Saying& saying, const Message& message) {
    if (link_) {
        return through_network([this, saying, message] { to_holder(saying, message.datagram); });
    }
    for (unsigned i = 0; i < nodes_.size(); ++i) {
        if (!message.to_all && frontend_identifier(saying.family(), i) != saying.server) continue;
        through_network([this, i, saying, datagram = message.datagram] {
            if (gossips_) answers_.delivered(saying, i);
            to_node(i, datagram);
        });
    }
}

void World::to_holder(const Saying& saying, const Datagram& datagram) {
    const Ip& address = link_->address_of(saying.family());
    if (link_->holders(address).size() > 1) result_.counts.add("messages among two holders");
    const auto holder = link_->receiver(address);
    for (unsigned i = 0; i < nodes_.size(); ++i) {
        if (holder != name_of_node(i)) continue;
        answers_.delivered(saying, i);
        to_node(i, datagram);
    }
}

void World::to_node(unsigned number, Datagram datagram) {
    if (!nodes_[number]) return result_.counts.add("packets to the dead");
    const Ip here =
        link_ ? link_->address_of(datagram.family()) : frontend_address(datagram.family(), number);
    datagram.arrival.destination = datagram.arrival.interface_address = here;
    nodes_[number]->deliver(std::move(datagram));
}

void World::to_client(unsigned from, const Outgoing& outgoing) {
    const auto answer = hear(outgoing);
    if (!answer) return oracle_.broken("an answer that nobody can read: " + answer.error().message);
    const auto client = std::ranges::find_if(clients_, [&](const auto& one) {
        return one->hwaddr() == answer->hwaddr && one->family() == family_of(outgoing.destination);
    });
    if (client == clients_.end()) return;  // a visitor who has gone
    const auto number = static_cast<unsigned>(client - clients_.begin());
    Client& asker = **client;
    std::string told = asker.name() + " is sent " + answer->name;
    for (const Leased& lease : answer->leases) told += " " + lease.space.text();
    tell(told + " by " + name_of_node(from));
    if (revisions_) revisions_->check_reply(nodes_[from]->revisions().batch(), outgoing, *answer);
    oracle_.answered(*answer, asker, database_.rows, timeline_.now());
    if (auto wrong = hosts_ ? hosts_->check(*answer) : std::nullopt) oracle_.broken(*wrong);
    if (database_.ledger.state.doubt.is_on() && answer->kind == Answer::Kind::Offer &&
        std::ranges::any_of(answer->leases, &Leased::is_any)) {
        result_.counts.add(asker.family(), "offers in doubt");
    }
    answers_.answered(number, *answer, from);
    const bool gives = answer->kind == Answer::Kind::Lease;
    if (gives) leases_.given(asker, *answer);
    for (unsigned i = 0; gives && i < nodes_.size(); ++i) {
        const bool names_it = answer->server == frontend_identifier(asker.family(), i);
        if (!nodes_[i] && names_it) result_.counts.add("heirs' ACKs for the dead");
    }
    if (answer->kind == Answer::Kind::Offer && happens(scenario_.dies_after_offer)) {
        timeline_.after(Duration{}, [this, from, life = lives_[from]] {
            if (life == lives_[from]) kill_node(from);
        });
    }
    through_network([this, &asker, number, gives, answer = *answer] {
        if (gives) leases_.served(number, database_.faults_on, timeline_.now());
        const unsigned declines = database_.faults_on ? scenario_.client_declines : 0;
        asker.receive(answer, number < honest_ ? declines : 1000);
    });
}

void World::every_second() {
    trouble_database();
    trouble_gossip();
    trouble_links();
    for (unsigned i = 0; i < nodes_.size(); ++i) trouble_frontend(i);
    trouble_clients();
    if (dns_) trouble_dns();
    check();
    timeline_.after(seconds(1), [this] { every_second(); });
}

bool World::views_should_agree() const {
    const DatabaseTime now = timeline_.now();
    const DatabaseTime calm_since =
        scenario_.one_answer_each ? kRunStart : kRunStart + kFaultsLast + seconds(20);
    return now > calm_since + kViewsAgreeAfter;
}

std::vector<Client*> World::first_clients(std::size_t count) const {
    std::vector<Client*> first;
    for (std::size_t i = 0; i < count; ++i) first.push_back(clients_[i].get());
    return first;
}

void World::check_hardships(const std::vector<Lease>& rows) {
    const DatabaseTime now = timeline_.now();
    bool any_lives = false, all_reloaded = true;
    for (const auto& node : nodes_) {
        any_lives = any_lives || node;
        all_reloaded = all_reloaded && (!node || node->has_reloaded());
    }
    const bool holds_up = database_.down || database_.slow || !database_.stalled.empty() ||
                          database_.ledger.state.doubt.is_on();
    if (!any_lives || !all_reloaded || holds_up) {
        starvation_.excuse();
    } else if (auto starved = starvation_.look(first_clients(honest_), rows, configs(), now)) {
        oracle_.broken(*std::move(starved));
    }
    if (!layout_.hardships.greedy_clients) return;
    if (auto exceeded = exceeded_limit(rows, scenario_.frontends, now)) {
        oracle_.broken(*std::move(exceeded));
    }
}

void World::check() {
    const std::vector<Lease> rows = database_.rows.rows();
    oracle_.clients_checked(first_clients(clients_.size()), rows, timeline_.now());
    if (scenario_.hardships) check_hardships(hosts_ ? hosts_->in_truth(rows) : rows);
    if (gossip_oracle_.verdict()) oracle_.broken(*gossip_oracle_.verdict());
    if (answers_.verdict()) oracle_.broken(*answers_.verdict());
    if (gossips_ && views_should_agree()) check_views();
    if (link_ && views_should_agree()) check_holders();
}

void World::check_holders() {
    std::set<std::string> all;
    for (const Ip& address : link_->addresses()) {
        const std::vector<std::string> holders = link_->holders(address);
        if (holders.size() != 1 || link_->receiver(address) != holders.front() ||
            !all.insert(holders.front()).second) {
            return oracle_.broken("long after the faults " + address.text() +
                                  " lacks a holder of its own that the relay knows");
        }
    }
}

void World::check_views() {
    for (unsigned i = 0; i < nodes_.size(); ++i) {
        const Membership* membership = nodes_[i] ? nodes_[i]->membership() : nullptr;
        if (membership == nullptr) return oracle_.broken(name_of_node(i) + " does not gossip");
        std::string wrong;
        for (const Member& member : membership->members()) {
            if (member.state == MemberState::Alive && member.serving) continue;
            wrong += " " + member.name + " in state " +
                     std::to_string(static_cast<int>(member.state)) +
                     (member.serving ? "" : ", not serving");
        }
        if (wrong.empty() && membership->members().size() == nodes_.size()) continue;
        oracle_.broken("gossip: long after the faults " + name_of_node(i) + " knows" + wrong +
                       " of " + std::to_string(membership->members().size()) + " members");
    }
}

RunResult World::run() {
    timeline_.after(seconds(1), [this] { every_second(); });
    timeline_.after(kFaultsLast, [this] { stop_faults(); });
    const DatabaseTime end = kRunStart + kFaultsLast + kCalmLasts;
    while (timeline_.step(end) && !oracle_.verdict()) {
    }
    for (const auto& client : clients_) {
        // With hardships the pools may be full, and the starvation watch has checked P8.
        if (!scenario_.hardships && !client->is_served()) {
            oracle_.broken("P8: " + client->name() +
                           " has not all that it wants 60 s after the faults stopped");
        }
    }
    if (layout_.hardships.restores) {
        result_.counts.add("lost leases renewed", oracle_.lost_leases_renewed());
    }
    if (dns_ && !oracle_.verdict()) check_dns();
    if (revisions_ && !oracle_.verdict()) check_revisions();
    if (subscriber_) subscriber_->compare_with_table();
    if (oracle_.verdict()) {
        // Whatever gossip suffered, it must not break the others: that is P6.
        result_.broken = *oracle_.verdict() + (gossips_ ? ", with gossip (P6)" : "") +
                         (failovers_ ? ", with failovers (P11)" : "") + ", after " +
                         std::to_string((timeline_.now() - kRunStart).us / 1000) + " ms";
    }
    nodes_.clear();
    return std::move(result_);
}

RunResult run(const Scenario& scenario, std::uint64_t seed, const RunOptions& options) {
    return World(scenario, seed, options).run();
}

}  // namespace leasehold::sim
