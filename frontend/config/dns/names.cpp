#include "config/dns/names.h"

#include <algorithm>
#include <bit>
#include <charconv>
#include <vector>

#include "base/text.h"

namespace leasehold {
namespace {

// RFC 1035 §2.3.4. The 255 octets of a name are 253 characters without the final dot.
constexpr std::size_t kNameLengthMax = 253, kLabelLengthMax = 63;

std::vector<std::string_view> labels_of(std::string_view name) {
    std::vector<std::string_view> labels;
    for (std::size_t start = 0; start <= name.size();) {
        const std::size_t end = std::min(name.find('.', start), name.size());
        labels.push_back(name.substr(start, end - start));
        start = end + 1;
    }
    return labels;
}

std::optional<unsigned> decimal_of(std::string_view text) {
    unsigned number = 0;
    const char* const end = text.data() + text.size();
    const auto [stop, problem] = std::from_chars(text.data(), end, number);
    return problem == std::errc{} && stop == end ? std::optional(number) : std::nullopt;
}

/// Reverse names have no leading zeros.
std::optional<unsigned> octet_of(std::string_view label) {
    const auto number = decimal_of(label);
    return number && *number <= 255 && std::to_string(*number) == label ? number : std::nullopt;
}

/// The last octet of the last address in a classless zone.
std::optional<unsigned> last_octet(unsigned first, char separator, unsigned second) {
    if (first > 255) return std::nullopt;
    const auto is_block = [&](unsigned size) {
        return std::has_single_bit(size) && first % size == 0;
    };
    const bool is_range = separator == '-' && first <= second && second <= 255;
    if (is_range && is_block(second - first + 1)) return second;
    if (second >= 24 && second <= 32) {
        const unsigned size = 1U << (32 - second);
        if (is_block(size)) return first + size - 1;
    }
    return is_range ? std::optional(second) : std::nullopt;
}

}  // namespace

Result<std::string> canonical_dns_name(std::string_view written) {
    if (written.ends_with('.')) written.remove_suffix(1);
    if (written.size() > kNameLengthMax) return fail("expected a name of at most 253 characters");
    if (!std::ranges::all_of(written, [](char c) { return c > ' ' && c <= '~' && c != '\\'; })) {
        return fail(
            "expected a name in ASCII without spaces or backslashes: write an international name "
            "in its xn-- form");
    }
    for (const std::string_view label : labels_of(written)) {
        if (!label.empty() && label.size() <= kLabelLengthMax) continue;
        return fail("expected a name such as example.com, with 1 to 63 characters in each label");
    }
    return lower_case(written);
}

bool is_reverse_zone(std::string_view name) {
    std::vector<std::string_view> labels = labels_of(name);
    if (labels.back() != "arpa") return false;
    labels.pop_back();
    if (labels.empty()) return true;
    const std::string_view tree = labels.back();
    labels.pop_back();
    const auto is_octet = [](std::string_view label) { return octet_of(label).has_value(); };
    const auto is_nibble = [](std::string_view label) {
        return label.size() == 1 && label.find_first_of("0123456789abcdef") == 0;
    };
    if (tree == "in-addr") return labels.size() <= 4 && std::ranges::all_of(labels, is_octet);
    return tree == "ip6" && labels.size() <= 32 && std::ranges::all_of(labels, is_nibble);
}

Result<std::optional<IpRange>> classless_range(std::string_view name) {
    const std::optional<IpRange> none;
    const std::vector<std::string_view> labels = labels_of(name);
    if (labels.size() != 6 || !name.ends_with(".in-addr.arpa")) return none;
    const std::string_view label = labels[0];
    const std::size_t separator = label.find_first_of("/-");
    if (separator == std::string_view::npos) return none;
    const auto first = decimal_of(label.substr(0, separator));
    const auto second = decimal_of(label.substr(separator + 1));
    const auto a = octet_of(labels[3]), b = octet_of(labels[2]), c = octet_of(labels[1]);
    if (!first || !second || !a || !b || !c) return none;
    const auto last = last_octet(*first, label[separator], *second);
    if (!last) {
        return fail("'" + std::string(label) +
                    "' is no part of a /24: expected a prefix such as 64/26 or 64-26, or a range "
                    "such as 64-127");
    }
    const std::uint32_t network = *a << 24U | *b << 16U | *c << 8U;
    return std::optional(IpRange{Ip::v4(network | *first), Ip::v4(network | *last)});
}

}  // namespace leasehold
