#pragma once
// Reads and replaces a configuration file as a whole.

#include <string>
#include <string_view>

#include "base/result.h"

namespace leasehold {

/// Error: it cannot be read, or is longer than a configuration may be.
Result<std::string> read_file(const std::string& path);
/// Replaces the file atomically, even across a power cut, and keeps its owner and mode. A file that
/// was edited by hand is kept as a backup, with the suffix ~. After an error the file is unchanged.
Result<void> replace_file(const std::string& path, std::string_view text);

}  // namespace leasehold
