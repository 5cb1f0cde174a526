// Whether a RELEASE is older than its lease, when the frontend is slow to read its database's
// answer.

#include <gtest/gtest.h>

#include "tests/server/lab.h"

namespace leasehold {
namespace {

/// The thread gets no processor time for a while after each look-up.
class StallingStore final : public DirectedStore {
  public:
    StallingStore(LeaseStore& store, DatabaseTime& now) : DirectedStore(store), now_(now) {}

    Result<std::vector<Facts>> look_up(std::span<const Question> questions) override {
        auto facts = DirectedStore::look_up(questions);
        now_ = now_ + milliseconds(50);
        return facts;
    }

  private:
    DatabaseTime& now_;
};

/// The state of a lease after a RELEASE that arrived so long after the lease's commit.
LeaseState state_after_release(Duration delay) {
    Lab lab;
    EXPECT_TRUE(lab.hear({request_of(1, "192.0.2.15")}));
    Packet4 packet = message(MessageType4::Release, 1);
    packet.ciaddr = ip("192.0.2.15");
    Datagram release = datagram(packet);
    release.received = host_time(lab.now + delay);
    lab.now = lab.now + milliseconds(2);

    StallingStore store(lab.memory, lab.now);
    Responder responder{store,       lab.config,   lab.view,
                        lab.cluster, lab.observer, [&] { return host_time(lab.now); }};
    EXPECT_TRUE(responder.respond({&release, 1}, into(lab.sent)));
    return lab.database->rows().at(0).state;
}

TEST(ResponderLateMessages, AReleaseJustAfterItsLeaseEndsIt) {
    EXPECT_EQ(state_after_release(milliseconds(1)), LeaseState::Released);
}

TEST(ResponderLateMessages, AReleaseJustBeforeTheLeaseDoesNot) {
    EXPECT_EQ(state_after_release(milliseconds(-1)), LeaseState::Assigned);
}

}  // namespace
}  // namespace leasehold
