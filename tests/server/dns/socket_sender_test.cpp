#include "server/dns/socket_sender.h"

#include <future>

#include "server/dns/lookup.h"
#include "tests/server/dns/fake_dns_server.h"

namespace leasehold::wire_test {
namespace {

/// The sender's clock moves only when the test says so.
class DnsSockets : public testing::Test {
  protected:
    void send_update(const DnsUpdate& update = some_update()) {
        sender.send(++last_id, update, fake.server, seconds(1));
    }
    void send_change() {
        sender.send(++last_id, NameChange{.name = "pc.example.org", .address = {}, .dhcid = {1}},
                    DhcpDdnsClient{true, fake.server.address, fake.server.port, source});
    }
    void pass(Duration length = {}) {
        now = now + length;
        for (DnsReply& reply : sender.collect()) replies.push_back(std::move(reply));
    }
    DnsReply reply() {
        EXPECT_TRUE(test::eventually([&] { return pass(), replies.size() >= last_id; }));
        EXPECT_EQ(replies.size(), last_id);
        return replies.at(last_id - 1);
    }
    Bytes request_over_tcp() {
        return fake.receive_over_tcp([&] { pass(); });
    }

    FakeDnsServer fake;
    MonotonicTime now{1};
    SocketDnsSender sender{[this] { return now; }};
    std::optional<Ip> source;
    std::uint64_t last_id = 0;
    std::vector<DnsReply> replies;
};

TEST_F(DnsSockets, SendsThreeCopiesAndGivesUpAfterSevenTimeouts) {
    send_update();
    const Bytes first = fake.receive();
    for (int second = 1; second <= 7; ++second) {
        EXPECT_TRUE(replies.empty());
        pass(seconds(1));
        if (second == 1 || second == 3) {
            EXPECT_EQ(fake.receive(), first);
        }
        EXPECT_FALSE(fake.has_datagram());
    }
    EXPECT_EQ(replies.at(0).kind, DnsReply::Kind::Unreachable);
}

TEST_F(DnsSockets, ReadsALateAnswerBeforeItDeclaresATimeout) {
    send_update();
    const Bytes first = fake.receive();
    pass(seconds(1));
    pass(seconds(2));
    fake.reply(answer_to(first, 6));
    pass(seconds(60));
    EXPECT_EQ(reply().kind, DnsReply::Kind::Answered);
    EXPECT_EQ(reply().code, DnsCode::YxDomain);
}

TEST_F(DnsSockets, ReachesAServerOverIpv6) {
    fake = FakeDnsServer("::1");
    if (!fake.is_open()) GTEST_SKIP() << "this host has no ::1";
    send_update();
    fake.reply(answer_to(fake.receive()));
    EXPECT_EQ(reply().kind, DnsReply::Kind::Answered);
}

TEST_F(DnsSockets, IgnoresForgedAnswersWhileTheRightOneMayCome) {
    fake.server.key = some_key();
    fake.close_tcp();
    send_update();
    const Bytes request = fake.receive();
    for (const Bytes& forged : {Bytes{1}, answer_to(request), answer_to(request, kTruncated)}) {
        fake.reply(forged);
        pass();
    }
    fake.reply(fake.signed_answer(request, 8));
    EXPECT_EQ(reply().code, DnsCode::NxRrset);
}

TEST_F(DnsSockets, ReportsAnUnsignedAnswerAtTheTimeout) {
    fake.server.key = some_key();
    send_update();
    fake.reply(answer_to(fake.receive(), 9));
    pass(seconds(1));
    pass(seconds(2));
    EXPECT_TRUE(replies.empty());
    pass(seconds(4));
    const DnsReply unverified = reply();
    EXPECT_EQ(unverified.kind, DnsReply::Kind::BadKey);
    EXPECT_EQ(unverified.code, DnsCode::NotAuth);
}

TEST_F(DnsSockets, ReportsBadKeyAtOnce) {
    fake.server.key = some_key();
    send_update();
    const Bytes request = fake.receive();
    AnswerSigner signer(some_key(), request);
    signer.error = 17;
    signer.mac_size = 0;
    fake.reply(signer.sign(answer_to(request, 9)));
    EXPECT_EQ(reply().kind, DnsReply::Kind::BadKey);
}

TEST_F(DnsSockets, UsesTcpAfterATruncatedAnswer) {
    fake.server.key = some_key();
    send_update();
    fake.reply(fake.signed_answer(fake.receive(), kTruncated));
    fake.reply_over_tcp(fake.signed_answer(request_over_tcp(), 5));
    EXPECT_EQ(reply().code, DnsCode::Refused);
}

TEST_F(DnsSockets, UsesTcpForALargeUpdateAndNoticesAHangUp) {
    send_update({"example.org", {}, std::vector(50, address_record())});
    EXPECT_GT(request_over_tcp().size(), 512U);
    EXPECT_FALSE(fake.has_datagram());
    fake.hang_up();
    EXPECT_EQ(reply().kind, DnsReply::Kind::Unreachable);
}

TEST_F(DnsSockets, ReportsAClosedPortAtOnce) {
    fake.close_udp();
    send_update();
    EXPECT_NE(reply().error.find("refused"), std::string::npos);
}

TEST_F(DnsSockets, LimitsItsSocketsAndCancelsEverything) {
    for (std::size_t i = 0; i < kDnsExchangesMax + 2; ++i) {
        send_update();
        if (i < kDnsExchangesMax - 1) fake.receive();
    }
    const Bytes last = fake.receive();
    EXPECT_FALSE(fake.has_datagram());
    fake.reply(answer_to(last));
    ASSERT_TRUE(test::eventually([&] { return pass(), !replies.empty(); }));
    fake.receive();
    sender.cancel_all();
    for (int i = 0; i < 4; ++i) pass(seconds(10));
    EXPECT_FALSE(fake.has_datagram());
    EXPECT_EQ(replies.size(), 1U);
}

TEST_F(DnsSockets, TakesSilenceFromKeaAsSuccess) {
    send_change();
    EXPECT_NE(to_string(fake.receive()).find("pc.example.org."), std::string::npos);
    pass(milliseconds(99));
    EXPECT_TRUE(replies.empty());
    pass(milliseconds(1));
    EXPECT_EQ(reply().kind, DnsReply::Kind::Answered);
}

TEST_F(DnsSockets, FailsEveryRequestToAKeaThatIsDown) {
    fake.close_udp();
    for (const int count : {1, 2, 3, 32}) {
        for (int i = 0; i < count; ++i) send_change();
        pass(seconds(2));
    }
    EXPECT_EQ(replies.size(), last_id);
    for (const DnsReply& each : replies) EXPECT_EQ(each.kind, DnsReply::Kind::Unreachable);
}

TEST_F(DnsSockets, ExplainsASenderAddressThatCannotBeUsed) {
    source = Ip::from_text("::1").value();
    send_change();
    EXPECT_NE(reply().error.find("sender-ip"), std::string::npos);
}

TEST_F(DnsSockets, LooksUpOnlyAuthoritativeRecordsOfTheName) {
    const auto query = [&](unsigned flags) {
        auto found = std::async(std::launch::async, [&] {
            return make_dns_lookup([] { return nullptr; })
                ->query("pc.example.org", DnsType::A, fake.server);
        });
        fake.reply(answer_to(fake.receive(), flags, {address_record("other"), address_record()}));
        auto result = found.get();
        while (fake.has_datagram()) fake.receive();
        return result;
    };
    EXPECT_EQ(query(kAuthoritative).value(), std::vector{address_record()});
    EXPECT_FALSE(query(0));
    EXPECT_FALSE(query(kAuthoritative | 2U));
}

TEST_F(DnsSockets, ATransferSucceedsOnlyIfItIsComplete) {
    for (const bool completes : {true, false}) {
        unsigned taken = 0;
        auto done = std::async(std::launch::async, [&] {
            return make_dns_lookup([] { return nullptr; })
                ->transfer("example.org", fake.server, [&](const DnsRr&) { return ++taken > 0; });
        });
        const Bytes request = request_over_tcp();
        fake.reply_over_tcp(answer_to(request, 0, {soa_record(), address_record()}));
        if (completes) fake.reply_over_tcp(answer_to(request, 0, {soa_record()}));
        fake.hang_up();
        EXPECT_EQ(done.get().has_value(), completes);
        EXPECT_EQ(taken, 1U);
    }
}

}  // namespace
}  // namespace leasehold::wire_test
