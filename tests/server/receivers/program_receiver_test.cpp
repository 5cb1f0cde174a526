#include "server/receivers/program_receiver.h"

#include <gtest/gtest.h>

#include <csignal>
#include <thread>

#include "tests/events/outbox_lab.h"
#include "tests/server/log_file.h"

namespace leasehold {
namespace {

struct ProgramAsReceiver : testing::Test {
    LogFile file;
    std::vector<LeaseEvent> events{test::numbered_event(1), test::numbered_event(2),
                                   test::numbered_event(3)};
    std::unique_ptr<Receiver> receiver;

    ProgramAsReceiver() { signal(SIGPIPE, SIG_IGN); }
    /// A program that runs `second` for the second event, and accepts the others.
    void start(const std::string& second, Duration timeout = kPatience) {
        const std::string script = "while read -r line; do case $line in *10.0.0.2*) " + second +
                                   ";; *) echo ok;; esac; done";
        receiver = make_program_receiver({{"/bin/sh", "-c", script}, timeout}, file.log());
    }
    /// Goes on after a call that has used up its turn. `taken` counts all calls.
    Delivery deliver_all() {
        Delivery last;
        for (std::size_t taken = 0; taken < events.size() && last.kind == Delivery::Kind::Done;) {
            last = receiver->deliver(std::span(events).subspan(taken));
            last.taken = taken += last.taken;
        }
        return last;
    }
    void expect(Delivery::Kind kind, const std::string& error) {
        const Delivery delivery = deliver_all();
        EXPECT_EQ(delivery.kind, kind);
        EXPECT_EQ(delivery.taken, 1U);
        EXPECT_NE(delivery.error.find(error), std::string::npos) << delivery.error;
    }
};

TEST_F(ProgramAsReceiver, TakesEventsOfAnySizeAndLogsItsStandardError) {
    events[2].frontend.assign(100'000, 'a');
    start("echo hello >&2; echo ok");
    EXPECT_EQ(deliver_all().taken, 3U);
    receiver.reset();
    EXPECT_NE(file.text().find("LEASEHOLD_EVENTS_PROGRAM /bin/sh: hello"), std::string::npos);
}

TEST_F(ProgramAsReceiver, MayRejectAnEventOrAskForARetry) {
    start("echo reject no such line");
    expect(Delivery::Kind::Rejected, "answered 'reject no such line'");
    start("echo retry");
    expect(Delivery::Kind::Away, "answered 'retry'");
}

TEST_F(ProgramAsReceiver, IsRestartedAfterACrash) {
    start("echo oops >&2; exit 3");
    expect(Delivery::Kind::Rejected, "exited with status 3 (oops)");
    EXPECT_EQ(receiver->deliver(std::span(events).last(1)).taken, 1U);
}

TEST_F(ProgramAsReceiver, IsStoppedIfItFloodsItsOutput) {
    start("exec cat /dev/zero");
    expect(Delivery::Kind::Away, "Expected one line for each event");
}

TEST_F(ProgramAsReceiver, IsStoppedIfItDoesNotAnswer) {
    start(":", milliseconds(50));
    const Delivery delivery = receiver->deliver(std::span(events).subspan(1));
    EXPECT_EQ(delivery.kind, Delivery::Kind::Rejected);
    EXPECT_NE(delivery.error.find("flushes its output"), std::string::npos);
}

TEST_F(ProgramAsReceiver, CanBeInterrupted) {
    start("echo waiting >&2");
    std::thread other([&] {
        comes_true([&] { return file.text().find("waiting") != std::string::npos; });
        receiver->interrupt();
    });
    expect(Delivery::Kind::Away, "is being stopped");
    other.join();
}

TEST_F(ProgramAsReceiver, IsAwayIfItCannotBeRun) {
    receiver = make_program_receiver({{"/no/such"}}, file.log());
    EXPECT_EQ(deliver_all().kind, Delivery::Kind::Away);
}

}  // namespace
}  // namespace leasehold
