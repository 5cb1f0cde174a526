#include "store/events/event_body.h"

#include "base/random.h"
#include "tests/store/contract.h"

namespace leasehold::test {
namespace {

/// A DHCPv4 message is mostly the zeros of `sname` and `file`.
Bytes mostly_zeros(std::size_t size) {
    Bytes packet(size, 0);
    std::fill_n(packet.begin(), 20, std::uint8_t{1});
    std::fill_n(packet.end() - 40, 30, std::uint8_t{2});
    return packet;
}

LeaseEvent event_with_everything() {
    Lease lease = wish(1, Ip::from_text("2001:db8::").value());
    lease.kind = LeaseKind::Pd;
    lease.prefix_length = 56;
    lease.pool_id = 2;
    lease.iaid = 3;
    lease.client_id = {0, 3, 0, 0};
    lease.state = LeaseState::Registered;
    lease.preferred_lifetime = 4;
    lease.expires_at = DatabaseTime::never();
    lease.changed_at = {5};
    lease.hostname = "printer";
    lease.fqdn_reverse = true;
    lease.relay_id = {6};
    lease.remote_id = {7};
    lease.user_context = "{}";
    lease.write_id = 8;
    const EventCause cause{
        mostly_zeros(300),   mostly_zeros(900), {address(1), 67, address(2), "eth0", address(3)},
        {"ALL", "", "gold"}, "lease6-add",      "ops"};
    return {LeaseEventKind::Renewed, {}, 9, "east", lease, std::make_shared<EventCause>(cause)};
}

TEST(EventBodies, DecodeToWhatWasEncodedInAFractionOfThePackets) {
    const LeaseEvent event = event_with_everything();
    const EventBody body = encode_event_body(event, true);
    EXPECT_FALSE(body.is_shortened);
    EXPECT_LT(body.bytes.size(), 400U);
    const LeaseEvent decoded = decode_event_body(body.bytes).value();
    EXPECT_EQ(decoded.kind, event.kind);
    EXPECT_EQ(decoded.write_id, event.write_id);
    EXPECT_EQ(decoded.frontend, event.frontend);
    EXPECT_EQ(decoded.lease, event.lease);
    EXPECT_EQ(*decoded.cause, *event.cause);
    EXPECT_EQ(decode_event_body(encode_event_body({}, true).bytes)->cause, nullptr);
}

// Frontends of two releases read each other's events during an upgrade.
TEST(EventBodies, KeepTheirReleasedLayout) {
    const Bytes released =
        from_hex(
            "0101000c04000304c0000102012000030100030200030300030104000301050003010603"
            "00030700030800070900070a00030168010004010b0003010c0003027b7d00070d0001")
            .value();
    LeaseEvent event;
    event.lease = {.address = Ip::v4(0xc0000201),
                   .subnet_id = 1,
                   .pool_id = 2,
                   .iaid = 3,
                   .owner = {4},
                   .hwaddr = {5},
                   .client_id = {6},
                   .state = LeaseState::Released,
                   .valid_lifetime = 7,
                   .preferred_lifetime = 8,
                   .expires_at = {9},
                   .changed_at = {10},
                   .hostname = "h",
                   .fqdn_forward = true,
                   .relay_id = {11},
                   .remote_id = {12},
                   .user_context = "{}",
                   .write_id = 13};
    EXPECT_EQ(decode_event_body(released).value().lease, event.lease);
    EXPECT_EQ(encode_event_body(event, true).bytes, released);
}

TEST(EventBodies, LoseTheReplyBeforeTheQuery) {
    LeaseEvent event;
    event.cause = std::make_shared<EventCause>(EventCause{Bytes(kCauseSizeMax, 1), {2}});
    EXPECT_FALSE(encode_event_body(event, false).is_shortened);
    const EventBody body = encode_event_body(event, true);
    EXPECT_TRUE(body.is_shortened);
    EXPECT_EQ(*decode_event_body(body.bytes)->cause, EventCause{event.cause->query});
}

TEST(EventBodies, MayGetMoreFieldsButNotLoseAny) {
    Bytes body = encode_event_body(event_with_everything(), true).bytes;
    for (std::size_t size = 0; size < body.size(); ++size) {
        EXPECT_FALSE(decode_event_body(ByteView(body).first(size))) << size;
    }
    body.push_back(1);
    EXPECT_TRUE(decode_event_body(body));
}

TEST(EventBodies, ThatAreDamagedDecodeToAKnownKindOrNotAtAll) {
    const Bytes whole = encode_event_body(event_with_everything(), true).bytes;
    Random random(1);
    for (unsigned i = 0; i < 2000; ++i) {
        Bytes body = whole;
        body[random.below(body.size())] = static_cast<std::uint8_t>(random.next());
        const auto event = decode_event_body(body);
        EXPECT_TRUE(!event || event->kind <= LeaseEventKind::Test);
    }
}

}  // namespace
}  // namespace leasehold::test
