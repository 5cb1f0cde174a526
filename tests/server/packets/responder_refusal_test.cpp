// One bad exchange does not hurt its neighbours: 63 good ones and one whose
// reserved hostname no database takes, in one batch, over every store.
#include <gtest/gtest.h>

#include "server/packets/observer_packets.h"
#include "tests/server/lab.h"
#include "tests/server/log_file.h"
#include "tests/store/bed.h"
#include "tests/support/soak.h"

namespace leasehold {
namespace {

class ResponderOverStore : public testing::TestWithParam<test::BedKind> {};

constexpr std::size_t kClients = 64;

std::vector<Datagram> full_batch() {
    std::vector<Datagram> batch;
    for (std::uint8_t n = 0; n < kClients; ++n) {
        batch.push_back(datagram(naming_server(
            wishing(message(MessageType4::Request, n), "192.0.2." + std::to_string(100 + n)))));
    }
    return batch;
}

/// The loader lets no such name in: this stands for whatever a database refuses.
Reservations name_for_client(std::uint8_t number, std::uint32_t subnet_id,
                             std::string_view hostname) {
    Reservation host;
    host.identifier = {IdentifierType::HwAddress, {2, 0, 0, 0, 0, number}};
    host.subnet_id = subnet_id;
    host.hostname = hostname;
    return Reservations({host});
}

TEST_P(ResponderOverStore, OneBadHostnameAmongSixtyFourCostsOneCountedDrop) {
    const auto bed = test::make_bed(GetParam());
    ASSERT_TRUE(bed);
    const auto store = bed->store();
    Config config = config_with_pool("192.0.2.100", "192.0.2.200");
    config.reservations = name_for_client(31, config.subnets[0].id, "\xff");
    Lab lab(config);
    const Log log = silent_log();
    Counters counters;
    PacketObserver observer(log, counters);
    Responder responder(*store, lab.config, lab.view, lab.cluster, observer,
                        [] { return kHostNow; });
    const auto answered = responder.respond(full_batch(), into(lab.sent));
    ASSERT_TRUE(answered) << answered.error().message;
    EXPECT_EQ(lab.sent.size(), kClients - 1);
    EXPECT_EQ(counters.value(Counter::AckSent), kClients - 1);
    EXPECT_EQ(counters.value(Counter::Refused), 1U);
    EXPECT_EQ(counters.value(Counter::Unserved), 0U);
    EXPECT_EQ(bed->rows().size(), kClients - 1);
}

INSTANTIATE_TEST_SUITE_P(
    Every, ResponderOverStore,
    testing::ValuesIn(test::always_and_in_soak({test::BedKind::Memory, test::BedKind::Sqlite},
                                               {test::BedKind::Postgres, test::BedKind::MariaDb})));

}  // namespace
}  // namespace leasehold
