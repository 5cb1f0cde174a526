#include "codec/radius/radius_message.h"

#include <openssl/crypto.h>
#include <openssl/evp.h>
#include <openssl/hmac.h>

#include <algorithm>
#include <utility>

#include "base/check.h"

namespace leasehold {
namespace {

using Md5 = std::array<std::uint8_t, 16>;
constexpr std::size_t kAuthenticatorAt = 4, kRadiusHeaderSize = 20, kAttributeHeaderSize = 2;

std::optional<Md5> try_md5(ByteView first, ByteView second) {
    Writer both;
    both.bytes(first);
    both.bytes(second);
    Md5 digest{};
    const int done =
        EVP_Digest(both.view().data(), both.size(), digest.data(), nullptr, EVP_md5(), nullptr);
    return done == 1 ? std::optional(digest) : std::nullopt;
}

Md5 md5_of(ByteView first, ByteView second) {
    const auto digest = try_md5(first, second);
    check(digest.has_value(), "the loader has found that OpenSSL offers MD5");
    return digest.value_or(Md5{});
}

Md5 hmac_md5_of(ByteView message, std::string_view secret) {
    Md5 digest{};
    check(HMAC(EVP_md5(), secret.data(), static_cast<int>(secret.size()), message.data(),
               message.size(), digest.data(), nullptr) != nullptr,
          "the loader has found that OpenSSL offers MD5");
    return digest;
}

bool is_digest(ByteView received, const Md5& digest) {
    return received.size() == digest.size() &&
           CRYPTO_memcmp(received.data(), digest.data(), digest.size()) == 0;
}

void overwrite_at(Bytes& message, std::size_t at, ByteView bytes) {
    std::ranges::copy(bytes, message.begin() + static_cast<std::ptrdiff_t>(at));
}

/// RFC 2865 §5.2.
Bytes hidden_password(Bytes password, const RadiusNonce& nonce, std::string_view secret) {
    const std::size_t block = nonce.size();
    password.resize(std::max(block, (password.size() + block - 1) / block * block));
    ByteView previous = nonce;
    for (std::size_t at = 0; at < password.size(); at += block) {
        const Md5 pad = md5_of(as_bytes(secret), previous);
        for (std::size_t i = 0; i < block; ++i) password[at + i] ^= pad.at(i);
        previous = ByteView(password).subspan(at, block);
    }
    return password;
}

bool is_answer_to(RadiusCode request, RadiusCode answer) {
    if (request == RadiusCode::AccountingRequest) return answer == RadiusCode::AccountingResponse;
    return answer == RadiusCode::AccessAccept || answer == RadiusCode::AccessReject ||
           answer == RadiusCode::AccessChallenge;
}

/// RFC 3579 §3.2. `signed_text` is the answer with the request's authenticator.
std::optional<RadiusFault> fault_of_signature(const RadiusAttributes& attributes, Bytes signed_text,
                                              std::string_view secret) {
    const Bytes* signature = nullptr;
    std::size_t at = kRadiusHeaderSize;
    for (const RadiusAttribute& attribute : attributes) {
        at += kAttributeHeaderSize;
        if (attribute.type == radius::kMessageAuthenticator) {
            if (signature != nullptr) return RadiusFault::Malformed;
            signature = &attribute.value;
            overwrite_at(signed_text, at, Bytes(signature->size()));
        }
        at += attribute.value.size();
    }
    if (signature == nullptr) return RadiusFault::Unsigned;
    if (!is_digest(*signature, hmac_md5_of(signed_text, secret))) return RadiusFault::Forged;
    return std::nullopt;
}

}  // namespace

const Bytes* find_attribute(const RadiusAttributes& attributes, std::uint8_t type) {
    const auto found = std::ranges::find(attributes, type, &RadiusAttribute::type);
    return found == attributes.end() ? nullptr : &found->value;
}

Bytes radius_number(std::uint32_t number) {
    Writer out;
    out.u32(number);
    return out.take();
}

Bytes radius_prefix(const Prefix& prefix) {
    Writer out;
    out.u16(prefix.length);
    out.bytes(prefix.address.bytes());
    return out.take();
}

std::optional<Prefix> read_radius_prefix(ByteView value) {
    constexpr std::size_t kAddressSize = 16;
    Reader in(value);
    in.skip(1);
    const unsigned length = in.u8();
    Bytes address = to_bytes(in.rest());
    if (!in.ok() || address.size() > kAddressSize || length > 8 * address.size()) {
        return std::nullopt;
    }
    address.resize(kAddressSize);
    const auto prefix =
        Prefix::from_text(Ip::from_bytes(address)->text() + "/" + std::to_string(length));
    return prefix ? std::optional(*prefix) : std::nullopt;
}

Bytes encode_attributes(const RadiusAttributes& attributes) {
    Writer out;
    for (const auto& [type, value] : attributes) {
        check(value.size() <= kRadiusValueSizeMax, "a RADIUS attribute has room for its value");
        out.u8(type);
        out.u8(static_cast<std::uint8_t>(kAttributeHeaderSize + value.size()));
        out.bytes(value);
    }
    return out.take();
}

std::optional<RadiusAttributes> decode_attributes(ByteView wire) {
    RadiusAttributes attributes;
    Reader in(wire);
    while (in.remaining() > 0) {
        const std::uint8_t type = in.u8();
        const std::size_t size = in.u8();
        if (size < kAttributeHeaderSize) return std::nullopt;
        attributes.push_back({type, to_bytes(in.bytes(size - kAttributeHeaderSize))});
    }
    if (!in.ok()) return std::nullopt;
    return attributes;
}

bool can_sign_radius() { return try_md5({}, {}).has_value(); }

Bytes encode_radius_request(const RadiusMessage& request, std::uint8_t identifier,
                            const RadiusNonce& nonce, std::string_view secret) {
    const bool is_access = request.code == RadiusCode::AccessRequest;
    RadiusAttributes attributes;
    // RFC 3579 §3.3 forbids it in accounting, where the authenticator signs the whole request.
    if (is_access) attributes.push_back({radius::kMessageAuthenticator, Bytes(Md5().size())});
    for (const auto& [type, value] : request.attributes) {
        const bool is_password = type == radius::kUserPassword;
        attributes.push_back({type, is_password ? hidden_password(value, nonce, secret) : value});
    }
    const Bytes body = encode_attributes(attributes);
    Writer out;
    out.u8(static_cast<std::uint8_t>(request.code));
    out.u8(identifier);
    out.u16(static_cast<std::uint16_t>(kRadiusHeaderSize + body.size()));
    out.bytes(is_access ? nonce : RadiusNonce{});
    out.bytes(body);
    Bytes wire = out.take();
    if (is_access) {
        overwrite_at(wire, kRadiusHeaderSize + kAttributeHeaderSize, hmac_md5_of(wire, secret));
    } else {
        overwrite_at(wire, kAuthenticatorAt, md5_of(wire, as_bytes(secret)));
    }
    return wire;
}

std::expected<RadiusMessage, RadiusFault> read_radius_answer(ByteView answer, ByteView request,
                                                             std::string_view secret,
                                                             bool requires_message_authenticator) {
    Reader in(answer);
    const auto code = static_cast<RadiusCode>(in.u8());
    in.skip(1);
    const std::size_t size = in.u16();
    const ByteView authenticator = in.bytes(Md5().size());
    if (size < kRadiusHeaderSize || size > std::min(answer.size(), kRadiusMessageSizeMax) ||
        !is_answer_to(static_cast<RadiusCode>(request.front()), code)) {
        return std::unexpected(RadiusFault::Malformed);
    }
    // RFC 2865 §3: what follows the length is padding.
    auto attributes = decode_attributes(in.bytes(size - kRadiusHeaderSize));
    if (!attributes) return std::unexpected(RadiusFault::Malformed);
    Bytes signed_text = to_bytes(answer.first(size));
    overwrite_at(signed_text, kAuthenticatorAt, request.subspan(kAuthenticatorAt, Md5().size()));
    if (!is_digest(authenticator, md5_of(signed_text, as_bytes(secret)))) {
        return std::unexpected(RadiusFault::Forged);
    }
    if (code != RadiusCode::AccountingResponse) {
        const auto fault = fault_of_signature(*attributes, std::move(signed_text), secret);
        if (fault && (fault != RadiusFault::Unsigned || requires_message_authenticator)) {
            return std::unexpected(*fault);
        }
    }
    return RadiusMessage{code, std::move(*attributes)};
}

}  // namespace leasehold
