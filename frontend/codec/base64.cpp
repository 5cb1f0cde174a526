#include "codec/base64.h"

#include <openssl/evp.h>

#include <algorithm>

namespace leasehold {

std::string to_base64(ByteView bytes) {
    Bytes text((bytes.size() + 2) / 3 * 4 + 1);
    EVP_EncodeBlock(text.data(), bytes.data(), static_cast<int>(bytes.size()));
    return {text.begin(), text.end() - 1};
}

std::optional<Bytes> from_base64(std::string text) {
    std::erase_if(text, [](char c) { return c == ' ' || c == '\t' || c == '\r' || c == '\n'; });
    // OpenSSL reads '=' anywhere as zero bits, and skips '-' at the end.
    const std::size_t padding = text.size() - std::min(text.find('='), text.size());
    if (padding > 2 || (padding > 0 && text.back() != '=') || text.ends_with('-')) return {};
    Bytes bytes(text.size());
    const int size =
        EVP_DecodeBlock(bytes.data(), as_bytes(text).data(), static_cast<int>(text.size()));
    if (size < 0) return {};
    bytes.resize(text.size() / 4 * 3 - padding);
    return bytes;
}

}  // namespace leasehold
