#include "server/sharing/work_records.h"

#include <algorithm>
#include <limits>
#include <utility>

#include "server/queues/packed_datagram.h"

namespace leasehold {
namespace {

enum class WorkRecord : std::uint8_t { Work = 1, Reply = 2, Done = 3 };

std::vector<Queued> read_messages(Reader& in, std::size_t count, MonotonicTime received) {
    std::vector<Queued> all;
    all.reserve(std::min(count, in.remaining()));
    while (all.size() < count && in.ok()) {
        Datagram datagram = unpack_datagram(in);
        datagram.received = received;
        const Peek seen = peek(datagram.family(), datagram.wire);
        all.push_back({std::move(datagram), seen});
    }
    return all;
}

Outgoing read_reply(Reader& in) {
    Outgoing reply;
    reply.destination_port = in.u16();
    reply.destination = read_address_part(in);
    reply.source = read_address_part(in);
    if (reply.source.is_v4() != reply.destination.is_v4()) in.fail();
    reply.interface = to_string(read_part(in));
    if (const ByteView hardware = read_part(in); hardware.size() == HardwareAddress().size()) {
        std::ranges::copy(hardware, reply.link_destination.emplace().begin());
    }
    reply.wire = to_bytes(read_part(in));
    return reply;
}

}  // namespace

void Work::add(const Datagram& datagram) {
    received = count++ == 0 ? datagram.received : std::min(received, datagram.received);
    pack_datagram(datagram, packed);
}

void write_work(const Work& work, MonotonicTime now, Writer& out) {
    out.u8(std::to_underlying(WorkRecord::Work));
    out.u32(work.number);
    out.u32(static_cast<std::uint32_t>(std::clamp<std::int64_t>(
        (now - work.received).us, 0, std::numeric_limits<std::uint32_t>::max())));
    out.u16(work.count);
    out.bytes(work.packed.view());
}

void write_reply(const Outgoing& reply, Writer& out) {
    out.u8(std::to_underlying(WorkRecord::Reply));
    out.u16(reply.destination_port);
    write_part(reply.destination.bytes(), out);
    write_part(reply.source.bytes(), out);
    write_part(as_bytes(reply.interface), out);
    write_part(reply.link_destination ? ByteView(*reply.link_destination) : ByteView(), out);
    write_part(reply.wire, out);
}

void write_done(std::uint32_t number, Writer& out) {
    out.u8(std::to_underlying(WorkRecord::Done));
    out.u32(number);
}

std::vector<Queued> messages_of(const Work& work) {
    Reader in(work.packed.view());
    return read_messages(in, work.count, work.received);
}

Result<WorkRecords> read_work_records(ByteView payload, MonotonicTime now) {
    WorkRecords records;
    Reader in(payload);
    while (in.remaining() > 0) {
        const auto kind = static_cast<WorkRecord>(in.u8());
        if (kind == WorkRecord::Work) {
            const std::uint32_t number = in.u32();
            const MonotonicTime received = now - Duration{in.u32()};
            const std::size_t count = in.u16();
            records.work.push_back({number, read_messages(in, count, received)});
        } else if (kind == WorkRecord::Reply) {
            records.replies.push_back(read_reply(in));
        } else if (kind == WorkRecord::Done) {
            records.done.push_back(in.u32());
        } else {
            in.fail();
        }
    }
    if (!in.ok()) return fail("it has sent a malformed record");
    return records;
}

}  // namespace leasehold
