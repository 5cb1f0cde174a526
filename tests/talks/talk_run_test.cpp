// Which failed talks get a second try.
#include "talk_run.h"

#include <gtest/gtest.h>

#include "backends.h"

namespace leasehold::talks {
namespace {

/// The second client gets the only address if the first one's offer is older than a second.
constexpr const char* kRaceForOneAddress = R"(# A fresh offer is not repeated.
cluster 2
config  subnet=192.0.2.0/24 pool=192.0.2.10-192.0.2.10
> DISCOVER mac=02:00:00:00:00:01
< OFFER
> DISCOVER mac=02:00:00:00:00:02
< silence
)";

/// In the first `stalled_tries` tries, a second passes whenever the player reads the clock.
struct StallingMachine {
    unsigned stalled_tries = 0;
    unsigned tries = 0;

    Played play_text(const std::string& text) {
        const Backend memory = open_backends("memory").value().front();
        Backend backend = memory;
        backend.clear = [&] {
            ++tries;
            memory.clear();
        };
        std::chrono::steady_clock::time_point now;
        backend.clock = [&] {
            if (tries > stalled_tries) return now;
            memory.pass(1);
            return now += std::chrono::seconds(1);
        };
        return play(parse_talk("sample", text).value(), backend, 3);
    }
};

TEST(TalkPlayer, ReportsTheFailureOfAStalledTryThoughTheSecondPasses) {
    StallingMachine machine{.stalled_tries = 1};
    const Played played = machine.play_text(kRaceForOneAddress);
    EXPECT_EQ(played.problem, "");
    EXPECT_TRUE(played.problem_when_stalled.starts_with("sample:7")) << played.problem_when_stalled;
}

TEST(TalkPlayer, GivesNoThirdTry) {
    StallingMachine machine{.stalled_tries = 2};
    EXPECT_NE(machine.play_text(kRaceForOneAddress).problem, "");
    EXPECT_EQ(machine.tries, 2U);
}

TEST(TalkPlayer, GivesNoSecondTryWithoutAStall) {
    StallingMachine machine;
    EXPECT_NE(machine.play_text(std::string(kRaceForOneAddress) + "< OFFER\n").problem, "");
    EXPECT_EQ(machine.tries, 1U);
}

TEST(TalkPlayer, GivesNoSecondTryOutsideACluster) {
    StallingMachine machine{.stalled_tries = 1};
    const char* wrong =
        "# No DISCOVER gets an ACK here.\nconfig subnet=192.0.2.0/24\n> DISCOVER\n< ACK\n";
    EXPECT_NE(machine.play_text(wrong).problem, "");
    EXPECT_EQ(machine.tries, 1U);
}

}  // namespace
}  // namespace leasehold::talks
