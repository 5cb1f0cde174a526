// The DNS keeper finds leases by changed_at, so every change of their records must move it.

#include "tests/store/contract.h"

namespace leasehold::test {
namespace {

/// Published leases of both families, with and without an end.
std::vector<Lease> published_leases() {
    std::vector<Lease> leases;
    for (unsigned n = 1; n <= 4; ++n) {
        Lease lease = wish(n, address(n));
        if (n > 2) {
            lease.kind = LeaseKind::Na;
            lease.address = *Ip::from_text("2001:db8::" + std::to_string(n));
            lease.prefix_length = 128;
            lease.owner = owner_key(LeaseKind::Na, kSubnet, 0, client(n));
        }
        if (n % 2 == 0) lease.valid_lifetime = kInfiniteLifetime;
        lease.hostname = "host.example";
        lease.fqdn_forward = lease.fqdn_reverse = true;
        leases.push_back(lease);
    }
    return leases;
}

TEST_P(Contract, ChangedAtMovesWithTheNameAndEitherFlagButNotWithARenewal) {
    for (Lease lease : published_leases()) {
        SCOPED_TRACE(lease.address.text());
        taken(lease);
        const auto moves = [&] {
            bed_->pass(seconds(10));
            const DatabaseTime before = row_at(lease.address)->changed_at;
            taken(lease);
            return row_at(lease.address)->changed_at > before;
        };
        EXPECT_FALSE(moves());
        lease.hostname = "renamed.example";
        EXPECT_TRUE(moves());
        lease.fqdn_forward = false;
        EXPECT_TRUE(moves());
        lease.hostname = "reverse-only.example";
        EXPECT_TRUE(moves());
        lease.fqdn_reverse = false;
        EXPECT_TRUE(moves());
        EXPECT_FALSE(moves());
        lease.fqdn_forward = true;  // as when a written offer becomes a lease
        EXPECT_TRUE(moves());
        EXPECT_FALSE(moves());
    }
}

TEST_P(Contract, ChangedAtMovesWhenACommandReplacesALease) {
    for (Lease lease : published_leases()) {
        taken(lease);
        bed_->pass(seconds(10));
        const Lease before = *row_at(lease.address);
        lease.fqdn_forward = false;
        EXPECT_EQ(kind_of({{let_go(before)}, {{lease}}}), kApplied);
        EXPECT_GT(row_at(lease.address)->changed_at, before.changed_at);
    }
}

}  // namespace
}  // namespace leasehold::test
