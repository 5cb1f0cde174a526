#include "config/document/server_tag.h"

#include <algorithm>

#include "base/bytes.h"
#include "base/text.h"

namespace leasehold {

Result<std::string> server_tag_of(std::string_view text) {
    constexpr std::size_t kTagSizeMax = 256;
    std::string tag = lower_case(trimmed(text));
    const auto is_forbidden = [](unsigned char c) { return c == ',' || c < ' '; };
    if (tag.empty() || tag.size() > kTagSizeMax || !is_storable_text(tag) ||
        std::ranges::any_of(tag, is_forbidden)) {
        return fail(
            "expected a server tag of 1 to 256 bytes, without commas or control characters");
    }
    return tag;
}

}  // namespace leasehold
