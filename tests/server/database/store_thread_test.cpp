#include "server/database/store_thread.h"

#include <gtest/gtest.h>

#include <atomic>
#include <future>

#include "tests/server/lab.h"
#include "tests/server/log_file.h"
#include "tests/server/patience.h"

namespace leasehold {
namespace {

/// A desk whose database may be away.
struct Office {
    Lab lab;
    const Log log = silent_log();
    std::atomic<bool> away = false;
    std::atomic<unsigned> tries = 0;
    StoreThread desk{[this]() -> Result<std::unique_ptr<LeaseStore>> {
                         ++tries;
                         if (away) return fail("connection refused");
                         return std::make_unique<DirectedStore>(lab.memory);
                     },
                     "commands", log};

    /// What a job hears when it lists the leases; "" if it succeeds.
    static std::string list(LeaseStore& store) {
        const auto page = store.list({}, {});
        return page ? "" : page.error().message;
    }
    std::future<std::string> ask() {
        auto told = std::make_shared<std::promise<std::string>>();
        const bool taken = desk.post([told](LeaseStore& store) { told->set_value(list(store)); });
        EXPECT_TRUE(taken);
        return told->get_future();
    }
    /// The desk does nothing else until the promise is kept.
    std::promise<void> occupy() {
        std::promise<void> end;
        const auto begun = std::make_shared<std::promise<void>>();
        desk.post([begun, wait = end.get_future().share()](LeaseStore&) {
            begun->set_value();
            wait.wait();
        });
        begun->get_future().wait();
        return end;
    }
};

TEST(StoreThread, OpensOneSessionWhenAJobNeedsIt) {
    Office office;
    EXPECT_EQ(office.tries, 0U);
    EXPECT_EQ(office.ask().get(), "");
    EXPECT_EQ(office.ask().get(), "");
    EXPECT_EQ(office.tries, 1U);
}

TEST(StoreThread, TellsWhyThereIsNoDatabaseAndLooksForItWithTheNextJob) {
    Office office;
    office.away = true;
    EXPECT_EQ(office.ask().get(), "connection refused");
    office.away = false;
    // What is asked before the desk has put the failed job away fails with it.
    EXPECT_TRUE(comes_true([&] { return office.ask().get().empty(); }));
}

TEST(StoreThread, LooksOnceForAllJobsThatWaitMeanwhile) {
    Office office;
    office.away = true;
    std::promise<void> end = office.occupy();
    auto first = office.ask(), second = office.ask();
    end.set_value();
    EXPECT_EQ(first.get(), "connection refused");
    EXPECT_EQ(second.get(), "connection refused");
    EXPECT_EQ(office.tries, 1U);
}

TEST(StoreThread, RefusesAJobWhenTooManyWait) {
    Office office;
    std::promise<void> end = office.occupy();
    std::atomic<unsigned> done = 0;
    const auto count = [&done](LeaseStore&) { ++done; };
    for (std::size_t i = 0; i < StoreThread::kWaitingMax; ++i) EXPECT_TRUE(office.desk.post(count));
    EXPECT_FALSE(office.desk.post(count));
    end.set_value();
    EXPECT_TRUE(office.desk.stop(kPatience));
    EXPECT_EQ(done, StoreThread::kWaitingMax);
}

TEST(StoreThread, LeavesInTimeThoughAJobDoesNot) {
    Office office;
    std::promise<void> end = office.occupy();
    EXPECT_FALSE(office.desk.stop(milliseconds(10)));
    EXPECT_FALSE(office.desk.post([](LeaseStore&) {}));
    end.set_value();
}

}  // namespace
}  // namespace leasehold
