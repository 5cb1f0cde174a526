#pragma once
// Reads a whole text file as UTF-8, however Windows or an editor saved it.

#include <string>
#include <string_view>
#include <vector>

#include "base/result.h"
#include "base/time.h"

namespace leasehold {

inline constexpr std::size_t kTextFileMax = std::size_t{256} << 20;

struct TextFile {
    std::string text;      ///< without a byte-order mark; UTF-16 is converted
    DatabaseTime written;  ///< by the clock of this host; for a pipe, now
};

/// Error: the file cannot be read, is compressed, or has more than kTextFileMax octets.
Result<TextFile> read_text_file(const std::string& path);

/// The lines of a text without their ends, which may be LF, CRLF or CR.
std::vector<std::string_view> text_lines(std::string_view text);

}  // namespace leasehold
