#include "server/database/store_thread.h"

#include <gtest/gtest.h>

#include <atomic>
#include <future>

#include "store/open/sql_stores.h"
#include "tests/server/lab.h"
#include "tests/server/log_file.h"
#include "tests/server/patience.h"

namespace leasehold {
namespace {

/// A desk whose database may be away.
struct Office {
    Lab lab;
    std::atomic<bool> away = false;
    StoreThread desk{[this] {
        return away ? absent_stores("connection refused") : memory_stores(lab.database, Random(1));
    }};

    /// What a job hears when it lists the leases; "" if it succeeds.
    static std::string list(const Stores& store) {
        const auto page = store.leases->list({}, {});
        return page ? "" : page.error().message;
    }
    std::future<std::string> ask() {
        auto told = std::make_shared<std::promise<std::string>>();
        const bool taken = desk.post([told](const Stores& store) { told->set_value(list(store)); });
        EXPECT_TRUE(taken);
        return told->get_future();
    }
    /// The desk does nothing else until the promise is kept.
    std::promise<void> occupy() {
        std::promise<void> end;
        const auto begun = std::make_shared<std::promise<void>>();
        desk.post([begun, wait = end.get_future().share()](const Stores&) {
            begun->set_value();
            wait.wait();
        });
        begun->get_future().wait();
        return end;
    }
};

TEST(StoreThread, TellsWhyThereIsNoDatabaseAndLooksForItWithTheNextJob) {
    Office office;
    office.away = true;
    EXPECT_EQ(office.ask().get(), "connection refused");
    office.away = false;
    EXPECT_EQ(office.ask().get(), "");
}

TEST(StoreThread, RefusesAJobWhenTooManyWait) {
    Office office;
    std::promise<void> end = office.occupy();
    std::atomic<unsigned> done = 0;
    const auto count = [&done](const Stores&) { ++done; };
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
    EXPECT_FALSE(office.desk.post([](const Stores&) {}));
    end.set_value();
}

}  // namespace
}  // namespace leasehold
