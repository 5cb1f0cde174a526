#include "domain/expression/pattern.h"

#include <algorithm>
#include <optional>
#include <vector>

namespace leasehold {
namespace {

// A pattern of some hundred characters can ask for gigabytes, "((a{999}){999}){999}".
constexpr std::size_t kPatternSizeMax = 1000;
constexpr std::uint64_t kWeightCap = 1'000'000;

struct Repetition {
    std::uint64_t copies = 1;
    bool is_unbounded = false;
};

/// Reads "{2,5}" from `at` on, and moves `at` to its end.
Repetition read_repetition(std::string_view text, std::size_t& at) {
    std::uint64_t largest = 0, number = 0;
    for (++at; at < text.size() && text[at] != '}'; ++at) {
        const bool digit = text[at] >= '0' && text[at] <= '9';
        const auto value = static_cast<std::uint64_t>(digit ? text[at] - '0' : 0);
        number = digit ? std::min(number * 10 + value, kWeightCap) : 0;
        largest = std::max(largest, number);
    }
    const bool is_unbounded = text[at - 1] == ',';
    return {std::max<std::uint64_t>(largest + (is_unbounded ? 1 : 0), 1), is_unbounded};
}

/// The position of the last character of the escape that begins at `at`.
std::size_t end_of_escape(std::string_view text, std::size_t at) {
    return at + (text.substr(at).starts_with("\\c") ? 2 : 1);
}

/// The position of the "]" that ends the character class at `at`, or the text's size.
std::size_t end_of_class(std::string_view text, std::size_t at) {
    for (++at; at < text.size() && text[at] != ']'; ++at) {
        const std::string_view rest = text.substr(at);
        if (rest.starts_with('\\')) {
            at = end_of_escape(text, at);
        } else if (rest.starts_with("[:") || rest.starts_with("[.") || rest.starts_with("[=")) {
            at = std::min(text.find(rest[1], at + 2), text.size()) + 1;
        }
    }
    return std::min(at, text.size());
}

/// The whole pattern, or a group in it, as far as it has been read.
struct PatternGroup {
    /// A look-ahead that may be tried at every position of the text, and not just at its start.
    bool is_moving_look_ahead = false;
    bool is_unbounded = false;        ///< it may read any number of characters
    std::uint64_t sum = 0, last = 0;  ///< the weight of its last part, and of those before

    std::uint64_t weight() const { return std::min(sum + last, kWeightCap); }
    void add(std::uint64_t part) {
        sum = weight();
        last = part;
    }
};

/// An upper bound of the matcher's steps for each character of the text. It does not check the
/// syntax. nullopt: there is no bound, because a look-ahead may read the text again and again.
std::optional<std::uint64_t> weight_of(std::string_view text) {
    std::vector<PatternGroup> groups(1);
    bool is_at_start = true;  // the outermost group has consumed no character
    for (std::size_t at = 0; at < text.size(); ++at) {
        const char next = text[at];
        const bool is_outermost = groups.size() == 1;
        const bool looks_ahead = text.substr(at, 3) == "(?=" || text.substr(at, 3) == "(?!";
        if (is_outermost && next != '^' && !looks_ahead) is_at_start = next == '|';
        if (next == '(') {
            groups.push_back({looks_ahead && !(is_outermost && is_at_start)});
        } else if (next == ')' && !is_outermost) {
            const PatternGroup inner = groups.back();
            groups.pop_back();
            if (inner.is_moving_look_ahead && inner.is_unbounded) return std::nullopt;
            // At each position, such a look-ahead reads up to as many characters as it has parts.
            const std::uint64_t passes = inner.is_moving_look_ahead ? inner.weight() : 1;
            groups.back().add(std::min(inner.weight() * passes + 1, kWeightCap));
            groups.back().is_unbounded |= inner.is_unbounded;
        } else if (next == '{') {
            const Repetition repetition = read_repetition(text, at);
            groups.back().last = std::min(groups.back().last * repetition.copies, kWeightCap);
            groups.back().is_unbounded |= repetition.is_unbounded;
        } else if (next == '*' || next == '+' || next == '?') {
            ++groups.back().last;
            groups.back().is_unbounded |= next != '?';
        } else {
            if (next == '\\') at = end_of_escape(text, at);
            if (next == '[') at = end_of_class(text, at);
            groups.back().add(1);
        }
    }
    std::uint64_t weight = 0;
    for (const PatternGroup& group : groups) weight += group.weight();
    return weight;
}

}  // namespace

Result<std::shared_ptr<const ExpressionPattern>> ExpressionPattern::parse(const std::string& text) {
    if (text.size() > kPatternSizeMax) {
        return fail("expected a regular expression of at most " + std::to_string(kPatternSizeMax) +
                    " bytes, got " + std::to_string(text.size()));
    }
    const auto weight = weight_of(text);
    if (!weight) {
        return fail(
            "a look-ahead with '*', '+' or '{n,}' may stand only at the start of the pattern, "
            "outside all groups, because matching must take linear time. Move it there, or write "
            "it as another match(): '(?=.*a(?=.*b)).*' is '.*a.*b.*'");
    }
    if (*weight > kWeightMax) {
        return fail("expected a regular expression of at most " + std::to_string(kWeightMax) +
                    " characters and groups, with its repetitions written out");
    }
    auto pattern = std::make_shared<ExpressionPattern>();
    try {
        // __polynomial selects libstdc++'s breadth-first matcher, which neither backtracks nor
        // recurses. Without nosubs it would copy the positions of all groups at each step.
        pattern->regex_ = std::regex(
            text, std::regex::ECMAScript | std::regex::nosubs | std::regex_constants::__polynomial);
    } catch (const std::regex_error& error) {
        if (error.code() == std::regex_constants::error_complexity) {
            return fail("back references are not taken: they can cost any time");
        }
        return fail("'" + text + "' is no regular expression: " + error.what());
    }
    return std::shared_ptr<const ExpressionPattern>(std::move(pattern));
}

bool ExpressionPattern::matches(std::string_view text) const {
    try {
        return std::regex_match(text.begin(), text.end(), regex_);
    } catch (const std::regex_error&) {
        return false;  // as Kea has it
    }
}

}  // namespace leasehold
