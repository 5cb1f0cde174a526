#pragma once
// The spelling of server tags, in a file and in the configuration database.

#include <string>
#include <string_view>

#include "base/result.h"

namespace leasehold {

/// The server tag that every frontend matches.
inline constexpr std::string_view kAllServers = "all";

/// The tag as it is stored: trimmed and in lower case, as in Kea. Fails if it is empty, longer than
/// 256 bytes, or has a comma or a control character.
Result<std::string> server_tag_of(std::string_view text);

}  // namespace leasehold
