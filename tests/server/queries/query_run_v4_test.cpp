// What RFC 4388 and RFC 6926 ask of a server.
#include "codec/lease_query4.h"
#include "tests/server/queries/query_lab.h"

namespace leasehold {
namespace {

Packet4 asking(MessageType4 type = MessageType4::LeaseQuery) {
    Packet4 query;
    query.xid = 0x77;
    query.htype = query.hlen = 0;
    query.giaddr = type == MessageType4::LeaseQuery ? kRelay4 : Ip();
    query.options.set_u8(option4::kMessageType, static_cast<std::uint8_t>(type));
    return query;
}
Packet4 asking_for(std::string_view address) { return configured(asking(), address); }
Packet4 asking_for_client(std::uint8_t client, MessageType4 type = MessageType4::LeaseQuery) {
    Packet4 query = asking(type);
    query.htype = 1;
    query.hlen = 6;
    query.chaddr = {2, 0, 0, 0, 0, client};
    return query;
}
Packet4 in_bulk() { return asking(MessageType4::BulkLeaseQuery); }
Packet4 in_bulk_for(std::uint8_t sub_option, std::string_view value) {
    Writer data;
    data.u8(sub_option);
    data.u8(static_cast<std::uint8_t>(value.size()));
    data.bytes(as_bytes(value));
    return with(in_bulk(), option4::kRelayAgentInformation, data.take());
}

MessageType4 type_of(const Packet4& packet) {
    return static_cast<MessageType4>(packet.options.u8(option4::kMessageType).value());
}
std::vector<MessageType4> types_of(const std::vector<Packet4>& packets) {
    std::vector<MessageType4> types;
    for (const Packet4& packet : packets) types.push_back(type_of(packet));
    return types;
}
/// Of an answer that is DONE, and nothing else.
std::optional<StatusCode4> refusal(const std::vector<Packet4>& answers) {
    if (answers.size() != 1 || type_of(answers[0]) != MessageType4::LeaseQueryDone) return {};
    const Bytes* status = answers[0].options.find(option4::kStatusCode);
    return status == nullptr ? StatusCode4::Success : static_cast<StatusCode4>(status->at(0));
}

struct LeaseQuery4 : testing::Test, QueryLab {
    LeaseQuery4() : QueryLab(small_config()) { config->subnets.front().renewal_times = {500, 800}; }
};

// RFC 4388 §6.4.2: what an ACTIVE says, with what is left of each time.
TEST_F(LeaseQuery4, TellsOfAnActiveLease) {
    Lease lease = row("192.0.2.10");
    lease.client_id = hex("0102");
    lease.remote_id = text("line 7");
    give(lease);
    now = kNow + seconds(100);
    const std::vector<Packet4> answers = ask(asking_for("192.0.2.10"));
    ASSERT_EQ(types_of(answers), std::vector{MessageType4::LeaseActive});
    const Packet4& told = answers.front();
    EXPECT_EQ(told.op, kBootReply);
    EXPECT_EQ(told.xid, 0x77U);
    EXPECT_EQ(told.ciaddr, ip("192.0.2.10"));
    EXPECT_EQ(to_hex(told.hwaddr()), "020000000001");
    EXPECT_EQ(told.options.ip4(option4::kServerIdentifier), kServer);
    EXPECT_EQ(*told.options.find(option4::kClientIdentifier), hex("0102"));
    EXPECT_EQ(told.options.u32(option4::kClientLastTransactionTime), 100U);
    EXPECT_EQ(told.options.u32(option4::kLeaseTime), 900U);
    EXPECT_EQ(told.options.u32(option4::kRenewalTime), 400U);
    EXPECT_EQ(told.options.u32(option4::kRebindingTime), 700U);
    EXPECT_EQ(to_hex(*told.options.find(option4::kRelayAgentInformation)), "02066c696e652037");
}

// RFC 4388 §6.4.2: option 82 as it came last, where store-extended-info has kept it.
TEST_F(LeaseQuery4, ReturnsWhatTheRelaySaid) {
    Lease lease = row("192.0.2.10");
    lease.user_context = R"({"ISC":{"relay-agent-info":{"sub-options":"0x01010a"}}})";
    give(lease);
    const auto answers = ask(asking_for("192.0.2.10"));
    EXPECT_EQ(to_hex(*answers.at(0).options.find(option4::kRelayAgentInformation)), "01010a");
}

// RFC 4388 §6.4: UNASSIGNED for addresses that this server gives, UNKNOWN for all others.
TEST_F(LeaseQuery4, TellsFreeAddressesFromThoseOfOthers) {
    EXPECT_EQ(types_of(ask(asking_for("192.0.2.11"))), std::vector{MessageType4::LeaseUnassigned});
    const auto unknown = ask(asking_for("203.0.113.1"));
    EXPECT_EQ(types_of(unknown), std::vector{MessageType4::LeaseUnknown});
    EXPECT_EQ(unknown.front().ciaddr, ip("203.0.113.1"));
    give(row("192.0.2.10"));
    now = kNow + seconds(1001);
    EXPECT_EQ(types_of(ask(asking_for("192.0.2.10"))), std::vector{MessageType4::LeaseUnassigned});
}

// RFC 4388 §6.4.1: of a client with several the address that it used last, and the others beside.
TEST_F(LeaseQuery4, NamesAllAddressesOfAClient) {
    Lease other = row("198.51.100.50");
    other.subnet_id = 2;
    other.owner = owner_key(LeaseKind::V4, 2, 0, client_id());
    give(other);
    now = kNow + seconds(10);
    give(row("192.0.2.10"));
    give(row("192.0.2.11", 2));
    const auto answers = ask(asking_for_client(1));
    ASSERT_EQ(types_of(answers), std::vector{MessageType4::LeaseActive});
    EXPECT_EQ(answers[0].ciaddr, ip("192.0.2.10"));
    EXPECT_EQ(answers[0].options.ip4(option4::kAssociatedIp), ip("198.51.100.50"));
    EXPECT_EQ(types_of(ask(asking_for_client(9))), std::vector{MessageType4::LeaseUnknown});
}

TEST_F(LeaseQuery4, FindsAClientByItsIdentifier) {
    Lease lease = row("192.0.2.10");
    lease.client_id = hex("0102");
    give(lease);
    const auto answers = ask(with(asking(), option4::kClientIdentifier, hex("0102")));
    ASSERT_EQ(types_of(answers), std::vector{MessageType4::LeaseActive});
    EXPECT_EQ(answers[0].ciaddr, ip("192.0.2.10"));
}

// RFC 4388 §6.4: DHCPLEASEUNKNOWN has no other options.
TEST_F(LeaseQuery4, DoesNotEchoTheIdentifierOfAnUnknownClient) {
    const auto answers = ask(with(asking(), option4::kClientIdentifier, hex("0102")));
    ASSERT_EQ(types_of(answers), std::vector{MessageType4::LeaseUnknown});
    EXPECT_FALSE(answers[0].options.contains(option4::kClientIdentifier));
}

// RFC 4388 §6.3: exactly one of ciaddr, chaddr and option 61, and a giaddr to answer to.
TEST_F(LeaseQuery4, DiscardsWhatNamesNothingOrTooMuch) {
    for (const Packet4& query :
         {asking(), configured(asking_for_client(1), "192.0.2.10"),
          with(asking_for("192.0.2.10"), option4::kClientIdentifier, hex("0102"))}) {
        EXPECT_TRUE(ask(query).empty());
        EXPECT_EQ(discarded, EventKind::Malformed);
    }
    Packet4 query = asking_for("192.0.2.10");
    query.giaddr = Ip();
    EXPECT_TRUE(ask(query).empty());
}

// RFC 4388 §6.3: giaddr says where the answer goes, and nothing of what is looked for.
TEST_F(LeaseQuery4, AnswersToGiaddrWhateverSubnetThatIsOf) {
    Lease lease = row("198.51.100.50");
    lease.subnet_id = 2;
    give(lease);
    const auto query = read(encode(asking_for("198.51.100.50"), 1472), false);
    EXPECT_EQ(query->destination, kRelay4);
    EXPECT_EQ(query->destination_port, kServerPort4);
    EXPECT_EQ(types_of(ask(asking_for("198.51.100.50"))), std::vector{MessageType4::LeaseActive});
}

// RFC 4388 §7: only to whom it is meant for. A relay would pass on what its clients ask.
TEST_F(LeaseQuery4, AnswersNoStrangersAndNoClientsBehindARelay) {
    Packet4 stranger = asking_for("192.0.2.10");
    stranger.giaddr = ip("192.0.2.253");
    EXPECT_TRUE(ask(stranger).empty());
    EXPECT_EQ(discarded, EventKind::Dropped);
    Packet4 passed_on = asking_for("192.0.2.10");
    passed_on.hops = 1;
    EXPECT_TRUE(ask(passed_on).empty());
    EXPECT_TRUE(ask(with(asking_for("192.0.2.10"), option4::kRelayAgentInformation, hex("010100")))
                    .empty());
    EXPECT_TRUE(ask(naming_server(asking_for("192.0.2.10"), ip("192.0.2.99"))).empty());
    EXPECT_EQ(discarded, EventKind::NotForUs);
}

// RFC 6926 §8.2, §8.3: a message for each lease, then DONE without a status. The first one names
// the server; all times count from the base time.
TEST_F(LeaseQuery4, EndsABulkOfLeasesWithDone) {
    for (std::uint8_t client = 1; client <= 3; ++client) {
        Lease lease = row("192.0.2.1" + std::to_string(client), client);
        lease.relay_id = text("r1");
        give(lease);
    }
    now = kNow + seconds(60);
    page_size = 2;
    const auto answers = ask(in_bulk_for(option4::kRelayId, "r1"), true);
    using enum MessageType4;
    ASSERT_EQ(types_of(answers),
              (std::vector{LeaseActive, LeaseActive, LeaseActive, LeaseQueryDone}));
    const OptionMap& first = answers[0].options;
    EXPECT_TRUE(first.contains(option4::kServerIdentifier));
    EXPECT_EQ(first.u32(option4::kBaseTime), 1'700'000'060U);
    EXPECT_EQ(first.u32(option4::kStartTimeOfState), 60U);
    EXPECT_EQ(first.u8(option4::kDhcpState), 2);
    for (std::size_t i = 1; i < answers.size(); ++i) {
        EXPECT_FALSE(answers[i].options.contains(option4::kServerIdentifier)) << i;
    }
    EXPECT_FALSE(answers.back().options.contains(option4::kStatusCode));
}

// RFC 6926 §8.2: by hardware address, client identifier, remote id and relay id.
TEST_F(LeaseQuery4, FindsLeasesInBulkByEachIdentifier) {
    Lease lease = row("192.0.2.10");
    lease.client_id = hex("0102");
    lease.remote_id = text("line 7");
    give(lease);
    give(row("192.0.2.11", 2));
    for (const Packet4& query : {asking_for_client(1, MessageType4::BulkLeaseQuery),
                                 with(in_bulk(), option4::kClientIdentifier, hex("0102")),
                                 in_bulk_for(option4::kRemoteId, "line 7")}) {
        const auto answers = ask(query, true);
        ASSERT_EQ(answers.size(), 2U);
        EXPECT_EQ(answers[0].ciaddr, ip("192.0.2.10"));
    }
    EXPECT_EQ(refusal(ask(in_bulk_for(option4::kRemoteId, "line 8"), true)), StatusCode4::Success);
}

// RFC 6926 §8.2: the status says why a query is refused.
TEST_F(LeaseQuery4, RefusesWhatIsNoQueryInBulk) {
    EXPECT_EQ(refusal(ask(configured(in_bulk(), "192.0.2.10"), true)), StatusCode4::MalformedQuery);
    EXPECT_EQ(refusal(ask(with(in_bulk(), option4::kQueryStartTime, hex("00")), true)),
              StatusCode4::MalformedQuery);
    EXPECT_EQ(refusal(ask(with(asking_for_client(1, MessageType4::BulkLeaseQuery),
                               option4::kClientIdentifier, hex("0102")),
                          true)),
              StatusCode4::NotAllowed);
    EXPECT_EQ(refusal(ask(with(in_bulk(), option4::kVirtualSubnet, hex("ff")), true)),
              StatusCode4::NotAllowed);
    EXPECT_TRUE(ask(asking_for("192.0.2.10"), true).empty());
    // What is broken does not mean every lease.
    for (const Packet4& query :
         {with(in_bulk(), option4::kClientIdentifier, {}), in_bulk_for(option4::kRemoteId, ""),
          with(in_bulk(), option4::kRelayAgentInformation, hex("0209aa"))}) {
        EXPECT_EQ(refusal(ask(query, true)), StatusCode4::MalformedQuery);
    }
}

// RFC 6926 §8.2: only what has changed in the time that is asked about.
TEST_F(LeaseQuery4, KeepsToTheTimesOfTheQuery) {
    give(row("192.0.2.10"));
    now = kNow + seconds(100);
    give(row("192.0.2.11", 2));
    const auto found = [&](std::uint16_t code, std::uint32_t time) {
        Packet4 query = in_bulk();
        query.options.set_u32(code, time);
        const auto answers = ask(query, true);
        return answers.size() == 2 ? answers[0].ciaddr : Ip();
    };
    EXPECT_EQ(found(option4::kQueryStartTime, 1'700'000'050), ip("192.0.2.11"));
    EXPECT_EQ(found(option4::kQueryEndTime, 1'700'000'000), ip("192.0.2.10"));
    // Either time counts: when the lease began, or when its client was heard last.
    Lease renewed = row("192.0.2.10");
    renewed.changed_at = kNow;
    renewed.expires_at = kNow + seconds(renewed.valid_lifetime) + seconds(60);
    give(renewed);
    EXPECT_EQ(found(option4::kQueryEndTime, 1'700'000'000), ip("192.0.2.10"));
}

// RFC 6926 §8.2: without an identifier all addresses are meant, each with its state.
TEST_F(LeaseQuery4, TellsTheStateOfEveryAddress) {
    give(row("192.0.2.10"));
    give(in_state(row("192.0.2.11", 2), LeaseState::Released));
    Lease declined = in_state(row("192.0.2.12", 3), LeaseState::Declined);
    declined.owner.clear();
    give(declined);
    std::map<Ip, int> states;
    for (const Packet4& answer : ask(in_bulk(), true)) {
        const auto state = answer.options.u8(option4::kDhcpState);
        if (state) states[answer.ciaddr] = *state;
    }
    EXPECT_EQ(states, (std::map<Ip, int>{
                          {ip("192.0.2.10"), 2}, {ip("192.0.2.11"), 4}, {ip("192.0.2.12"), 5}}));
}

// RFC 6926 §8.5: who has to break off says so.
TEST_F(LeaseQuery4, SaysThatAQueryIsBrokenOff) {
    const auto query = read(encode(in_bulk(), 1472), true);
    const std::vector<Packet4> end{decode4(broken_off(*query, true, "why").wire).value()};
    EXPECT_EQ(refusal(end), StatusCode4::QueryTerminated);
}

}  // namespace
}  // namespace leasehold
