#include "store/events/event_body.h"

#include <algorithm>
#include <bit>
#include <utility>

namespace leasehold {
namespace {

constexpr std::uint8_t kBodyFormat = 1;
/// Far above the largest event, which has a user-context of 64 KiB and a cause.
constexpr std::size_t kUnsqueezedMax = std::size_t{1} << 20;
/// For names of frontends, interfaces, commands and callers.
constexpr std::size_t kBodyNameMax = 1024;

Bytes squeezed_body(ByteView plain) {
    Bytes body;
    body.reserve(plain.size());
    body.push_back(kBodyFormat);
    for (auto at = plain.begin(); at != plain.end();) {
        const auto zero = std::find(at, plain.end(), std::uint8_t{0});
        body.insert(body.end(), at, zero);
        if (zero == plain.end()) break;
        const auto limit = zero + std::min<std::ptrdiff_t>(plain.end() - zero, 255);
        at = std::find_if(zero, limit, [](std::uint8_t byte) { return byte != 0; });
        body.push_back(0);
        body.push_back(static_cast<std::uint8_t>(at - zero));
    }
    return body;
}

Bytes unsqueezed_body(Reader& in) {
    Bytes plain;
    while (in.remaining() > 0) {
        const std::uint8_t byte = in.u8();
        plain.insert(plain.end(), byte == 0 ? std::size_t{in.u8()} : std::size_t{1}, byte);
        if (plain.size() > kUnsqueezedMax) in.fail();
    }
    return plain;
}

void put_string(Writer& out, ByteView bytes) {
    out.u32(static_cast<std::uint32_t>(bytes.size()));
    out.bytes(bytes);
}

void put_name(Writer& out, std::string_view name) {
    put_string(out, as_bytes(name.substr(0, kBodyNameMax)));
}

ByteView get_string(Reader& in) { return in.bytes(in.u32()); }

Ip get_address(Reader& in) {
    const auto address = Ip::from_bytes(get_string(in));
    if (!address) in.fail();
    return address.value_or(Ip());
}

void put_lease(Writer& out, const Lease& lease) {
    out.u8(static_cast<std::uint8_t>(lease.kind));
    put_string(out, lease.address.bytes());
    out.u8(lease.prefix_length);
    out.u32(lease.subnet_id);
    out.u32(lease.pool_id);
    out.u32(lease.iaid);
    put_string(out, lease.owner);
    put_string(out, lease.hwaddr);
    put_string(out, lease.client_id);
    out.u8(static_cast<std::uint8_t>(lease.state));
    out.u32(lease.valid_lifetime);
    out.u32(lease.preferred_lifetime);
    out.u64(std::bit_cast<std::uint64_t>(lease.expires_at.us));
    out.u64(std::bit_cast<std::uint64_t>(lease.changed_at.us));
    put_string(out, as_bytes(lease.hostname));
    out.u8(lease.fqdn_forward ? 1 : 0);
    out.u8(lease.fqdn_reverse ? 1 : 0);
    put_string(out, lease.relay_id);
    put_string(out, lease.remote_id);
    put_string(out, as_bytes(lease.user_context));
    out.u64(lease.write_id);
}

Lease get_lease(Reader& in) {
    Lease lease;
    lease.kind = static_cast<LeaseKind>(in.u8());
    lease.address = get_address(in);
    lease.prefix_length = in.u8();
    lease.subnet_id = in.u32();
    lease.pool_id = in.u32();
    lease.iaid = in.u32();
    lease.owner = to_bytes(get_string(in));
    lease.hwaddr = to_bytes(get_string(in));
    lease.client_id = to_bytes(get_string(in));
    lease.state = static_cast<LeaseState>(in.u8());
    lease.valid_lifetime = in.u32();
    lease.preferred_lifetime = in.u32();
    lease.expires_at = {std::bit_cast<std::int64_t>(in.u64())};
    lease.changed_at = {std::bit_cast<std::int64_t>(in.u64())};
    lease.hostname = to_string(get_string(in));
    lease.fqdn_forward = in.u8() != 0;
    lease.fqdn_reverse = in.u8() != 0;
    lease.relay_id = to_bytes(get_string(in));
    lease.remote_id = to_bytes(get_string(in));
    lease.user_context = to_string(get_string(in));
    lease.write_id = in.u64();
    const bool is_known_kind =
        lease.kind == LeaseKind::V4 || lease.kind == LeaseKind::Na || lease.kind == LeaseKind::Pd;
    if (!is_known_kind || lease.state > LeaseState::Registered || lease.prefix_length > 128) {
        in.fail();
    }
    return lease;
}

/// Returns false if it has left out a part for lack of room.
bool put_cause(Writer& out, const EventCause& cause, bool with_reply) {
    std::size_t classes_size = 0;
    for (const std::string& name : cause.classes) classes_size += 4 + name.size();
    const ByteView reply = with_reply ? ByteView(cause.reply) : ByteView();
    std::size_t room = kCauseSizeMax;
    const auto fits = [&](std::size_t size) {
        if (size > room) return false;
        room -= size;
        return true;
    };
    const bool has_query = fits(cause.query.size());
    const bool has_classes = fits(classes_size);
    const bool has_reply = fits(reply.size());

    put_string(out, has_query ? ByteView(cause.query) : ByteView());
    put_string(out, has_reply ? reply : ByteView());
    put_string(out, cause.arrival.source.bytes());
    out.u16(cause.arrival.source_port);
    put_string(out, cause.arrival.destination.bytes());
    put_name(out, cause.arrival.interface);
    put_string(out, cause.arrival.interface_address.bytes());
    out.u32(has_classes ? static_cast<std::uint32_t>(cause.classes.size()) : 0);
    if (has_classes) {
        for (const std::string& name : cause.classes) put_string(out, as_bytes(name));
    }
    put_name(out, cause.command);
    put_name(out, cause.caller);
    return has_query && has_classes && has_reply;
}

EventCause get_cause(Reader& in) {
    EventCause cause;
    cause.query = to_bytes(get_string(in));
    cause.reply = to_bytes(get_string(in));
    cause.arrival.source = get_address(in);
    cause.arrival.source_port = in.u16();
    cause.arrival.destination = get_address(in);
    cause.arrival.interface = to_string(get_string(in));
    cause.arrival.interface_address = get_address(in);
    for (std::uint32_t left = in.u32(); left > 0 && in.ok(); --left) {
        cause.classes.push_back(to_string(get_string(in)));
    }
    cause.command = to_string(get_string(in));
    cause.caller = to_string(get_string(in));
    return cause;
}

}  // namespace

EventBody encode_event_body(const LeaseEvent& event, bool with_reply) {
    Writer out;
    out.reserve(1024);
    out.u8(static_cast<std::uint8_t>(event.kind));
    out.u64(event.write_id);
    put_name(out, event.frontend);
    put_lease(out, event.lease);
    out.u8(event.cause != nullptr ? 1 : 0);
    const bool is_complete = event.cause == nullptr || put_cause(out, *event.cause, with_reply);
    return {squeezed_body(out.view()), !is_complete};
}

Result<LeaseEvent> decode_event_body(ByteView body) {
    Reader outer(body);
    if (const unsigned format = outer.u8(); format != kBodyFormat) {
        return fail("expected format " + std::to_string(kBodyFormat) + ", got " +
                    std::to_string(format));
    }
    const Bytes plain = unsqueezed_body(outer);
    Reader in(plain);
    LeaseEvent event;
    event.kind = static_cast<LeaseEventKind>(in.u8());
    event.write_id = in.u64();
    event.frontend = to_string(get_string(in));
    event.lease = get_lease(in);
    if (in.u8() != 0) event.cause = std::make_shared<const EventCause>(get_cause(in));
    if (event.kind < LeaseEventKind::Assigned || event.kind > LeaseEventKind::Test) in.fail();
    if (!outer.ok() || !in.ok()) return fail("it is truncated, or has an impossible value");
    return event;
}

}  // namespace leasehold
