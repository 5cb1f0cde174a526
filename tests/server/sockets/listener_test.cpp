#include "server/sockets/listener.h"

#include <utility>

#include "tests/server/log_file.h"
#include "tests/server/sockets_lab.h"

namespace leasehold {
namespace {

constexpr std::uint16_t kPort = 47267;

/// A host whose interfaces the test changes, and its listener.
struct Host {
    Interface fit = loopback();
    Interface broken = loopback({});  ///< has no address, under another name
    InterfacesConfig config;
    LogFile file;
    Sockets sockets{Family::V4, kPort};
    Listener listener{sockets,
                      [this] { return Result<std::vector<Interface>>(std::vector{fit, broken}); },
                      file.log()};

    Host() {
        broken.name = "broken0";
        config.choices = {{"lo", {}}, {"broken0", {}}};
        config.socket_retry_wait_ms = 100;
    }
    Result<void> listen() { return listener.listen(config, kHostNow); }
    Result<void> tick(std::int64_t ms) { return listener.tick(kHostNow + milliseconds(ms)); }
    void look() { listener.look({fit, broken}); }
    bool said(std::string_view words) const { return file.text().find(words) != std::string::npos; }
};

// Kea: "DHCP service runs, but it is unavailable on some interfaces".
TEST(Listener, WarnsOfAnInterfaceThatCannotBeOpenedAndServesTheOthers) {
    Host host;
    EXPECT_TRUE(host.listen());
    EXPECT_TRUE(host.said("DHCPSRV_OPEN_SOCKET_FAIL interface broken0 has no IPv4 address"));
    EXPECT_EQ(host.sockets.addresses(), std::vector{ip("127.0.0.1")});
    EXPECT_EQ(host.listener.due(), std::nullopt);
}

TEST(Listener, GivesUpIfAllAreRequired) {
    Host host;
    host.config.require_all_sockets = true;
    const auto listens = host.listen();
    ASSERT_FALSE(listens);
    EXPECT_EQ(listens.error().message,
              "service-sockets-require-all: not every interface can be served: interface broken0 "
              "has no IPv4 address");
}

TEST(Listener, GivesUpIfNoneIsServed) {
    Host host;
    host.config.choices = {{"broken0", {}}};
    const auto listens = host.listen();
    ASSERT_FALSE(listens);
    EXPECT_EQ(listens.error().message,
              "no interface can be served: interface broken0 has no IPv4 address");
}

TEST(Listener, WaitsForARememberedInterfaceThatIsMissing) {
    Host host;
    host.fit.name = "other0";
    host.config.choices = {{"lo", {}, true}};
    EXPECT_TRUE(host.listen());
    EXPECT_TRUE(host.said("interface lo does not exist"));
    EXPECT_EQ(host.listener.hearing().deaf, "lo (removed)");
    host.fit.name = "lo";
    host.look();
    EXPECT_EQ(host.sockets.addresses(), std::vector{ip("127.0.0.1")});
    EXPECT_EQ(host.listener.hearing().deaf, "");
}

TEST(Listener, NamesTheFamilyThatHasNoInterface) {
    Host host;
    host.config.choices.clear();
    EXPECT_TRUE(host.listen());
    EXPECT_EQ(host.listener.hearing().deaf, "any IPv4 interface (none is chosen)");
}

TEST(Listener, TriesAgainAsOftenAsItIsTold) {
    Host host;
    host.config.choices = {{"broken0", {}}};
    host.config.socket_retries_max = 2;
    EXPECT_TRUE(host.listen());
    EXPECT_EQ(host.listener.due(), kHostNow + milliseconds(100));
    EXPECT_TRUE(host.tick(99));
    EXPECT_EQ(host.listener.due(), kHostNow + milliseconds(100));
    EXPECT_TRUE(host.tick(110));
    EXPECT_EQ(host.listener.due(), kHostNow + milliseconds(210));
    EXPECT_FALSE(host.tick(210));
}

TEST(Listener, ServesAnInterfaceOnceItIsFit) {
    Host host;
    host.config.require_all_sockets = true;
    host.config.socket_retries_max = 1;
    EXPECT_TRUE(host.listen());
    host.broken.name = "gone0";
    host.fit.addresses = {ip("127.0.0.1"), ip("127.0.0.2")};  // what is open stays as it is
    EXPECT_FALSE(host.tick(100));
    EXPECT_TRUE(host.said("this host has no interface \"broken0\""));
    EXPECT_EQ(host.sockets.addresses(), std::vector{ip("127.0.0.1")});

    EXPECT_TRUE(host.listener.listen({{{"lo", {}}}}, kHostNow));
    EXPECT_EQ(host.sockets.addresses(), (std::vector{ip("127.0.0.1"), ip("127.0.0.2")}));
    EXPECT_TRUE(host.said("LEASEHOLD_SOCKETS_CLOSED no longer listens on lo"));
}

TEST(Listener, LeavesEverythingAsItIsIfANewChoiceIsWrong) {
    Host host;
    EXPECT_TRUE(host.listen());
    EXPECT_FALSE(host.listener.listen({{{"eth9", {}}}}, kHostNow));
    EXPECT_EQ(host.sockets.addresses(), std::vector{ip("127.0.0.1")});
}

// Kea's re-detect.
TEST(Listener, ReadsTheInterfacesAgainAtAReloadUnlessItIsToldNotTo) {
    Host host;
    EXPECT_TRUE(host.listen());
    host.fit.addresses = {ip("127.0.0.2")};
    host.config.re_detect = false;
    EXPECT_TRUE(host.listen());
    EXPECT_EQ(host.sockets.addresses(), std::vector{ip("127.0.0.1")});
    host.config.re_detect = true;
    EXPECT_TRUE(host.listen());
    EXPECT_EQ(host.sockets.addresses(), std::vector{ip("127.0.0.2")});
}

TEST(Listener, WaitsForAnInterfaceThatStarMatches) {
    Host host;
    host.config.choices = {{"*", {}}};
    host.config.socket_retries_max = 1;
    EXPECT_TRUE(host.listen());
    EXPECT_TRUE(host.sockets.addresses().empty());
    host.broken = host.fit;
    host.broken.loopback = false;
    host.fit.name = "other0";
    EXPECT_TRUE(host.tick(100));
    EXPECT_EQ(host.sockets.addresses(), std::vector{ip("127.0.0.1")});
}

// keepalived gives this host the address that relays and clients know.
TEST(Listener, ServesAnAddressThatComesLaterAndGoesAgain) {
    Host host;
    host.config.choices = {{"lo", {}}};
    EXPECT_TRUE(host.listen());
    host.fit.addresses = {ip("127.0.0.1"), ip("127.0.0.2")};
    host.look();
    EXPECT_EQ(host.sockets.addresses(), (std::vector{ip("127.0.0.1"), ip("127.0.0.2")}));
    host.fit.addresses = {ip("127.0.0.1")};
    host.look();
    EXPECT_EQ(host.sockets.addresses(), std::vector{ip("127.0.0.1")});
    host.fit.addresses = {};  // not a reason to be deaf
    host.look();
    EXPECT_EQ(host.sockets.addresses(), std::vector{ip("127.0.0.1")});
}

/// `ifreload`, or a container's network: a socket of the old interface never hears anything again.
TEST(Listener, ServesAnInterfaceThatWasMadeAnew) {
    Host host;
    host.config.choices = {{"lo", {}}};
    EXPECT_TRUE(host.listen());
    host.look();
    EXPECT_EQ(host.listener.hearing().deaf, "");
    EXPECT_FALSE(host.said("LEASEHOLD_SOCKETS_CLOSED"));

    const std::string name = std::exchange(host.fit.name, "other0");
    host.look();
    EXPECT_EQ(host.listener.hearing().deaf, "lo (removed)");
    EXPECT_TRUE(host.said("LEASEHOLD_SOCKETS_CLOSED interface lo was removed"));
    EXPECT_EQ(host.listener.errors().size(), 1U);
    EXPECT_TRUE(host.listener.retries());
    EXPECT_TRUE(host.sockets.addresses().empty());

    // It is back, but its address comes later.
    host.fit.name = name;
    ++host.fit.index;
    const auto addresses = std::exchange(host.fit.addresses, {});
    host.look();
    EXPECT_EQ(host.listener.hearing().deaf, "lo (no IPv4 address)");
    host.fit.addresses = addresses;
    host.look();
    EXPECT_EQ(host.listener.hearing().deaf, "");
    EXPECT_TRUE(host.listener.errors().empty());
    EXPECT_FALSE(host.listener.retries());
    EXPECT_EQ(host.sockets.addresses(), addresses);
    EXPECT_EQ(host.sockets.served().front().interface.index, host.fit.index);
}

TEST(Listener, WaitsForAnAddressThatIsBeingChecked) {
    Host host;
    host.config.choices = {{"lo", {}}};
    const auto addresses = std::exchange(host.fit.addresses, {});
    EXPECT_FALSE(host.listen());
    host.fit.settles = true;
    EXPECT_TRUE(host.listen());
    EXPECT_EQ(host.listener.hearing().deaf, "lo (no IPv4 address)");
    host.fit.settles = false;
    host.fit.addresses = addresses;
    host.look();
    EXPECT_EQ(host.sockets.addresses(), addresses);
}

TEST(Listener, WaitsForANamedAddressThatIsBeingChecked) {
    Host host;
    host.config.choices = {{"lo", ip("127.0.0.2")}};
    host.fit.settles = true;
    host.fit.tentative = {ip("127.0.0.2")};
    EXPECT_TRUE(host.listen());
    EXPECT_TRUE(host.sockets.addresses().empty());
    host.fit = loopback({"127.0.0.1", "127.0.0.2"});
    host.look();
    EXPECT_EQ(host.sockets.addresses(), std::vector{ip("127.0.0.2")});
}

TEST(Listener, WaitsOnlyForInterfacesThatAreWantedAndBeingChecked) {
    Host host;
    host.fit.settles = true;
    host.config.choices = {{"broken0", {}}};
    EXPECT_FALSE(host.listen());
    host.config.choices = {{"lo", {}}, {"broken0", {}}};
    host.config.require_all_sockets = true;
    EXPECT_FALSE(host.listen());
    host.broken.settles = true;
    EXPECT_TRUE(host.listen());
}

TEST(Listener, KeepsToTheNamedAddressOfTheLoopbackBesideAStar) {
    Host host;
    host.fit = loopback({"127.0.0.1", "127.0.0.2"});
    host.config.choices = {{"*", {}}, {"lo", ip("127.0.0.2")}};
    EXPECT_TRUE(host.listen());
    host.look();
    EXPECT_EQ(host.sockets.addresses(), std::vector{ip("127.0.0.2")});
}

TEST(Listener, TellsWhereNobodyCanBeHeard) {
    Host host;
    host.config.choices = {{"lo", {}}};
    EXPECT_TRUE(host.listen());
    host.fit.up = false;
    host.look();
    EXPECT_EQ(host.listener.hearing().deaf, "lo (down)");
    EXPECT_EQ(host.sockets.addresses().size(), 1U) << "its sockets hear again once it is up";
    host.fit.up = true;
    host.fit.carrier = false;
    host.look();
    EXPECT_EQ(host.listener.hearing().deaf, "lo (no carrier)") << "although it never had a client";
    EXPECT_FALSE(host.listener.hearing().anywhere);
}

TEST(Listener, KeepsTheStateOfALinkAtAReloadWithoutRedetection) {
    Host host;
    host.config.choices = {{"lo", {}}};
    host.config.re_detect = false;
    host.fit.carrier = false;
    EXPECT_TRUE(host.listen());
    for (const bool carrier : {true, false}) {
        host.fit.carrier = carrier;
        host.look();
        EXPECT_TRUE(host.listen());
        EXPECT_EQ(host.listener.hearing().deaf, carrier ? "" : "lo (no carrier)");
    }
}

/// SIGHUP by logrotate, say, at the wrong moment.
TEST(Listener, ServesAnInterfaceThatWasDownAtAReload) {
    for (const char* choice : {"lo", "*"}) {
        Host host;
        host.fit.loopback = false;
        host.config.choices = {{choice, {}}};
        EXPECT_TRUE(host.listen());
        host.fit.up = false;
        EXPECT_FALSE(host.listen());
        EXPECT_FALSE(host.listener.hearing().anywhere);
        EXPECT_EQ(host.listener.hearing().deaf, "lo (down)");
        host.fit.up = true;
        host.look();
        EXPECT_TRUE(host.listener.hearing().anywhere);
        EXPECT_EQ(host.listener.hearing().deaf, "");
        EXPECT_EQ(host.sockets.addresses(), host.fit.addresses) << choice;
    }
}

TEST(Listener, ForgetsAnInterfaceThatIsNotChosenAnyMore) {
    Host host;
    EXPECT_TRUE(host.listen());
    EXPECT_EQ(host.listener.hearing().deaf, "broken0 (no IPv4 address)");
    EXPECT_TRUE(host.listener.hearing().anywhere);
    EXPECT_TRUE(host.listener.listen({{{"lo", {}}}}, kHostNow));
    EXPECT_EQ(host.listener.hearing().deaf, "");
    host.broken.addresses = {ip("127.0.0.2")};
    host.look();
    EXPECT_EQ(host.sockets.addresses(), host.fit.addresses);
}

TEST(Listener, FollowsTheAddressesOfAnInterfaceThatWasMadeAnew) {
    Host host;
    host.config.choices = {{"lo", {}}};
    host.fit.addresses = {ip("127.0.0.1"), ip("127.0.0.2")};
    EXPECT_TRUE(host.listen());
    ++host.fit.index;
    for (std::vector<Ip> addresses :
         {std::vector<Ip>{}, {ip("127.0.0.1")}, {ip("127.0.0.1"), ip("127.0.0.2")}}) {
        host.fit.addresses = addresses;
        host.look();
        EXPECT_EQ(host.sockets.addresses(), addresses);
    }
}

TEST(Listener, MissesTheLastInterfaceThatStarChose) {
    Host host;
    host.fit.loopback = false;
    host.config.choices = {{"*", {}}};
    EXPECT_TRUE(host.listen());
    host.fit.name = "another0";
    host.look();
    EXPECT_EQ(host.listener.hearing().deaf, "lo (removed)");
}

}  // namespace
}  // namespace leasehold
