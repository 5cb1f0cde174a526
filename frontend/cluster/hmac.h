#pragma once
// HMAC-SHA256 (RFC 2104) with one key, whose hash states are computed once. Not thread-safe.

#include <array>
#include <cstdint>
#include <initializer_list>
#include <memory>

#include "base/bytes.h"

namespace leasehold {

class Hmac {
  public:
    static constexpr std::size_t kSize = 32;
    using Digest = std::array<std::uint8_t, kSize>;

    explicit Hmac(ByteView key);

    /// The digest of the parts, one after the other.
    Digest of(std::initializer_list<ByteView> parts);
    /// Takes the same time wherever the digests differ.
    bool verifies(std::initializer_list<ByteView> parts, ByteView digest);

  private:
    std::unique_ptr<void, void (*)(void*)> context_;  ///< OpenSSL's types stop in the .cpp
};

}  // namespace leasehold
