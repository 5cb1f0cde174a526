#include "cluster_part.h"

#include <utility>

namespace leasehold::sim {

namespace {

constexpr Duration kBeat = seconds(3), kBeatAfterFailure = seconds(1), kPeerSeen = seconds(60);
constexpr Duration kWaitForOthers = milliseconds(500);
/// Then the database counts as gone, as after 7 s in a real one.
constexpr unsigned kBeatsFailedMax = 3;
constexpr Duration kLookAround = milliseconds(250);
constexpr Duration kLookForAck = milliseconds(50);
constexpr unsigned kLooksForAck = 20;

}  // namespace

ClusterPart::ClusterPart(const Surroundings& around, Process& process, ClusterHolders& holders,
                         Random random, std::string name, Ip address)
    : around_(around),
      process_(process),
      holders_(holders),
      random_(random),
      registry_(around.database, SimSession(around.database, process, random_.split(),
                                            around.scenario, registrar_, [](bool) {})) {
    row_.name = std::move(name);
    row_.instance = random_.next();
    row_.server_identifiers = {address};
    if (around_.link != nullptr) {
        row_.server_identifiers.push_back(around_.link->address_of(Family::V4));
        identifiers_.shared = around_.link->addresses();
        address_holders_.emplace(row_.name);
    }
    row_.gossip_address = address;
    row_.gossip_port = kGossipPort;
    identifiers_.ours = row_.server_identifiers;
    registrar_ = std::make_shared<Fiber>([this](Fiber& fiber) { keep_registered(fiber); });
    process_.wake([this] { registrar_->resume(); });
}

void ClusterPart::keep_registered(Fiber& fiber) {
    while (!deregistered_) {
        row_.state = serving_ && registered_ ? FrontendState::Serving : FrontendState::NotServing;
        const auto registered = registry_.beat(row_);
        if (registered) learn(*registered);
        beats_failed_ = registered ? 0 : beats_failed_ + 1;
        const bool answered = beats_failed_ < kBeatsFailedMax;
        if (std::exchange(registered_, answered) != answered && peer_) look();
        if (!deregistered_) nap(fiber, registered ? kBeat : kBeatAfterFailure);
    }
    (void)registry_.leave(row_);
    deregistered_();
    fiber.wait();
}

void ClusterPart::nap(Fiber& fiber, Duration duration) {
    napping_ = true;
    process_.after(duration, [this, this_nap = ++naps_] {
        if (this_nap == naps_ && napping_) registrar_->resume();
    });
    fiber.wait();
    napping_ = false;
}

void ClusterPart::wake_registrar() {
    process_.after(Duration{}, [this, this_nap = naps_] {
        if (this_nap == naps_ && napping_) registrar_->resume();
    });
}

void ClusterPart::learn(const Registered& registered) {
    const std::vector<Ip> before = std::exchange(identifiers_.ours, {});
    std::vector<Endpoint> seeds;
    for (const FrontendRow& row : registered.rows) {
        const auto& its = row.server_identifiers;
        identifiers_.ours.insert(identifiers_.ours.end(), its.begin(), its.end());
        const bool lives =
            row.state != FrontendState::Left && registered.now - row.seen_at < kPeerSeen;
        if (row.name != row_.name && lives) {
            seeds.push_back({row.gossip_address, row.gossip_port});
        }
    }
    if (!peer_) begin(registered);
    if (identifiers_.ours != before) views_->note_change();
    peer_->set_database_time(registered.now);
    if (seeds.empty()) ready_ = true;
    if (!leaving_) peer_->join(seeds);
    look();
}

void ClusterPart::begin(const Registered& registered) {
    Member self{.name = row_.name, .endpoint = {row_.gossip_address, kGossipPort}};
    self.serving = serving_;
    for (const FrontendRow& row : registered.rows) {
        if (row.name == row_.name) self.incarnation = static_cast<std::uint64_t>(row.started_at.us);
    }
    around_.oracle.starts(self.name, self.incarnation);
    // One configuration for all: each is who it is.
    ClusterConfig cluster;
    cluster.max_ack_delay_ms = static_cast<std::uint32_t>(around_.scenario.max_ack_delay.us / 1000);
    std::vector<HaRelationship> configs = relationships_of(*around_.config.current(), cluster);
    for (HaRelationship& each : configs) each.own_name = row_.name;
    views_.emplace(FamilyRelationships{{Family::V4, configs}}, row_.name, process_.clock(),
                   holders_);
    identifiers_.duids = *registry_.server_duids();
    const auto keys = registry_.gossip_keys();
    peer_ = std::make_unique<GossipPeer>(
        self, random_.split(),
        GossipPeer::Surroundings{process_, around_.network, around_.oracle, *keys,
                                 [this](const MemberEvent& event) { changed(event); },
                                 [this](const GossipMessage& message) {
                                     if (address_holders_)
                                         address_holders_->receive(message, process_.clock());
                                 }});
    process_.after(kWaitForOthers, [this] {
        ready_ = true;
        keep_looking();
        if (address_holders_) hold_addresses();
    });
}

void ClusterPart::hold_addresses() {
    const MonotonicTime now = process_.clock();
    std::map<Ip, Fitness> own;
    for (const Ip& address : around_.link->addresses()) {
        if (!leaving_) own[address] = serving_ && registered_ ? Fitness::Well : Fitness::NoDatabase;
    }
    for (const AddressAction& action : address_holders_->step(own, now)) {
        if (action.kind == AddressAction::Kind::Take) {
            around_.tell(row_.name + " takes " + action.address.text());
        }
        if (const auto other = around_.link->act(row_.name, action)) {
            address_holders_->hear_neighbour(action.address, *other, now);
        }
    }
    peer_->tell(address_holders_->tell(peer_->membership().members(), now));
    process_.after(AddressHolders::kStep, [this] { hold_addresses(); });
}

void ClusterPart::changed(const MemberEvent& event) {
    static constexpr const char* kWords[] = {"has joined",        "is suspect", "is dead",
                                             "has left",          "changes",    "is not alone",
                                             "says something new"};
    around_.tell(row_.name + " hears that " + event.member.name + " " +
                 kWords[static_cast<std::size_t>(event.kind)]);
    // From within a call of peer_'s own constructor there is no view yet; it follows.
    if (!peer_) return;
    if (peer_->membership().joined()) ready_ = true;
    if (event.kind == MemberEvent::Kind::Joined) wake_registrar();
    if (revisions_differ(event.member, peer_->membership().self())) other_revision_();
    look();
}

void ClusterPart::keep_looking() {
    look();
    // Only clients that wait change something without a word from anybody.
    if (around_.scenario.mode) process_.after(kLookAround, [this] { keep_looking(); });
}

void ClusterPart::look() {
    // Who leaves goes on with what it answered, until the others know.
    if (leaving_) return;
    for (const Member& member : peer_->membership().members()) {
        if (member.state == MemberState::Alive) unanswered_.forget(member.name);
    }
    views_->look(peer_->membership().members(), unanswered_.counts(), ready_, process_.clock());
    for (const HaNews& news : views_->take_news()) {
        if (news.id == "HA_STATE_TRANSITION") around_.tell(news.text);
    }
    MemberReport report;
    report.parts = views_->parts();
    report.revision = revision_;
    peer_->announce(serving_ && registered_, report);
    views_->look(peer_->membership().members(), unanswered_.counts(), ready_, process_.clock());
    if (!views_->is_due(peer_->membership().members())) return;
    views_->publish(identifiers_, peer_->membership().members());
    // All serve both families, so that the elections are the same.
    holders_.v6.publish(holders_.v4.current());
}

void ClusterPart::set_serving(bool serving) {
    if (serving_ == serving) return;
    serving_ = serving;
    around_.tell(row_.name + (serving ? " serves again" : " has no database"));
    if (!peer_) return;
    look();
}

void ClusterPart::set_revision(std::uint64_t number) {
    revision_ = MemberRevision{0, number};
    if (peer_) look();
}

void ClusterPart::leave(std::function<void()> heard) {
    leaving_ = true;
    if (!peer_) return heard();
    around_.oracle.leaves(row_.name);
    peer_->leave();
    wait_until_heard(kLooksForAck, std::move(heard));
}

void ClusterPart::wait_until_heard(unsigned looks_left, std::function<void()> heard) {
    if (looks_left == 0 || peer_->membership().leave_heard()) return heard();
    process_.after(kLookForAck, [this, looks_left, heard = std::move(heard)] {
        wait_until_heard(looks_left - 1, heard);
    });
}

void ClusterPart::deregister(std::function<void()> done) {
    deregistered_ = std::move(done);
    wake_registrar();
}

}  // namespace leasehold::sim
