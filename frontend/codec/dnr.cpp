#include "codec/dnr.h"

#include <charconv>
#include <limits>
#include <optional>
#include <string>
#include <vector>

#include "base/ip.h"
#include "base/text.h"
#include "codec/domain_name.h"
#include "codec/family.h"

namespace leasehold {

// RFC 9463 §4.1, §5.1; numbers in brackets are bytes, integers big-endian:
//
//   option6   := priority[2] name-length[2] name [addresses-length[2] address[16]+ parameter*]
//   option4   := resolver+
//   resolver  := length[2] priority[2] name-length[1] name
//                [addresses-length[1] address[4]+ parameter*]
//   parameter := key[2] length[2] value[length]                  RFC 9460 §2.2: ascending by key

namespace {

constexpr std::uint16_t kAlpn = 1, kPort = 3, kDohPath = 7;

/// The parts between separators that have no "\" before them, trimmed.
std::vector<std::string_view> unescaped_parts(std::string_view text, char separator) {
    std::vector<std::string_view> parts;
    std::size_t begin = 0;
    for (std::size_t at = 0; at <= text.size(); ++at) {
        const bool escaped = at > 0 && text[at - 1] == '\\';
        if (at < text.size() && (text[at] != separator || escaped)) continue;
        parts.push_back(trimmed(text.substr(begin, at - begin)));
        begin = at + 1;
    }
    return parts;
}

std::optional<std::uint16_t> number_of(std::string_view text) {
    std::uint16_t number = 0;
    const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), number);
    const bool whole = error == std::errc{} && end == text.data() + text.size();
    return whole ? std::optional(number) : std::nullopt;
}

std::string_view without_backslash(std::string_view text) {
    if (text.ends_with('\\')) text.remove_suffix(1);
    return trimmed(text);
}

/// The protocols, "dot\,h2": each with its length (RFC 9460 §7.1.1).
std::optional<Bytes> protocols_of(std::string_view list) {
    Writer out;
    for (bool more = true; more;) {
        const std::size_t comma = list.find(',');
        more = comma != std::string_view::npos;
        const std::string_view name = without_backslash(list.substr(0, comma));
        if (name.empty() || name.size() > std::numeric_limits<std::uint8_t>::max()) return {};
        out.u8(static_cast<std::uint8_t>(name.size()));
        out.bytes(as_bytes(name));
        if (more) list.remove_prefix(comma + 1);
    }
    return out.take();
}

/// A path may hold "," and "|", written "\," and "\|".
std::string path_of(std::string_view text) {
    std::string path;
    for (std::size_t at = 0; at < text.size(); ++at) {
        const std::string_view rest = text.substr(at);
        if (rest.starts_with("\\,") || rest.starts_with("\\|")) ++at;
        path.push_back(text[at]);
    }
    return path;
}

/// The value of a parameter, or nothing if it is given wrongly.
std::optional<Bytes> value_of(std::uint16_t key, std::string_view text) {
    if (key == kAlpn) return protocols_of(text);
    if (key == kDohPath) {
        return text.empty() ? std::nullopt : std::optional(to_bytes(as_bytes(path_of(text))));
    }
    const auto port = number_of(text);
    if (!port || *port == 0) return std::nullopt;
    Writer out;
    out.u16(*port);
    return out.take();
}

struct Parameters {
    std::optional<Bytes> alpn, port, dohpath;
};

/// The parameter's key, and where its value goes.
std::pair<std::uint16_t, std::optional<Bytes>*> place_of(std::string_view name, Parameters& all) {
    if (name == "alpn") return {kAlpn, &all.alpn};
    if (name == "port") return {kPort, &all.port};
    if (name == "dohpath") return {kDohPath, &all.dohpath};
    return {0, nullptr};
}

bool write_parameters(std::string_view text, Writer& out) {
    Parameters all;
    // "dot\, h2" is one value: a blank behind "\," separates nothing.
    std::string joined;
    for (const char c : text) {
        if (c != ' ' || !joined.ends_with("\\,")) joined.push_back(c);
    }
    for (const std::string_view word : unescaped_parts(joined, ' ')) {
        if (word.empty()) continue;
        const std::size_t equals = word.find('=');
        if (equals == std::string_view::npos) return false;
        const auto [key, place] = place_of(word.substr(0, equals), all);
        if (place == nullptr || *place) return false;
        *place = value_of(key, word.substr(equals + 1));
        if (!*place) return false;
    }
    const auto write = [&](std::uint16_t key, const std::optional<Bytes>& value) {
        if (!value) return;
        out.u16(key);
        out.u16(static_cast<std::uint16_t>(value->size()));
        out.bytes(*value);
    };
    write(kAlpn, all.alpn);
    write(kPort, all.port);
    write(kDohPath, all.dohpath);
    return true;
}

/// A part behind its length, which has two octets in DHCPv6 and one in DHCPv4. False: too long.
bool write_part(ByteView part, Family family, Writer& out) {
    const std::size_t most = family == Family::V4 ? std::numeric_limits<std::uint8_t>::max()
                                                  : std::numeric_limits<std::uint16_t>::max();
    if (part.size() > most) return false;
    if (family == Family::V6) out.u8(static_cast<std::uint8_t>(part.size() >> 8));
    out.u8(static_cast<std::uint8_t>(part.size()));
    out.bytes(part);
    return true;
}

bool write_addresses(std::string_view text, Family family, Writer& out) {
    Writer addresses;
    for (const std::string_view word : unescaped_parts(text, ' ')) {
        if (word.empty()) continue;
        const auto address = Ip::from_text(word);
        if (!address || address->is_v4() != (family == Family::V4)) return false;
        addresses.bytes(address->bytes());
    }
    // §3.1.8: "at least one", where there are any parameters.
    return addresses.size() > 0 && write_part(addresses.view(), family, out);
}

std::optional<Bytes> resolver_of(std::string_view text, Family family) {
    constexpr std::size_t kLeast = 2, kWithAddresses = 3, kMost = 4;
    const auto parts = unescaped_parts(text, ',');
    if (parts.size() < kLeast || parts.size() > kMost) return std::nullopt;
    const auto priority = number_of(parts[0]);
    Writer name;
    if (!priority || !write_domain_name(parts[1], name)) return std::nullopt;
    Writer resolver;
    resolver.u16(*priority);
    const bool good =
        write_part(name.view(), family, resolver) &&
        (parts.size() < kWithAddresses || write_addresses(parts[2], family, resolver)) &&
        (parts.size() < kMost || write_parameters(parts[3], resolver)) &&
        resolver.size() <= std::numeric_limits<std::uint16_t>::max();
    return good ? std::optional(resolver.take()) : std::nullopt;
}

}  // namespace

bool write_dnr(std::string_view text, Writer& out) {
    Writer resolvers;
    for (const std::string_view part : unescaped_parts(text, '|')) {
        const auto resolver = resolver_of(part, Family::V4);
        if (!resolver) return false;
        resolvers.u16(static_cast<std::uint16_t>(resolver->size()));
        resolvers.bytes(*resolver);
    }
    out.bytes(resolvers.view());
    return true;
}

bool write_dnr6(std::string_view text, Writer& out) {
    const auto resolver = resolver_of(text, Family::V6);
    if (resolver) out.bytes(*resolver);
    return resolver.has_value();
}

}  // namespace leasehold
