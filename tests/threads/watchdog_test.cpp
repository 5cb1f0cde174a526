#include "threads/watchdog.h"

#include <gtest/gtest.h>
#include <sys/socket.h>
#include <unistd.h>

#include <array>
#include <atomic>

#include "tests/server/patience.h"
#include "threads/descriptor.h"

namespace leasehold {
namespace {

struct SocketPair {
    SocketPair() {
        std::array<int, 2> ends{};
        EXPECT_EQ(socketpair(AF_UNIX, SOCK_STREAM | SOCK_NONBLOCK, 0, ends.data()), 0);
        client = Descriptor(ends[0]);
        server = Descriptor(ends[1]);
    }
    bool has_ended() const {
        char byte = 0;
        return read(server.number(), &byte, 1) == 0;
    }
    Descriptor client{-1}, server{-1};
};

TEST(Alarm, OneThreadRingsEachAlarmAtItsOwnDeadline) {
    std::atomic<pid_t> first_by = 0, second_by = 0;
    const auto first = Alarm::make([&] { first_by = gettid(); }).value();
    const auto second = Alarm::make([&] { second_by = gettid(); }).value();
    first->set(Alarm::Deadline::clock::now() + std::chrono::minutes(10));
    second->set(Alarm::Deadline::clock::now() + std::chrono::milliseconds(5));
    ASSERT_TRUE(comes_true([&] { return second_by != 0; }));
    EXPECT_EQ(first_by, 0);
    first->set({});
    EXPECT_TRUE(comes_true([&] { return first_by == second_by; }));
}

TEST(Alarm, DoesNotRingOnceItIsCleared) {
    std::atomic<int> cleared_rings = 0, later_rings = 0;
    const auto cleared = Alarm::make([&] { ++cleared_rings; }).value();
    const auto later = Alarm::make([&] { ++later_rings; }).value();
    const auto deadline = Alarm::Deadline::clock::now() + std::chrono::milliseconds(20);
    cleared->set(deadline);
    cleared->clear();
    const int rings = cleared_rings;  // 1 if this thread was held up
    later->set(deadline + std::chrono::milliseconds(1));
    ASSERT_TRUE(comes_true([&] { return later_rings == 1; }));
    EXPECT_EQ(cleared_rings, rings);
}

TEST(Alarm, SparesAnotherSocketThatHasTakenOverTheNumber) {
    const SocketPair watched, other;
    const auto alarm = Alarm::for_socket(watched.client.number()).value();
    dup2(other.client.number(), watched.client.number());
    ASSERT_FALSE(watched.has_ended());
    alarm->set({});
    EXPECT_TRUE(comes_true([&] { return watched.has_ended(); }));
    EXPECT_FALSE(other.has_ended());
}

}  // namespace
}  // namespace leasehold
