#include "server/queries/lease_queries.h"

#include <atomic>
#include <thread>

#include "store/open/sql_stores.h"
#include "tests/server/control_lab.h"
#include "tests/server/lab.h"

namespace leasehold {
namespace {

Result<void> switch_to(LeaseQueries& queries, const Configs& configs) {
    return queries.prepare(configs, {}).transform([](const Switch& change) {
        if (change.apply) change.apply();
    });
}

/// Has more leases than anybody can read.
class EndlessStore : public DirectedStore {
  public:
    EndlessStore(LeaseStore& store, std::atomic<std::size_t>& pages)
        : DirectedStore(store), pages_(pages) {}
    Result<Page<Lease>> list(const LeaseFilter&, const Cursor& cursor) override {
        ++pages_;
        return Page<Lease>{std::vector(cursor.limit, row("192.0.2.10")), false};
    }

  private:
    std::atomic<std::size_t>& pages_;
};

Packet4 query_for(MessageType4 type) {
    Packet4 query = message(type);
    query.giaddr = type == MessageType4::LeaseQuery ? ip("127.0.0.1") : Ip();
    return query;
}

/// As TCP carries them.
std::string framed(const Packet4& packet) {
    const Bytes wire = encode(packet, 1472);
    Writer out;
    out.u16(static_cast<std::uint16_t>(wire.size()));
    out.bytes(wire);
    return to_string(out.view());
}
const std::string kBulk = framed(query_for(MessageType4::BulkLeaseQuery));
/// Option 53 of a DONE, which ends every answer.
const std::string kDone = "\x35\x01\x0f";

/// A frontend's part that answers lease queries, on loopback.
struct QueryDesk {
    Lab lab;
    LogFile log;
    Counters counters;
    std::mutex mutex;
    std::vector<Outgoing> sent;
    std::atomic<std::size_t> pages = 0;
    std::atomic<bool> away = false, endless = false;
    const std::uint16_t port = free_port();
    LeaseQueries queries{{lab.config, lab.view, lab.cluster},
                         {lab.config, lab.view, lab.cluster},
                         [this]() -> Stores {
                             if (away) return absent_stores("connection refused");
                             if (endless)
                                 return {std::make_unique<EndlessStore>(lab.memory, pages)};
                             return {std::make_unique<DirectedStore>(lab.memory)};
                         },
                         [this](std::span<const Outgoing> all) {
                             const std::lock_guard lock(mutex);
                             sent.insert(sent.end(), all.begin(), all.end());
                         },
                         counters,
                         log.log()};

    /// Client 1 has 192.0.2.10.
    QueryDesk() {
        const Writes writes{{}, {{row("192.0.2.10")}}};
        EXPECT_TRUE(lab.memory.commit({&writes, 1}));
    }
    std::string serve(std::string_view requester, std::uint32_t idle_s = 300,
                      std::uint32_t connections = 10) {
        Config config = small_config();
        config.lease_query = {{Prefix::from_text(requester).value()},
                              {},
                              true,
                              ip("127.0.0.1"),
                              port,
                              connections,
                              idle_s,
                              1000};
        const auto shared = std::make_shared<const Config>(std::move(config));
        lab.config.publish(shared);
        const auto served = switch_to(queries, {shared, nullptr});
        return served ? "" : served.error().message;
    }
    bool hears_answer(MessageType4 type) {
        return comes_true([&] {
            const std::lock_guard lock(mutex);
            return !sent.empty() && type_of(sent.back()) == type;
        });
    }
};

TEST(LeaseQueries, AnswersBesideTheWorkers) {
    QueryDesk desk;
    ASSERT_EQ(desk.serve("127.0.0.0/8"), "");
    EXPECT_TRUE(desk.queries.takes(datagram(query_for(MessageType4::LeaseQuery))));
    EXPECT_TRUE(desk.hears_answer(MessageType4::LeaseActive));
    EXPECT_EQ(desk.sent[0].destination, ip("127.0.0.1"));
    EXPECT_EQ(desk.counters.value(Counter::LeaseQueryReceived), 1U);
    EXPECT_EQ(desk.counters.value(Counter::LeaseQueryActiveSent), 1U);
}

TEST(LeaseQueries, LeavesThemToOthersWhereNobodyMayAsk) {
    QueryDesk desk;
    desk.lab.config.publish(std::make_shared<const Config>(small_config()));
    ASSERT_TRUE(switch_to(desk.queries, {desk.lab.config.current(), nullptr}));
    EXPECT_FALSE(desk.queries.takes(datagram(query_for(MessageType4::LeaseQuery))));
}

TEST(LeaseQueries, SaysWhyAQueryIsNotAnswered) {
    QueryDesk desk;
    ASSERT_EQ(desk.serve("192.0.2.254/32"), "");
    EXPECT_TRUE(desk.queries.takes(datagram(query_for(MessageType4::LeaseQuery))));
    EXPECT_EQ(desk.counters.value(Counter::AdminFiltered), 1U);
    EXPECT_NE(
        desk.log.text().find("DHCP4_LEASE_QUERY_PROCESS_FAILED from 0.0.0.0: 127.0.0.1 is not "
                             "among the 'requesters'"),
        std::string::npos)
        << desk.log.text();
}

TEST(LeaseQueries, AnswersQueriesInBulkOneAfterTheOther) {
    QueryDesk desk;
    ASSERT_EQ(desk.serve("127.0.0.1/32"), "");
    ControlCaller requester(desk.port);
    for (int i = 0; i < 2; ++i) {
        const std::string heard = requester.say(kBulk).hear(kDone);
        EXPECT_NE(heard.find(to_string(ip("192.0.2.10").bytes())), std::string::npos) << i;
    }
}

TEST(LeaseQueries, SaysThatTheDatabaseIsAwayAndCloses) {
    QueryDesk desk;
    desk.away = true;
    ASSERT_EQ(desk.serve("127.0.0.1/32"), "");
    const std::string heard = ControlCaller(desk.port).say(kBulk).hear();
    EXPECT_NE(heard.find("the database does not answer"), std::string::npos);
}

// RFC 6926 §8.5
TEST(LeaseQueries, EndsAQueryWithQueryTerminatedAtAStop) {
    QueryDesk desk;
    desk.endless = true;
    ASSERT_EQ(desk.serve("127.0.0.1/32"), "");
    ControlCaller idle(desk.port), requester(desk.port);
    requester.say(kBulk);
    ASSERT_TRUE(comes_true([&] { return requester.has_news(); }));
    const std::jthread stopper([&] { EXPECT_TRUE(desk.queries.stop(seconds(60))); });
    const std::string heard = requester.hear();
    // Option 151 with the status 2.
    EXPECT_NE(heard.find("\x97\x11\x02the server stops"), std::string::npos);
    EXPECT_EQ(idle.hear(), "");
}

TEST(LeaseQueries, HangsUpOnStrangersAndNonsense) {
    QueryDesk desk;
    ASSERT_EQ(desk.serve("127.0.0.1/32"), "");
    EXPECT_EQ(ControlCaller(desk.port).say("GET / HTTP/1.1\r\n\r\n").hear(), "");
    EXPECT_EQ(ControlCaller(desk.port).say(framed(discover())).hear(), "");
    ASSERT_EQ(desk.serve("192.0.2.254/32"), "");
    EXPECT_EQ(ControlCaller(desk.port).say(kBulk).hear(), "");
    EXPECT_NE(desk.log.text().find("BULK_LEASE_QUERY_REJECTED_CONNECTION"), std::string::npos);
}

TEST(LeaseQueries, BoundsConnectionsAndTheirPatience) {
    QueryDesk desk;
    ASSERT_EQ(desk.serve("127.0.0.1/32", /*idle_s=*/1, /*connections=*/1), "");
    ControlCaller first(desk.port);
    EXPECT_NE(first.say(kBulk).hear(kDone), "");
    EXPECT_EQ(ControlCaller(desk.port).say(kBulk).hear(), "");
    EXPECT_EQ(first.hear(), "");  // silent for a second
    EXPECT_TRUE(
        comes_true([&] { return !ControlCaller(desk.port).say(kBulk).hear(kDone).empty(); }));
}

TEST(LeaseQueries, ReadsNoFurtherThanTheRequesterDoes) {
    QueryDesk desk;
    desk.endless = true;
    ASSERT_EQ(desk.serve("127.0.0.1/32", /*idle_s=*/1, /*connections=*/1), "");
    ControlCaller lazy(desk.port);
    lazy.say(kBulk);
    EXPECT_TRUE(comes_true([&] { return lazy.has_news(); }));
    // The place is free again: it had taken nothing for a second.
    const std::string address = to_string(ip("192.0.2.10").bytes());
    EXPECT_TRUE(
        comes_true([&] { return !ControlCaller(desk.port).say(kBulk).hear(address).empty(); }));
    // What systems keep for a connection is some megabytes, a page 300 KB.
    EXPECT_LT(desk.pages, 100U);
}

TEST(LeaseQueries, KeepsListeningWhenAReloadIsUndone) {
    QueryDesk desk;
    ASSERT_EQ(desk.serve("127.0.0.1/32"), "");
    Config without = *desk.lab.config.current(), wider = without;
    without.lease_query.bulk = false;
    wider.lease_query.address = ip("0.0.0.0");
    for (const Config& refused : {without, wider}) {
        desk.queries.prepare({std::make_shared<const Config>(refused), nullptr}, {}).value().undo();
        EXPECT_TRUE(ControlCaller(desk.port).connected());
    }
}

TEST(LeaseQueries, ListensWhereAReloadSays) {
    QueryDesk desk;
    ASSERT_EQ(desk.serve("127.0.0.1/32"), "");
    Config config = small_config();
    config.lease_query.requesters = {{ip("127.0.0.1"), 32}};
    ASSERT_TRUE(switch_to(desk.queries, {std::make_shared<const Config>(config), nullptr}));
    EXPECT_TRUE(comes_true([&] { return !ControlCaller(desk.port).connected(); }));
    QueryDesk other;
    ASSERT_EQ(other.serve("127.0.0.1/32"), "");
    config.lease_query = other.lab.config.current()->lease_query;
    const auto taken = switch_to(desk.queries, {std::make_shared<const Config>(config), nullptr});
    EXPECT_EQ(taken.error().message.find("cannot take lease queries in bulk at 127.0.0.1:"), 0U);
    // From one address to all of the host.
    config.lease_query.address = ip("0.0.0.0");
    const auto wider = switch_to(other.queries, {std::make_shared<const Config>(config), nullptr});
    ASSERT_TRUE(wider) << wider.error().message;
    EXPECT_TRUE(comes_true([&] { return ControlCaller(other.port).connected(); }));
}

}  // namespace
}  // namespace leasehold
