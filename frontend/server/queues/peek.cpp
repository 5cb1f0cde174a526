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

void set_stage4(Peek& peek, bool has_address) {
    using enum MessageType4;
    const auto type = static_cast<MessageType4>(peek.type);
    peek.ends_lease = type == Release || type == Decline;
    peek.subject = type == Inform ? 1 : 0;
    if (peek.ends_lease || (type == Request && has_address)) {
        peek.stage = ClientStage::Bound;
    } else if (type == Request || type == Inform) {
        peek.stage = ClientStage::Requesting;
    }
}

/// A router that has restarted sends REBIND (RFC 9915 §18.2.12), so only RENEW counts as bound.
void set_stage6(Peek& peek) {
    using enum MessageType6;
    const auto type = static_cast<MessageType6>(peek.type);
    if (!peek.client_id || type == Solicit) return;
    peek.ends_lease = type == Release || type == Decline;
    peek.stage = peek.ends_lease || type == Renew ? ClientStage::Bound : ClientStage::Requesting;
}

}  // namespace

Peek peek4(ByteView wire) {
    Reader reader(wire);
    reader.skip(1);
    const std::uint8_t htype = reader.u8();
    const std::uint8_t hlen = reader.u8();
    reader.skip(1 + 4);  // hops, xid
    const std::uint16_t secs = reader.u16();
    reader.skip(2);  // flags
    const bool has_address = reader.u32() != 0;
    reader.skip(4 + 4);  // yiaddr, siaddr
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
    peek.elapsed_s = secs;
    set_stage4(peek, has_address);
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
            const std::uint32_t transaction = Reader(wire).u32();  // with the type
            reader.skip(3);
            const std::uint32_t kinds = (option_in(reader, option6::kIaNa).empty() ? 0U : 1U) |
                                        (option_in(reader, option6::kIaPd).empty() ? 0U : 2U);
            peek.subject = kinds != 0 ? kinds : transaction;
            const ByteView duid = option_in(reader, option6::kClientId);
            if (!duid.empty()) peek.client_id = hash64(duid, HashSeed::Worker);
            peek.elapsed_s = Reader(option_in(reader, option6::kElapsedTime)).u16() / 100;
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
    set_stage6(peek);
    return peek;
}

}  // namespace leasehold
