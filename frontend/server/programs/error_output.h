#pragma once
// Copies the standard error of a program to the log, at a bounded rate. One thread uses it. Keep
// it across the program's restarts, so that they do not reset the rate.

#include <cstdint>
#include <span>
#include <string>
#include <vector>

#include "base/log_limiter.h"
#include "server/observer/repeated_lines.h"
#include "server/programs/line_reader.h"

namespace leasehold {

class ErrorOutput {
  public:
    /// At most kLinesPerPeriod lines of kLineSizeMax bytes are logged in each kPeriod.
    static constexpr std::uint32_t kLinesPerPeriod = 50;
    static constexpr std::size_t kLineSizeMax = 1000;
    static constexpr Duration kPeriod = seconds(10);

    /// Each line of the log begins with `program`. `log` must outlive this. The passwords among
    /// `arguments` are hidden, because a usage message may repeat them.
    ErrorOutput(const Log& log, LineKind kind, std::string program,
                std::span<const std::string> arguments = {});

    /// `text` without the passwords among the program's arguments.
    std::string without_passwords(std::string text) const;

    /// Reads a bounded amount from ChildProcess::errors(), and logs it. It never blocks. Call it
    /// when poll() reports the descriptor, and now and then to log the number of omitted lines.
    void read(int descriptor, MonotonicTime now);
    /// The program has closed the stream, so poll() must no longer watch it.
    bool has_ended() const { return lines_.has_ended(); }
    /// Logs the rest after the program has ended, and gets ready for its next run. Returns the last
    /// line of this run, which often says why it ended.
    std::string finish(int descriptor, MonotonicTime now);

  private:
    void write(const std::string& text) const;

    const Log& log_;
    const LineKind kind_;
    const std::string program_;
    const std::vector<std::string> passwords_;  ///< the longest first
    LineReader lines_{kLineSizeMax};
    std::string last_line_;
    LogLimiter limiter_{kLinesPerPeriod, kPeriod};
};

}  // namespace leasehold
