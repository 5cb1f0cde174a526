#include "server/sockets/answer_watch.h"

#include <gtest/gtest.h>

#include "server/queues/worker_queue.h"
#include "tests/server/lab.h"
#include "tests/server/log_file.h"

namespace leasehold {
namespace {

constexpr MonotonicTime kBegun{1'000'000};

TEST(AnswerWatch, IsContentWhileMessagesAreReadAndAnswered) {
    const LogFile file;
    AnswerWatch watch(file.log());
    EXPECT_EQ(watch.answering(kBegun, std::nullopt), Answering::Everybody) << "not begun yet";
    watch.turned(kBegun);
    EXPECT_EQ(watch.answering(kBegun + AnswerWatch::kPatience, kBegun), Answering::Everybody);
    EXPECT_EQ(file.text(), "");
}

TEST(AnswerWatch, AnswersNobodyWhileItsRepairLags) {
    const LogFile file;
    AnswerWatch watch(file.log());
    watch.set_repair_lags(true);
    EXPECT_EQ(watch.answering(kBegun, std::nullopt), Answering::Nobody);
    watch.set_repair_lags(false);
    EXPECT_EQ(watch.answering(kBegun, std::nullopt), Answering::Everybody);
}

TEST(AnswerWatch, TellsOnceWhyClientsAreNotAnswered) {
    const LogFile file;
    AnswerWatch watch(file.log());
    watch.turned(kBegun);
    const MonotonicTime late = kBegun + AnswerWatch::kPatience + Duration{1};
    EXPECT_EQ(watch.answering(late, std::nullopt), Answering::Nobody);
    watch.turned(late);
    for (int look = 0; look < 3; ++look) {
        EXPECT_EQ(watch.answering(late, kBegun), Answering::Nobody);
    }
    watch.set_hearing({"eth0 (removed)", false});
    EXPECT_EQ(watch.answering(late, late), Answering::Nobody);
    watch.set_hearing({});
    EXPECT_EQ(watch.answering(late, late), Answering::Everybody);
    EXPECT_EQ(
        file.text(),
        "WARN  [kea-dhcp4.dhcp4] LEASEHOLD_MUTE the sockets are not read: any other frontends "
        "answer its clients until that has passed\n"
        "WARN  [kea-dhcp4.dhcp4] LEASEHOLD_MUTE messages wait, and none of them is answered: "
        "any other frontends answer its clients until that has passed\n"
        "WARN  [kea-dhcp4.dhcp4] LEASEHOLD_MUTE clients are not heard on eth0 (removed): "
        "any other frontends answer its clients until that has passed\n"
        "INFO  [kea-dhcp4.dhcp4] LEASEHOLD_ANSWERS_AGAIN clients are answered again\n");
}

// Health asks whether there is anybody whom it answers; the election, whether nobody is left out.
TEST(AnswerWatch, ServesOnWithTheInterfacesThatHear) {
    const LogFile file;
    AnswerWatch watch(file.log());
    watch.set_hearing({"eth1 (no carrier)", true});
    EXPECT_EQ(watch.answering(kBegun, std::nullopt), Answering::Some);
    EXPECT_NE(file.text().find("not heard on eth1 (no carrier)"), std::string::npos);
}

Queued from_client(std::uint8_t n) {
    Datagram discover = datagram(message(MessageType4::Discover, n));
    const Peek peek = peek4(discover.wire);
    return {std::move(discover), peek};
}

TEST(AnswerWatch, AMessageWaitsFromWhenItCameUntilABatchIsDone) {
    WorkerQueue queue(2, 16);
    queue.connected(true);
    EXPECT_FALSE(queue.waiting_since());
    queue.push({from_client(1)});
    const auto came = queue.waiting_since();
    ASSERT_TRUE(came);
    const Batch first = queue.take();
    queue.push({from_client(2)});
    EXPECT_EQ(queue.waiting_since(), came) << "the first is not answered yet";
    queue.done(first, false);
    EXPECT_GE(queue.waiting_since(), came) << "now the second one waits";
    queue.done(queue.take(), false);
    EXPECT_FALSE(queue.waiting_since());
}

}  // namespace
}  // namespace leasehold
