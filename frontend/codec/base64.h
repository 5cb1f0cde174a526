#pragma once
// Base64 with padding (RFC 4648 §4), for secrets and signatures.

#include <optional>
#include <string>

#include "base/bytes.h"

namespace leasehold {

std::string to_base64(ByteView bytes);
/// Ignores blanks and line breaks. Returns nothing for invalid text.
std::optional<Bytes> from_base64(std::string text);

}  // namespace leasehold
