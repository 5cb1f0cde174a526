#include "control/configuration/config_hash.h"

#include "control/effective_document.h"

#include <gtest/gtest.h>

#include "tests/config/parsing.h"

namespace leasehold {
namespace {

std::string hash_of(const std::string& text) {
    const LoadedConfig loaded = config_test::parse(text);
    return config_hash(loaded.configs);
}

std::string with_name(const std::string& name) {
    return R"({"Dhcp4": {"lease-database": {"type": "postgresql", "name": "l", "user": "u"},
        "hooks-libraries": [{"library": "libdhcp_ha.so", "parameters": {"high-availability": [{
            "this-server-name": ")" +
           name + R"(", "mode": "load-balancing", "peers": [
                {"name": "a", "url": "http://192.0.2.1:8005/", "role": "primary"},
                {"name": "b", "url": "http://192.0.2.2:8005/", "role": "secondary"}]}]}}]}})";
}

TEST(ConfigHash, IsTheSameForFrontendsThatDifferInNameAlone) {
    EXPECT_EQ(hash_of(with_name("a")), hash_of(with_name("b")));
    EXPECT_NE(hash_of(with_name("a")), hash_of("Dhcp4: {}\n"));
}

TEST(ConfigHash, IsOfBothFamilies) {
    EXPECT_NE(hash_of("Dhcp4: {}\nDhcp6: {}\n"), hash_of("Dhcp4: {}\n"));
    EXPECT_NE(hash_of("Dhcp4: {}\nDhcp6: {}\n"), hash_of("Dhcp6: {}\n"));
}

TEST(ConfigHash, LeavesOutWhatIsOfOneHost) {
    const auto hash_with = [](const std::string& more) {
        return hash_of(R"({"Dhcp4": {"valid-lifetime": 600, )" + more + "}}");
    };
    const std::string plain = hash_with(R"("comment": "")");
    for (const char* own :
         {R"("interfaces-config": {"interfaces": ["lo"]})",
          R"("control-sockets": [{"socket-type": "http", "socket-address": "192.0.2.1"}])",
          R"("loggers": [{"name": "kea-dhcp4", "severity": "DEBUG"}])",
          R"("cluster": {"address": "192.0.2.1", "port": 7000, "weight": 5})",
          R"("server-tag": "east")", R"("multi-threading": {"thread-pool-size": 3})"}) {
        EXPECT_EQ(hash_with(R"("comment": "", )" + std::string(own)), plain) << own;
    }
    EXPECT_NE(hash_with(R"("comment": "", "renew-timer": 100)"), plain);
}

TEST(ConfigHash, LeavesOutTheInterfaceOfASubnet) {
    const auto hash_with = [](const std::string& interface) {
        return hash_of(
            "Dhcp6: {subnet6: [{id: 1, subnet: '2001:db8::/64', interface: " + interface + "}]}\n");
    };
    EXPECT_EQ(hash_with("eth0"), hash_with("ens3"));
}

/// Somebody edits what config-get shows, and sets it, or saves it as the file.
TEST(ConfigHash, IsTheSameForWhatConfigGetShows) {
    const std::string text = R"({"Dhcp4": {"subnet4": [{"id": 1, "subnet": "192.0.2.0/24",
        "pools": [{"pool": "192.0.2.10-192.0.2.20"}]}]}})";
    const LoadedConfig loaded = config_test::parse(text);
    EXPECT_EQ(hash_of(effective_document(loaded.configs).dump()), hash_of(text));
    EXPECT_EQ(hash_of(text).size(), 64U);
}

}  // namespace
}  // namespace leasehold
