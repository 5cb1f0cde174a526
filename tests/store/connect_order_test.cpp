#include "store/servers/connect_order.h"

#include <gtest/gtest.h>

namespace leasehold {
namespace {

using std::chrono::minutes;
using Clock = Session::Deadline::clock;

/// Hosts that are tried, none of which answers but `good`.
struct Hosts {
    std::string good = "nobody";
    std::vector<std::string> tried;
    std::vector<minutes> patience;  ///< rounded, so that the time a test takes does not show

    SessionResult<void> connect(const std::string& list, Session::Deadline deadline,
                                std::uint32_t timeout_s = 5) {
        DatabaseConfig database;
        database.host = list;
        database.connect_timeout_s = timeout_s;
        return connect_in_order(
            database, 5432, "localhost", deadline,
            [&](const ConnectTarget& target, Session::Deadline until) -> SessionResult<void> {
                tried.push_back(target.text());
                patience.push_back(std::chrono::round<minutes>(until - Clock::now()));
                if (target.host.name == good) return {};
                return std::unexpected(SessionError{SessionError::Kind::Lost, target.text() + "?"});
            });
    }
};

TEST(ConnectInOrder, TakesTheFirstThatAnswers) {
    Hosts hosts;
    hosts.good = "192.0.2.2";
    EXPECT_TRUE(hosts.connect("192.0.2.1:1,192.0.2.2,192.0.2.3", Session::Deadline::max()));
    EXPECT_EQ(hosts.tried, (std::vector<std::string>{"192.0.2.1:1", "192.0.2.2:5432"}));
    EXPECT_TRUE(hosts.connect("192.0.2.2,192.0.2.1", Session::Deadline::max()));
    EXPECT_EQ(hosts.tried.back(), "192.0.2.2:5432");
}

TEST(ConnectInOrder, TellsWhatEachOfThemSaid) {
    Hosts hosts;
    const auto done = hosts.connect("192.0.2.1,2001:db8::1,/run/pg", Session::Deadline::max());
    ASSERT_FALSE(done);
    EXPECT_EQ(done.error().message, "192.0.2.1:5432?; [2001:db8::1]:5432?; /run/pg?");
}

TEST(ConnectInOrder, LeavesTimeForEveryHost) {
    Hosts hosts;
    EXPECT_FALSE(hosts.connect("192.0.2.1,192.0.2.2", Clock::now() + minutes(4), 3600));
    EXPECT_EQ(hosts.patience, (std::vector{minutes(2), minutes(4)})) << "half, then what is left";
}

TEST(ConnectInOrder, GivesNoHostMoreThanTheConnectTimeout) {
    Hosts hosts;
    EXPECT_FALSE(hosts.connect("192.0.2.1", Clock::now() + minutes(60), 180));
    EXPECT_FALSE(hosts.connect("192.0.2.1", Session::Deadline::max(), 180));
    EXPECT_EQ(hosts.patience, (std::vector{minutes(3), minutes(3)}));
}

TEST(ConnectInOrder, NamesAHostThatHasNoAddress) {
    Hosts hosts;
    hosts.good = "192.0.2.2";
    const auto done = hosts.connect("no-such-host.invalid", Session::Deadline::max());
    ASSERT_FALSE(done);
    EXPECT_NE(done.error().message.find("could not translate host name \"no-such-host.invalid\""),
              std::string::npos)
        << done.error().message;
    EXPECT_TRUE(hosts.connect("no-such-host.invalid,192.0.2.2", Session::Deadline::max()));
}

}  // namespace
}  // namespace leasehold
