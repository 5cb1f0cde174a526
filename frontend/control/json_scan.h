#pragma once
// Finds where a JSON text ends while it comes in pieces: a client of a unix socket need not say
// that it has sent everything. Kea's comments are skipped. It also measures a request, so that one
// past a limit is refused before it becomes a tree of values.

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>

namespace leasehold {

class JsonScan {
  public:
    enum class State : std::uint8_t {
        Open,      ///< more must come
        Complete,  ///< the bracket that came first is closed
        Wrong,     ///< no map or list begins here, or more than 64 brackets are open
    };
    /// Deeper texts would cost a stack frame a level, some of them ours.
    static constexpr std::size_t kDepthMax = 64;

    /// The state after the next piece; what follows the last bracket is not looked at.
    State add(std::string_view piece);

    bool is_too_deep() const { return depth_ > kDepthMax; }
    /// The items of all lists and the entries of all maps so far.
    std::size_t values() const { return values_; }
    /// The start of the text under the outermost map's key "command".
    const std::string& command() const { return command_; }

  private:
    enum class Inside : std::uint8_t { Text, TextEscape, Slash, Line, Block, BlockStar, None };
    void add(char c);
    void add_outside(char c);
    void add_text(char c);

    State state_ = State::Open;
    Inside inside_ = Inside::None;
    std::size_t depth_ = 0, values_ = 0;
    char last_ = ' ';  ///< the last character outside texts and comments that is no blank
    bool in_command_ = false;
    std::string text_, command_;  ///< text_: the start of the outermost map's latest text
};

}  // namespace leasehold
