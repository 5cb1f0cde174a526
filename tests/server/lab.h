#pragma once
// Builders for the server's tests: a responder over the memory store with an observer that writes
// down what it hears, and a decorator through which a test makes a real store fail.

#include <deque>
#include <string>
#include <vector>

#include "server/packets/responder.h"
#include "store/memory/memory_lease_store.h"
#include "tests/domain/world.h"

namespace leasehold {

inline Datagram datagram(const Packet4& packet, Arrival arrival = by_broadcast()) {
    return {encode(packet, 1472), std::move(arrival), kHostNow};
}

/// A REQUEST for the address from client n, as after an OFFER of this server.
inline Datagram request_of(std::uint8_t client, std::string_view address) {
    return datagram(naming_server(wishing(message(MessageType4::Request, client), address)));
}

/// Appends what is sent.
inline Send into(std::vector<Outgoing>& sent) {
    return
        [&sent](std::span<const Outgoing> all) { sent.insert(sent.end(), all.begin(), all.end()); };
}
inline Packet4 decoded(const Outgoing& outgoing) { return decode4(outgoing.wire).value(); }
inline MessageType4 type_of(const Outgoing& outgoing) {
    return static_cast<MessageType4>(decoded(outgoing).options.u8(option4::kMessageType).value());
}

/// Writes down everything, one line each.
class ListeningObserver : public Observer {
  public:
    std::vector<std::string> lines;
    std::vector<EventKind> events;
    std::vector<std::string> details;  ///< of the events
    std::vector<std::string> refusals;
    std::size_t conflicts = 0, unserved = 0, malformed_count = 0, pings_skipped = 0;

    void received(const Datagram&) override { lines.emplace_back("received"); }
    void malformed(const Datagram&, const Error&) override { ++malformed_count; }
    void decided(const Request&, const Event& event) override {
        events.push_back(event.kind);
        details.push_back(event.detail);
    }
    void sent(const Request&, const Reply4&, Duration) override { lines.emplace_back("sent"); }
    void sent(const Request&, const Reply6&, Duration) override { lines.emplace_back("sent"); }
    void refused(const Request&, const std::string& why) override { refusals.push_back(why); }
    void store_failed(Family, const Error&, std::size_t exchanges) override {
        unserved += exchanges;
    }
    void asked(DatabaseCall, Duration, bool) override {}
    void conflict(const Request&) override { ++conflicts; }
    void batch(std::size_t) override {}
    void ping_skipped(const Request&, const Ip&) override { ++pings_skipped; }
};

/// A real store whose next calls can be made to fail, to conflict, or to be watched.
class DirectedStore : public LeaseStore {
  public:
    explicit DirectedStore(LeaseStore& store) : store_(store) {}

    std::size_t look_ups = 0, questions_asked = 0, commits = 0, lists = 0, change_reads = 0;
    bool fail_look_up = false, fail_commit = false, fail_list = false;
    /// Every commit is answered Conflict, as if another client were always first.
    bool always_conflict = false;
    bool extends = false;
    /// Runs right before the next commit reaches the store, and once.
    std::function<void()> before_commit = [] {};

    Result<std::vector<Facts>> look_up(std::span<const Question> questions) override {
        ++look_ups;
        questions_asked += questions.size();
        if (fail_look_up) return fail("the database is away");
        return store_.look_up(questions);
    }
    Result<std::vector<Outcome>> commit(std::span<const Writes> batch) override {
        ++commits;
        std::exchange(before_commit, [] {})();
        if (fail_commit) return fail("the database is away");
        if (always_conflict) {
            return std::vector<Outcome>(batch.size(), {Outcome::Kind::Conflict, {}, {}});
        }
        return store_.commit(batch);
    }
    bool extends_leases(Family, bool) const override { return extends; }
    Result<Page<Lease>> list(const LeaseFilter& filter, const Cursor& cursor) override {
        ++lists;
        if (fail_list) return fail("the database is away");
        return store_.list(filter, cursor);
    }
    Result<Changes> changed_since(const Mark& mark) override {
        ++change_reads;
        return store_.changed_since(mark);
    }
    Result<std::size_t> move_leases(std::span<const LeaseMove> moves) override {
        return store_.move_leases(moves);
    }
    Result<std::size_t> reclaim(Share share, std::size_t max, std::uint32_t hold) override {
        return store_.reclaim(share, max, hold);
    }

  private:
    LeaseStore& store_;
};

using Types = std::vector<MessageType4>;

inline Types types_of(const std::vector<Outgoing>& sent) {
    Types types;
    for (const Outgoing& out : sent) types.push_back(type_of(out));
    return types;
}

/// One frontend over a database in memory. The test moves the clocks of both.
struct Lab {
    DatabaseTime now = kNow;
    std::shared_ptr<MemoryDatabase> database =
        std::make_shared<MemoryDatabase>([this] { return now; });
    MemoryLeaseStore memory{database, Random(1)};
    DirectedStore store{memory};
    ConfigHolder config;
    SharedPoolView view;
    ClusterHolder cluster{ClusterView{{{kServer}}, {}}};
    ListeningObserver observer;
    std::vector<Outgoing> sent;
    /// DISCOVERs that wait for a ping to their address, while there is room.
    std::vector<std::pair<Datagram, Ip>> pinged;
    std::size_t room_for_pings = 8;
    Responder responder{store,
                        config,
                        view,
                        cluster,
                        observer,
                        [this] { return host_time(now); },
                        nullptr,
                        [this](const Datagram& discover, const PingOrder& order) {
                            if (pinged.size() >= room_for_pings) return false;
                            pinged.emplace_back(discover, order.address);
                            return true;
                        }};

    explicit Lab(Config values = small_config()) {
        config.publish(std::make_shared<const Config>(std::move(values)));
    }
    Lab(const Lab&) = delete;

    Result<void> hear(std::vector<Datagram> batch) {
        for (Datagram& datagram : batch) datagram.received = host_time(now);
        return responder.respond(batch, into(sent));
    }
    /// The ping that waits longest is over.
    Result<void> end_ping(bool in_use) {
        auto [discover, address] = std::move(pinged.front());
        pinged.erase(pinged.begin());
        discover.pings.push_back({address, in_use});
        return responder.respond({&discover, 1}, into(sent));
    }
    std::size_t rows() const { return database->rows().size(); }
};

/// The small configuration with only one pool: `first` to `last`.
inline Config config_with_pool(std::string_view first, std::string_view last) {
    Config config = small_config();
    config.subnets.front().pools = {{range(first, last), 0, {}}};
    return config;
}

}  // namespace leasehold
