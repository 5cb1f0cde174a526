#include <gtest/gtest.h>

#include "tests/server/lab.h"
#include "tests/server/lab6.h"

namespace leasehold {
namespace {

/// Does frontend "a", which has no subnet, answer a REQUEST? Frontend "b" serves beside it.
bool refuses_request(std::uint64_t configuration_of_b, std::uint16_t elapsed_centiseconds,
                     bool others_serve = false) {
    const Bytes duid = make_duid_ll(1, Bytes{2, 0, 0, 0, 0xff, 1});
    Config config = small_config6();
    config.subnets.clear();
    Lab lab(config);
    std::vector<Member> members{{"a", {}, 1, MemberState::Alive, true, {}},
                                {"b", {}, 1, MemberState::Alive, true, {}}};
    members[0].report.configuration = 1;
    members[1].report.configuration = configuration_of_b;
    ClusterView view{{{}, {duid}}, {}, others_serve};
    view.others_differ = others_differ("a", members);
    lab.cluster.publish(std::make_shared<const ClusterView>(view));

    Packet6 packet = solicit();
    packet.type = MessageType6::Request;
    packet.options.append(option6::kServerId, duid);
    Writer elapsed;
    elapsed.u16(elapsed_centiseconds);
    packet.options.append(option6::kElapsedTime, elapsed.take());
    bool answered = false;
    Responder6 responder(lab.store, lab.config, lab.view, lab.cluster, lab.observer,
                         [] { return kHostNow; });
    EXPECT_TRUE(responder.respond(std::vector{datagram(packet)},
                                  [&](std::span<const Outgoing>) { answered = true; }));
    return answered;
}

TEST(ResponderWithoutSubnet, LeavesARequestToAFrontendWithAnotherConfiguration) {
    EXPECT_TRUE(refuses_request(1, 0));
    EXPECT_FALSE(refuses_request(2, 0));
    EXPECT_FALSE(refuses_request(2, 60000));
}

TEST(ResponderWithoutSubnet, LeavesAnUnknownLocalLinkToOtherFrontends) {
    EXPECT_FALSE(refuses_request(1, 0, /*others_serve=*/true));
}

}  // namespace
}  // namespace leasehold
