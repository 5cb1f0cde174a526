// The responder gives each lease event the messages that caused it.

#include <gtest/gtest.h>

#include "store/events/event_store.h"
#include "tests/server/lab.h"
#include "tests/server/lab6.h"

namespace leasehold {
namespace {

/// Answers one message with a subscriber that wants replies, and expects one event with both.
template <class Server>
void expect_cause_with_both_messages(Config config, const Datagram& query) {
    const SubscriberId id{config.family, "log"};
    Lab lab(std::move(config));
    SharedPoolView view(id.family);
    const ClusterHolder cluster{ClusterView{{{kServer}, {kServerDuid}}, {}}};
    Server responder(lab.memory, lab.config, view, cluster, lab.observer, [] { return kHostNow; });
    ASSERT_TRUE(lab.database->events().subscribe({id, ~LeaseEventKinds{0}, true}));
    ASSERT_TRUE(responder.respond({&query, 1}, into(lab.sent)));

    const auto events = lab.database->events().read(id, 10, 0).value();
    ASSERT_EQ(events.size(), 1U);
    ASSERT_NE(events[0].event.cause, nullptr);
    const EventCause& cause = *events[0].event.cause;
    EXPECT_EQ(cause.query, query.wire);
    EXPECT_EQ(cause.reply, lab.sent.at(0).wire);
    EXPECT_EQ(cause.arrival, query.arrival);
}

TEST(EventCauses, HaveTheRequestAndTheAck) {
    expect_cause_with_both_messages<Responder>(small_config(), request_of(1, "192.0.2.10"));
}

TEST(EventCauses, HaveTheRequestAndTheReplyOfDhcpv6) {
    Packet6 request = solicit();
    request.type = MessageType6::Request;
    request.options.append(option6::kServerId, kServerDuid);
    expect_cause_with_both_messages<Responder6>(small_config6(), datagram(request));
}

}  // namespace
}  // namespace leasehold
