// Replaying a subscriber's events gives the lease table, after random writes and after races.

#include <cstdlib>
#include <set>
#include <thread>
#include <tuple>

#include "tests/store/events/event_contract.h"
#include "tests/store/events/lease_replica.h"

namespace leasehold::test {
namespace {

constexpr const char* kReplayPrefixes[] = {"2001:db8::/48",       "2001:db8::/56",
                                           "2001:db8:0:100::/56", "2001:db8:0:100::1/128",
                                           "2001:db8:0:200::/56", "2001:db8:1::1/128"};

std::vector<Lease> rows_of_all_kinds(LeaseStore& store) {
    std::vector<Lease> rows = store.list({}, {}).value().rows;
    LeaseFilter filter;
    filter.kind = LeaseKind::Na;
    filter.with_prefixes = true;
    const std::vector<Lease> rows6 = store.list(filter, {}).value().rows;
    rows.insert(rows.end(), rows6.begin(), rows6.end());
    return rows;
}

Writes draw_claim(Random& random) {
    const auto n = static_cast<unsigned>(1 + random.below(8));
    const Ip at = address(static_cast<std::uint32_t>(random.below(6)));
    if (random.chance(1, 4)) return offer_to(n, at, random.chance(1, 2));
    Lease lease =
        random.chance(1, 2) ? wish(n, at) : wish_of_prefix(n, kReplayPrefixes[random.below(6)]);
    constexpr std::uint32_t kLifetimes[] = {0, 500, 500, kLifetime, kLifetime, kInfiniteLifetime};
    lease.valid_lifetime = kLifetimes[random.below(6)];
    if (lease.kind == LeaseKind::Na && random.chance(1, 2)) lease.state = LeaseState::Registered;
    return claim(lease);
}

/// Any write that a frontend or a command might make, often in vain.
Writes draw_writes(Random& random, const std::vector<Lease>& rows) {
    if (rows.empty() || random.chance(2, 5)) return draw_claim(random);
    const Lease& row = rows[random.below(rows.size())];
    if (row.owner.empty()) return change(let_go(row));
    Lease again = row;
    again.state = LeaseState::Assigned;
    again.hostname = "host" + std::to_string(random.below(3));
    switch (random.below(7)) {
        case 0:
            return change(release(row));
        case 1:
            return change(decline(row, 500));
        case 2:
            return {{let_go(row)}, {{again}}};
        case 3:
            if (row.kind != LeaseKind::V4) return change(let_go(row));
            return move(row, address(static_cast<std::uint32_t>(random.below(6))));
        default:
            return claim(again);
    }
}

class Replay : public EventContract {
  protected:
    void SetUp() override {
        EventContract::SetUp();
        subscribe(kAll4);
        subscribe(kAll6);
    }

    void expect_replica_equals_table() {
        for (const SubscriberId& id : {kAll4, kAll6}) {
            for (const LeaseEvent& event : take_events(id)) {
                ASSERT_EQ(replica_.apply(event), std::nullopt);
                ASSERT_TRUE(seen_.emplace(event.lease.address, event.write_id, event.kind).second);
                kinds_ |= bit_of(event.kind);
            }
        }
        ASSERT_EQ(replica_.difference(rows_of_all_kinds(*store_), facts({}).now), std::nullopt);
    }

    void do_something(Random& random) {
        const std::vector<Lease> rows = rows_of_all_kinds(*store_);
        log_.trouble = random.chance(1, 2) ? Trouble::BeforeCommit : Trouble::AfterCommit;
        log_.times = random.chance(1, 10) ? 1 : 0;
        const std::uint64_t what = random.below(16);
        if (what == 0) {
            bed_->pass(seconds(2000));
            if (GetParam() != BedKind::Memory) replica_.age(seconds(2000));
        } else if (what == 1) {
            reclaim(3000, 3);
        } else if (what == 2 && !rows.empty()) {
            const Lease& row = rows[random.below(rows.size())];
            const std::uint32_t subnet = 3 - row.subnet_id;
            const LeaseMove to{
                row.address, row.write_id, subnet,
                row.owner.empty() ? Bytes() : owner_key_in_subnet(row.owner, subnet)};
            EXPECT_TRUE(store_->move_leases({&to, 1}));
        } else {
            std::vector<Writes> batch(1 + random.below(4));
            for (Writes& writes : batch) writes = draw_writes(random, rows);
            commit(batch);
        }
        log_.times = 0;
    }

    LeaseReplica replica_;
    std::set<std::tuple<Ip, std::uint64_t, LeaseEventKind>> seen_;
    LeaseEventKinds kinds_ = 0;
};

TEST_P(Replay, OfRandomWritesGivesTheLeaseTable) {
    options_.recorded_as = "east";
    if (GetParam() != BedKind::Memory) watch_session();
    listener_->listens4 = listener_->listens6 = true;
    Random random(11);
    const unsigned steps = std::getenv("LEASEHOLD_SOAK") != nullptr ? 3000 : 200;
    for (unsigned step = 0; step < steps; ++step) {
        do_something(random);
        ASSERT_NO_FATAL_FAILURE(expect_replica_equals_table()) << "step " << step;
    }
    EXPECT_EQ(kinds_, 0b1111110U) << "every kind of event has occurred";
    decltype(seen_) heard;
    for (const LeaseEvent& event : listener_->take()) {
        EXPECT_TRUE(heard.emplace(event.lease.address, event.write_id, event.kind).second);
    }
    EXPECT_TRUE(heard == seen_) << heard.size() << " heard, " << seen_.size() << " stored";
}

/// Claims, renews and releases a few addresses, whose clients ask every frontend.
void race_for_leases(LeaseStore& store, Random random) {
    for (unsigned round = 0; round < 40; ++round) {
        const auto n = static_cast<unsigned>(round / 10 * 2UL + random.below(2));
        const auto known = store.look_up(std::vector{question(n)});
        ASSERT_TRUE(known) << known.error().message;
        const std::vector<Lease>& mine = known->front().mine;
        const bool releases = !mine.empty() && random.chance(1, 3);
        const auto done =
            store.commit(std::vector{releases ? change(release(mine[0])) : claim(n, address(n))});
        ASSERT_TRUE(done) << done.error().message;
    }
}

class RacingReplay : public Replay {};

TEST_P(RacingReplay, KeepsTheOrderOfEachAddressAcrossFrontends) {
    std::vector<BedStore> stores(4);
    for (auto& store : stores) store = bed_->store(frontend_options("west"));
    {
        std::vector<std::jthread> frontends;
        frontends.reserve(stores.size());
        for (const auto& store : stores) {
            frontends.emplace_back(race_for_leases, std::ref(*store), Random(frontends.size()));
        }
    }
    expect_replica_equals_table();
    EXPECT_GT(seen_.size(), 40U);
}

INSTANTIATE_TEST_SUITE_P(, Replay,
                         ::testing::Values(BedKind::Memory, BedKind::Sqlite, BedKind::Postgres,
                                           BedKind::MariaDb),
                         bed_name);
INSTANTIATE_TEST_SUITE_P(, RacingReplay,
                         ::testing::Values(BedKind::Memory, BedKind::Sqlite, BedKind::Postgres,
                                           BedKind::MariaDb, BedKind::MariaDbGalera),
                         bed_name);

}  // namespace
}  // namespace leasehold::test
