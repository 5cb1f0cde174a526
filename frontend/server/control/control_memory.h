#pragma once
// A shared memory budget for incoming requests and outgoing answers, so that clients that never
// finish cannot exhaust memory. Only the connection thread uses it.

#include <cstddef>

namespace leasehold {

/// A single request or answer may be larger, if it is the only large one.
inline constexpr std::size_t kControlMemory = 32U << 20U;
/// Requests and answers up to this size do not count against the budget.
inline constexpr std::size_t kSmallCommand = 64U << 10U;
/// The memory that an answer in pieces reserves after the first. A piece has 1 MiB, plus the rest
/// of the page of items that filled it.
inline constexpr std::size_t kPieceRoom = 2U << 20U;
/// The refusal when the budget is used up.
inline constexpr char kNoRoom[] =
    "other commands and answers fill the 32 MiB of memory for them: try again in a few seconds";
/// The refusal after std::bad_alloc.
inline constexpr char kNoMemory[] =
    "this frontend has too little memory for the command: raise its limit, or ask for less";

/// One connection's share of the budget.
class ControlShare {
  public:
    /// `used` is the total of all shares, and must outlive this object.
    explicit ControlShare(std::size_t& used) : used_(used) {}
    ~ControlShare() { used_ -= held_; }
    ControlShare(const ControlShare&) = delete;
    ControlShare& operator=(const ControlShare&) = delete;

    /// Sets the share to `size` octets. Returns false and changes nothing if that exceeds the
    /// budget.
    bool hold(std::size_t size) {
        const std::size_t wanted = size > kSmallCommand ? size : 0, others = used_ - held_;
        if (wanted > held_ && others > 0 && others + wanted > kControlMemory) return false;
        used_ = others + wanted;
        held_ = wanted;
        return true;
    }

  private:
    std::size_t& used_;
    std::size_t held_ = 0;
};

}  // namespace leasehold
