#include "server/control/loop_calls.h"

#include <gtest/gtest.h>
#include <poll.h>

#include <atomic>
#include <new>
#include <thread>

namespace leasehold {
namespace {

TEST(LoopCalls, WakesTheLoopAndWaitsForTheWork) {
    LoopCalls calls;
    std::atomic<int> done = 0;
    std::thread loop([&] {
        pollfd waiting{calls.descriptor(), POLLIN, 0};
        while (done < 100 && poll(&waiting, 1, 30'000) > 0) calls.serve();
    });
    for (int i = 0; i < 100; ++i) {
        EXPECT_TRUE(calls.call([&] { ++done; }));
        EXPECT_EQ(done, i + 1);
    }
    loop.join();
}

TEST(LoopCalls, HandsALackOfMemoryToTheCaller) {
    LoopCalls calls;
    std::thread caller(
        [&] { EXPECT_THROW(calls.call([] { throw std::bad_alloc(); }), std::bad_alloc); });
    pollfd waiting{calls.descriptor(), POLLIN, 0};
    EXPECT_EQ(poll(&waiting, 1, 30'000), 1);
    calls.serve();
    caller.join();
}

TEST(LoopCalls, LetsGoWhoWaitsWhenTheLoopEnds) {
    LoopCalls calls;
    std::thread caller([&] { EXPECT_FALSE(calls.call([] { FAIL(); })); });
    pollfd waiting{calls.descriptor(), POLLIN, 0};
    ASSERT_EQ(poll(&waiting, 1, 30'000), 1);
    calls.end();
    caller.join();
    EXPECT_FALSE(calls.call([] { FAIL(); }));
}

}  // namespace
}  // namespace leasehold
