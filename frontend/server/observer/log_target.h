#pragma once
// Where the lines of a log end up: stdout or stderr, a file that is rotated (rotated_file.h), or
// syslog. Writing blocks for as long as the reader likes, so that only an output's own thread does
// it (log_output.h).

#include <cstddef>
#include <memory>

#include "base/result.h"
#include "domain/settings/log_settings.h"
#include "server/observer/log_lines.h"

namespace leasehold {

class LogTarget {
  public:
    /// Error: why it cannot be opened.
    static Result<std::unique_ptr<LogTarget>> open(const LogOutputConfig& config);
    virtual ~LogTarget() = default;

    /// Writes the lines `first` to `last`, without `last`. Returns how many of them were lost.
    virtual std::size_t write(const LogLines& lines, std::size_t first, std::size_t last) = 0;
};

/// Writes lines to a descriptor, whether it blocks or not.
class LineWriter {
  public:
    /// Returns how many of the lines were lost.
    std::size_t write(int descriptor, const LogLines& lines, std::size_t first, std::size_t last);

  private:
    bool torn_ = false;  ///< the last thing written was the beginning of a line
};

}  // namespace leasehold
