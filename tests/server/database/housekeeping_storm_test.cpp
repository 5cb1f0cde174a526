// How much of a storm's changes the housekeeping reads. Only SQL stores return changes in pages.

#include <gtest/gtest.h>

#include <algorithm>

#include "server/database/housekeeping.h"
#include "tests/server/lab.h"
#include "tests/server/log_file.h"
#include "tests/store/bed.h"

namespace leasehold {
namespace {

class StormOfChanges : public testing::Test {
  protected:
    static constexpr std::size_t kLeases = 3 * kChangesPage + 100;

    /// Another frontend gives kLeases leases after this one has read the table.
    void SetUp() override {
        next_refresh();
        const test::BedStore other = bed_->store();
        for (std::size_t done = 0; done < kLeases; done += kBatchMax) {
            std::vector<Writes> batch(std::min(kBatchMax, kLeases - done));
            for (std::size_t i = 0; i < batch.size(); ++i) {
                Lease& lease = batch[i].claims.emplace_back().lease;
                lease.address = first_.plus(done + i);
                lease.owner = to_bytes(lease.address.bytes());
                lease.valid_lifetime = 1000;
            }
            ASSERT_TRUE(other->commit(batch));
        }
    }
    void next_refresh() { work_.tick(now_ = now_ + seconds(3)); }
    std::size_t leases_known() {
        return lab_.view.with([&](const PoolView& view) {
            std::size_t count = 0;
            for (std::size_t i = 0; i < kLeases; ++i)
                count += view.believed_taken(first_.plus(i)) ? 1U : 0U;
            return count;
        });
    }

    const Ip first_ = ip("10.1.0.0");
    std::unique_ptr<test::Bed> bed_ = test::make_bed(test::BedKind::Sqlite);
    Lab lab_{config_with_pool("10.1.0.0", "10.1.255.255")};
    Log log_ = silent_log();
    MonotonicTime now_;
    SharedValue<LeaseCounts> counts_;
    Housekeeping work_{ReconnectingStore([this]() -> Result<Stores> { return bed_->store().all; },
                                         {}, "housekeeping", log_),
                       {{lab_.config, lab_.view, lab_.cluster}},
                       counts_,
                       log_};
};

TEST_F(StormOfChanges, IsReadOnePageAtATimeUntilAllIsKnown) {
    for (std::size_t pages = 1; pages <= 3; ++pages) {
        next_refresh();
        EXPECT_EQ(leases_known(), pages * kChangesPage);
    }
    next_refresh();
    EXPECT_EQ(leases_known(), kLeases);
}

TEST_F(StormOfChanges, IsReadAtOnceIfAWorkerMissesIt) {
    next_refresh();
    lab_.view.with([](PoolView& view) {
        EXPECT_FALSE(view.search_times().may_look_at_changes(view.now() + seconds(600)));
    });
    work_.tick(now_ + kHousekeepingTick);
    EXPECT_EQ(leases_known(), kLeases);
}

TEST_F(StormOfChanges, IsReadAtOnceByAFrontendThatServesDuringOutages) {
    Config config = *lab_.config.current();
    config.renewals_in_outage = true;
    lab_.config.publish(std::make_shared<const Config>(config));
    next_refresh();
    EXPECT_EQ(leases_known(), kLeases);
}

}  // namespace
}  // namespace leasehold
