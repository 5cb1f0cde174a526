#include "store/hosts/prefix_texts.h"

#include <array>
#include <charconv>

namespace leasehold {
namespace {

std::string group_text(unsigned group) {
    std::array<char, 4> digits{};
    return {digits.data(),
            std::to_chars(digits.data(), digits.data() + digits.size(), group, 16).ptr};
}

}  // namespace

std::vector<TextRange> text_ranges_of(const Prefix& prefix) {
    constexpr char kAfterAll = '~';  // sorts after every digit and the colon
    std::vector<TextRange> ranges;
    Reader groups(prefix.address.bytes());
    std::string stem;  // the groups so far, each with its colon
    bool follows_zero = false;
    for (unsigned i = 0; i < prefix.length / 16U; ++i) {
        const unsigned group = groups.u16();
        if (group == 0 && !follows_zero) {
            // The run of zeros that begins here may be the one that is written as "::".
            const std::string shortened = stem.empty() ? "::" : stem + ":";
            ranges.push_back({shortened, shortened + kAfterAll});
        }
        follows_zero = group == 0;
        stem += group_text(group) + ":";
    }
    // Unless the next group may be 0, all its values have the same number of digits.
    const unsigned low = groups.u16(), high = low | 0xffffU >> (prefix.length % 16U);
    if (low == 0) {
        ranges.push_back({stem, stem + kAfterAll});
    } else {
        ranges.push_back({stem + group_text(low), stem + group_text(high) + kAfterAll});
    }
    return ranges;
}

}  // namespace leasehold
