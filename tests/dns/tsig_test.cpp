#include <gtest/gtest.h>

#include "dns/wire/transfer.h"
#include "tests/dns/wire_answers.h"

namespace leasehold::wire_test {
namespace {

struct SignedRequest {
    explicit SignedRequest(const TsigKey& key = some_key(),
                           Result<Bytes> request = encode_dns_update(some_update(), 7))
        : transaction(
              DnsTransaction::begin(std::move(request), hmac_signer(key), kSignedAt).value()),
          signer(key, transaction.request()) {}

    Bytes answer(unsigned flags = 0, const std::vector<DnsRr>& records = {}) const {
        return answer_to(transaction.request(), flags, records);
    }
    DnsAnswer check(ByteView wire) { return transaction.check(wire, kSignedAt); }

    DnsTransaction transaction;
    AnswerSigner signer;
};

TEST(Tsig, SignsARequestAsTheRfcSays) {
    const SignedRequest request(some_key(), encode_dns_query("org", DnsType::A, 7));
    EXPECT_EQ(to_hex(decode_dns_message(request.transaction.request())->tsig->data),
              "0b686d61632d7368613235360000006b49d200012c0020"
              "b893f2a0c0c5230cfbe5abec459063e4853687749e5882292a634b308e95f6b8"
              "000700000000");
}

TEST(Tsig, VerifiesEveryAlgorithmWithFullAndTruncatedMacs) {
    for (std::uint8_t number = 0; number < 6; ++number) {
        for (const unsigned bits : {0U, 96U}) {
            SignedRequest request(some_key(TsigAlgorithm{number}, bits));
            EXPECT_EQ(request.check(request.signer.sign(request.answer())).kind,
                      DnsAnswer::Kind::Valid);
        }
    }
}

TEST(Tsig, RejectsAnyChangeAndStillTakesTheRightAnswer) {
    SignedRequest request;
    const Bytes right = request.signer.sign(request.answer());
    for (std::size_t at = 0; at < right.size(); ++at) {
        Bytes changed = right;
        changed[at] ^= 1U;
        const DnsAnswer::Kind kind = request.check(changed).kind;
        EXPECT_TRUE(kind == DnsAnswer::Kind::Stray || kind == DnsAnswer::Kind::Unverified) << at;
    }
    EXPECT_NE(request.check(request.answer()).error.find("not signed"), std::string::npos);
    EXPECT_EQ(request.check(right).kind, DnsAnswer::Kind::Valid);
}

TEST(Tsig, RejectsAMacThatIsShorterThanOursOrTooLong) {
    for (const unsigned size : {0U, 1U, 15U, 16U, 32U, 33U}) {
        SignedRequest request(some_key(TsigAlgorithm::Sha256, 128));
        request.signer.mac_size = size;
        EXPECT_EQ(request.check(request.signer.sign(request.answer())).error.empty(),
                  size == 16 || size == 32);
    }
}

TEST(Tsig, AllowsFiveMinutesBetweenTheClocks) {
    for (const int offset : {-301, -300, 300, 301}) {
        SignedRequest request;
        request.signer.time = kSignedAt + seconds(offset);
        const std::string error = request.check(request.signer.sign(request.answer())).error;
        EXPECT_EQ(error.find("301 s") != std::string::npos, std::abs(offset) > 300) << error;
        EXPECT_EQ(error.empty(), std::abs(offset) <= 300);
    }
}

TEST(Tsig, ExplainsErrorsAndBelievesOnlyTwoOfThemUnsigned) {
    const std::pair<std::uint16_t, std::string> errors[] = {
        {16, "another secret"}, {17, "name and algorithm"}, {18, "NTP"}, {22, "digest-bits"}};
    for (const auto& [error, remedy] : errors) {
        for (const bool is_signed : {true, false}) {
            SignedRequest request;
            request.signer.error = error;
            if (!is_signed) request.signer.mac_size = 0;
            const DnsAnswer answer = request.check(request.signer.sign(request.answer(9)));
            EXPECT_EQ(answer.kind, is_signed || error < 18 ? DnsAnswer::Kind::Rejected
                                                           : DnsAnswer::Kind::Unverified);
            EXPECT_NE(answer.error.find(remedy), std::string::npos) << answer.error;
        }
    }
}

struct SignedTransfer : SignedRequest {
    SignedTransfer() : SignedRequest(some_key(), encode_dns_query("example.org", kDnsAxfr, 7)) {
        EXPECT_FALSE(read(signer.sign(answer(0, {soa_record()}))).value());
    }
    Result<bool> read(ByteView wire) { return transfer.read(wire, kSignedAt); }

    unsigned taken = 0;
    ZoneTransfer transfer{transaction, [this](const DnsRr&) { return ++taken > 0; }};
};

TEST(Tsig, HoldsUnsignedRecordsUntilASignatureCoversThem) {
    SignedTransfer zone;
    EXPECT_FALSE(zone.read(zone.signer.skip(zone.answer(0, {address_record()}))).value());
    EXPECT_EQ(zone.taken, 0U);
    EXPECT_TRUE(zone.read(zone.signer.sign(zone.answer(0, {soa_record()}))).value());
    EXPECT_EQ(zone.taken, 1U);
}

TEST(Tsig, RefusesAnInsertedMessageInATransfer) {
    SignedTransfer zone;
    EXPECT_FALSE(zone.read(zone.answer(0, {address_record()})).value());
    EXPECT_FALSE(zone.read(zone.signer.sign(zone.answer(0, {soa_record()}))).has_value());
    EXPECT_EQ(zone.taken, 0U);
}

TEST(Tsig, NeedsTheLastAndEveryHundredthMessageSigned) {
    SignedTransfer ending, endless;
    EXPECT_FALSE(ending.read(ending.answer(0, {soa_record()})).has_value());
    for (int i = 1; i <= 100; ++i) EXPECT_EQ(endless.read(endless.answer()).has_value(), i < 100);
}

}  // namespace
}  // namespace leasehold::wire_test
