#include "threads/loop_thread.h"

#include <gtest/gtest.h>
#include <pthread.h>
#include <sys/resource.h>

#include <array>
#include <atomic>
#include <future>

#include "tests/server/patience.h"

namespace leasehold {
namespace {

TEST(TickThread, TicksAtOnceAndAgainWhenWoken) {
    std::promise<void> first, second;
    std::atomic<int> ticks = 0;
    TickThread thread("test", [&] {
        if (++ticks == 1) first.set_value();
        if (ticks == 2) second.set_value();
        return kPatience;
    });
    ASSERT_EQ(first.get_future().wait_for(std::chrono::seconds(30)), std::future_status::ready);
    thread.wake();
    EXPECT_EQ(second.get_future().wait_for(std::chrono::seconds(30)), std::future_status::ready);
}

TEST(TickThread, DoesItsLastWorkOnceWhenItIsStopped) {
    int ends = 0;
    {
        TickThread thread("test", [] { return kPatience; }, [&] { ++ends; });
        EXPECT_TRUE(thread.stop(kPatience));
        EXPECT_TRUE(thread.stop(kPatience));
    }
    EXPECT_EQ(ends, 1);
}

TEST(TickThread, SaysThatATickStillRuns) {
    std::promise<void> running, go_on;
    TickThread thread("test", [&] {
        running.set_value();
        go_on.get_future().wait();
        return kPatience;
    });
    running.get_future().wait();
    EXPECT_FALSE(thread.stop(milliseconds(1)));
    go_on.set_value();
    EXPECT_TRUE(thread.stop(kPatience));
}

TEST(LoopThread, HasItsNameAndReportsWhichDescriptorIsReady) {
    const Waker idle, ready;
    std::array<pollfd, 2> both{{{idle.descriptor(), POLLIN, 0}, {ready.descriptor(), POLLIN, 0}}};
    std::array<char, 16> name{};
    LoopThread thread;
    thread.start("a name that is too long", [&] {
        pthread_getname_np(pthread_self(), name.data(), name.size());
        thread.wait(kPatience, both);
    });
    ready.wake();
    ASSERT_TRUE(comes_true([&] { return thread.has_ended(); }));
    EXPECT_STREQ(name.data(), "a name that is ");
    EXPECT_EQ(both[0].revents, 0);
    EXPECT_EQ(both[1].revents, POLLIN);
}

TEST(LoopThread, AWakeEndsOneWaitAndAStopEndsAll) {
    LoopThread thread;
    thread.wake();
    EXPECT_TRUE(thread.wait(kPatience));
    EXPECT_FALSE(thread.wait(seconds(-1)));
    EXPECT_TRUE(thread.stop({}));
    EXPECT_TRUE(thread.wait(kPatience));
    EXPECT_TRUE(thread.wait(kPatience));
}

TEST(LoopThread, ALackOfDescriptorsIsAnError) {
    rlimit before{};
    getrlimit(RLIMIT_NOFILE, &before);
    const auto started = try_starting_threads([&] {
        // The sanitizers need descriptors to check the exception, so restore the limit first.
        const auto restore = [](rlimit* limit) { setrlimit(RLIMIT_NOFILE, limit); };
        const std::unique_ptr<rlimit, decltype(restore)> restorer(&before);
        const rlimit none{0, before.rlim_max};
        setrlimit(RLIMIT_NOFILE, &none);
        const LoopThread thread;
    });
    ASSERT_FALSE(started);
    EXPECT_NE(started.error().message.find("LimitNOFILE"), std::string::npos);
}

}  // namespace
}  // namespace leasehold
