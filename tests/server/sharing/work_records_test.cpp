#include "server/sharing/work_records.h"

#include <gtest/gtest.h>

#include "base/random.h"

namespace leasehold {
namespace {

Bytes sample_payload(const Datagram& datagram, const Outgoing& reply) {
    Work work{.number = 7};
    work.add(datagram);
    Writer out;
    write_work(work, datagram.received + milliseconds(5), out);
    write_reply(reply, out);
    write_done(9, out);
    return out.take();
}

TEST(WorkRecords, KeepMessagesRepliesAndTheTimeThatHasPassed) {
    const Ip relay = Ip::v4(0xc0000201), own = Ip::v4(0xc0000243);
    Datagram datagram{Bytes(300), {relay, 67, own, "eth0", own}, {1000}};
    datagram.wire[0] = datagram.wire[240] = 1;
    const Outgoing reply{{2, 0, 0}, relay, 67, "eth0", own, HardwareAddress{2, 0, 0, 0, 0, 1}};
    const MonotonicTime now{9'000'000};
    const WorkRecords read = read_work_records(sample_payload(datagram, reply), now).value();
    const Datagram& got = read.work.at(0).queued.at(0).datagram;
    EXPECT_EQ(read.work.at(0).number, 7U);
    EXPECT_EQ(got.wire, datagram.wire);
    EXPECT_EQ(got.arrival, datagram.arrival);
    EXPECT_EQ(got.received, now - milliseconds(5));
    EXPECT_EQ(read.replies, std::vector{reply});
    EXPECT_EQ(read.done, std::vector{9U});

    // Whatever a damaged payload gives must be safe to answer and to send.
    Random dice(1);
    for (int i = 0; i < 5000; ++i) {
        Bytes damaged = sample_payload(datagram, reply);
        damaged[dice.below(damaged.size())] = static_cast<std::uint8_t>(dice.below(20));
        damaged.resize(damaged.size() - dice.below(2) * dice.below(damaged.size()));
        const WorkRecords records = read_work_records(damaged, now).value_or(WorkRecords());
        for (const Outgoing& one : records.replies)
            EXPECT_EQ(one.source.is_v4(), one.destination.is_v4());
    }
}

}  // namespace
}  // namespace leasehold
