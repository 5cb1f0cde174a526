#pragma once
// A file that a command reads, perhaps several times. What can be read only once (a pipe, a
// terminal) is copied into a temporary file first.

#include <cstdint>
#include <memory>
#include <string>
#include <string_view>

#include "base/result.h"

namespace leasehold {

class InputFile {
  public:
    /// Error: the file cannot be read, or is in a form that nobody here reads: compressed,
    /// UTF-16, lines that end with a CR alone.
    static Result<InputFile> open(const std::string& path);

    const std::string& path() const { return path_; }
    std::uint64_t size() const { return size_; }
    /// The octets from there on, `size` at most; none: the end.
    Result<std::string> read(std::uint64_t offset, std::size_t size) const;

  private:
    std::string path_;
    std::shared_ptr<const int> descriptor_;  ///< closes it
    std::uint64_t size_ = 0;
};

/// The lines of a file, one after the other, in memory of a bounded size. Outlived by the file.
class FileLineReader {
  public:
    /// Of a longer line only the beginning is kept.
    static constexpr std::size_t kLineMax = 1 << 20;

    explicit FileLineReader(const InputFile& file) : file_(file) {}
    /// For the one line that begins there.
    FileLineReader(const InputFile& file, std::uint64_t offset)
        : file_(file), buffer_max_(kShort), buffer_offset_(offset), number_(1) {}

    /// Goes to the next line. False: there is none, or the file cannot be read.
    Result<bool> next();
    /// Without its end, and without the byte-order mark that Windows puts before the first.
    const std::string& text() const { return text_; }
    bool is_too_long() const { return too_long_; }
    std::size_t number() const { return number_; }
    /// Where the line begins, and the next one.
    std::uint64_t offset() const { return offset_; }
    std::uint64_t end() const { return buffer_offset_ + at_; }

  private:
    static constexpr std::size_t kLong = 1 << 18, kShort = 512;

    void append(std::string_view part);

    const InputFile& file_;
    std::size_t buffer_max_ = kLong;
    std::string buffer_;
    std::uint64_t buffer_offset_ = 0;  ///< of the buffer in the file
    std::size_t at_ = 0;               ///< in the buffer
    std::string text_;
    std::uint64_t offset_ = 0;
    std::size_t number_ = 0;
    bool too_long_ = false;
};

}  // namespace leasehold
