#pragma once
// The memory that commands which are still coming in, and answers that are still going out, may
// take together, so that senders that never finish cannot take it all. Only the thread of the
// connections uses it.

#include <cstddef>

namespace leasehold {

/// A single request or answer may be larger, if it is the only large one.
inline constexpr std::size_t kControlMemory = 32U << 20U;
/// What is not longer than this always has room.
inline constexpr std::size_t kSmallCommand = 64U << 10U;
/// Held by an answer that is sent in pieces, after the first. A piece has 1 MiB, and the rest of
/// the page of items that filled it.
inline constexpr std::size_t kPieceRoom = 2U << 20U;
/// What is said where there is no room.
inline constexpr char kNoRoom[] =
    "other commands and answers fill the 32 MiB of memory for them: try again in a few seconds";
/// The refusal after std::bad_alloc.
inline constexpr char kNoMemory[] =
    "this frontend has too little memory for the command: raise its limit, or ask for less";

/// What one connection has of it.
class ControlShare {
  public:
    /// `used`: by all of them; outlives this.
    explicit ControlShare(std::size_t& used) : used_(used) {}
    ~ControlShare() { used_ -= held_; }
    ControlShare(const ControlShare&) = delete;
    ControlShare& operator=(const ControlShare&) = delete;

    /// From now on it has so many octets. False: there is no room for them beside those of others,
    /// and nothing has changed.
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
