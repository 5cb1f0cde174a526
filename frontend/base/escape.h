#pragma once
// Makes untrusted text safe to show on a terminal or in a log.

#include <cstddef>
#include <string>
#include <string_view>

namespace leasehold {

/// Appends the first character of `text` to `out`, and returns its size in `text`, which must not
/// be empty. Control characters (C0, DEL, C1) and bytes that are not UTF-8 become \x1b. Unicode's
/// line separators and bidirectional controls become \u2028.
std::size_t append_escaped(std::string_view text, std::string& out);

/// `text` as one line, escaped as above. If that exceeds `size_max` bytes, it is cut between two
/// characters and followed by a remark that names the limit.
std::string escaped_line(std::string_view text, std::size_t size_max);

}  // namespace leasehold
