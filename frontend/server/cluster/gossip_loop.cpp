#include "server/cluster/gossip_loop.h"

#include <poll.h>

#include <algorithm>
#include <array>
#include <atomic>
#include <future>
#include <utility>
// Boost 1.74 needs <utility> before its own headers. It is the only version that can be installed
// beside Debian's MySQL connector.
#include <boost/asio/executor_work_guard.hpp>
#include <boost/asio/io_context.hpp>
#include <boost/asio/ip/udp.hpp>
#include <boost/asio/post.hpp>
#include <boost/asio/steady_timer.hpp>

#include "cluster/gossip_seal.h"
#include "cluster/relay_watch.h"
#include "server/cluster/gossip_log.h"
#include "server/cluster/own_report.h"
#include "server/runtime/clock.h"
#include "threads/thread.h"

namespace leasehold {

namespace {

namespace asio = boost::asio;
using Udp = asio::ip::udp;

/// The loop checks this often whether the frontend serves, and rests so that it never spins.
constexpr Duration kStateLook = milliseconds(250), kRest = milliseconds(1);
/// How long a starting frontend waits for known members before it takes over their clients.
constexpr Duration kWaitForOthers = milliseconds(500);
/// How long a calling thread waits for the loop.
constexpr Duration kAnswerMax = seconds(1);
/// The number of probes for a frontend that has this one's name, and the timeout of each.
constexpr unsigned kNameProbes = 4;
constexpr Duration kNameProbeWait = milliseconds(250);
/// Room for a few thousand datagrams in the kernel.
constexpr int kReceiveBuffer = 1 << 20;

asio::ip::address address_of(const Ip& ip) {
    if (ip.is_v4()) return asio::ip::make_address_v4(ip.number());
    asio::ip::address_v6::bytes_type bytes;
    std::ranges::copy(ip.bytes(), bytes.begin());
    return asio::ip::make_address_v6(bytes);
}

Endpoint endpoint_of(const Udp::endpoint& endpoint) {
    const asio::ip::address address = endpoint.address();
    if (address.is_v4()) return {Ip::v4(address.to_v4().to_uint()), endpoint.port()};
    return {Ip::from_bytes(address.to_v6().to_bytes()).value(), endpoint.port()};
}

Udp::endpoint asio_endpoint(const Endpoint& endpoint) {
    return {address_of(endpoint.address), endpoint.port};
}

}  // namespace

class GossipLoop::Loop {
  public:
    explicit Loop(GossipNeighbours neighbours)
        : neighbours_(std::move(neighbours)), log_(neighbours_.log) {}
    ~Loop() {
        io_.stop();
        thread_.join();
    }

    Result<void> bind(const Endpoint& listen, bool everywhere);
    Endpoint endpoint() const { return endpoint_; }
    bool answers(const std::string& name, const Endpoint& there, const std::vector<Bytes>& keys,
                 DatabaseTime database_time);
    void start(GossipStart start);

    template <class Work>
    void post(Work work) {
        asio::post(io_, [this, work = std::move(work)] {
            work();
            after_work();
        });
    }
    void meet(std::span<const Endpoint> seeds) { send(membership_->join(seeds, monotonic_now())); }
    void replace_keys(const std::vector<Bytes>& keys) {
        if (keys == keys_) return;
        keys_ = keys;
        seal_->replace_keys(keys_, clock_.at(monotonic_now()));
        neighbours_.log.info(LogTopic::Cluster, "LEASEHOLD_CLUSTER_KEYS",
                             "gossip has new keys, " + std::to_string(keys_.size()) +
                                 " in all; it seals with the newest that others are heard to use");
    }
    void set_clock(ClusterClock clock) { clock_ = clock; }
    void set_identifiers(const ServerIdentifiers& identifiers) {
        if (identifiers == identifiers_) return;
        identifiers_ = identifiers;
        views_->note_change();
    }
    void set_own_identifiers(const ServerIdentifiers& own) {
        if (own == own_) return;
        own_ = own;
        views_->note_change();
    }
    void reconfigure(const GossipConfig& config) {
        config_ = config;
        subnets_.set_own(config.hash, config.subnets);
        membership_->set_options(config.timing);
        views_->replace(config.relationships, monotonic_now());
        views_->set_tags(config.tags);
    }
    void note(const Unanswered& client) { unanswered_.note(client); }
    void note(const RelayedMessage& relayed, MonotonicTime arrived) {
        if (relays_.note(relayed, arrived)) post([] {});
    }
    ClusterStatus status(Family family) {
        ClusterStatus status = views_->status(family, *membership_, unanswered_.counts(),
                                              config_.timing, monotonic_now());
        for (MemberStatus& each : status.members) {
            each.configured_differently = subnets_.differs(each.member, membership_->self());
        }
        return status;
    }
    Relationships& relationships(Family family) { return views_->of(family); }
    /// Runs `question` on the loop's thread, and waits up to kAnswerMax for its result.
    template <class Answer>
    Result<Answer> ask(std::function<Result<Answer>()> question) {
        const auto promise = std::make_shared<std::promise<Result<Answer>>>();
        auto answer = promise->get_future();
        post([promise, question = std::move(question)] { promise->set_value(question()); });
        if (answer.wait_for(to_chrono(kAnswerMax)) != std::future_status::ready) {
            return fail("the cluster's part of this frontend does not answer: try again");
        }
        return answer.get();
    }
    bool started() const { return started_; }
    void leave() {
        if (std::exchange(leaving_, true)) return;
        send(membership_->leave(monotonic_now()));
    }

    bool wait_joined(Duration patience) {
        std::unique_lock lock(mutex_);
        return condition_.wait_for(lock, to_chrono(patience), [&] { return joined_; });
    }
    bool leave_heard() const {
        const std::lock_guard lock(mutex_);
        return leave_heard_;
    }
    void wait_for_news() {
        std::unique_lock lock(mutex_);
        const std::uint64_t seen = works_done_;
        condition_.wait_for(lock, to_chrono(kAnswerMax), [&] { return works_done_ != seen; });
    }

  private:
    void listen();
    void read();
    void open(ByteView datagram, const Endpoint& from);
    void refuse(GossipRefusal refusal, const Endpoint& from);
    void send(const std::vector<GossipOutgoing>& all);
    /// Runs after every event: sends due messages, logs, publishes the view and resets the timer.
    void after_work();
    /// Builds this frontend's current report for the other members.
    MemberReport report(MonotonicTime now);
    void look(MonotonicTime now);
    /// Learns which relays reach the other members, and their subnets and troubles.
    void compare_notes(MonotonicTime now);
    void publish();

    GossipNeighbours neighbours_;
    GossipLog log_;
    asio::io_context io_{1};
    Udp::socket socket_{io_};
    asio::steady_timer timer_{io_};
    Endpoint endpoint_;
    Thread thread_;
    std::atomic<bool> started_ = false;

    // After start(), only the loop's thread uses these.
    std::optional<Membership> membership_;
    std::optional<GossipSeal> seal_;
    ClusterClock clock_;
    std::vector<Bytes> keys_;
    ServerIdentifiers identifiers_, own_;
    GossipConfig config_;
    std::optional<ClusterViews> views_;
    UnansweredClients unanswered_;
    MonotonicTime settled_at_;  ///< when the wait for other members ends
    RelayWatch relays_;
    SubnetLists subnets_;
    OwnReport own_report_;
    std::string version_;
    bool leaving_ = false;
    std::array<std::uint8_t, kGossipDatagramMax + 1> buffer_{};

    mutable std::mutex mutex_;
    std::condition_variable condition_;
    bool joined_ = false, leave_heard_ = false;
    std::uint64_t works_done_ = 0;
};

Result<void> GossipLoop::Loop::bind(const Endpoint& listen, bool everywhere) {
    boost::system::error_code error;
    Udp::endpoint wanted = asio_endpoint(listen);
    if (everywhere) wanted = {wanted.protocol(), listen.port};
    socket_.open(wanted.protocol(), error);
    if (!error) socket_.non_blocking(true, error);
    if (!error) socket_.bind(wanted, error);
    if (error) {
        const std::string what = "cannot listen for gossip on " + listen.text() +
                                 " (cluster.address, cluster.port): " + error.message();
        if (error != asio::error::address_in_use) return fail(what);
        return fail(what +
                    "; another frontend of this host does: give one of them its own "
                    "address or port");
    }
    // Best effort: a burst that overflows the buffer only loses probes.
    socket_.set_option(Udp::socket::receive_buffer_size(kReceiveBuffer), error);
    endpoint_ = {listen.address, endpoint_of(socket_.local_endpoint(error)).port};
    return {};
}

/// Probes under a dummy name, because a frontend ignores messages that carry its own.
bool GossipLoop::Loop::answers(const std::string& name, const Endpoint& there,
                               const std::vector<Bytes>& keys, DatabaseTime database_time) {
    GossipSeal seal(keys);
    GossipMessage ping;
    ping.type = GossipType::Ping;
    ping.sender = "asks for a name";
    ping.target = name;
    const MonotonicTime began = monotonic_now();
    for (unsigned probe = 1; probe <= kNameProbes; ++probe) {
        ping.nonce = probe;
        boost::system::error_code error;
        const Duration since = monotonic_now() - began;
        socket_.send_to(asio::buffer(seal.seal(ping, database_time + since)), asio_endpoint(there),
                        0, error);
        const MonotonicTime until = monotonic_now() + kNameProbeWait;
        for (Duration left = kNameProbeWait; left > Duration{}; left = until - monotonic_now()) {
            pollfd waiting{socket_.native_handle(), POLLIN, 0};
            if (poll(&waiting, 1, static_cast<int>(left.us / 1000 + 1)) <= 0) continue;
            Udp::endpoint from;
            const std::size_t size = socket_.receive_from(asio::buffer(buffer_), from, 0, error);
            if (error) continue;
            const auto answer = seal.open({buffer_.data(), size}, database_time);
            if (answer && answer->type == GossipType::Ack && answer->sender == name) return true;
        }
    }
    return false;
}

void GossipLoop::Loop::start(GossipStart start) {
    start.self.endpoint = endpoint_;
    start.self.serving = neighbours_.serving();
    config_ = std::move(start.config);
    const MonotonicTime now = monotonic_now();
    settled_at_ = start.expects_others ? now + kWaitForOthers : now;
    own_report_ = OwnReport(now);
    subnets_.set_own(config_.hash, config_.subnets);
    views_.emplace(config_.relationships, start.self.name, now, neighbours_.views);
    views_->set_tags(config_.tags);
    version_ = std::move(start.version);
    membership_.emplace(std::move(start.self), config_.timing, start.random);
    keys_ = std::move(start.keys);
    seal_.emplace(keys_);
    clock_ = start.clock;
    identifiers_ = std::move(start.identifiers);
    post([this] { listen(); });
    thread_.start("gossip", [this] {
        const auto more_to_come = asio::make_work_guard(io_);
        io_.run();
    });
    started_ = true;
}

void GossipLoop::Loop::listen() {
    socket_.async_wait(Udp::socket::wait_read, [this](const boost::system::error_code& error) {
        if (error) return;
        read();
        after_work();
        listen();
    });
}

/// Reads a limited number of datagrams, so that a flood cannot delay the timer.
void GossipLoop::Loop::read() {
    for (std::size_t i = 0; i < kGossipReadMax; ++i) {
        boost::system::error_code error;
        Udp::endpoint from;
        const std::size_t size = socket_.receive_from(asio::buffer(buffer_), from, 0, error);
        if (error) return;
        open({buffer_.data(), size}, endpoint_of(from));
    }
}

void GossipLoop::Loop::open(ByteView datagram, const Endpoint& from) {
    const MonotonicTime now = monotonic_now();
    const auto message = seal_->open(datagram, clock_.at(now));
    if (!message) return refuse(message.error(), from);
    neighbours_.counters.add(Counter::GossipReceived);
    neighbours_.traces.learn(message->traces, now);
    send(membership_->receive(*message, from, now));
    relays_.receive(*message, now);
    if (neighbours_.health != nullptr) neighbours_.health->receive(*message, now);
    if (neighbours_.addresses != nullptr) neighbours_.addresses->receive(*message, now);
    const auto reply = subnets_.receive(*message, membership_->self().name, now);
    if (reply) send({{*reply, from}});
}

void GossipLoop::Loop::refuse(GossipRefusal refusal, const Endpoint& from) {
    switch (refusal) {
        case GossipRefusal::Malformed:
            return neighbours_.counters.add(Counter::GossipMalformed);
        case GossipRefusal::Replayed:
            return neighbours_.counters.add(Counter::GossipReplayed);
        case GossipRefusal::WrongKey:
            break;
    }
    neighbours_.counters.add(Counter::GossipWrongKey);
    log_.tell_wrong_key(from);
}

void GossipLoop::Loop::send(const std::vector<GossipOutgoing>& all) {
    for (GossipOutgoing outgoing : all) {
        const MonotonicTime now = monotonic_now();
        neighbours_.traces.add_to(outgoing.message, now);
        const Bytes datagram = seal_->seal(outgoing.message, clock_.at(now));
        boost::system::error_code error;
        socket_.send_to(asio::buffer(datagram), asio_endpoint(outgoing.to), 0, error);
        neighbours_.counters.add(error ? Counter::GossipSendFailed : Counter::GossipSent);
        if (error) log_.tell_send_failed(outgoing.to, error.message());
    }
}

void GossipLoop::Loop::after_work() {
    const MonotonicTime now = monotonic_now();
    // Do not rely on the timer alone, because a steady stream of datagrams keeps resetting it.
    if (membership_->next_due() <= now) send(membership_->tick(now));
    look(now);
    compare_notes(now);
    bool somebody_new = false;
    for (const MemberEvent& event : membership_->take_events()) {
        log_.tell(event, membership_->self());
        somebody_new = somebody_new || event.kind == MemberEvent::Kind::Joined;
        if (revisions_differ(event.member, membership_->self())) neighbours_.other_revision();
    }
    if (somebody_new) neighbours_.joined();
    publish();
    {
        const std::lock_guard lock(mutex_);
        joined_ = membership_->joined();
        leave_heard_ = leaving_ && (membership_->leave_heard() ||
                                    is_alone(membership_->self(), membership_->members()));
        ++works_done_;
    }
    condition_.notify_all();
    const MonotonicTime due = std::min(membership_->next_due(), relays_.next_due());
    const Duration wait = std::clamp(due - now, kRest, kStateLook);
    timer_.expires_after(to_chrono(wait));
    timer_.async_wait([this](const boost::system::error_code& error) {
        if (!error) after_work();  // an error means that the timer was reset
    });
}

void GossipLoop::Loop::look(MonotonicTime now) {
    if (leaving_) return;
    const auto members = membership_->members();
    for (const Member& member : members) {
        if (member.state == MemberState::Alive) unanswered_.forget(member.name);
    }
    const bool settled = membership_->joined() || now >= settled_at_;
    views_->set_disabled(neighbours_.is_disabled);
    views_->look(members, unanswered_.counts(), settled, now);
    for (const HaNews& news : views_->take_news()) {
        views_->note_change();
        neighbours_.log.write(LogTopic::Cluster, news.warns ? LogSeverity::Warn : LogSeverity::Info,
                              LogId::unchecked(news.id), news.text);
    }
    const std::uint64_t incarnation = membership_->self().incarnation;
    send(membership_->announce(neighbours_.serving(), report(now), now));
    if (membership_->self().incarnation == incarnation) return;
    // This frontend's own state has changed. Evaluate again, so that it counts as serving at once.
    views_->note_change();
    views_->look(membership_->members(), unanswered_.counts(), settled, now);
}

MemberReport GossipLoop::Loop::report(MonotonicTime now) {
    MemberReport report = membership_->self().report;
    report.database = neighbours_.has_database();
    report.serves_partly = neighbours_.serves_partly();
    report.weight = config_.weight;
    report.configuration = config_.hash;
    report.revision = config_.revision;
    report.version = version_.substr(0, kMemberVersionMax);
    report.parts = views_->parts();
    report.dhcp6_alone = !config_.relationships.contains(Family::V4);
    own_report_.update(report, clock_.wall_ahead(wall_now(), now),
                       neighbours_.counters.value(Counter::Sent), now);
    return report;
}

void GossipLoop::Loop::compare_notes(MonotonicTime now) {
    const auto members = membership_->members();
    const Member& self = membership_->self();
    std::vector<GossipToMember> health, claims;
    if (neighbours_.health != nullptr) {
        health = neighbours_.health->tick(members, self.name, now, own_report_.recent_answers());
    }
    if (neighbours_.addresses != nullptr) claims = neighbours_.addresses->tell(members, self, now);
    for (const auto& all : {relays_.tick(members, self.name, now),
                            subnets_.tick(members, self.name, now), health, claims}) {
        for (const auto& [member, message] : all) send({{message, membership_->way_to(member)}});
    }
    views_->cover(relays_.heard(), subnets_);
    for (const Member& member : members) {
        log_.compare(member, subnets_.differs(member, self));
        if (subnets_.cannot_compare(member, self)) log_.tell_not_compared(member);
    }
}

void GossipLoop::Loop::publish() {
    const auto members = membership_->members();
    if (leaving_ || !views_->is_due(members)) return;
    views_->publish(merge_identifiers(identifiers_, own_), members);
}

GossipLoop::GossipLoop(std::unique_ptr<Loop> loop) : loop_(std::move(loop)) {}
GossipLoop::~GossipLoop() = default;

Result<std::unique_ptr<GossipLoop>> GossipLoop::open(const Endpoint& listen,
                                                     GossipNeighbours neighbours, bool everywhere) {
    auto loop = std::make_unique<Loop>(std::move(neighbours));
    if (const auto bound = loop->bind(listen, everywhere); !bound)
        return std::unexpected(bound.error());
    return std::unique_ptr<GossipLoop>(new GossipLoop(std::move(loop)));
}

Endpoint GossipLoop::endpoint() const { return loop_->endpoint(); }
bool GossipLoop::answers(const std::string& name, const Endpoint& there,
                         const std::vector<Bytes>& keys, DatabaseTime database_time) {
    return loop_->answers(name, there, keys, database_time);
}
void GossipLoop::start(GossipStart start) { loop_->start(std::move(start)); }

void GossipLoop::meet(std::vector<Endpoint> seeds) {
    loop_->post([loop = loop_.get(), all = std::move(seeds)] { loop->meet(all); });
}
void GossipLoop::replace_keys(std::vector<Bytes> keys) {
    loop_->post([loop = loop_.get(), all = std::move(keys)] { loop->replace_keys(all); });
}
void GossipLoop::set_clock(ClusterClock clock) {
    loop_->post([loop = loop_.get(), clock] { loop->set_clock(clock); });
}
void GossipLoop::set_identifiers(ServerIdentifiers identifiers) {
    loop_->post([loop = loop_.get(), all = std::move(identifiers)] { loop->set_identifiers(all); });
}
void GossipLoop::set_own_identifiers(ServerIdentifiers own) {
    loop_->post([loop = loop_.get(), all = std::move(own)] { loop->set_own_identifiers(all); });
}
void GossipLoop::reconfigure(GossipConfig config) {
    loop_->post([loop = loop_.get(), config = std::move(config)] { loop->reconfigure(config); });
}
void GossipLoop::note(const Unanswered& client) { loop_->note(client); }
void GossipLoop::note(const RelayedMessage& relayed, MonotonicTime arrived) {
    loop_->note(relayed, arrived);
}

Result<ClusterStatus> GossipLoop::status(Family family) {
    if (!loop_->started()) return fail("this frontend has not joined its cluster yet");
    return loop_->ask<ClusterStatus>(
        [loop = loop_.get(), family]() -> Result<ClusterStatus> { return loop->status(family); });
}

Result<HaAnswer> GossipLoop::order(Family family, const std::string& server_name,
                                   std::function<HaAnswer(Relationship&, MonotonicTime)> what) {
    if (!loop_->started()) return fail("this frontend has not joined its cluster yet");
    return loop_->ask<HaAnswer>(
        [loop = loop_.get(), family, server_name, what = std::move(what)]() -> Result<HaAnswer> {
            const auto relationship = loop->relationships(family).find(server_name);
            if (!relationship) return std::unexpected(relationship.error());
            return what(**relationship, monotonic_now());
        });
}
void GossipLoop::wake() {
    loop_->post([] {});
}
void GossipLoop::leave() {
    loop_->post([loop = loop_.get()] { loop->leave(); });
}
void GossipLoop::wait_for_news() { loop_->wait_for_news(); }
bool GossipLoop::wait_joined(Duration patience) { return loop_->wait_joined(patience); }
bool GossipLoop::leave_heard() const { return loop_->leave_heard(); }

}  // namespace leasehold
