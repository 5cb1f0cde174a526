#include <algorithm>
#include <string_view>

#include "tests/bench/dhcpload/load_packet.h"

namespace leasehold::load {
namespace {

constexpr std::size_t kXid = 4, kSecs = 8, kCiaddr = 12, kYiaddr = 16, kGiaddr = 24, kChaddr = 28,
                      kCookie = 236, kOptions = 240;
constexpr std::array<std::uint8_t, 4> kMagic = {0x63, 0x82, 0x53, 0x63};
constexpr std::array<std::uint8_t, 9> kWanted = {55, 7, 1, 28, 2, 3, 15, 6, 12};
constexpr std::uint8_t kDiscover = 1, kOffer = 2, kRequest = 3, kAck = 5, kNak = 6, kRelease = 7;
constexpr std::size_t kBootpSizeMin = 300;
constexpr std::uint32_t kFirstNetwork = 0x0a000000, kSubnetSize = 8192;

std::uint8_t type_of(Says says) {
    switch (says) {
        case Says::Discover:
            return kDiscover;
        case Says::Release:
            return kRelease;
        default:
            return kRequest;
    }
}

std::optional<Answers> answer_of(std::uint8_t type) {
    switch (type) {
        case kOffer:
            return Answers::Offer;
        case kAck:
            return Answers::Ack;
        case kNak:
            return Answers::Nak;
        default:
            return std::nullopt;
    }
}

std::uint8_t* put_address_option(std::uint8_t* at, std::uint8_t code, std::uint32_t address) {
    *at++ = code;
    *at++ = 4;
    return put32(at, address);
}

/// An option or sub-option with the text `pattern`, whose '#' become the digits of `number`.
std::uint8_t* put_text_option(std::uint8_t* at, std::uint8_t code, std::string_view pattern,
                              std::uint32_t number) {
    *at++ = code;
    *at++ = static_cast<std::uint8_t>(pattern.size());
    for (std::size_t i = pattern.size(); i-- > 0;) {
        at[i] = static_cast<std::uint8_t>(pattern[i]);
        if (pattern[i] != '#') continue;
        at[i] = static_cast<std::uint8_t>('0' + number % 10);
        number /= 10;
    }
    return at + pattern.size();
}

/// Host name, vendor class, and option 82 with circuit id, remote id and link selection (RFC 3527).
std::uint8_t* put_access_options(std::uint8_t* at, std::uint32_t client, std::uint32_t subnets) {
    const std::uint32_t subnet = client % subnets, line = client / subnets;
    at = put_text_option(at, 12, "host-########", client);
    at = put_text_option(at, 60, "vendor-## router", (subnet + line) % 50);
    *at++ = 82;
    std::uint8_t* const size = at++;
    at = put_text_option(at, 1, "slot-##/port-####", line % 20 * 10'000 + line / 20 % 10'000);
    at = put_text_option(at, 2, "olt-##/########", subnet % 30 * 100'000'000 + client);
    at = put_address_option(at, 5, kFirstNetwork + subnet * kSubnetSize + 1);
    *size = static_cast<std::uint8_t>(at - size - 1);
    return at;
}

class Speech4 final : public Speech {
  public:
    explicit Speech4(std::uint32_t subnets) : subnets_(subnets) {}

    /// Options 53, 50, 54, 55 and 61, as perfdhcp sends them.
    void write(const Outgoing& outgoing, Message& message) const override {
        auto& bytes = message.bytes;
        const std::array<std::uint8_t, 4> fixed = {1, 1, 6, 1};  // op, htype, hlen, hops
        std::ranges::copy(fixed, bytes.begin());
        put32(&bytes[kXid], outgoing.xid);
        put32(&bytes[kSecs], std::uint32_t{outgoing.elapsed_s} << 16);  // and no flags
        const bool holds = outgoing.says == Says::Renew || outgoing.says == Says::Release;
        if (holds) put32(&bytes[kCiaddr], outgoing.address);
        // What is given up goes past the relay (RFC 2131 §4.4.4).
        if (outgoing.says != Says::Release) put32(&bytes[kGiaddr], outgoing.relay.number());
        const auto hardware = octets(outgoing.hardware);
        std::ranges::copy(hardware, &bytes[kChaddr]);
        std::ranges::copy(kMagic, &bytes[kCookie]);
        std::uint8_t* at = &bytes[kOptions];
        *at++ = 53;
        *at++ = 1;
        *at++ = type_of(outgoing.says);
        if (outgoing.says == Says::Request) at = put_address_option(at, 50, outgoing.address);
        if (outgoing.says == Says::Request || outgoing.says == Says::Release) {
            at = put_address_option(at, 54, outgoing.server_identifier);
        }
        at = std::ranges::copy(kWanted, at).out;
        *at++ = 61;
        *at++ = 7;
        *at++ = 1;
        at = std::ranges::copy(hardware, at).out;
        if (subnets_ > 0) at = put_access_options(at, outgoing.hardware.number, subnets_);
        *at++ = 255;
        message.size = std::max(kBootpSizeMin, static_cast<std::size_t>(at - bytes.data()));
    }

    std::optional<Incoming> read(std::span<const std::uint8_t> wire) const override {
        if (wire.size() < kOptions || wire[0] != 2) return {};
        Incoming incoming;
        std::optional<Answers> answers;
        incoming.xid = get32(&wire[kXid]);
        incoming.address = get32(&wire[kYiaddr]);
        std::size_t at = kOptions;
        while (at + 1 < wire.size() && wire[at] != 255) {
            if (wire[at] == 0) {
                ++at;
                continue;
            }
            const std::uint8_t code = wire[at], size = wire[at + 1];
            if (at + 2 + size > wire.size()) return {};
            if (code == 53 && size == 1) answers = answer_of(wire[at + 2]);
            if (code == 54 && size == 4) incoming.server_identifier = get32(&wire[at + 2]);
            at += 2U + size;
        }
        if (!answers) return {};
        incoming.answers = *answers;
        return incoming;
    }

    std::uint16_t port() const override { return 67; }
    std::uint32_t number(const Ip& address) const override { return address.number(); }
    Ip address(std::uint32_t number) const override { return Ip::v4(number); }

  private:
    std::uint32_t subnets_;
};

}  // namespace

std::unique_ptr<Speech> speech4(std::uint32_t subnets) {
    return std::make_unique<Speech4>(subnets);
}

void turn_into_answer4(Message& message) {
    auto& bytes = message.bytes;
    bytes[0] = 2;  // BOOTREPLY
    put32(&bytes[kYiaddr], kFirstNetwork + get32(&bytes[kChaddr + 2]));
    std::uint8_t& type = bytes[kOptions + 2];
    type = type == kDiscover ? kOffer : kAck;
}

}  // namespace leasehold::load
