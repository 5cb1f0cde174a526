#include "server/own_identifiers.h"

#include <gtest/gtest.h>

#include "codec/duid.h"
#include "domain/settings/process_settings.h"
#include "tests/server/lab6.h"

namespace leasehold {
namespace {

std::string duid_of(ServerIdConfig::Type type, Bytes identifier, std::uint32_t number = 0) {
    ServerIdConfig config;
    config.type = type;
    config.identifier = std::move(identifier);
    config.time = config.enterprise = number;
    const auto duid = leasehold::duid_of(config);
    return duid ? to_hex(*duid) : "";
}

TEST(OwnIdentifiers, AreTheDuidThatServerIdSaysWhole) {
    using Type = ServerIdConfig::Type;
    const Bytes hwaddr = hex("020000000001");
    EXPECT_EQ(duid_of(Type::Llt, hwaddr, 0x01020304), "0001000101020304020000000001");
    EXPECT_EQ(duid_of(Type::Ll, hwaddr), "00030001020000000001");
    EXPECT_EQ(duid_of(Type::En, {7}, 9), "00020000000907");
    EXPECT_EQ(duid_of(Type::Uuid, Bytes(16, 0x11)), "0004" + std::string(32, '1'));
}

// Each frontend would make up another one.
TEST(OwnIdentifiers, LeaveToTheClusterWhatIsToBeMadeUp) {
    using Type = ServerIdConfig::Type;
    for (const Type type : {Type::Llt, Type::Ll, Type::En, Type::Uuid}) {
        EXPECT_EQ(duid_of(type, {}, 1), "");
    }
    EXPECT_EQ(duid_of(Type::Llt, {1, 2, 3, 4, 5, 6}), "") << "the time is to be found";
}

TEST(OwnIdentifiers, AreOfTheFamiliesThatAreServed) {
    Config config = small_config6();
    config.server_id = ServerIdConfig{ServerIdConfig::Type::Ll, hex("020000000001")};
    const auto process = std::make_shared<ProcessSettings>();
    const Configs alone{nullptr, std::make_shared<const Config>(config), process};
    const ServerIdentifiers own = own_identifiers(alone, {kServer});
    EXPECT_TRUE(own.ours.empty()) << "gossip goes by it, and nobody asks there for DHCPv4";
    EXPECT_EQ(own.duids.size(), 1U);
    const Configs v4{std::make_shared<const Config>(), nullptr, process};
    EXPECT_EQ(own_identifiers(v4, {kServer}), (ServerIdentifiers{{kServer}}));
    const Ip shared = kServer.plus(1);
    process->cluster.shared_addresses = {{shared}};
    EXPECT_EQ(own_identifiers(v4, {kServer}), (ServerIdentifiers{{kServer, shared}, {}, {shared}}));
}

}  // namespace
}  // namespace leasehold
