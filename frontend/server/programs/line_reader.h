#pragma once
// Splits a program's output into lines, in bounded memory however much the program writes. One
// thread uses a reader.

#include <cstddef>
#include <optional>
#include <string>

namespace leasehold {

class LineReader {
  public:
    struct Line {
        std::string text;     ///< without its line feed, and without a carriage return before that
        bool is_cut = false;  ///< it was longer than the limit, and its rest is skipped
    };

    explicit LineReader(std::size_t line_size_max) : line_size_max_(line_size_max) {}

    /// Reads up to 64 KiB from a descriptor that does not block. Call next() until it returns
    /// nothing before reading again. False: there was nothing to read.
    bool read(int descriptor);
    /// The next complete line. After the end of the stream, an unfinished line counts too.
    std::optional<Line> next();
    /// The writer has closed the stream, so poll() must no longer watch it.
    bool has_ended() const { return has_ended_; }

  private:
    std::size_t line_size_max_;
    std::string buffer_;
    std::size_t start_ = 0;  ///< of the first line in `buffer_` that next() has not returned
    bool is_skipping_ = false, has_ended_ = false;
};

}  // namespace leasehold
