#include "server/queues/peek.h"

#include <algorithm>
#include <array>
#include <string_view>

#include "base/hash.h"
#include "codec/option_defs.h"
#include "codec/option_defs6.h"
#include "codec/packet4.h"
#include "codec/packet6.h"

namespace leasehold {

namespace {

constexpr std::uint32_t kMagicCookie = 0x63825363;  // RFC 2131 §3

/// hash64() takes one byte at a time, which is too slow for whole messages.
std::uint64_t hash_of_message(ByteView wire) {
    return std::hash<std::string_view>()({reinterpret_cast<const char*>(wire.data()), wire.size()});
}

bool is_urgent(std::uint8_t type) {
    switch (static_cast<MessageType4>(type)) {
        case MessageType4::Request:
        case MessageType4::Decline:
        case MessageType4::Release:
        case MessageType4::Inform:
            return true;
        default:
            return false;
    }
}

}  // namespace

Peek peek4(ByteView wire) {
    Reader reader(wire);
    reader.skip(1);
    const std::uint8_t htype = reader.u8();
    const std::uint8_t hlen = reader.u8();
    reader.skip(24 - 3);
    Peek peek;
    peek.client_is_certain = true;
    peek.message_hash = hash_of_message(wire);
    peek.relay = reader.u32();
    const ByteView chaddr = reader.bytes(16);
    reader.skip(64 + 128);
    // decode4() will reject this. It has no client, so it can join any batch. If it needed a batch
    // of its own, a flood of garbage would starve real clients.
    if (reader.u32() != kMagicCookie || hlen > chaddr.size()) return peek;

    std::array<std::uint8_t, 17> hwaddr{htype};
    std::ranges::copy(chaddr.first(hlen), hwaddr.begin() + 1);
    if (hlen > 0) peek.hwaddr = hash64(ByteView(hwaddr).first(1U + hlen), HashSeed::Worker);
    while (reader.remaining() > 0) {
        const std::uint8_t code = reader.u8();
        if (code == option4::kPad) continue;
        if (code == option4::kEnd) break;
        const ByteView data = reader.bytes(reader.u8());
        if (code == option4::kMessageType && !data.empty()) peek.type = data[0];
        if (code == option4::kOverload) peek.client_is_certain = false;
        if (code == option4::kClientIdentifier) {
            if (peek.client_id) peek.client_is_certain = false;
            peek.client_id = hash64(data, HashSeed::Worker);
        }
    }
    peek.urgent = is_urgent(peek.type);
    return peek;
}

namespace {

/// The data of the first option with this code, or empty if there is none.
ByteView option_in(Reader reader, std::uint16_t wanted) {
    while (reader.remaining() > 0) {
        const std::uint16_t code = reader.u16();
        const ByteView data = reader.bytes(reader.u16());
        if (!reader.ok()) break;
        if (code == wanted) return data;
    }
    return {};
}

}  // namespace

Peek peek6(ByteView wire) {
    constexpr std::size_t kAddress = 16;
    Peek peek;
    peek.client_is_certain = true;
    peek.message_hash = hash_of_message(wire);
    for (std::size_t hops = 0; hops <= kRelaysMax6; ++hops) {
        Reader reader(wire);
        peek.type = reader.u8();
        if (static_cast<MessageType6>(peek.type) != MessageType6::RelayForward) {
            reader.skip(3);  // the transaction id
            const ByteView duid = option_in(reader, option6::kClientId);
            if (!duid.empty()) peek.client_id = hash64(duid, HashSeed::Worker);
            break;
        }
        reader.skip(1);
        const ByteView link = reader.bytes(kAddress);
        reader.skip(kAddress);
        if (hops == 0) {
            peek.relay = static_cast<std::uint32_t>(hash64(link, HashSeed::Worker)) | 1U;
        }
        wire = option_in(reader, option6::kRelayMessage);
    }
    peek.urgent = peek.client_id && static_cast<MessageType6>(peek.type) != MessageType6::Solicit;
    return peek;
}

}  // namespace leasehold
