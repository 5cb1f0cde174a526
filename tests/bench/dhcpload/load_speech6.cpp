#include <algorithm>
#include <utility>

#include "tests/bench/dhcpload/load_packet.h"

namespace leasehold::load {
namespace {

// RFC 9915 §7.3 and §21; a relay message begins with type, hops, link and peer.
constexpr std::uint8_t kSolicit = 1, kAdvertise = 2, kRequest = 3, kRenew = 5, kReply = 7,
                       kRelease = 8, kRelayForward = 12, kRelayReply = 13;
constexpr std::uint16_t kClientId = 1, kServerId = 2, kIaNa = 3, kIaAddress = 5, kWishes = 6,
                        kElapsed = 8, kRelayMessage = 9, kIaPd = 25, kIaPrefix = 26;
constexpr std::uint8_t kDelegatedLength = 56;
constexpr std::size_t kRelayFixed = 34, kAddress = 16, kTimes = 8;
constexpr std::array<std::uint8_t, 4> kHardwareDuid = {0, 3, 0, 1};
constexpr std::array<std::uint8_t, 4> kWanted = {0, 23, 0, 24};

std::uint8_t type_of(Says says) {
    switch (says) {
        case Says::Discover:
            return kSolicit;
        case Says::Request:
            return kRequest;
        case Says::Renew:
            return kRenew;
        default:
            return kRelease;
    }
}

/// Writes on in a message.
class Cursor {
  public:
    explicit Cursor(Message& message) : message_(message) { message_.size = 0; }

    void u8(std::uint8_t value) { message_.bytes[message_.size++] = value; }
    void u16(std::size_t value) {
        u8(static_cast<std::uint8_t>(value >> 8));
        u8(static_cast<std::uint8_t>(value));
    }
    void u32(std::uint32_t value) {
        put32(&message_.bytes[message_.size], value);
        message_.size += sizeof value;
    }
    void bytes(std::span<const std::uint8_t> value) {
        std::ranges::copy(value, &message_.bytes[message_.size]);
        message_.size += value.size();
    }
    /// The option's length is told by the end of its data.
    std::size_t begin(std::uint16_t code) {
        u16(code);
        u16(0);
        return message_.size;
    }
    void end(std::size_t data) {
        const std::size_t size = message_.size - data;
        message_.bytes[data - 2] = static_cast<std::uint8_t>(size >> 8);
        message_.bytes[data - 1] = static_cast<std::uint8_t>(size);
    }
    void option(std::uint16_t code, std::span<const std::uint8_t> data) {
        u16(code);
        u16(data.size());
        bytes(data);
    }

  private:
    Message& message_;
};

/// The data of an option in these options; empty: there is none.
ByteView find(ByteView options, std::uint16_t wanted) {
    Reader reader(options);
    while (reader.remaining() > 0) {
        const std::uint16_t code = reader.u16();
        const ByteView data = reader.bytes(reader.u16());
        if (code == wanted) return data;
    }
    return {};
}

class Speech6 final : public Speech {
  public:
    Speech6(Bytes server_duid, bool prefixes)
        : server_duid_(std::move(server_duid)), prefixes_(prefixes) {}

    /// As perfdhcp asks for an address or a prefix.
    void write(const Outgoing& outgoing, Message& message) const override {
        const auto hardware = octets(outgoing.hardware);
        Cursor out(message);
        out.u8(kRelayForward);
        out.u8(0);  // hops
        out.bytes(outgoing.relay.bytes());
        const std::array<std::uint8_t, 10> link_local = {0xfe, 0x80};
        out.bytes(link_local);
        out.bytes(hardware);
        const std::size_t relayed = out.begin(kRelayMessage);
        out.u8(type_of(outgoing.says));
        out.u8(static_cast<std::uint8_t>(outgoing.xid >> 24));
        out.u16(outgoing.says == Says::Release ? 1 : 0);  // lets read() skip the reply to it
        const std::size_t client = out.begin(kClientId);
        out.bytes(kHardwareDuid);
        out.bytes(hardware);
        out.end(client);
        if (outgoing.says != Says::Discover) out.option(kServerId, server_duid_);
        const std::size_t elapsed = out.begin(kElapsed);
        out.u16(std::min<std::size_t>(outgoing.elapsed_s * std::size_t{100}, 0xffff));
        out.end(elapsed);
        out.option(kWishes, kWanted);
        const std::size_t association = out.begin(prefixes_ ? kIaPd : kIaNa);
        out.u32(outgoing.xid & 0xffffff);
        out.bytes(std::array<std::uint8_t, kTimes>{});  // T1, T2
        if (outgoing.says != Says::Discover) write_lease(address(outgoing.address), out);
        out.end(association);
        out.end(relayed);
    }

    std::optional<Incoming> read(std::span<const std::uint8_t> wire) const override {
        if (wire.size() < kRelayFixed || wire[0] != kRelayReply) return {};
        const ByteView answer = find(wire.subspan(kRelayFixed), kRelayMessage);
        if (answer.size() < 4 || (answer[0] != kAdvertise && answer[0] != kReply)) return {};
        if (answer[3] != 0) return {};
        const ByteView association = find(answer.subspan(4), prefixes_ ? kIaPd : kIaNa);
        if (association.size() < 4 + kTimes) return {};
        const ByteView leased =
            find(association.subspan(4 + kTimes), prefixes_ ? kIaPrefix : kIaAddress);
        const std::size_t address_at = prefixes_ ? kTimes + 1 : 0,
                          valid_at = prefixes_ ? 4 : kAddress + 4;
        Incoming incoming;
        incoming.xid = std::uint32_t{answer[1]} << 24 | get32(association.data());
        // Without an address, or with one that is over: none is given.
        if (leased.size() < kAddress + kTimes || get32(&leased[valid_at]) == 0) return incoming;
        incoming.answers = answer[0] == kReply ? Answers::Ack : Answers::Offer;
        incoming.address = get32(&leased[address_at + number_at()]);
        return incoming;
    }

    std::uint16_t port() const override { return 547; }
    std::uint32_t number(const Ip& address) const override {
        return get32(&address.bytes()[number_at()]);
    }
    Ip address(std::uint32_t number) const override {
        using Octets = std::array<std::uint8_t, kAddress>;
        Octets bytes = prefixes_ ? Octets{0x3f, 0xff} : Octets{0x20, 0x01, 0x0d, 0xb8};
        put32(&bytes[number_at()], number);
        return *Ip::from_bytes(bytes);
    }

  private:
    /// Where the last 32 bits of an address or a prefix begin.
    std::size_t number_at() const { return (prefixes_ ? kDelegatedLength / 8 : kAddress) - 4; }

    /// RFC 9915 §21.6 and §21.22.
    void write_lease(const Ip& lease, Cursor& out) const {
        const std::array<std::uint8_t, kTimes> lifetimes = {};
        const std::size_t option = out.begin(prefixes_ ? kIaPrefix : kIaAddress);
        if (prefixes_) {
            out.bytes(lifetimes);
            out.u8(kDelegatedLength);
        }
        out.bytes(lease.bytes());
        if (!prefixes_) out.bytes(lifetimes);
        out.end(option);
    }

    Bytes server_duid_;
    bool prefixes_;
};

}  // namespace

std::unique_ptr<Speech> speech6(Bytes server_duid, bool prefixes) {
    return std::make_unique<Speech6>(std::move(server_duid), prefixes);
}

}  // namespace leasehold::load
