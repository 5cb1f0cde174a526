#pragma once
// Lease events with their messages, for the tests of run_script and legal_log.

#include <memory>
#include <utility>

#include "codec/ia.h"
#include "domain/events/lease_event.h"

namespace leasehold::sample_events {

/// 2026-01-31 12:00:00.123456 UTC
inline constexpr DatabaseTime kNoon{1'769'860'800'123'456};

inline Ip address(const char* text) { return Ip::from_text(text).value(); }
inline Bytes hex(const char* text) { return from_hex(text).value(); }

inline Config config_of(Family family) {
    Config config;
    config.family = family;
    Subnet& subnet = config.subnets.emplace_back();
    subnet.id = 1;
    subnet.prefix =
        Prefix::from_text(family == Family::V4 ? "10.0.1.0/24" : "2001:db8:1::/64").value();
    subnet.written_address = subnet.prefix.address;
    return config;
}

inline Lease lease4(const char* text = "10.0.1.5") {
    Lease lease;
    lease.address = address(text);
    lease.subnet_id = 1;
    lease.hwaddr = hex("020000000005");
    lease.client_id = to_bytes(as_bytes("modem"));
    lease.valid_lifetime = 3600;
    lease.expires_at = kNoon + seconds(3600);
    return lease;
}

inline Lease lease6(LeaseKind kind) {
    const bool is_prefix = kind == LeaseKind::Pd;
    Lease lease = lease4(is_prefix ? "2001:db8:100:300::" : "2001:db8:1::103");
    lease.kind = kind;
    lease.prefix_length = is_prefix ? 56 : 128;
    lease.iaid = is_prefix ? 2 : 1;
    lease.client_id = hex("00030001020000000005");
    lease.preferred_lifetime = 3000;
    return lease;
}

/// Relayed, with the circuit-id "port1", a binary remote-id and the subscriber-id "joe".
inline Packet4 query4(MessageType4 type) {
    Packet4 packet;
    packet.xid = 7;
    packet.hops = 1;
    packet.giaddr = address("192.0.2.3");
    packet.chaddr = {2, 0, 0, 0, 0, 5};
    packet.options.set_u8(53, static_cast<std::uint8_t>(type));
    packet.options.set(82, hex("0105706f727431020300ff0106036a6f65"));
    return packet;
}

/// Relayed, and about the leases of lease6().
inline Packet6 query6(MessageType6 type) {
    Packet6 packet{type, 7, {}, {{0, address("2001:db8:1::2"), address("fe80::c"), {}}}};
    packet.options.set(1, hex("00030001020000000005"));
    write_ia({Ia::Kind::Pd, 2, 0, 0, {{address("2001:db8:100:300::"), 56, 0, 0, {}}}, {}},
             packet.options);
    write_ia({Ia::Kind::Na, 1, 0, 0, {{address("2001:db8:1::103"), 128, 0, 0, {}}}, {}},
             packet.options);
    packet.relays[0].options.set(18, hex("706f727431"));
    packet.relays[0].options.set(37, hex("00007ed90a0b"));
    packet.relays[0].options.set(38, hex("6a6f65"));
    return packet;
}

inline EventCause cause_of(const Packet4& query) {
    const Ip server = address("198.51.100.11");
    return {.query = encode(query, 1400), .arrival = {query.giaddr, 67, server, "eth0", server}};
}

inline EventCause cause_of(const Packet6& query) {
    const Ip server = address("2001:db8:1::1");
    return {.query = encode(query),
            .arrival = {address("2001:db8:1::2"), 547, server, "eth0", server}};
}

/// The events of one exchange.
inline std::vector<LeaseEvent> events_of(
    EventCause cause, const std::vector<std::pair<LeaseEventKind, Lease>>& changes,
    std::uint64_t write_id = 1) {
    const auto shared = std::make_shared<const EventCause>(std::move(cause));
    std::vector<LeaseEvent> events;
    events.reserve(changes.size());
    for (const auto& [kind, lease] : changes)
        events.push_back({kind, kNoon, write_id, "f", lease, shared});
    return events;
}

}  // namespace leasehold::sample_events
