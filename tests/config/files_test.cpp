// Logs and control sockets without a folder, which the first release kept in its start folder.

#include "tests/config/parsing.h"

namespace leasehold {
namespace {

using Kind = OutputPlace::Kind;

/// A host whose frontend is started in /srv.
struct StartedInSrv {
    std::map<std::string, OutputPlace> places = {};
    bool socket_is_live = false;
    bool by_command = false;
    std::string log_folder = {};

    config_test::Parsed load() const {
        HostFacts facts;
        facts.output_place = [this](const std::string& path) {
            return places.contains(path) ? places.at(path) : OutputPlace{};
        };
        facts.listens_at = [this](const std::string&) { return socket_is_live; };
        facts.allows_in_start_folder = [this](const std::string&) { return !by_command; };
        return config_test::parse(
            "Dhcp4:\n"
            "  control-socket: {socket-type: unix, socket-name: sock}\n"
            "  loggers: [{name: kea-dhcp4, output-options: [{output: log}]}]\n",
            {}, {{"PWD", "/srv"}, {"KEA_LOG_FILE_DIR", log_folder}}, facts);
    }
    std::string paths() const {
        const auto config = load().config;
        return config->loggers.at(0).outputs.at(0).output + " " +
               config->control_sockets.at(0).path;
    }
};

constexpr OutputPlace kLogThere{Kind::File}, kSocketThere{Kind::Socket};
constexpr OutputPlace kForbidden{Kind::Missing, false};
constexpr auto kBothStandard = "/var/log/kea/log /run/kea/sock";

TEST(ConfigFiles, StayInTheStartFolderWhereTheyAreInUse) {
    EXPECT_EQ(StartedInSrv{}.paths(), kBothStandard);
    const StartedInSrv upgraded{{{"/srv/log", kLogThere}}};
    EXPECT_EQ(upgraded.paths(), "/srv/log /srv/sock");
    EXPECT_NE(config_test::texts(upgraded.load().notes).find("uses /srv/log in the start folder"),
              std::string::npos);
    EXPECT_EQ((StartedInSrv{{{"/srv/sock", kSocketThere}}}.paths()), "/var/log/kea/log /srv/sock");
    EXPECT_EQ((StartedInSrv{{{"/srv/sock", kLogThere}}}.paths()), kBothStandard) << "no socket";
}

TEST(ConfigFiles, DoNotReturnToWhatWasLeftBehindInTheStartFolder) {
    StartedInSrv moved{
        {{"/srv/log", kLogThere}, {"/srv/sock", kSocketThere}, {"/var/log/kea/log", kLogThere}}};
    EXPECT_EQ(moved.paths(), kBothStandard);
    moved.socket_is_live = true;
    EXPECT_EQ(moved.paths(), "/var/log/kea/log /srv/sock") << "a reload keeps its socket";
}

TEST(ConfigFiles, AreInTheStartFolderOfAUserWithoutRoot) {
    StartedInSrv user{{{"/var/log/kea/log", kForbidden},
                       {"/run/kea/sock", kForbidden},
                       {"/chosen/log", kForbidden}}};
    EXPECT_EQ(user.paths(), "/srv/log /srv/sock");
    const StartedInSrv restarted{{{"/var/log/kea/log", kForbidden}, {"/srv/log", kLogThere}}};
    EXPECT_EQ(restarted.paths(), "/srv/log /run/kea/sock") << "as at its first start";
    user.log_folder = "/chosen";
    EXPECT_EQ(user.paths(), "/chosen/log /srv/sock");
}

TEST(ConfigFiles, AreNotPutIntoTheStartFolderByACommand) {
    StartedInSrv host{{{"/srv/log", kLogThere}, {"/run/kea/sock", kForbidden}}};
    host.by_command = true;
    EXPECT_EQ(host.paths(), kBothStandard);
}

}  // namespace
}  // namespace leasehold
