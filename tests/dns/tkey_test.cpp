#include <gtest/gtest.h>

#include "tests/dns/tkey_answers.h"

namespace leasehold::wire_test {
namespace {

Result<TkeyAnswer> read_tkey(const DnsRr& record, DnsCode code = DnsCode::NoError) {
    return read_tkey_answer({.code = code, .answers = {record}}, TkeyFields().name);
}

TEST(Tkey, AQueryHasItsRecordInTheAdditionalSection) {
    const TkeyFields fields;
    Writer wanted;
    wanted.bytes(Bytes{0, 7, 0, 0, 0, 1, 0, 0, 0, 0, 0, 1});
    write_rr(fields.record(), wanted, /*is_question=*/true);
    const std::size_t record_start = wanted.size();
    write_rr(fields.record(), wanted);
    const Bytes query =
        encode_tkey_query({fields.name, fields.token, seconds(600)}, WallTime{seconds(1000).us}, 7)
            .value();
    // The record's name may be compressed.
    const std::size_t after_name = wanted.size() - record_start - fields.name.size() - 2;
    EXPECT_EQ(to_bytes(ByteView(query).first(record_start)),
              to_bytes(wanted.view().first(record_start)));
    EXPECT_EQ(to_bytes(ByteView(query).last(after_name)), to_bytes(wanted.view().last(after_name)));
    EXPECT_FALSE(encode_tkey_query({fields.name, Bytes(65'000), seconds(600)}, kSignedAt, 7));
}

TEST(Tkey, ReadsTheTokenAndALifetimeThatMakesSense) {
    EXPECT_EQ(read_tkey(TkeyFields().record())->token, TkeyFields().token);
    EXPECT_EQ(read_tkey(TkeyFields().record())->lifetime, seconds(600));
    EXPECT_EQ(read_tkey(TkeyFields{.inception = 0xffffffff, .expiration = 9}.record())->lifetime,
              seconds(10));
    for (const std::uint32_t expiration : {1000U, 999U}) {
        EXPECT_EQ(read_tkey(TkeyFields{.expiration = expiration}.record())->lifetime, std::nullopt);
    }
}

TEST(Tkey, ExplainsEachRefusal) {
    DnsRr cut = TkeyFields().record(), padded = cut;
    cut.data.pop_back();
    padded.data.push_back(0);
    for (const auto& [answer, part] : std::vector<std::pair<Result<TkeyAnswer>, std::string>>{
             {read_tkey(TkeyFields().record(), DnsCode::Refused), "answers REFUSED"},
             {read_tkey(TkeyFields{.name = "other"}.record()), "without a key"},
             {read_tkey(cut), "malformed"},
             {read_tkey(padded), "malformed"},
             {read_tkey(TkeyFields{.error = 17}.record()), "rejects the ticket"},
             {read_tkey(TkeyFields{.error = 20}.record()), "TKEY error 20"},
             {read_tkey(TkeyFields{.mode = 2}.record()), "the mode 2"},
             {read_tkey(TkeyFields{.algorithm = "hmac-sha1"}.record()), "algorithm hmac-sha1"}}) {
        ASSERT_FALSE(answer) << part;
        EXPECT_NE(answer.error().message.find(part), std::string::npos) << answer.error().message;
    }
}

}  // namespace
}  // namespace leasehold::wire_test
