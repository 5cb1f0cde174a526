#pragma once
// Small things about text that the standard library lacks.

#include <cstdint>
#include <functional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace leasehold {

/// Without the blanks, tabs and line ends around it.
std::string_view trimmed(std::string_view text);

/// ASCII letters in lower case, everything else as it is.
std::string lower_case(std::string_view text);

/// The parts between the separators, including empty ones: "" has one part.
std::vector<std::string_view> split(std::string_view text, char separator);

/// The text of each item, with `separator` in between.
template <class Items, class TextOf = std::identity>
std::string join(const Items& items, std::string_view separator, const TextOf& text_of = {}) {
    std::string text;
    std::string_view before;
    for (const auto& item : items)
        text.append(std::exchange(before, separator)).append(std::invoke(text_of, item));
    return text;
}

/// "1 seed", "2 seeds": for nouns whose plural has an s.
std::string counted(std::uint64_t count, std::string_view noun);

/// Control characters as \x1b, so that a terminal shows them and does not obey; line ends and tabs
/// stay. For texts that repeat what a file or a client says.
std::string printable(std::string_view text);

/// As a text of JSON, in quotes. `text` is UTF-8.
std::string json_text(std::string_view text);

}  // namespace leasehold
