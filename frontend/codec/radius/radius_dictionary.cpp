#include "codec/radius/radius_dictionary.h"

#include <algorithm>
#include <charconv>
#include <sstream>

#include "base/escape.h"
#include "base/text.h"

namespace leasehold {
namespace {

/// From IANA's registry "RADIUS Types". The first name of a number is the one that traces show.
constexpr std::string_view kStandardRadiusDictionary = R"(
ATTRIBUTE User-Name 1 string
ATTRIBUTE User-Password 2 string
ATTRIBUTE Password 2 string
ATTRIBUTE CHAP-Password 3 string
ATTRIBUTE NAS-IP-Address 4 ipaddr
ATTRIBUTE NAS-Port 5 integer
ATTRIBUTE Service-Type 6 integer
ATTRIBUTE Framed-Protocol 7 integer
ATTRIBUTE Framed-IP-Address 8 ipaddr
ATTRIBUTE Framed-IP-Netmask 9 ipaddr
ATTRIBUTE Filter-Id 11 string
ATTRIBUTE Framed-MTU 12 integer
ATTRIBUTE Reply-Message 18 string
ATTRIBUTE Callback-Number 19 string
ATTRIBUTE Callback-Id 20 string
ATTRIBUTE Framed-Route 22 string
ATTRIBUTE State 24 string
ATTRIBUTE Class 25 string
ATTRIBUTE Vendor-Specific 26 string
ATTRIBUTE Session-Timeout 27 integer
ATTRIBUTE Idle-Timeout 28 integer
ATTRIBUTE Called-Station-Id 30 string
ATTRIBUTE Calling-Station-Id 31 string
ATTRIBUTE NAS-Identifier 32 string
ATTRIBUTE Proxy-State 33 string
ATTRIBUTE Acct-Status-Type 40 integer
ATTRIBUTE Acct-Delay-Time 41 integer
ATTRIBUTE Acct-Session-Id 44 string
ATTRIBUTE Acct-Authentic 45 integer
ATTRIBUTE Acct-Session-Time 46 integer
ATTRIBUTE Acct-Multi-Session-Id 50 string
ATTRIBUTE CHAP-Challenge 60 string
ATTRIBUTE NAS-Port-Type 61 integer
ATTRIBUTE Port-Limit 62 integer
ATTRIBUTE Connect-Info 77 string
ATTRIBUTE Configuration-Token 78 string
ATTRIBUTE Message-Authenticator 80 string
ATTRIBUTE Tunnel-Private-Group-ID 81 string
ATTRIBUTE Acct-Interim-Interval 85 integer
ATTRIBUTE NAS-Port-Id 87 string
ATTRIBUTE NAS-Port-Id-String 87 string
ATTRIBUTE Framed-Pool 88 string
ATTRIBUTE Chargeable-User-Identity 89 string
ATTRIBUTE Originating-Line-Info 94 string
ATTRIBUTE NAS-IPv6-Address 95 ipv6addr
ATTRIBUTE Framed-Interface-Id 96 string
ATTRIBUTE Framed-IPv6-Prefix 97 ipv6prefix
ATTRIBUTE Framed-IPv6-Route 99 string
ATTRIBUTE Framed-IPv6-Pool 100 string
ATTRIBUTE Delegated-IPv6-Prefix 123 ipv6prefix
ATTRIBUTE Operator-Name 126 string
ATTRIBUTE Framed-IPv6-Address 168 ipv6addr
VALUE Service-Type Login-User 1
VALUE Service-Type Framed-User 2
VALUE Service-Type Outbound-User 5
VALUE Service-Type Authenticate-Only 8
VALUE Service-Type Call-Check 10
VALUE Service-Type Authorize-Only 17
VALUE Framed-Protocol PPP 1
VALUE Acct-Authentic RADIUS 1
VALUE Acct-Authentic Local 2
VALUE Acct-Authentic Remote 3
VALUE NAS-Port-Type Virtual 5
VALUE NAS-Port-Type Ethernet 15
VALUE NAS-Port-Type xDSL 16
VALUE NAS-Port-Type Cable 17
VALUE NAS-Port-Type Wireless-Other 18
VALUE NAS-Port-Type Wireless-802.11 19
)";

constexpr std::pair<std::string_view, RadiusType> kRadiusTypeNames[] = {
    {"string", RadiusType::String},         {"octets", RadiusType::String},
    {"integer", RadiusType::Integer},       {"date", RadiusType::Integer},
    {"ipaddr", RadiusType::Ipv4Address},    {"ipv6addr", RadiusType::Ipv6Address},
    {"ipv6prefix", RadiusType::Ipv6Prefix},
};

std::optional<std::uint32_t> radius_integer_in(std::string_view text) {
    std::uint32_t number = 0;
    const char* const last = text.data() + text.size();
    const auto [end, error] = std::from_chars(text.data(), last, number);
    return error == std::errc() && end == last ? std::optional(number) : std::nullopt;
}

std::string radius_value_text(const RadiusDefinition& attribute, ByteView value) {
    if (is_radius_password(attribute.number)) return "(hidden)";
    if (!check_radius_value(attribute, value)) return "0x" + to_hex(value);
    switch (attribute.type) {
        case RadiusType::String:
            return escaped_line(to_string(value), kRadiusValueSizeMax);
        case RadiusType::Integer:
            return std::to_string(Reader(value).u32());
        case RadiusType::Ipv6Prefix:
            return read_radius_prefix(value).value_or(Prefix()).text();
        case RadiusType::Ipv4Address:
        case RadiusType::Ipv6Address:
            break;
    }
    return Ip::from_bytes(value).value_or(Ip()).text();
}

}  // namespace

RadiusDictionary::RadiusDictionary() { read(kStandardRadiusDictionary); }

std::vector<std::size_t> RadiusDictionary::read(std::string_view text) {
    if (text.starts_with("\xef\xbb\xbf")) text.remove_prefix(3);
    const char line_end = text.find('\n') == std::string_view::npos ? '\r' : '\n';
    std::vector<std::size_t> skipped;
    std::size_t number = 0;
    std::optional<std::uint32_t> vendor = 0;  // nullopt: in the block of an unknown vendor
    for (const std::string_view line : split(text, line_end)) {
        ++number;
        std::istringstream in(std::string(line.substr(0, line.find('#'))));
        std::vector<std::string> words;
        for (std::string word; in >> word;) words.push_back(word);
        if (words.empty()) continue;
        // A vendor's attributes have numbers of their own, which must not pass for standard ones.
        const bool begins = words.front() == "BEGIN-VENDOR", ends = words.front() == "END-VENDOR";
        if (begins) vendor = words.size() == 2 ? find_vendor(words[1]) : std::nullopt;
        if (!vendor || (!begins && !ends && !read_line(words, *vendor))) skipped.push_back(number);
        if (ends) vendor = 0;
    }
    return skipped;
}

bool RadiusDictionary::read_line(const std::vector<std::string>& words, std::uint32_t vendor) {
    if (words.size() == 3 && words[0] == "VENDOR") {
        const std::uint32_t id = radius_integer_in(words[2]).value_or(0);
        if (id != 0) vendors_[lower_case(words[1])] = id;
        return id != 0;
    }
    if (words.size() != 4) return false;
    const bool is_attribute = words[0] == "ATTRIBUTE";
    const auto number = radius_integer_in(words[is_attribute ? 2 : 3]);
    if (!number || (!is_attribute && words[0] != "VALUE")) return false;
    if (!is_attribute) {
        // Kea's own file has values of attributes that no message can carry.
        if (const auto attribute = find(words[1], vendor)) {
            constants_[{vendor, attribute->number, lower_case(words[2])}] = *number;
        }
        return true;
    }
    if (*number > UINT8_MAX) return true;
    for (const auto& [name, type] : kRadiusTypeNames) {
        if (name != words[3]) continue;
        const RadiusDefinition definition{words[1], static_cast<std::uint8_t>(*number), type,
                                          vendor};
        by_name_[{vendor, lower_case(definition.name)}] = definition;
        by_number_.emplace(std::pair(vendor, definition.number), definition);
        return true;
    }
    return false;
}

std::optional<RadiusDefinition> RadiusDictionary::find(std::string_view name,
                                                       std::uint32_t vendor) const {
    const auto found = by_name_.find({vendor, lower_case(name)});
    return found == by_name_.end() ? std::nullopt : std::optional(found->second);
}

RadiusDefinition RadiusDictionary::find(std::uint8_t number, std::uint32_t vendor) const {
    const auto found = by_number_.find({vendor, number});
    if (found != by_number_.end()) return found->second;
    return {"Attribute-" + std::to_string(number), number, RadiusType::String, vendor};
}

std::optional<std::uint32_t> RadiusDictionary::find_vendor(std::string_view text) const {
    const auto found = vendors_.find(lower_case(text));
    return found == vendors_.end() ? radius_integer_in(text) : found->second;
}

Result<Bytes> RadiusDictionary::value_of(const RadiusDefinition& attribute,
                                         std::string_view text) const {
    if (attribute.type == RadiusType::String) return to_bytes(as_bytes(text));
    if (attribute.type == RadiusType::Integer) {
        if (const auto number = radius_integer_in(text)) return radius_number(*number);
        const auto constant =
            constants_.find({attribute.vendor, attribute.number, lower_case(text)});
        if (constant != constants_.end()) return radius_number(constant->second);
        return fail("expected a number, or a VALUE of the dictionary");
    }
    if (attribute.type == RadiusType::Ipv6Prefix) {
        const auto prefix = Prefix::from_text(text);
        if (!prefix || prefix->address.is_v4()) return fail("expected an IPv6 prefix");
        return radius_prefix(*prefix);
    }
    const bool wants_v4 = attribute.type == RadiusType::Ipv4Address;
    const auto address = Ip::from_text(text);
    if (address && address->is_v4() == wants_v4) return to_bytes(address->bytes());
    return fail(wants_v4 ? "expected an IPv4 address" : "expected an IPv6 address");
}

std::string RadiusDictionary::text_of(const RadiusAttributes& attributes) const {
    return join(attributes, ", ", [&](const RadiusAttribute& attribute) {
        const RadiusDefinition definition = find(attribute.type);
        return definition.name + "=" + radius_value_text(definition, attribute.value);
    });
}

RadiusAttribute radius_attribute_of(const RadiusDefinition& attribute, ByteView value) {
    if (attribute.vendor == 0) return {attribute.number, to_bytes(value)};
    Writer out;
    out.u32(attribute.vendor);
    out.u8(attribute.number);
    out.u8(static_cast<std::uint8_t>(2 + value.size()));
    out.bytes(value);
    return {radius::kVendorSpecific, out.take()};
}

Result<void> check_radius_value(const RadiusDefinition& attribute, ByteView value) {
    const std::string got = " bytes, got " + std::to_string(value.size());
    if (attribute.type == RadiusType::String) {
        constexpr std::size_t kVendorHeadSize = 6;
        const bool is_padded = attribute.number == radius::kUserPassword;
        std::size_t size_max = is_padded ? kRadiusPasswordSizeMax : kRadiusValueSizeMax;
        if (attribute.vendor != 0) size_max = kRadiusValueSizeMax - kVendorHeadSize;
        if (!value.empty() && value.size() <= size_max) return {};
        return fail("expected 1 to " + std::to_string(size_max) + got);
    }
    if (attribute.type == RadiusType::Ipv6Prefix) {
        if (read_radius_prefix(value)) return {};
        return fail("expected a zero byte, a length and an IPv6 prefix");
    }
    const std::size_t size = attribute.type == RadiusType::Ipv6Address ? 16 : 4;
    if (value.size() == size) return {};
    return fail("expected " + std::to_string(size) + got);
}

bool is_radius_password(std::uint8_t number) {
    return number == radius::kUserPassword || number == radius::kChapPassword;
}

}  // namespace leasehold
