#include "server/radius/accounting_receiver.h"

#include <gtest/gtest.h>

#include <future>

#include "codec/context/relay_context.h"
#include "events/radius/radius_accounting.h"
#include "server/runtime/clock.h"
#include "tests/server/log_file.h"
#include "tests/server/radius/played_server.h"

namespace leasehold {
namespace {

class AccountingReceiverTest : public testing::Test {
  protected:
    static constexpr DatabaseTime kNow = DatabaseTime{} + seconds(1'800'000'000);

    void configure(Duration timeout) {
        RadiusSettings settings;
        settings.accounting_servers = {{server.settings()}, {}, timeout, 0};
        const auto config = std::make_shared<Config>();
        config->radius = std::make_shared<const RadiusSettings>(settings);
        receiver = make_accounting_receiver(
            settings.accounting_servers, [config] { return config; }, file.log(), counters);
        receiver->follow_clock(ClockOffset::between(kNow, monotonic_now()));
    }

    static LeaseEvent event_of(LeaseEventKind kind, std::uint32_t address, Duration age = {}) {
        LeaseEvent event{kind, kNow - age, 0, "", {}};
        event.lease.address = Ip::v4(address);
        event.lease.owner = Bytes(16, 1);
        event.lease.hwaddr = Bytes(6, 2);
        return event;
    }

    std::future<Delivery> deliver(const std::vector<LeaseEvent>& events) {
        return std::async(std::launch::async, [this, events] {
            // On a busy machine any record may be pending for a while.
            for (const MonotonicTime end = monotonic_now() + kPatience; monotonic_now() < end;) {
                Delivery delivery = receiver->deliver(events);
                if (delivery.kind != Delivery::Kind::Pending) return delivery;
            }
            return Delivery{Delivery::Kind::Pending};
        });
    }
    void confirm(const Bytes& request) { server.answer(request, {RadiusCode::AccountingResponse}); }

    PlayedRadiusServer server;
    LogFile file;
    Counters counters;
    std::unique_ptr<Receiver> receiver;
};

TEST_F(AccountingReceiverTest, SendsAStopOnlyAfterItsStartIsConfirmed) {
    configure(kPatience);
    auto delivery =
        deliver({event_of(LeaseEventKind::Assigned, 1, seconds(7200)),
                 event_of(LeaseEventKind::Assigned, 2), event_of(LeaseEventKind::Released, 1)});
    const Bytes start = server.request(), other = server.request();
    const std::uint32_t delay = Reader(attribute_in(start, radius::kAcctDelayTime)).u32();
    EXPECT_TRUE(delay >= 7200 && delay < 7300) << "by the database's clock: " << delay;
    confirm(other);
    EXPECT_FALSE(server.receive(milliseconds(50)));
    confirm(start);
    // On a busy machine the delivery ends before the Stop.
    while (delivery.wait_for(std::chrono::seconds(0)) != std::future_status::ready) {
        if (const auto stop = server.receive(milliseconds(10))) confirm(*stop);
    }
    const Delivery result = delivery.get();
    EXPECT_EQ(result.kind, Delivery::Kind::Done);
    EXPECT_EQ(counters.value(Counter::RadiusRecords), result.taken);
    EXPECT_GE(result.taken, 2U);
}

TEST_F(AccountingReceiverTest, TellsTheLengthOfASessionWhoseStartIsKnown) {
    using enum LeaseEventKind;
    // Session ids count from 1,520,420,400, so this one began 1,000 s before kNow.
    const std::string context = with_session("", AccountingSession{"0.0.0.1@279578600.000"});
    RadiusSettings settings;
    settings.accounting_servers = {{server.settings()}};
    const auto length_of = [&](LeaseEventKind kind, const std::string& user_context) {
        LeaseEvent event = event_of(kind, 1);
        event.lease.user_context = user_context;
        event.lease.expires_at = kNow - seconds(400);
        const RadiusMessage request = accounting_request_of(event, settings).value();
        const Bytes* length = find_attribute(request.attributes, 46);
        return length == nullptr ? std::nullopt : std::optional(Reader(*length).u32());
    };
    EXPECT_EQ(length_of(Assigned, context), std::nullopt);
    EXPECT_EQ(length_of(Renewed, context), 1000U);
    EXPECT_EQ(length_of(Released, context), 1000U);
    EXPECT_EQ(length_of(Expired, context), 600U);
    EXPECT_EQ(length_of(Released, ""), std::nullopt);
}

TEST_F(AccountingReceiverTest, BlamesRecordsAsLongAsTheServerAnswersAnother) {
    configure(milliseconds(500));
    Delivery outcome;
    // The server stores only the records of this address.
    const auto outcome_for = [&](std::uint32_t address, std::uint32_t stored) {
        auto delivery = deliver({event_of(LeaseEventKind::Assigned, address)});
        while (delivery.wait_for(std::chrono::seconds(0)) != std::future_status::ready) {
            const auto request = server.receive(milliseconds(10));
            if (!request) continue;
            if (Reader(attribute_in(*request, radius::kFramedIpAddress)).u32() == stored) {
                confirm(*request);
            }
        }
        outcome = delivery.get();
        return outcome.kind;
    };
    EXPECT_EQ(outcome_for(2, 1), Delivery::Kind::Rejected) << "or it would block the others";
    EXPECT_TRUE(outcome.may_be_outage);
    EXPECT_EQ(outcome_for(1, 1), Delivery::Kind::Done);
    for (const std::uint32_t address : {2U, 3U, 4U, 5U}) {
        EXPECT_EQ(outcome_for(address, 1), Delivery::Kind::Rejected) << address;
    }
    EXPECT_NE(outcome.error.find("but not that of 0.0.0.5"), std::string::npos) << outcome.error;
    EXPECT_FALSE(outcome.may_be_outage);
    EXPECT_EQ(outcome_for(6, 0), Delivery::Kind::Away);
    receiver->forget();
    const auto confirmed = counters.value(Counter::RadiusRecords);
    EXPECT_EQ(outcome_for(7, 1), Delivery::Kind::Rejected);
    EXPECT_EQ(counters.value(Counter::RadiusRecords), confirmed) << "it repeats no old Start";
}

TEST_F(AccountingReceiverTest, LetsOtherRecordsPassAnUnansweredOneAndSendsEachOnce) {
    configure(seconds(300));
    const std::vector events{event_of(LeaseEventKind::Assigned, 1),
                             event_of(LeaseEventKind::Assigned, 2)};
    EXPECT_EQ(receiver->deliver(events).kind, Delivery::Kind::Pending);
    const Bytes slow = server.request();
    confirm(server.request());
    EXPECT_EQ(receiver->deliver({&events[1], 1}).taken, 1U);
    EXPECT_EQ(receiver->deliver({events.data(), 1}).kind, Delivery::Kind::Pending);
    confirm(slow);
    EXPECT_EQ(receiver->deliver({events.data(), 1}).taken, 1U);
    EXPECT_FALSE(server.receive());
}

TEST_F(AccountingReceiverTest, SendsAStopAgainAfterItsStartWasRepeated) {
    configure(seconds(300));
    const LeaseEvent start = event_of(LeaseEventKind::Assigned, 1, seconds(60));
    const std::vector later{event_of(LeaseEventKind::Assigned, 2),
                            event_of(LeaseEventKind::Released, 1)};
    EXPECT_EQ(receiver->deliver(later).kind, Delivery::Kind::Pending);
    server.request();
    confirm(server.request());
    EXPECT_EQ(receiver->deliver(later).kind, Delivery::Kind::Pending);
    EXPECT_EQ(counters.value(Counter::RadiusRecords), 1U);
    for (const LeaseEvent& event : {start, later.back()}) {
        auto delivery = deliver({event});
        confirm(server.request());
        EXPECT_EQ(delivery.get().taken, 1U);
    }
}

TEST_F(AccountingReceiverTest, GivesUpAPendingRecordThatHasLeftTheOutbox) {
    configure(seconds(300));
    const LeaseEvent start = event_of(LeaseEventKind::Assigned, 1);
    EXPECT_EQ(receiver->deliver({&start, 1}).kind, Delivery::Kind::Pending);
    server.request();
    auto delivery = deliver({event_of(LeaseEventKind::Released, 1)});
    confirm(server.request());
    EXPECT_EQ(delivery.get().taken, 1U);
}

TEST_F(AccountingReceiverTest, DatesAnExpiryAtTheEndOfItsLease) {
    configure(kPatience);
    LeaseEvent expiry = event_of(LeaseEventKind::Expired, 1);
    expiry.lease.expires_at = kNow - seconds(7200);
    auto delivery = deliver({expiry});
    const Bytes stop = server.request();
    EXPECT_GE(Reader(attribute_in(stop, radius::kAcctDelayTime)).u32(), 7200U);
    confirm(stop);
}

TEST_F(AccountingReceiverTest, ReturnsWhenItIsInterrupted) {
    configure(seconds(300));
    auto delivery = deliver({event_of(LeaseEventKind::Assigned, 1)});
    server.request();
    receiver->interrupt();
    EXPECT_EQ(delivery.get().kind, Delivery::Kind::Away);
}

TEST_F(AccountingReceiverTest, SendsNothingForAnAddressThatWasNobodys) {
    configure(seconds(1));
    LeaseEvent found_in_use = event_of(LeaseEventKind::Declined, 1);
    found_in_use.lease.owner = found_in_use.lease.hwaddr = {};
    found_in_use.lease.user_context = with_session("", AccountingSession{"an ended one"});
    EXPECT_EQ(deliver({found_in_use, event_of(LeaseEventKind::Test, 2)}).get().taken, 2U);
    EXPECT_FALSE(server.receive());
}

}  // namespace
}  // namespace leasehold
