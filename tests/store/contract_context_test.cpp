// A claim never overwrites a user_context that it has not seen (domain/lease_context.h).

#include "domain/lease_context.h"
#include "tests/store/contract.h"

namespace leasehold::test {
namespace {

constexpr const char* kByRelay = R"({"ISC":{"relay-info":[]}})";

Lease delegated_wish(unsigned n) {
    Lease lease = wish(n, Ip::from_text("2001:db8::").value());
    lease.kind = LeaseKind::Pd;
    lease.prefix_length = 56;
    lease.owner = owner_key(lease.kind, kSubnet, 0, client(n));
    return lease;
}

/// As lease4-update writes it.
Writes tool_update(const Lease& row, const std::string& context) {
    Writes writes{{let_go(row)}, {{row}}};
    writes.claims.front().lease.user_context = context;
    return writes;
}

Lease renewal_of(const Lease& seen, Lease next, const std::string& relayed) {
    next.user_context = relayed;
    keep_user_context(next, &seen, {}, true);
    return next;
}

TEST_P(Contract, ARenewalConflictsWithAContextThatWasWrittenSinceItsLookUp) {
    for (const Lease& wanted : {wish(1, address(1)), delegated_wish(1)}) {
        taken(wanted);
        int room = 0;
        for (const std::string relayed : {"", kByRelay}) {
            const Lease seen = row_at(wanted.address).value();
            const std::string newer = R"({"room":)" + std::to_string(++room) + "}";
            ASSERT_TRUE(bed_->store()->commit(std::vector{tool_update(seen, newer)}));
            EXPECT_EQ(kind_of(claim(renewal_of(seen, wanted, relayed))), kConflict);

            const Lease again = row_at(wanted.address).value();
            EXPECT_EQ(again.user_context, newer);
            EXPECT_EQ(kind_of(claim(renewal_of(again, wanted, relayed))), kApplied);
        }
        EXPECT_EQ(row_at(wanted.address)->user_context, R"({"ISC":{"relay-info":[]},"room":2})");
    }
}

TEST_P(Contract, TwoRenewalsThatSawOneContextBothSucceed) {
    Lease wanted = wish(1, address(1));
    wanted.user_context = R"({"room":1})";
    const Lease seen = taken(wanted);
    for (int copy = 0; copy < 2; ++copy) {
        EXPECT_EQ(kind_of(claim(renewal_of(seen, wanted, kByRelay))), kApplied);
    }
}

std::string renewed_context(const std::string& stored, const std::string& relayed, bool keeps) {
    Lease own = wish(1, address(1)), next = own;
    own.user_context = stored;
    next.user_context = relayed;
    keep_user_context(next, &own, {}, keeps);
    return next.user_context;
}

TEST(LeaseContext, OnlyWhatRelaysSaidIsReplaced) {
    const std::string both = R"({ "ISC": { "relay-info": [ 1 ], "x": 2 }, "room": 4 })";
    EXPECT_EQ(renewed_context(both, "", true), both);
    EXPECT_EQ(renewed_context(both, R"({"ISC":{"relay-info":[1]}})", true), both);
    EXPECT_EQ(renewed_context(both, kByRelay, true), R"({"ISC":{"relay-info":[],"x":2},"room":4})");
    EXPECT_EQ(renewed_context(both, "", false), R"({"ISC":{"x":2},"room":4})");
    EXPECT_EQ(renewed_context(kByRelay, "", false), "");
    EXPECT_EQ(renewed_context(R"({"ISC":7})", kByRelay, true), kByRelay);
}

TEST(LeaseContext, OneThatCannotTakeWhatRelaysSayStaysAsItIs) {
    const std::string deep = R"({"a":)" + std::string(30'000, '[') + std::string(30'000, ']') + "}";
    const std::string full = R"({"a":")" + std::string(kUserContextMax - 8, 'x') + R"("})";
    for (const std::string& stored : {std::string("no JSON"), std::string("[1]"), deep, full}) {
        EXPECT_TRUE(renewed_context(stored, kByRelay, true) == stored) << stored.substr(0, 10);
    }
}

}  // namespace
}  // namespace leasehold::test
