#pragma once
// Ip::from_text() and Prefix::from_text() for a text that the caller has cleaned up. Their errors
// quote what the user typed.

#include <string_view>

#include "base/ip.h"

namespace leasehold {

Result<Ip> typed_ip(std::string_view text, std::string_view typed);
/// `typed_address` is the part of `typed` before the slash.
Result<Prefix> typed_prefix(std::string_view text, std::string_view typed,
                            std::string_view typed_address);

}  // namespace leasehold
