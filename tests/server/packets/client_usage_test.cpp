#include "server/packets/client_usage.h"

#include <gtest/gtest.h>

#include "tests/server/lab.h"
#include "tests/server/lab6.h"

namespace leasehold {
namespace {

/// A frontend of DHCPv6 whose clients ask for addresses.
struct UsageLab {
    Lab lab{small_config6()};
    Responder6 responder{lab.store,   lab.config,   lab.view,
                         lab.cluster, lab.observer, [this] { return host_time(lab.now); }};

    UsageLab() {
        lab.cluster.publish(
            std::make_shared<const ClusterView>(ClusterView{{{}, {kServerDuid}}, {}}));
    }
    /// A REQUEST with the IAIDs from `first` to `last`.
    Datagram request(std::uint8_t client, std::uint32_t first, std::uint32_t last) const {
        Packet6 packet = message6(MessageType6::Request, client);
        packet.options.append(option6::kServerId, kServerDuid);
        for (std::uint32_t iaid = first; iaid <= last; ++iaid) {
            write_ia({Ia::Kind::Na, iaid, 0, 0, {}, {}}, packet.options);
        }
        Datagram made = datagram(packet);
        made.received = host_time(lab.now);
        return made;
    }
    Result<void> hear(const std::vector<Datagram>& batch) {
        return responder.respond(batch, into(lab.sent));
    }
};

TEST(ClientUsage, ReadsNoChangesForADeclineWhileTheyWouldBeTheWholeTable) {
    Lab lab;
    const Datagram decline =
        datagram(naming_server(wishing(message(MessageType4::Decline, 1), "192.0.2.10")));
    ASSERT_TRUE(lab.hear({decline}));
    EXPECT_EQ(lab.store.change_reads, 0U);
    lab.view.with([&](PoolView& view) { view.search_times().saw_changes(lab.now); });
    ASSERT_TRUE(lab.hear({decline}));
    EXPECT_EQ(lab.store.change_reads, 1U);
}

TEST(ClientUsage, AnswersOtherClientsBeforeACountFails) {
    UsageLab frontend;
    frontend.lab.store.fail_list = true;
    EXPECT_FALSE(frontend.hear({frontend.request(1, 1, 5), frontend.request(2, 1, 1)}));
    EXPECT_EQ(frontend.lab.sent.size(), 1U);
    EXPECT_EQ(frontend.lab.rows(), 1U);
    EXPECT_EQ(frontend.lab.observer.unserved, 1U);
}

TEST(ClientUsage, CountsOnceInAllRounds) {
    UsageLab frontend;
    frontend.lab.store.always_conflict = true;
    ASSERT_TRUE(frontend.hear({frontend.request(1, 1, 5)}));
    EXPECT_GT(frontend.lab.store.commits, 1U);
    EXPECT_EQ(frontend.lab.store.lists, 1U);
}

TEST(ClientUsage, CountsOnceForLeasesThatHaveEnded) {
    UsageLab frontend;
    ASSERT_TRUE(frontend.hear({frontend.request(1, 1, 4)}));
    EXPECT_EQ(frontend.lab.store.lists, 0U);
    frontend.lab.now = frontend.lab.now + seconds(1'000'000);
    ASSERT_TRUE(frontend.hear({frontend.request(1, 5, 5)}));
    ASSERT_TRUE(frontend.hear({frontend.request(1, 6, 6)}));
    EXPECT_EQ(frontend.lab.store.lists, 1U);
}

}  // namespace
}  // namespace leasehold
