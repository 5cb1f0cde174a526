#include "gossip/gossip_world.h"

#include <algorithm>
#include <cmath>
#include <cstdio>
#include <map>
#include <memory>
#include <set>

#include "base/hash.h"
#include "gossip/gossip_oracle.h"

namespace leasehold::sim {

namespace {

constexpr DatabaseTime kStart{1'700'000'000'000'000};
constexpr Duration kBeat = seconds(3);
constexpr Duration kLook = milliseconds(100);  ///< how often views are compared with the truth

// The bounds that are promised, for 50 members at 20 % loss; README.md names them.
constexpr Duration kAgreeAfterStart = seconds(30);
constexpr Duration kDeathSeen = seconds(30);  ///< nobody counts on it any more
constexpr Duration kDeathTold = seconds(15);  ///< everybody knows it as dead
constexpr Duration kRejoinSeen = seconds(30);
constexpr Duration kHealed = seconds(30);

class GossipWorld {
  public:
    GossipWorld(const GossipScenario& scenario, std::size_t size, std::uint64_t seed,
                const RunOptions& options, RunResult& result);
    void run();

  private:
    struct Frontend {
        std::string name;
        Endpoint endpoint;
        std::uint64_t incarnation = 0;  ///< of its start
        std::unique_ptr<Process> process;
        std::unique_ptr<GossipPeer> peer;
        bool runs() const { return peer != nullptr; }
    };
    using Chosen = std::vector<Frontend*>;

    void start(Frontend& frontend);
    void stop(Frontend& frontend);
    void beat(Frontend& frontend);
    void tell(const std::string& what);
    void go_on_for(Duration length);
    /// Goes on until it holds of everybody who runs, at most so long; then it is broken.
    void until_all(const std::string& what, Duration at_most,
                   const std::function<bool(const Membership&)>& holds);
    bool sees_the_truth(const Membership& membership) const;
    /// "f17": of a thousand, looking each up would take minutes.
    const Frontend& named(const std::string& name) const {
        return frontends_[std::stoul(name.substr(1))];
    }
    Chosen some_of(std::size_t most);
    /// News need more hops among very many.
    Duration among(Duration bound) const { return frontends_.size() > 100 ? bound + bound : bound; }
    void hears(const std::string& believer, const MemberEvent& event);

    void let_some_die();
    void let_some_leave();
    void cut_some_off();
    void freeze_some();
    void weigh(Duration length);

    const GossipScenario& scenario_;
    std::string size_text_;
    const RunOptions& options_;
    RunResult& result_;
    Random random_;
    Timeline timeline_{kStart};
    GossipOracle oracle_{timeline_, result_.counts};
    GossipNetwork network_{timeline_, random_.split(), result_.counts};
    std::vector<Frontend> frontends_;
    std::vector<Endpoint> table_;
    unsigned lost_ = 0;
    std::map<std::string, DatabaseTime> died_;  ///< who is dead and suspected by nobody yet
    std::set<std::pair<std::string, std::uint64_t>> blamed_;  ///< wrongly, in this life
};

GossipWorld::GossipWorld(const GossipScenario& scenario, std::size_t size, std::uint64_t seed,
                         const RunOptions& options, RunResult& result)
    : scenario_(scenario),
      size_text_(std::to_string(size) + " members"),
      options_(options),
      result_(result),
      random_(hash64(as_bytes(scenario.name), HashSeed::Probe) + seed * 2 + (size > 10 ? 1 : 0)) {
    // Half of the seeds have the worst that is promised.
    const unsigned lost = seed % 2 == 0 || scenario.lost_max == 0
                              ? scenario.lost_max
                              : static_cast<unsigned>(random_.below(scenario.lost_max));
    lost_ = lost;
    network_.set_faults(lost, scenario.doubled);
    oracle_.forbid_false_deaths(true);
    for (std::size_t i = 0; i < size; ++i) {
        Frontend& frontend = frontends_.emplace_back();
        frontend.name = "f" + std::to_string(i);
        frontend.endpoint = {Ip::v4(0x0a000001 + static_cast<std::uint32_t>(i)), 7946};
    }
    for (Frontend& frontend : frontends_) {
        timeline_.after(milliseconds(static_cast<std::int64_t>(random_.below(2000))),
                        [this, &frontend] { start(frontend); });
    }
}

void GossipWorld::tell(const std::string& what) {
    const std::string line = std::to_string((timeline_.now() - kStart).us) + " " + what;
    result_.history_hash =
        hash64(as_bytes(std::to_string(result_.history_hash) + line), HashSeed::Probe);
    if (options_.verbose) std::printf("%12s\n", line.c_str());
}

void GossipWorld::start(Frontend& frontend) {
    tell(frontend.name + " starts");
    Member self{.name = frontend.name, .endpoint = frontend.endpoint};
    self.incarnation = static_cast<std::uint64_t>(timeline_.now().us);
    self.serving = true;
    frontend.incarnation = self.incarnation;
    oracle_.starts(frontend.name, self.incarnation);
    frontend.process = std::make_unique<Process>(timeline_);
    const auto changed = [this, &frontend](const MemberEvent& event) {
        hears(frontend.name, event);
    };
    frontend.peer = std::make_unique<GossipPeer>(
        self, random_.split(),
        GossipPeer::Surroundings{*frontend.process, network_, oracle_, {Bytes(32, 0x5a)}, changed});
    if (std::ranges::find(table_, frontend.endpoint) == table_.end()) {
        table_.push_back(frontend.endpoint);
    }
    beat(frontend);
}

void GossipWorld::hears(const std::string& believer, const MemberEvent& event) {
    const std::string& name = event.member.name;
    tell(believer + " believes " + name + " " + std::to_string(static_cast<int>(event.kind)));
    if (event.kind != MemberEvent::Kind::Suspected) return;
    if (const auto dead = died_.find(name); dead != died_.end()) {
        result_.samples.add(size_text_ + ", s until a death is suspected",
                            static_cast<double>((timeline_.now() - dead->second).us) / 1e6);
        died_.erase(dead);
    } else {
        blamed_.insert({name, event.member.incarnation});
    }
}

void GossipWorld::stop(Frontend& frontend) {
    tell(frontend.name + " ends");
    oracle_.dies(frontend.name);
    frontend.peer.reset();
    frontend.process.reset();
}

void GossipWorld::beat(Frontend& frontend) {
    frontend.peer->join(table_);
    frontend.process->after(kBeat, [this, &frontend] { beat(frontend); });
}

void GossipWorld::go_on_for(Duration length) {
    const DatabaseTime end = timeline_.now() + length;
    while (!oracle_.verdict() && timeline_.step(end)) {
    }
}

void GossipWorld::until_all(const std::string& what, Duration at_most,
                            const std::function<bool(const Membership&)>& holds) {
    const DatabaseTime from = timeline_.now();
    const auto all = [&] {
        return std::ranges::all_of(frontends_, [&](const Frontend& frontend) {
            return !frontend.runs() || holds(frontend.peer->membership());
        });
    };
    while (!oracle_.verdict() && !all()) {
        if (timeline_.now() - from > at_most) return oracle_.broken(what + " takes too long");
        go_on_for(kLook);
    }
    const auto took = static_cast<double>((timeline_.now() - from).us) / 1e6;
    result_.samples.add(size_text_ + ", s until " + what, took);
}

bool GossipWorld::sees_the_truth(const Membership& membership) const {
    std::size_t right = 0;
    for (const Member& member : membership.members()) {
        // A suspect may refute: at 20 % loss there is always one somewhere.
        if (member.state >= MemberState::Dead) continue;
        const Frontend& same = named(member.name);
        if (!same.runs() || !member.serving) return false;
        if (member.incarnation < same.incarnation) return false;
        ++right;
    }
    return right == static_cast<std::size_t>(std::ranges::count_if(frontends_, &Frontend::runs));
}

GossipWorld::Chosen GossipWorld::some_of(std::size_t most) {
    Chosen chosen;
    const std::size_t wanted = 1 + random_.below(most);
    while (chosen.size() < wanted) {
        Frontend* one = &frontends_[random_.below(frontends_.size())];
        if (std::ranges::find(chosen, one) == chosen.end()) chosen.push_back(one);
    }
    return chosen;
}

void GossipWorld::let_some_die() {
    const Chosen chosen = some_of(frontends_.size() / 10);
    for (Frontend* one : chosen) {
        stop(*one);
        died_[one->name] = timeline_.now();
    }
    // SWIM, section 3.1: who is probed by whom is chance, so e / (e - 1) periods.
    result_.samples.add(size_text_ + ", s until a death is suspected (SWIM)", 1.582);
    const auto none_is = [&](const Membership& membership, auto counted_on) {
        return std::ranges::none_of(membership.members(), [&](const Member& member) {
            return counted_on(member.state) && !named(member.name).runs();
        });
    };
    until_all("nobody counts on the dead", among(kDeathSeen), [&](const Membership& membership) {
        return none_is(membership, [](MemberState state) { return state == MemberState::Alive; });
    });
    until_all("everybody knows who died (after that)", among(kDeathTold),
              [&](const Membership& membership) {
                  return none_is(membership,
                                 [](MemberState state) { return state < MemberState::Dead; });
              });
    for (Frontend* one : chosen) start(*one);
    until_all("who came back is seen", among(kRejoinSeen),
              [&](const Membership& membership) { return sees_the_truth(membership); });
}

void GossipWorld::let_some_leave() {
    const Chosen chosen = some_of(frontends_.size() / 10);
    for (Frontend* one : chosen) {
        oracle_.leaves(one->name);
        one->peer->leave();
    }
    // As SIGTERM: until somebody heard it, or for a period.
    go_on_for(seconds(1));
    for (Frontend* one : chosen) {
        stop(*one);
        std::erase(table_, one->endpoint);
    }
    until_all("nobody counts on who left", among(kDeathSeen),
              [&](const Membership& membership) { return sees_the_truth(membership); });
    go_on_for(seconds(5));
    for (Frontend* one : chosen) start(*one);
    until_all("who came back is seen", among(kRejoinSeen),
              [&](const Membership& membership) { return sees_the_truth(membership); });
}

void GossipWorld::cut_some_off() {
    const Chosen chosen = some_of(frontends_.size() / 2);
    std::set<Endpoint> island;
    for (Frontend* one : chosen) island.insert(one->endpoint);
    for (Frontend& one : frontends_) oracle_.excuse(one.name);
    tell(std::to_string(chosen.size()) + " are cut off");
    network_.cut_off(std::move(island));
    go_on_for(seconds(5 + static_cast<std::int64_t>(random_.below(15))));
    network_.cut_off({});
    tell("the cut heals");
    until_all("a cut has healed", among(kHealed),
              [&](const Membership& membership) { return sees_the_truth(membership); });
    // A suspicion from before the healing may still be under way.
    go_on_for(seconds(10));
    for (Frontend& one : frontends_) oracle_.excuse_no_longer(one.name);
}

void GossipWorld::freeze_some() {
    const Chosen chosen = some_of(frontends_.size() / 10);
    for (Frontend* one : chosen) {
        tell(one->name + " stands still");
        oracle_.excuse(one->name);
        one->process->freeze();
    }
    go_on_for(milliseconds(500 + static_cast<std::int64_t>(random_.below(10'000))));
    for (Frontend* one : chosen) {
        tell(one->name + " goes on");
        oracle_.thaws(one->name);
        one->process->thaw();
    }
    until_all("who stood still is seen", among(kRejoinSeen),
              [&](const Membership& membership) { return sees_the_truth(membership); });
    for (Frontend* one : chosen) oracle_.excuse_no_longer(one->name);
}

void GossipWorld::weigh(Duration length) {
    const std::uint64_t before = network_.octets();
    blamed_.clear();
    go_on_for(length);
    const auto octets = static_cast<double>(network_.octets() - before);
    const double node_seconds =
        static_cast<double>(frontends_.size()) * static_cast<double>(length.us) / 1e6;
    result_.samples.add(size_text_ + ", octets a member and second", octets / node_seconds);
    // A probe and its answer, and three ways round with twice as many datagrams, must all fail.
    const double arrives = 1.0 - static_cast<double>(lost_) / 1000.0;
    const double fails = (1.0 - std::pow(arrives, 2)) * std::pow(1.0 - std::pow(arrives, 4), 3);
    const auto per_minute = 60.0 / node_seconds;
    result_.samples.add(size_text_ + ", wrong suspicions a member and minute",
                        static_cast<double>(blamed_.size()) * per_minute);
    result_.samples.add(size_text_ + ", wrong suspicions a member and minute (SWIM)", fails * 60);
}

void GossipWorld::run() {
    go_on_for(seconds(2));
    until_all("all have found each other", among(kAgreeAfterStart),
              [&](const Membership& membership) { return sees_the_truth(membership); });
    // News of so many starts ride on all messages for minutes.
    if (frontends_.size() > 100) go_on_for(seconds(300));
    weigh(seconds(10));
    if (scenario_.deaths) let_some_die();
    if (scenario_.leaves) let_some_leave();
    if (scenario_.partitions) cut_some_off();
    if (scenario_.freezes) freeze_some();
    network_.set_faults(0, 0);
    go_on_for(seconds(3));
    until_all("all agree after the faults", among(kHealed),
              [&](const Membership& membership) { return sees_the_truth(membership); });
    if (oracle_.verdict()) {
        result_.broken = *oracle_.verdict() + ", with " + size_text_ + ", after " +
                         std::to_string((timeline_.now() - kStart).us / 1000) + " ms";
    }
}

}  // namespace

RunResult run_gossip(const GossipScenario& scenario, std::uint64_t seed,
                     const RunOptions& options) {
    RunResult result;
    for (const std::size_t size : scenario.sizes) {
        if (!result.broken) GossipWorld(scenario, size, seed, options, result).run();
    }
    return result;
}

}  // namespace leasehold::sim
