#include "server/database/outbox_watch.h"

#include <gtest/gtest.h>

#include "control/service/health.h"
#include "tests/server/log_file.h"

namespace leasehold {
namespace {

TEST(OutboxWatch, LogsLostEventsOnceAMinuteAndImpairsHealthMeanwhile) {
    LogFile file;
    MonotonicTime now;
    const auto subscribers = std::make_shared<KnownSubscribers>([&] { return now; });
    OutboxWatch watch(subscribers, file.log());
    const auto health = [&] {
        FrontendStatus status;
        watch.report(status);
        return health_of(status);
    };
    subscribers->faults().report(OutboxFault::CauseShortened, 1, "for 192.0.2.10");
    EXPECT_EQ(health().level, HealthLevel::Ok) << "a client must not be able to impair health";

    subscribers->faults().report(OutboxFault::EventsLost, 2, "permission denied");
    subscribers->faults().report(OutboxFault::EventsLost, 3, "permission denied");
    EXPECT_EQ(health().level, HealthLevel::Impaired);
    EXPECT_NE(health().why.find("permission denied"), std::string::npos);
    const std::string lines = file.text();
    EXPECT_NE(lines.find("LEASEHOLD_OUTBOX_BAD_EVENT"), std::string::npos);
    EXPECT_NE(lines.find("LEASEHOLD_OUTBOX_UNUSABLE"), std::string::npos);
    EXPECT_EQ(lines.find("lost 5 lease events"), std::string::npos);

    now = now + OutboxFaults::kRemembered;
    EXPECT_EQ(health().level, HealthLevel::Ok);
}

}  // namespace
}  // namespace leasehold
