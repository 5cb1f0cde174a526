#include "config/document/value.h"

#include <algorithm>
#include <charconv>
#include <cmath>

#include "base/signs.h"

#include "base/text.h"
#include "base/typed_ip.h"

namespace leasehold {
namespace {

template <class Number>
std::optional<Number> number_of(const ConfigNode& node) {
    if (node.kind != NodeKind::Plain) return std::nullopt;
    Number number{};
    const char* const end = node.text.data() + node.text.size();
    const auto [stop, problem] = std::from_chars(node.text.data(), end, number);
    if (problem != std::errc{} || stop != end) return std::nullopt;
    return number;
}

char lower(char c) { return c >= 'A' && c <= 'Z' ? static_cast<char>(c - 'A' + 'a') : c; }

}  // namespace

std::optional<std::int64_t> integer_of(const ConfigNode& node) {
    return number_of<std::int64_t>(node);
}

std::optional<double> real_of(const ConfigNode& node) {
    const auto real = number_of<double>(node);
    return real && std::isfinite(*real) ? real : std::nullopt;
}

std::optional<bool> boolean_of(const ConfigNode& node) {
    if (node.kind != NodeKind::Plain) return std::nullopt;
    // YAML 1.2 §10.3.2; Ansible's templates write the second form.
    for (const std::string_view word : {"true", "True", "TRUE"}) {
        if (node.text == word) return true;
    }
    for (const std::string_view word : {"false", "False", "FALSE"}) {
        if (node.text == word) return false;
    }
    return std::nullopt;
}

bool is_text(const ConfigNode& node, bool json) {
    return node.kind == NodeKind::Quoted || (node.kind == NodeKind::Plain && !json);
}

std::string describe(const ConfigNode& node) {
    const std::string shown =
        node.text.size() > kShownMax ? std::string(head_of(node.text, kShownMax)) + "…" : node.text;
    switch (node.kind) {
        case NodeKind::Null:
            return "nothing";
        case NodeKind::Plain:
            return shown;
        case NodeKind::Quoted:
            return "the text \"" + shown + "\"";
        case NodeKind::Map:
            return "a map";
        case NodeKind::List:
            return "a list";
    }
    return "";
}

Ip first_of_network(const Ip& address, std::uint8_t length) {
    Bytes bytes = to_bytes(address.bytes());
    for (std::size_t bit = length; bit < bytes.size() * 8; ++bit) {
        bytes[bit / 8] &= static_cast<std::uint8_t>(~(0x80U >> (bit % 8)));
    }
    return *Ip::from_bytes(bytes);
}

static std::string without_blanks(std::string text) {
    std::erase_if(text, [](char c) { return c == ' ' || c == '\t'; });
    return text;
}

static Result<Prefix> prefix_with_blanks(const std::string& typed) {
    return typed_prefix(without_blanks(typed), trimmed(typed),
                        trimmed(typed.substr(0, typed.find('/'))));
}

Result<Prefix> network_of(const std::string& typed) {
    const std::string text = without_blanks(typed);
    const std::size_t slash = std::min(text.find('/'), text.size());
    const auto address = Ip::from_text(text.substr(0, slash));
    const bool v4 = address && address->is_v4();
    const auto length = Prefix::from_text((v4 ? "0.0.0.0" : "::") + text.substr(slash));
    if (!address || !length) return prefix_with_blanks(typed);
    return Prefix{first_of_network(*address, length->length), length->length};
}

Result<Ip> written_address_of(const std::string& typed) {
    return Ip::from_text(without_blanks(typed.substr(0, typed.find('/'))));
}

Result<IpRange> pool_range(const std::string& typed) {
    const std::size_t dash = typed.find('-');
    if (dash == std::string::npos) {
        const auto prefix = prefix_with_blanks(typed);
        if (!prefix) {
            return fail("expected a range 'first - last' or a prefix; " + prefix.error().message);
        }
        return IpRange{prefix->first(), prefix->last()};
    }
    const std::string from = typed.substr(0, dash), to = typed.substr(dash + 1);
    const auto first = typed_ip(without_blanks(from), trimmed(from));
    const auto last = typed_ip(without_blanks(to), trimmed(to));
    if (!first) return std::unexpected(first.error());
    if (!last) return std::unexpected(last.error());
    if (first->is_v4() != last->is_v4() || *last < *first) {
        return fail("expected the first address of the range to be the lower one");
    }
    return IpRange{*first, *last};
}

bool equal_ignoring_case(std::string_view left, std::string_view right) {
    return std::ranges::equal(left, right, {}, lower, lower);
}

}  // namespace leasehold
