#include <gtest/gtest.h>
#include <sys/socket.h>
#include <sys/un.h>

#include <array>
#include <filesystem>

#include "domain/events/legal_log_settings.h"
#include "server/scripts/library_receivers.h"
#include "store/open/session_factory.h"
#include "tests/server/scripts/script_lab.h"
#include "tests/support/private_mariadb.h"
#include "tests/support/private_postgres.h"
#include "threads/descriptor.h"

namespace leasehold::sample_events {
namespace {

class LegalLog : public testing::Test {
  protected:
    LegalLog() {
        settings_.request_format =
            Expression::parse("'entry'", ExpressionType::Text, Family::V4, {}).value();
        settings_.timestamp_format = "%s";
        settings_.folder = lab_.folder.path();
        settings_.unit = LegalLogSettings::TimeUnit::Second;
        settings_.count = 10;
    }

    std::unique_ptr<Receiver> receiver() const {
        return make_legal_log_receiver(
            {.name = "legal_log", .legal_log = std::make_shared<const LegalLogSettings>(settings_)},
            sample_rules, "east", lab_.log.log());
    }
    /// One exchange for each of these seconds after kNoon.
    static std::vector<LeaseEvent> at_seconds(std::initializer_list<int> offsets) {
        std::vector<LeaseEvent> events;
        events.reserve(offsets.size());
        for (const int offset : offsets) {
            LeaseEvent& event = events.emplace_back(request_for("10.0.1.1").front());
            event.at = kNoon + seconds(offset);
            event.write_id = events.size();
        }
        return events;
    }
    static void deliver_all(Receiver& to, const std::vector<LeaseEvent>& events) {
        for (std::span<const LeaseEvent> rest = events; !rest.empty();) {
            const Delivery delivery = to.deliver(rest);
            ASSERT_EQ(delivery.kind, Delivery::Kind::Done) << delivery.error;
            ASSERT_GT(delivery.taken, 0U);
            rest = rest.subspan(delivery.taken);
        }
    }
    static std::string file_at(const std::string& offset) {
        return "kea-legal.T000000000017698608" + offset + ".txt";
    }

    /// `create` makes Kea's table. `query` counts the rows that have the expected values.
    void expect_rows(const DatabaseConfig& database, const std::function<void()>& create,
                     const char* query) {
        settings_.type = LegalLogSettings::Type::Database;
        settings_.database = database;
        settings_.request_format =
            Expression::parse("'it' + 0x270a5c", ExpressionType::Text, Family::V4, {}).value();
        const auto table = receiver();
        const Delivery without_table = table->deliver(at_seconds({0}));
        EXPECT_EQ(without_table.kind, Delivery::Kind::Away) << without_table.error;
        create();
        deliver_all(*table, at_seconds({0, 0}));
        const auto answer = open_session(database).value()->run_raw(query);
        ASSERT_TRUE(answer) << answer.error().message;
        EXPECT_EQ(answer->rows.size(), 2U);
    }

    ScriptLab lab_;
    LegalLogSettings settings_;
};

TEST_F(LegalLog, RotatesByTheTimeOfTheEventsAndRunsBothPrograms) {
    settings_.prerotate = lab_.script("basename $1 >closed", "pre");
    settings_.postrotate = lab_.script("basename $1 >opened", "post");
    const auto files = receiver();
    deliver_all(*files, at_seconds({0, 9, 12, 8}));
    EXPECT_EQ(lab_.text(file_at("00")), "1769860800 entry\n1769860809 entry\n");
    EXPECT_EQ(lab_.text(file_at("12")), "1769860812 entry\n1769860808 entry\n");
    EXPECT_TRUE(comes_true([&] {
        return lab_.text("closed") + lab_.text("opened") ==
               file_at("00") + "\n" + file_at("12") + "\n";
    }));
}

TEST_F(LegalLog, ContinuesTheFileOfAnEarlierRunAfterItsTornLine) {
    std::ofstream(lab_.path(file_at("00"))) << "half a li";
    deliver_all(*receiver(), at_seconds({5}));
    EXPECT_EQ(lab_.text(file_at("00")), "half a li\n1769860805 entry\n");
}

TEST_F(LegalLog, BeginsOneFileForEachRunIfTheCountIsZero) {
    settings_.count = 0;
    deliver_all(*receiver(), at_seconds({0}));
    const auto second = receiver();
    deliver_all(*second, at_seconds({20}));
    deliver_all(*second, at_seconds({90}));
    EXPECT_EQ(lab_.text(file_at("20")), "1769860820 entry\n1769860890 entry\n");
}

TEST_F(LegalLog, TakesOnlyWhatItCouldWrite) {
    const auto files = receiver();
    deliver_all(*files, at_seconds({0}));
    std::filesystem::create_directory(lab_.path(file_at("30")));
    const Delivery delivery = files->deliver(at_seconds({1, 30}));
    EXPECT_EQ(delivery.kind, Delivery::Kind::Away);
    EXPECT_EQ(delivery.taken, 1U);
    EXPECT_NE(delivery.error.find(file_at("30")), std::string::npos);

    std::filesystem::remove(lab_.path(file_at("30")));
    deliver_all(*files, at_seconds({30}));
    EXPECT_EQ(lab_.text(file_at("30")), "1769860830 entry\n");
}

TEST_F(LegalLog, WaitsForTheSyslogDaemon) {
    settings_.type = LegalLogSettings::Type::Syslog;
    settings_.syslog_socket = lab_.path("log");
    const auto syslog = receiver();
    EXPECT_EQ(syslog->deliver(at_seconds({0})).kind, Delivery::Kind::Away);

    const Descriptor daemon(socket(AF_UNIX, SOCK_DGRAM | SOCK_NONBLOCK, 0));
    sockaddr_un own{AF_UNIX, {}};
    settings_.syslog_socket.copy(own.sun_path, sizeof own.sun_path - 1);
    // NOLINTNEXTLINE(cppcoreguidelines-pro-type-reinterpret-cast)
    ASSERT_EQ(bind(daemon.number(), reinterpret_cast<const sockaddr*>(&own), sizeof own), 0);
    deliver_all(*syslog, at_seconds({0}));
    std::array<char, 256> buffer{};
    ASSERT_GT(recv(daemon.number(), buffer.data(), buffer.size() - 1, 0), 0);
    const std::string message = buffer.data();
    EXPECT_TRUE(message.starts_with("<134>")) << message;
    EXPECT_TRUE(message.ends_with("]: 1769860800 LEGAL_LOG_SYSLOG entry")) << message;
}

TEST_F(LegalLog, WritesToKeasTableInPostgres) {
    const auto& server = test::PrivatePostgres::server();
    server.run("postgres", "CREATE DATABASE legal_log");
    const auto create = [&] {
        server.run("legal_log",
                   "CREATE TABLE public.logs (timestamp timestamptz, address varchar(43), log text "
                   "NOT NULL)");
    };
    expect_rows(
        server.superuser("legal_log"), create,
        "SELECT 1 FROM public.logs WHERE timestamp = '2026-01-31 12:00:00.123456Z' "
        "AND address = '10.0.1.1' AND log = 'it''' || chr(10) || chr(92) AND EXISTS (SELECT FROM "
        "pg_stat_activity WHERE application_name = 'leasehold legal log of east')");
}

TEST_F(LegalLog, WritesToKeasTableInMariaDb) {
    const auto& server = test::PrivateMariaDb::server();
    server.run("", "CREATE DATABASE legal_log");
    const auto create = [&] {
        server.run(
            "legal_log",
            "CREATE TABLE logs (timestamp timestamp, address varchar(43), log text NOT NULL)");
    };
    expect_rows(server.superuser("legal_log"), create,
                "SELECT 1 FROM logs WHERE UNIX_TIMESTAMP(timestamp) = 1769860800 "
                "AND address = '10.0.1.1' AND HEX(log) = '6974270A5C'");
}

}  // namespace
}  // namespace leasehold::sample_events
