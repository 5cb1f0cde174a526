#include "base/escape.h"

#include <cstdint>

#include "base/bytes.h"

namespace leasehold {
namespace {

/// The size of the UTF-8 character that `text` begins with; 0: it begins with none, or with NUL.
std::size_t character_size(std::string_view text) {
    const auto lead = static_cast<unsigned char>(text.front());
    const std::size_t size = lead >= 0xf0 ? 4U : lead >= 0xe0 ? 3U : lead >= 0x80 ? 2U : 1U;
    return is_storable_text(text.substr(0, size)) ? size : 0;
}

std::uint32_t code_point_of(ByteView character) {
    if (character.size() == 1) return character.front();
    std::uint32_t code = character.front() & (0x7fU >> character.size());
    for (const std::uint8_t next : character.subspan(1)) code = code << 6U | (next & 0x3fU);
    return code;
}

/// The line and paragraph separators, and Unicode's property Bidi_Control.
bool rearranges_text(std::uint32_t code) {
    return code == 0x061c || code == 0x200e || code == 0x200f ||
           (code >= 0x2028 && code <= 0x202e) || (code >= 0x2066 && code <= 0x2069);
}

std::string hex_digits_of(std::uint32_t byte) {
    return to_hex(Bytes{static_cast<std::uint8_t>(byte)});
}

}  // namespace

std::size_t append_escaped(std::string_view text, std::string& out) {
    if (text.front() >= ' ' && text.front() <= '~') {
        out += text.front();
        return 1;
    }
    const std::size_t size = character_size(text);
    if (size == 0) {
        out += "\\x" + hex_digits_of(static_cast<unsigned char>(text.front()));
        return 1;
    }
    const std::uint32_t code = code_point_of(as_bytes(text.substr(0, size)));
    if (code < 0xa0) {
        out += "\\x" + hex_digits_of(code);
    } else if (rearranges_text(code)) {
        out += "\\u" + hex_digits_of(code >> 8U) + hex_digits_of(code);
    } else {
        out += text.substr(0, size);
    }
    return size;
}

std::string escaped_line(std::string_view text, std::size_t size_max) {
    std::string line;
    while (!text.empty()) {
        const std::size_t before = line.size();
        const std::size_t taken = append_escaped(text, line);
        if (line.size() > size_max) {
            line.resize(before);
            return line + "... (cut at " + std::to_string(size_max) + " bytes; " +
                   std::to_string(text.size()) + " more)";
        }
        text.remove_prefix(taken);
    }
    return line;
}

}  // namespace leasehold
