#include "control/json_scan.h"

namespace leasehold {

JsonScan::State JsonScan::add(std::string_view piece) {
    for (std::size_t at = 0; at < piece.size() && state_ == State::Open; ++at) {
        // Indentation is most of a large configuration.
        if (inside_ == Inside::None) at = piece.find_first_not_of(' ', at);
        if (at == std::string_view::npos) break;
        add(piece[at]);
    }
    return state_;
}

void JsonScan::add(char c) {
    switch (inside_) {
        case Inside::Text:
            return add_text(c);
        case Inside::TextEscape:
            inside_ = Inside::Text;
            return;
        case Inside::Slash:
            inside_ = c == '/' ? Inside::Line : c == '*' ? Inside::Block : Inside::None;
            if (inside_ == Inside::None) state_ = State::Wrong;
            return;
        case Inside::Line:
            if (c == '\n') inside_ = Inside::None;
            return;
        case Inside::Block:
            if (c == '*') inside_ = Inside::BlockStar;
            return;
        case Inside::BlockStar:
            if (c != '*') inside_ = c == '/' ? Inside::None : Inside::Block;
            return;
        case Inside::None:
            return add_outside(c);
    }
}

void JsonScan::add_text(char c) {
    constexpr std::size_t kKeptMax = 32;
    if (c == '"') {
        inside_ = Inside::None;
        if (in_command_) command_ = text_;
    } else if (c == '\\') {
        inside_ = Inside::TextEscape;
    } else if (depth_ == 1 && text_.size() < kKeptMax) {
        text_ += c;
    }
}

void JsonScan::add_outside(char c) {
    if (c == ' ' || c == '\t' || c == '\r' || c == '\n') return;
    if (c == '#' || c == '/') {
        inside_ = c == '#' ? Inside::Line : Inside::Slash;
        return;
    }
    const char before = last_;
    last_ = c;
    if ((before == ',' || before == '[' || before == '{') && c != ']' && c != '}') ++values_;
    if (c == '{' || c == '[') {
        if (++depth_ > kDepthMax) state_ = State::Wrong;
    } else if (depth_ == 0) {
        // Windows puts a byte-order mark first.
        if (std::string_view("\xef\xbb\xbf").find(c) == std::string_view::npos) {
            state_ = State::Wrong;
        }
    } else if (c == '"') {
        inside_ = Inside::Text;
        in_command_ = depth_ == 1 && before == ':' && text_ == "command";
        text_.clear();
    } else if (c == '}' || c == ']') {
        if (--depth_ == 0) state_ = State::Complete;
    }
}

}  // namespace leasehold
