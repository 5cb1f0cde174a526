// GSS-TSIG with a stand-in for Kerberos. The system cases `dns_kerberos` use the real one.
#include "server/dns/negotiation.h"

#include <atomic>
#include <future>

#include "control/controlled_frontend.h"
#include "domain/settings/process_settings.h"
#include "server/dns/socket_sender.h"
#include "tests/dns/tkey_answers.h"
#include "tests/server/dns/fake_dns_server.h"
#include "tests/server/log_file.h"

namespace leasehold::wire_test {
namespace {

/// It is established by the token {2}, and signs like some_key(). Each signature is different.
class FakeContext final : public GssContext {
  public:
    Result<Bytes> advance(ByteView token) override {
        is_established_ = to_bytes(token) == Bytes{2};
        return is_established_ ? Bytes() : Bytes(600, 1);
    }
    bool is_established() const override { return is_established_; }
    const std::string& client_principal() const override { return key_name(); }
    Duration ticket_lifetime() const override { return seconds(900); }
    const std::string& key_name() const override { return hmac_->key_name(); }
    std::string_view algorithm() const override { return hmac_->algorithm(); }
    Result<Bytes> mac_of(ByteView input) const override {
        return hmac_->mac_of(input).transform([this](Bytes mac) {
            mac.at(0) = ++signatures_;
            return mac;
        });
    }
    bool matches(ByteView input, ByteView mac) const override { return hmac_->matches(input, mac); }
    bool is_gss() const override { return true; }
    std::string explain(TsigFault fault) const override { return hmac_->explain(fault); }

  private:
    const SharedSigner hmac_ = hmac_signer(some_key());
    bool is_established_ = false;
    mutable std::atomic<std::uint8_t> signatures_ = 0;
};

class GssTsig : public testing::Test {
  protected:
    GssTsig() {
        gss.peers.address = fake.server.address;
        gss.peers.port = fake.server.port;
        gss.timing.exchange_timeout = seconds(60);
    }

    /// The server answers each query with the next token, and signs the last answer with `key`.
    Result<GssKey> negotiate_with(const std::vector<Bytes>& tokens,
                                  const std::optional<TsigKey>& key, std::uint32_t lifetime = 600) {
        auto client = std::async(std::launch::async, [&] {
            return establish_gss_key(std::make_shared<FakeContext>(), gss);
        });
        for (const Bytes& token : tokens) {
            const TkeyFields fields{
                .name = some_key().name, .expiration = 1000 + lifetime, .token = token};
            Bytes answer = answer_to(fake.receive_over_tcp([] {}), 0, {fields.record()});
            // Without a request's MAC, an answer is signed just as a request is.
            if (key && &token == &tokens.back()) {
                answer = TsigSession(hmac_signer(key)).sign(answer, wall_now()).value();
            }
            fake.reply_over_tcp(answer);
        }
        return client.get();
    }

    void reload() {
        auto config = std::make_shared<Config>();
        config->dhcp_ddns.enable_updates = true;
        auto process = std::make_shared<ProcessSettings>();
        process->dns.emplace().gss_servers = {gss};
        const Configs wanted{config, nullptr, process};
        keys.prepare(wanted, std::exchange(configs, wanted)).value().apply();
    }
    bool has_key() {
        return test::eventually([&] { return keys.signer_for(gss).has_value(); });
    }
    std::string troubles() {
        FrontendStatus status;
        keys.report(status);
        return status.troubles.empty() ? "" : status.troubles.front().full_text();
    }

    FakeDnsServer fake;
    GssServer gss{"dc"};
    LogFile file;
    Counters counters;
    Configs configs;
    std::atomic<bool> kdc_answers = true;
    std::atomic<unsigned> negotiations = 0;
    bool has_healthy_peer = false;
    GssKeys keys{{file.log(), counters,
                  [this](const GssServer&, LoginGate&) -> Result<GssKey> {
                      ++negotiations;
                      if (!kdc_answers) return fail("no KDC", Error::Kind::Refused);
                      return GssKey{std::make_shared<FakeContext>(), "dhcp",
                                    monotonic_now() + seconds(3600)};
                  }},
                 [this] { return has_healthy_peer; }};
};

TEST_F(GssTsig, AKeyEndsWithItsTicketOrWhenTheServerSays) {
    for (const auto& [granted, lasts] : {std::pair(600U, 600), {86400U, 900}}) {
        const MonotonicTime before = monotonic_now();
        const auto key = negotiate_with({{1}, {2}}, some_key(), granted);
        ASSERT_TRUE(key) << key.error().message;
        EXPECT_GE(key->expires, before + seconds(lasts));
        EXPECT_LE(key->expires, monotonic_now() + seconds(lasts));
    }
}

TEST_F(GssTsig, TheLastAnswerMustBeSignedWithTheNewKey) {
    TsigKey forged = some_key();
    forged.secret.push_back(1);
    EXPECT_FALSE(negotiate_with({{2}}, std::nullopt));
    EXPECT_FALSE(negotiate_with({{2}}, forged));
}

TEST_F(GssTsig, ANegotiationEndsAfterTenRounds) {
    EXPECT_FALSE(negotiate_with(std::vector(10, Bytes{1}), some_key()));
}

TEST_F(GssTsig, AReloadKeepsTheKeyUnlessItsPeersChange) {
    reload();
    ASSERT_TRUE(has_key());
    kdc_answers = false;
    has_healthy_peer = true;
    gss.timing.lifetime = seconds(4000);
    reload();
    EXPECT_TRUE(test::eventually([&] { return troubles().starts_with("it cannot renew"); }));
    EXPECT_TRUE(keys.signer_for(gss));
    EXPECT_FALSE(keys.is_worse_off());
    gss.peers.client_principal = "other";
    reload();
    EXPECT_TRUE(test::eventually([&] { return troubles().starts_with("it has no"); }));
    EXPECT_FALSE(keys.signer_for(gss));
    EXPECT_TRUE(keys.is_worse_off());
    has_healthy_peer = false;
    EXPECT_NE(troubles(), "");
    EXPECT_FALSE(keys.is_worse_off());
}

TEST_F(GssTsig, ARejectedKeyThatCannotBeReplacedCountsAsLost) {
    reload();
    ASSERT_TRUE(has_key());
    kdc_answers = false;
    keys.note_rejection(gss, keys.signer_for(gss).value());
    EXPECT_TRUE(test::eventually([&] { return troubles().starts_with("it has no"); }));
    FrontendStatus status;
    keys.report(status);
    EXPECT_EQ(status.gss_keys.at(0).valid_for, Duration{});
    EXPECT_TRUE(keys.signer_for(gss)) << "the server may only lack one of the zones";
}

TEST_F(GssTsig, AFailureIsLoggedAgainAfterEachReload) {
    kdc_answers = false;
    for (const unsigned reloads : {1U, 2U}) {
        reload();
        EXPECT_TRUE(test::eventually([&] {
            return std::ranges::count(file.text(), '\n') == reloads;
        })) << file.text();
    }
    EXPECT_NE(file.text().find("LEASEHOLD_DNS_GSS_FAILED"), std::string::npos);
}

TEST_F(GssTsig, ARevisionCausesNoLogin) {
    reload();
    ASSERT_TRUE(has_key());
    keys.prepare(configs, configs).value().apply();
    EXPECT_TRUE(keys.stop(seconds(60)));
    EXPECT_EQ(negotiations, 1U);
}

TEST_F(GssTsig, OnlyFallbackSendsAnUpdateWithoutAKey) {
    fake.server.gss = std::make_shared<GssServer>(gss);
    EXPECT_FALSE(signer_for(fake.server, &keys));
    gss.falls_back = true;
    fake.server.gss = std::make_shared<GssServer>(gss);
    EXPECT_EQ(signer_for(fake.server, &keys).value(), nullptr);
}

TEST_F(GssTsig, AnAnswerWithOurOwnSignatureCanRefuseAnUpdateButNotConfirmIt) {
    const auto echo = [](SharedSigner signer, const Result<Bytes>& request, DnsCode code) {
        auto transaction = DnsTransaction::begin(request, std::move(signer), kSignedAt).value();
        Bytes answer = to_bytes(transaction.request());
        answer.at(2) |= 0x80U;
        answer.at(3) = static_cast<std::uint8_t>(code);
        return transaction.check(answer, kSignedAt);
    };
    const auto context = std::make_shared<FakeContext>();
    const auto update = encode_dns_update(some_update(), 7);
    EXPECT_TRUE(echo(context, update, DnsCode::Refused).is_echo);
    EXPECT_EQ(echo(context, update, DnsCode::NxRrset).kind, DnsAnswer::Kind::Valid);
    EXPECT_TRUE(echo(context, encode_dns_update({"example.org"}, 7), DnsCode::NoError).is_echo);
    EXPECT_NE(echo(context, update, DnsCode::NoError).error.find("Secure only"), std::string::npos);
    EXPECT_NE(echo(context, encode_dns_query("org", kDnsAxfr, 7), DnsCode::NoError).error, "");
    EXPECT_NE(echo(hmac_signer(some_key()), update, DnsCode::Refused).error, "");
}

TEST_F(GssTsig, TheSendersOfBothFamiliesTakeTurnsWithAKey) {
    reload();
    ASSERT_TRUE(has_key());
    fake.server.gss = std::make_shared<const GssServer>(gss);
    MonotonicTime now{1};
    SocketDnsSender first([&] { return now; }, &keys), second([&] { return now; }, &keys);
    first.send(1, some_update(), fake.server, seconds(60));
    first.send(2, some_update(), fake.server, seconds(60));
    second.send(3, some_update(), fake.server, seconds(60));
    fake.receive();
    EXPECT_FALSE(fake.has_datagram());

    now = now + seconds(1);
    first.collect();
    EXPECT_FALSE(fake.has_datagram()) << "an unanswered update has passed the turn to the other";
    second.wait(-1, monotonic_now() + kPatience);
    second.collect();
    fake.receive();
    first.collect();
    EXPECT_FALSE(fake.has_datagram());

    second.cancel_all();
    first.collect();
    EXPECT_TRUE(fake.has_datagram());
}

TEST_F(GssTsig, ASuspendedSenderLeavesTheKeyToTheOther) {
    reload();
    ASSERT_TRUE(has_key());
    fake.server.gss = std::make_shared<const GssServer>(gss);
    fake.server.key = some_key();
    const auto clock = [] { return MonotonicTime{1}; };
    SocketDnsSender first(clock, &keys), second(clock, &keys);
    first.send(1, some_update(), fake.server, seconds(60));
    first.send(2, some_update(), fake.server, seconds(60));
    fake.reply(fake.signed_answer(fake.receive()));
    EXPECT_EQ(first.suspend().size(), 1U);
    EXPECT_FALSE(fake.has_datagram());

    second.send(3, some_update(), fake.server, seconds(60));
    fake.reply(fake.signed_answer(fake.receive()));
    EXPECT_EQ(second.suspend().size(), 1U);
    first.resume();
    EXPECT_TRUE(fake.has_datagram());
}

TEST_F(GssTsig, ServersShareTheRefusalOfTheirAccountUntilAReload) {
    LoginGate gate;
    unsigned logins = 0;
    Error::Kind kind = Error::Kind::Other;
    const auto log_in = [&]() -> Result<void> {
        ++logins;
        return fail("no ticket", kind);
    };
    GssServer second{"second"}, stranger{"stranger"};
    stranger.peers.client_principal = "other";
    EXPECT_FALSE(gate.pass(gss, log_in));
    kind = Error::Kind::Refused;
    for (const GssServer& server : {gss, second, stranger}) EXPECT_FALSE(gate.pass(server, log_in));
    EXPECT_EQ(logins, 3U);
    gate.forget();
    EXPECT_FALSE(gate.pass(second, log_in));
    EXPECT_EQ(logins, 4U);
}

TEST_F(GssTsig, EachCopyIsSignedAnewAndAnAnswerToTheFirstCounts) {
    reload();
    ASSERT_TRUE(has_key());
    fake.server.gss = std::make_shared<GssServer>(gss);
    fake.server.key = some_key();
    MonotonicTime now{1};
    SocketDnsSender sender([&] { return now; }, &keys);
    sender.send(1, some_update(), fake.server, seconds(1));
    const Bytes first = fake.receive();
    now = now + seconds(1);
    EXPECT_TRUE(sender.collect().empty());
    EXPECT_NE(fake.receive(), first);
    fake.reply(answer_to(first));
    fake.reply(Bytes{0});
    fake.reply(fake.signed_answer(first));
    std::vector<DnsReply> replies;
    ASSERT_TRUE(test::eventually([&] { return !(replies = sender.collect()).empty(); }));
    EXPECT_EQ(replies.at(0).kind, DnsReply::Kind::Answered);
    EXPECT_EQ(sender.take_ignored(), 2U);
}

}  // namespace
}  // namespace leasehold::wire_test
