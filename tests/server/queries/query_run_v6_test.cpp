// What RFC 5007 and RFC 5460 ask of a server.
#include "tests/server/queries/query_lab.h"

namespace leasehold {
namespace {

Bytes duid(std::uint8_t client) { return make_duid_ll(1, Bytes{2, 0, 0, 0, 0, client}); }

Lease lease6(std::string_view prefix, std::uint8_t client = 1, std::uint32_t subnet = 1) {
    const bool is_address = prefix.find('/') == prefix.npos;
    const auto space = is_address ? Prefix{ip(prefix), 128} : Prefix::from_text(prefix).value();
    Lease lease;
    lease.kind = is_address ? LeaseKind::Na : LeaseKind::Pd;
    lease.address = space.address;
    lease.prefix_length = space.length;
    lease.subnet_id = subnet;
    lease.client_id = duid(client);
    lease.owner = owner_key(lease.kind, subnet, 1, {ClientId::Kind::Duid, duid(client)});
    lease.valid_lifetime = 1000;
    lease.preferred_lifetime = 600;
    return lease;
}

Packet6 asking(QueryType6 type, const OptionMap& options = {}, std::string_view link = "::") {
    Writer query;
    query.u8(static_cast<std::uint8_t>(type));
    query.bytes(ip(link).bytes());
    write_options6(options, query);
    Packet6 packet = message6(MessageType6::LeaseQuery, 99);
    packet.options.append(option6::kLeaseQuery, query.take());
    return packet;
}
OptionMap option(std::uint16_t code, Bytes data) {
    OptionMap options;
    options.append(code, std::move(data));
    return options;
}
Packet6 asking_for(std::string_view address) {
    OptionMap options;
    write_ia_address({ip(address), 128, 0, 0, {}}, Ia::Kind::Na, options);
    return asking(QueryType6::Address, options);
}
Packet6 asking_for_client(std::uint8_t client, std::string_view link = "::") {
    return asking(QueryType6::ClientId, option(option6::kClientId, duid(client)), link);
}

std::vector<MessageType6> types_of(const std::vector<Packet6>& packets) {
    std::vector<MessageType6> types;
    for (const Packet6& packet : packets) types.push_back(packet.type);
    return types;
}
std::optional<StatusCode6> status_of(const std::vector<Packet6>& answers) {
    const auto status = read_status(answers.at(0).options);
    return status ? std::optional(status->code) : std::nullopt;
}
/// What OPTION_CLIENT_DATA holds; nothing: there is none.
OptionMap data_in(const Packet6& answer) {
    const Bytes* data = answer.options.find(option6::kClientData);
    return data == nullptr ? OptionMap() : sub_options6(*data);
}
/// "2001:db8:1::10 2001:db8:100::"
std::string leases_in(const Packet6& answer) {
    std::string text;
    for (const Option& one : data_in(answer)) {
        const bool is_prefix = one.code == option6::kIaPrefix;
        if (one.code != option6::kIaAddress && !is_prefix) continue;
        const std::size_t at = is_prefix ? 9 : 0;
        text +=
            (text.empty() ? "" : " ") + Ip::from_bytes(ByteView(one.data).subspan(at, 16))->text();
    }
    return text;
}

/// Two subnets on links of their own.
Config two_links() {
    Config config = small_config6();
    Subnet other;
    other.id = 2;
    other.prefix = Prefix::from_text("2001:db8:2::/64").value();
    config.subnets.push_back(other);
    return config;
}

struct LeaseQuery6 : testing::Test, QueryLab {
    LeaseQuery6() : QueryLab(two_links()) {}
};

// RFC 5007 §4.1.2.2: all leases that the client has on the link, and when it was heard last.
TEST_F(LeaseQuery6, TellsAllLeasesOfTheClientThatHasAnAddress) {
    give(lease6("2001:db8:100::/56"));
    give(lease6("2001:db8:1::10"));
    give(lease6("2001:db8:1::11", 2));
    now = kNow + seconds(100);
    const auto answers = ask(asking_for("2001:db8:1::10"));
    ASSERT_EQ(types_of(answers), std::vector{MessageType6::LeaseQueryReply});
    EXPECT_EQ(leases_in(answers[0]), "2001:db8:1::10 2001:db8:100::");
    const OptionMap data = data_in(answers[0]);
    EXPECT_EQ(*data.find(option6::kClientId), duid(1));
    EXPECT_EQ(data.u32(option6::kClientLastTransactionTime), 100U);
    const auto address = read_ia_address(*data.find(option6::kIaAddress));
    EXPECT_EQ(address->valid, 900U);
    EXPECT_EQ(address->preferred, 500U);
    // §4.3: as any answer, it names who asked and who answers.
    EXPECT_EQ(*answers[0].options.find(option6::kClientId), duid(99));
    EXPECT_EQ(*answers[0].options.find(option6::kServerId), kServerDuid);
    EXPECT_EQ(answers[0].transaction, 0x1234U);
    EXPECT_EQ(status_of(answers), std::nullopt);
}

TEST_F(LeaseQuery6, TellsOfAPrefixThatIsReservedOutsideThePools) {
    Lease reserved = lease6("3fff:1::/48");
    reserved.relay_id = duid(50);
    give(reserved);
    give(lease6("2001:db8:1::10"));
    give(lease6("3fff:2::/48", 1, 2));
    const std::string both = "2001:db8:1::10 3fff:1::";
    EXPECT_EQ(leases_in(ask(asking_for("2001:db8:1::10")).at(0)), both);
    EXPECT_EQ(leases_in(ask(asking_for_client(1, "2001:db8:1::1")).at(0)), both);
    const Packet6 by_relay =
        asking(QueryType6::RelayId, option(option6::kRelayId, duid(50)), "2001:db8:1::1");
    EXPECT_EQ(leases_in(ask(by_relay, true).at(0)), "3fff:1::");
}

TEST_F(LeaseQuery6, TellsEachLeaseOnceWhenAQueryByAddressTakesSeveralPages) {
    give(lease6("2001:db8:100::/56"));
    give(lease6("2001:db8:1::10"));
    page_size = 1;
    std::string leases;
    for (const Packet6& answer : ask(asking_for("2001:db8:1::10"), true)) {
        if (const std::string text = leases_in(answer); !text.empty()) leases += text + ";";
    }
    EXPECT_EQ(leases, "2001:db8:1::10;2001:db8:100::;");
}

// RFC 5007 §4.1.2.1: who was delegated a prefix that contains the address.
TEST_F(LeaseQuery6, FindsTheDelegatedPrefixAroundAnAddress) {
    give(lease6("2001:db8:100:ab00::/56"));
    EXPECT_EQ(leases_in(ask(asking_for("2001:db8:100:abcd::1")).at(0)), "2001:db8:100:ab00::");
    config->lease_query.prefix_lengths = {48};
    EXPECT_EQ(leases_in(ask(asking_for("2001:db8:100:abcd::1")).at(0)), "");
}

// RFC 5007 §4.1.2.5: a client on several links is asked about again, link by link.
TEST_F(LeaseQuery6, NamesTheLinksOfAClientOnSeveral) {
    give(lease6("2001:db8:1::10"));
    give(lease6("2001:db8:2::10", 1, 2));
    const auto answers = ask(asking_for_client(1));
    EXPECT_EQ(leases_in(answers.at(0)), "");
    const Bytes* links = answers[0].options.find(option6::kClientLink);
    ASSERT_NE(links, nullptr);
    EXPECT_EQ(links->size(), 32U);
    EXPECT_EQ(leases_in(ask(asking_for_client(1, "2001:db8:2::")).at(0)), "2001:db8:2::10");
}

// RFC 5007 §4.1.3: the status codes.
TEST_F(LeaseQuery6, SaysWhyAQueryIsRefused) {
    EXPECT_EQ(status_of(ask(asking(static_cast<QueryType6>(9)))), StatusCode6::UnknownQueryType);
    EXPECT_EQ(status_of(ask(asking(QueryType6::Address))), StatusCode6::MalformedQuery);
    EXPECT_EQ(status_of(ask(asking(QueryType6::ClientId))), StatusCode6::MalformedQuery);
    EXPECT_EQ(status_of(ask(asking_for("2001:db8:ffff::1"))), StatusCode6::NotConfigured);
    EXPECT_EQ(status_of(ask(asking_for_client(1, "2001:db8:9::"))), StatusCode6::NotConfigured);
    // Success has none.
    EXPECT_EQ(status_of(ask(asking_for("2001:db8:1::10"))), std::nullopt);
    EXPECT_EQ(status_of(ask(asking_for_client(1))), std::nullopt);
}

// RFC 5460 §5.3: MUST NOT be answered over UDP.
TEST_F(LeaseQuery6, AllowsQueriesInBulkOverTcpOnly) {
    const auto query = asking(QueryType6::RelayId, option(option6::kRelayId, text("r1")));
    EXPECT_EQ(status_of(ask(query)), StatusCode6::NotAllowed);
    EXPECT_EQ(status_of(ask(query, true)), std::nullopt);
}

// RFC 5007 §4.2.1: what servers MUST discard.
TEST_F(LeaseQuery6, DiscardsWhatIsIncompleteOrForOthers) {
    Packet6 nobody = asking_for_client(1), nothing = asking_for_client(1);
    nobody.options.erase(option6::kClientId);
    nothing.options.erase(option6::kLeaseQuery);
    for (const Packet6& query : {nobody, nothing, message6(MessageType6::LeaseQueryReply)}) {
        EXPECT_TRUE(ask(query).empty());
        EXPECT_EQ(discarded, EventKind::Malformed);
    }
    Packet6 others = asking_for_client(1);
    others.options.append(option6::kServerId, duid(7));
    EXPECT_TRUE(ask(others).empty());
    EXPECT_EQ(discarded, EventKind::NotForUs);
}

// RFC 5007 §5: only to whom it is meant for, whoever relays it.
TEST_F(LeaseQuery6, AnswersNoStrangersAndNoClientsBehindARelay) {
    Packet6 relayed = asking_for_client(1);
    relayed.relays = {{0, kRelay6, ip("fe80::1"), {}}};
    EXPECT_TRUE(ask(relayed).empty());
    EXPECT_EQ(discarded, EventKind::Dropped);
    relayed.relays[0].peer = kRelay6;
    EXPECT_EQ(ask(relayed).at(0).relays.size(), 1U);
    arrival.source = ip("2001:db8:1::8");
    EXPECT_TRUE(ask(asking_for_client(1)).empty());
}

// RFC 5007 §4.1.2.4: the RELAY-FORW of the client's last message, for who wants it.
TEST_F(LeaseQuery6, TellsWhatRelaysSaid) {
    Lease lease = lease6("2001:db8:100::/56");
    const Relay6 relay{0, kRelay6, ip("fe80::1"), option(option6::kInterfaceId, text("ge-1"))};
    lease.user_context = relay_context({&relay, 1});
    lease.relay_id = text("r1");
    give(lease);
    const Bytes said = write_relay_data({&relay, 1});
    EXPECT_EQ(*ask(asking_for_client(1)).at(0).options.find(option6::kRelayData), said);
    // In bulk it stands with the client (RFC 5460 §5.4).
    const auto by_relay = asking(QueryType6::RelayId, option(option6::kRelayId, text("r1")));
    EXPECT_EQ(*data_in(ask(by_relay, true).at(0)).find(option6::kRelayData), said);
    OptionMap wishes = option(option6::kClientId, duid(1));
    wishes.append(option6::kOptionRequest, hex("0035"));
    const auto wished = ask(asking(QueryType6::ClientId, wishes));
    EXPECT_FALSE(wished.at(0).options.contains(option6::kRelayData));
    EXPECT_EQ(*data_in(wished[0]).find(option6::kRelayId), text("r1"));
}

// People may write whatever they like into a lease's user_context.
TEST_F(LeaseQuery6, LeavesOutRelaysThatNoMessageHadRoomFor) {
    Lease lease = lease6("2001:db8:1::10");
    std::string list = "{}";
    for (int i = 0; i < 2000; ++i) list += ",{}";
    lease.user_context = R"({"ISC":{"relay-info":[)" + list + "]}}";
    give(lease);
    EXPECT_EQ(leases_in(ask(asking_for("2001:db8:1::10")).at(0)), "2001:db8:1::10");
    Writer large;
    for (int i = 0; i < 9000; ++i) large.u8(0xaa);
    const Relay6 relay{0, kRelay6, ip("fe80::1"), option(option6::kInterfaceId, large.take())};
    const std::vector<Relay6> relays(8, relay);
    EXPECT_TRUE(write_relay_data(relays).empty());
}

// RFC 5460 §6: a REPLY with the first client, DATA with each other one, then DONE.
TEST_F(LeaseQuery6, StreamsTheLeasesOfARelay) {
    for (std::uint8_t client = 1; client <= 5; ++client) {
        Lease lease = lease6("2001:db8:100:" + std::to_string(client) + "00::/56", client);
        lease.remote_id = text("line 7");
        give(lease);
    }
    page_size = 2;
    using enum MessageType6;
    const auto query = asking(QueryType6::RemoteId, option(option6::kRemoteId, text("line 7")));
    const auto answers = ask(query, true);
    ASSERT_EQ(types_of(answers), (std::vector{LeaseQueryReply, LeaseQueryData, LeaseQueryData,
                                              LeaseQueryData, LeaseQueryData, LeaseQueryDone}));
    EXPECT_EQ(leases_in(answers[4]), "2001:db8:100:500::");
    EXPECT_FALSE(answers[1].options.contains(option6::kClientId));
    const auto other = asking(QueryType6::RemoteId, option(option6::kRemoteId, text("line 8")));
    EXPECT_EQ(types_of(ask(other, true)), std::vector{LeaseQueryReply});
}

// RFC 5460 §5.3.2: by link.
TEST_F(LeaseQuery6, TellsTheLeasesOfALink) {
    give(lease6("2001:db8:1::10"));
    give(lease6("2001:db8:100::/56"));
    give(lease6("2001:db8:2::10", 2, 2));
    const auto answers = ask(asking(QueryType6::LinkAddress, {}, "2001:db8:1::1"), true);
    ASSERT_EQ(answers.size(), 2U);
    EXPECT_EQ(leases_in(answers[0]), "2001:db8:1::10 2001:db8:100::");
    EXPECT_EQ(status_of(ask(asking(QueryType6::LinkAddress), true)), StatusCode6::MalformedQuery);
}

// RFC 5460 §6: an error is told in the first message, or in the last.
TEST_F(LeaseQuery6, SaysThatAQueryIsBrokenOff) {
    const auto query = read(encode(asking_for_client(1)), true);
    for (const bool first : {true, false}) {
        const std::vector end{decode6(broken_off(*query, first, "why").wire).value()};
        EXPECT_EQ(end[0].type,
                  first ? MessageType6::LeaseQueryReply : MessageType6::LeaseQueryDone);
        EXPECT_EQ(status_of(end), StatusCode6::QueryTerminated);
    }
}

}  // namespace
}  // namespace leasehold
