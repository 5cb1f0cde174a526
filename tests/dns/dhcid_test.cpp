#include "dns/dhcid.h"

#include <gtest/gtest.h>

namespace leasehold {
namespace {

Lease lease_with(const char* client_id, const char* name, LeaseKind kind = LeaseKind::V4) {
    Lease lease;
    lease.kind = kind;
    lease.hostname = name;
    lease.hwaddr = {1, 2, 3, 4, 5, 6};
    if (*client_id != '\0') lease.client_id = from_hex(client_id).value();
    return lease;
}

Bytes hardware_owner(std::uint8_t type) {
    return owner_key(LeaseKind::V4, 1, 0,
                     {ClientId::Kind::HardwareAddress, {type, 1, 2, 3, 4, 5, 6}});
}

// The examples of RFC 4701 §3.6.
constexpr const char* kOfDuid =
    "000201636fc0b8271c82825bb1ac5c41cf5351aa69b4febd94e8f17cdb95000da48c40";
constexpr const char* kOfClientId =
    "0001013920fe5d1dceb3fd0ba3379756a70d73b17009f41d58bddbfcd6a2503956d8da";
constexpr const char* kOfHardware =
    "000001c4b9a5b249651343158dde7bcc77169841f7a4243a572b5c283fffedeb3f75e6";

TEST(Dhcid, MatchesTheExamplesOfTheRfc) {
    const Lease v6 = lease_with("00010006412df166010203040506", "chi6.example.com", LeaseKind::Na);
    EXPECT_EQ(to_hex(dhcid_of(v6)), kOfDuid);
    EXPECT_EQ(to_hex(dhcid_of(lease_with("010708090a0b0c", "chi.example.com"))), kOfClientId);
    EXPECT_EQ(to_hex(dhcid_of(lease_with("", "client.example.com"))), kOfHardware);
}

TEST(Dhcid, UsesTheDuidInsideAClientId) {
    const Lease lease = lease_with("ff0000000700010006412df166010203040506", "chi6.example.com");
    EXPECT_EQ(to_hex(dhcid_of(lease)), kOfDuid);
    EXPECT_EQ(dhcid_of(lease_with("ff00000007", "chi6.example.com")).at(1), 1);
}

TEST(Dhcid, IgnoresTheClientIdIfMatchClientIdIsOff) {
    for (const char* client_id : {"010708090a0b0c", "ff0000000700010006412df166010203040506"}) {
        Lease lease = lease_with(client_id, "client.example.com");
        lease.owner = hardware_owner(1);
        EXPECT_EQ(to_hex(dhcid_of(lease)), kOfHardware);
        lease.owner = hardware_owner(6);
        EXPECT_NE(to_hex(dhcid_of(lease)), kOfHardware);
    }
}

TEST(Dhcid, IsEmptyForAnInvalidName) { EXPECT_TRUE(dhcid_of(lease_with("", "a..b")).empty()); }

}  // namespace
}  // namespace leasehold
