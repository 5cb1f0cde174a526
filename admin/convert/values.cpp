#include "admin/convert/values.h"

#include <algorithm>
#include <bit>
#include <charconv>

#include "base/escape.h"
#include "base/text.h"
#include "domain/overlap.h"

namespace leasehold::convert {

std::optional<std::int64_t> integer_in(std::string_view text, int base) {
    if (text.starts_with("0x")) {
        text.remove_prefix(2);
        base = 16;
    }
    std::int64_t number = 0;
    const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), number, base);
    if (error != std::errc() || end != text.data() + text.size()) return std::nullopt;
    return number >= INT32_MIN && number <= UINT32_MAX ? std::optional(number) : std::nullopt;
}

Bytes octets_of(std::int64_t number, std::size_t size) {
    Writer out;
    out.u32(static_cast<std::uint32_t>(number));
    return to_bytes(out.view().last(size));
}

void append(Bytes& to, ByteView more) { to.insert(to.end(), more.begin(), more.end()); }

std::string shown(std::string_view text) { return "'" + escaped_line(text, 80) + "'"; }

std::string as_utf8(const std::string& text) {
    if (is_storable_text(text)) return text;
    std::string converted;
    for (const std::uint8_t c : as_bytes(text)) {
        if (c >= 0x80) converted += static_cast<char>(0xc0 | (c >> 6));
        if (c != 0) converted += static_cast<char>(c >= 0x80 ? c & 0xbf : c);
    }
    return converted;
}

std::size_t comment_start(std::string_view line, std::string_view quotes) {
    char open = 0;
    for (std::size_t at = 0; at < line.size(); ++at) {
        const char c = line[at];
        if (open == 0 && c == '#' && (at == 0 || line[at - 1] == ' ' || line[at - 1] == '\t'))
            return at;
        if (open == '"' && c == '\\') {
            ++at;
        } else if (c == open) {
            open = 0;
        } else if (open == 0 && quotes.find(c) != quotes.npos) {
            open = c;
        }
    }
    return line.npos;
}

bool is_one_of(std::string_view word, std::string_view words) {
    for (std::size_t at = 0; at < words.size();) {
        const std::size_t end = std::min(words.find(' ', at), words.size());
        if (words.substr(at, end - at) == word) return true;
        at = end + 1;
    }
    return false;
}

std::optional<std::uint16_t> code_in(std::string_view list, std::string_view name) {
    for (const std::string_view entry : split(list, ' ')) {
        if (entry.substr(0, entry.find('=')) != name) continue;
        return static_cast<std::uint16_t>(integer_in(entry.substr(name.size() + 1)).value());
    }
    return std::nullopt;
}

Result<Ip> address_in(std::string_view text, Family family) {
    auto address = Ip::from_text(text);
    const std::vector<std::string_view> parts = split(text, '.');
    if (!address && parts.size() == 4) {
        // People pad the numbers with zeros, so that they sort.
        address = Ip::from_text(join(parts, ".", [](std::string_view part) {
            return std::to_string(integer_in(part).value_or(-1));
        }));
    }
    if (address && family_of(*address) == family) return address;
    return fail(std::string("expected an IPv") + (family == Family::V4 ? "4" : "6") +
                " address, got " + shown(text));
}

Result<Prefix> network_in(std::string_view address, std::string_view netmask) {
    const auto first = address_in(address, Family::V4), mask = address_in(netmask, Family::V4);
    if (!first || !mask) return std::unexpected(first ? mask.error() : first.error());
    const Prefix network =
        network_around(*first, static_cast<std::uint8_t>(std::popcount(mask->number())));
    if (netmask_of(network) == *mask) return network;
    return fail("expected a netmask such as 255.255.255.0, got " + shown(netmask));
}

Ip netmask_of(const Prefix& network) {
    return network_around(Ip::v4(UINT32_MAX), network.length).address;
}

std::vector<IpRange> without(const IpRange& range, std::vector<IpRange> holes) {
    std::ranges::sort(holes);
    std::vector<IpRange> parts;
    Ip next = range.first;
    for (const IpRange& hole : holes) {
        if (hole.last < next || hole.first > range.last) continue;
        if (hole.first > next) {
            Bytes before = to_bytes(hole.first.bytes());
            for (auto octet = before.rbegin(); (*octet)-- == 0;) ++octet;
            parts.push_back({next, Ip::from_bytes(before).value()});
        }
        if (hole.last >= range.last) return parts;
        next = hole.last.plus(1);
    }
    parts.push_back({next, range.last});
    return parts;
}

std::size_t PrefixIndex::add(const Prefix& prefix, std::size_t number) {
    return by_length_[prefix.length].emplace(prefix.address, number).first->second;
}

std::optional<std::size_t> PrefixIndex::find(const Ip& address) const {
    for (const auto& [length, prefixes] : by_length_) {
        if (length > address.bytes().size() * 8) continue;
        const auto found = prefixes.find(network_around(address, length).address);
        if (found != prefixes.end()) return found->second;
    }
    return std::nullopt;
}

ConfigNode text_node(const std::string& text, Origin origin) {
    return {NodeKind::Quoted, origin, as_utf8(text)};
}

ConfigNode plain_node(const std::string& text, Origin origin) {
    return {NodeKind::Plain, origin, text};
}

ConfigNode& map_at(ConfigNode& map, std::string_view key) {
    return map.has(key) ? *map.find(key) : map.set(key, map_node());
}

std::vector<ConfigNode>& list_at(ConfigNode& map, std::string_view key) {
    ConfigNode& list = map_at(map, key);
    list.kind = NodeKind::List;
    return list.children;
}

void set_all(ConfigNode& to, const ConfigNode& keywords) {
    for (std::size_t i = 0; i < keywords.keys.size(); ++i)
        to.set(keywords.keys[i], keywords.children[i]);
}

}  // namespace leasehold::convert
