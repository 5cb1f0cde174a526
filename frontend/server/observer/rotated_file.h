#pragma once
// A log file that is rotated as with Kea: what would be longer than maxsize becomes FILE.1, that
// becomes FILE.2, and so on up to maxver. Several processes may write to one file.

#include <cstdint>
#include <limits>
#include <string>

#include "server/observer/log_target.h"
#include "threads/descriptor.h"

namespace leasehold {

class RotatedFile : public LogTarget {
  public:
    /// Continues the file, or makes it. Only its owner and group may read it.
    static Result<std::unique_ptr<LogTarget>> open(const LogOutputConfig& config);

    std::size_t write(const LogLines& lines, std::size_t first, std::size_t last) override;

  private:
    RotatedFile(const LogOutputConfig& config, Descriptor file);

    void look_at_size();
    /// The end of those lines that there is room for.
    std::size_t fitting(const LogLines& lines, std::size_t first, std::size_t last) const;
    /// False: it goes on in the same file.
    bool rotate();
    std::string version(std::uint32_t number) const;

    static constexpr std::uint64_t kNever = std::numeric_limits<std::uint64_t>::max();
    std::string path_;
    std::uint64_t size_max_;
    std::uint32_t versions_max_;
    Descriptor file_;
    LineWriter writer_;
    std::uint64_t size_ = 0;
    std::uint64_t limit_;  ///< it is rotated before it is larger than this
};

}  // namespace leasehold
