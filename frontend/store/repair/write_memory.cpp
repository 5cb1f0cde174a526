#include "store/repair/write_memory.h"

#include <algorithm>
#include <array>
#include <cstring>

#include "store/events/event_body.h"

namespace leasehold {
namespace {

constexpr std::size_t kBlockSizeMax = std::size_t{128} << 10, kBlocksMin = 4;

constexpr std::size_t kPackedSlotsMax = 60'000;

// A row is its size, its columns, its slots, its exclusion and its cause. Numbers have the host's
// byte order, and octets follow their size, which check_storable() and kCauseSizeMax keep within 16
// bits.
using RowSize = std::uint32_t;
using PartSize = std::uint16_t;

/// Calls `put(data, size)` for each piece of the row after its size.
template <class Put>
void pack_row(const Lease& row, std::span<const Bytes> parts, const Put& put) {
    const auto put_octets = [&](ByteView octets) {
        const auto size = static_cast<PartSize>(octets.size());
        put(&size, sizeof size);
        if (size > 0) put(octets.data(), size);
    };
    for_each_column([&]<class Column>(const Column& column) {
        if constexpr (kIsOctets<typename Column::Value>)
            put_octets(column.get(row));
        else
            put(&column.in(row), sizeof column.in(row));
    });
    for (const Bytes& part : parts) put_octets(part);
}

template <class Number>
Number unpack_number(Reader& in) {
    std::array<std::uint8_t, sizeof(Number)> bytes{};
    const ByteView read = in.bytes(bytes.size());
    if (read.size() == bytes.size()) std::ranges::copy_n(read.data(), bytes.size(), bytes.data());
    return std::bit_cast<Number>(bytes);
}

const Claim* claim_behind(const Lease& row, const Writes* writes) {
    if (writes == nullptr) return nullptr;
    const auto claim = std::ranges::find_if(
        writes->claims, [&](const Claim& each) { return each.lease.address == row.address; });
    return claim == writes->claims.end() ? nullptr : &*claim;
}

/// Empty if the claim wrote no slots, and otherwise frees_other_slots(1) {class_hash(8) number(2)}.
Bytes packed_slots(const Claim* claim) {
    if (claim == nullptr || !claim->writes_slots()) return {};
    Writer out;
    out.u8(claim->frees_other_slots ? 1 : 0);
    for (const LeaseSlot& slot : claim->slots) {
        if (out.view().size() > kPackedSlotsMax) break;
        out.u64(slot.class_hash);
        out.u16(slot.number);
    }
    return to_bytes(out.view());
}

Claim unpack_slots(const Lease& row, ByteView packed) {
    Reader in(packed);
    Claim claim{row};
    claim.frees_other_slots = in.u8() != 0;
    while (in.remaining() > 0) claim.slots.push_back({in.u64(), in.u16()});
    return claim;
}

/// Empty without an IPv6 claim, one octet if it excluded nothing, or else length(1) address(16).
Bytes packed_exclusion(const Claim* claim) {
    if (claim == nullptr || claim->lease.kind == LeaseKind::V4) return {};
    if (!claim->excluded) return Bytes(1);
    Writer out;
    out.u8(claim->excluded->length);
    out.bytes(claim->excluded->address.bytes());
    return to_bytes(out.view());
}

Bytes packed_cause(const Lease& row, const Writes* writes) {
    if (row.kind != LeaseKind::Pd || writes == nullptr || writes->cause == nullptr) return {};
    LeaseEvent event;
    event.lease.address = row.address;
    event.cause = writes->cause;
    return encode_event_body(event, /*with_reply=*/true).bytes;
}

/// Appends the row to `read`.
void unpack_row(Reader in, WriteMemory::Rows& read) {
    const auto next = [&] { return in.bytes(unpack_number<PartSize>(in)); };
    Lease row;
    for_each_column([&]<class Column>(const Column& column) {
        if constexpr (kIsOctets<typename Column::Value>)
            column.set(row, next());
        else
            column.in(row) = unpack_number<typename Column::Value>(in);
    });
    if (const ByteView slots = next(); !slots.empty()) {
        read.with_slots.push_back(unpack_slots(row, slots));
    }
    if (const ByteView exclusion = next(); !exclusion.empty()) {
        std::optional<Prefix>& excluded = read.exclusions[{row.address, row.write_id}];
        if (const auto address = Ip::from_bytes(exclusion.subspan(1))) {
            excluded = Prefix{*address, exclusion.front()};
        }
    }
    if (const ByteView cause = next(); !cause.empty()) read.causes[row.write_id] = to_bytes(cause);
    read.rows.push_back(std::move(row));
}

}  // namespace

void WriteMemory::Rows::append(const Lease& row, const Rows& from) {
    rows.push_back(row);
    const auto slots = std::ranges::find(from.with_slots, row, &Claim::lease);
    if (slots != from.with_slots.end()) with_slots.push_back(*slots);
    const auto cause = from.causes.find(row.write_id);
    if (cause != from.causes.end()) causes.insert(*cause);
    const auto exclusion = from.exclusions.find({row.address, row.write_id});
    if (exclusion != from.exclusions.end()) exclusions.insert(*exclusion);
}

void WriteMemory::Rows::add_causes(std::span<RowSwap> swaps) const {
    for (RowSwap& swap : swaps) {
        const auto found = causes.find(swap.after.write_id);
        if (found == causes.end()) continue;
        if (const auto event = decode_event_body(found->second)) swap.cause = event->cause;
    }
}

WriteMemory::WriteMemory(std::size_t bytes_max)
    : bytes_max_(bytes_max), block_size_(std::min(kBlockSizeMax, bytes_max / kBlocksMin)) {}

void WriteMemory::add(const Lease& row, const Writes* writes) {
    const Claim* claim = claim_behind(row, writes);
    const std::array parts = {packed_slots(claim), packed_exclusion(claim),
                              packed_cause(row, writes)};
    RowSize row_size = 0;
    pack_row(row, parts, [&](const void*, RowSize count) { row_size += count; });
    const std::size_t size = sizeof row_size + row_size;
    if (blocks_.empty() || blocks_.back().data.capacity() - blocks_.back().data.size() < size) {
        const std::size_t capacity = std::max(size, block_size_);
        while (!blocks_.empty() && bytes_ + capacity > bytes_max_) drop_oldest();
        blocks_.push_back({.first = last_ + 1});
        blocks_.back().data.reserve(capacity);
        bytes_ += blocks_.back().data.capacity();
    }
    Block& block = blocks_.back();
    block.last = ++last_;
    block.confirmed_at = DatabaseTime::never();
    block.data.resize(block.data.size() + size);
    std::uint8_t* at = &block.data[block.data.size() - size];
    const auto put = [&](const void* data, std::size_t count) {
        std::memcpy(std::exchange(at, at + count), data, count);
    };
    put(&row_size, sizeof row_size);
    pack_row(row, parts, put);
}

WriteMemory::Rows WriteMemory::read(std::int64_t after, std::size_t limit) const {
    const std::int64_t forgotten = blocks_.empty() ? last_ : blocks_.front().first - 1;
    Rows read{{}, std::max(after, forgotten), after < forgotten};
    for (const Block& block : blocks_) {
        if (block.last <= after) continue;
        Reader rest(block.data);
        for (std::int64_t number = block.first; number <= block.last; ++number) {
            if (read.rows.size() == limit) return read;
            const ByteView packed = rest.bytes(unpack_number<RowSize>(rest));
            if (number <= after) continue;
            unpack_row(Reader(packed), read);
            read.last = number;
        }
    }
    return read;
}

void WriteMemory::confirm(std::int64_t number, DatabaseTime now, Duration age) {
    for (Block& block : blocks_) {
        if (block.last <= number) block.confirmed_at = std::min(block.confirmed_at, now);
    }
    while (!blocks_.empty() && blocks_.front().confirmed_at + age <= now) drop_oldest();
}

void WriteMemory::clear() {
    while (!blocks_.empty()) drop_oldest();
}

void WriteMemory::save(Writer& out) const {
    out.u64(static_cast<std::uint64_t>(last_));
    out.u32(static_cast<std::uint32_t>(blocks_.size()));
    for (const Block& block : blocks_) {
        for (const std::int64_t number : {block.first, block.last, block.confirmed_at.us}) {
            out.u64(static_cast<std::uint64_t>(number));
        }
        out.u32(static_cast<std::uint32_t>(block.data.size()));
        out.bytes(block.data);
    }
}

void WriteMemory::load(Reader& in) {
    clear();
    const auto number = [&] { return static_cast<std::int64_t>(in.u64()); };
    last_ = number();
    for (std::uint32_t left = in.u32(); left > 0 && in.ok(); --left) {
        Block block{number(), number(), {number()}};
        block.data = to_bytes(in.bytes(in.u32()));
        bytes_ += block.data.capacity();
        blocks_.push_back(std::move(block));
    }
}

void WriteMemory::drop_oldest() {
    bytes_ -= blocks_.front().data.capacity();
    blocks_.pop_front();
}

}  // namespace leasehold
