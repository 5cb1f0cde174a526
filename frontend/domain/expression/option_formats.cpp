#include "domain/expression/option_formats.h"

#include <algorithm>
#include <array>
#include <cctype>
#include <sstream>

#include "base/ip.h"
#include "base/text.h"
#include "codec/client_fqdn.h"
#include "codec/domain_name.h"
#include "codec/option_defs6.h"
#include "codec/option_type.h"

namespace leasehold {
namespace {

using OwnText = std::optional<std::string>;

std::string zero_padded(std::size_t number, std::size_t digits) {
    const std::string text = std::to_string(number);
    return std::string(digits - std::min(digits, text.size()), '0') + text;
}

/// "type=60, len=5": these options have no zeros before their numbers.
std::string short_head(const FoundOption& option, std::string_view name = {}) {
    return "type=" + std::to_string(option.code) + std::string(name) +
           ", len=" + std::to_string(option.data.size());
}

/// A byte of a label, escaped as in a zone file (RFC 1035 §5.1).
std::string label_byte_text(std::uint8_t byte) {
    constexpr std::string_view kSpecial = "\"().;\\@$";
    if (byte <= ' ' || byte > '~') return "\\" + zero_padded(byte, 3);
    const auto letter = static_cast<char>(byte);
    return std::string(kSpecial.find(letter) == std::string_view::npos ? "" : "\\") + letter;
}

std::string flag_text(char letter, bool set) { return {letter, '=', set ? '1' : '0'}; }

/// The name of option 39 or 81, which lacks the root if it is partial.
OwnText client_name_text(ByteView labels) {
    if (labels.empty()) return "'' (full)";
    const bool is_full = labels.back() == 0;
    Bytes whole = to_bytes(labels);
    if (!is_full) whole.push_back(0);
    std::size_t offset = 0;
    auto name = dns_name_text(whole, offset);
    if (!name) return std::nullopt;
    if (!is_full) name->pop_back();
    return "'" + lower_case(*name) + (is_full ? "' (full)" : "' (partial)");
}

/// The same of a name in ASCII (RFC 4702 §2.3.1).
OwnText plain_name_text(ByteView name) {
    std::string text;
    for (const std::uint8_t byte : name) text += byte == '.' ? "." : label_byte_text(byte);
    return "'" + lower_case(text) +
           (text.empty() || text.ends_with('.') ? "' (full)" : "' (partial)");
}

/// RFC 4702 §2.
OwnText client_fqdn_text4(ByteView data) {
    Reader reader(data);
    const std::uint8_t flags = reader.u8();
    reader.u16();  // the result codes
    if (!reader.ok()) return std::nullopt;
    const bool is_encoded = (flags & ClientFqdn::kEncoded) != 0;
    const OwnText name =
        is_encoded ? client_name_text(reader.rest()) : plain_name_text(reader.rest());
    if (!name) return std::nullopt;
    const auto flag = [&](char letter, std::uint8_t mask) {
        return flag_text(letter, (flags & mask) != 0);
    };
    return "type=81 (CLIENT_FQDN), flags: (" + flag('N', ClientFqdn::kNoUpdates) + ", " +
           flag('E', ClientFqdn::kEncoded) + ", " + flag('O', ClientFqdn::kOverridden) + ", " +
           flag('S', ClientFqdn::kServerUpdates) + "), domain-name=" + *name;
}

/// RFC 4704 §4.
OwnText client_fqdn_text6(ByteView data) {
    const OwnText name = data.empty() ? std::nullopt : client_name_text(data.subspan(1));
    if (!name) return std::nullopt;
    const std::uint8_t flags = data.front();
    return "type=39(CLIENT_FQDN), flags: (" + flag_text('N', (flags & 4U) != 0) + ", " +
           flag_text('O', (flags & 2U) != 0) + ", " + flag_text('S', (flags & 1U) != 0) +
           "), domain-name=" + *name;
}

std::string tuple_text(std::string_view label, std::size_t index, ByteView data) {
    const std::string number = std::to_string(index);
    return ", data-len" + number + "=" + std::to_string(data.size()) + ", " + std::string(label) +
           number + "='" + to_string(data) + "'";
}

/// The rest of `reader` as tuples, whose lengths have two bytes if `wide`.
OwnText tuples_text(std::string text, std::string_view label, Reader reader, bool wide) {
    for (std::size_t i = 0; reader.remaining() > 0; ++i) {
        text += tuple_text(label, i, reader.bytes(wide ? reader.u16() : reader.u8()));
    }
    return reader.ok() ? std::optional(text) : std::nullopt;
}

std::string enterprise_text(std::uint32_t enterprise) {
    std::ostringstream text;
    text << " enterprise id=0x" << std::hex << enterprise;
    return text.str();
}

/// RFC 3925 §3.
OwnText vendor_class_text4(const FoundOption& option) {
    const auto chunks = vendor_class_in(option.data, 0);
    if (!chunks) return std::nullopt;
    constexpr std::size_t kChunkHead = 5;
    std::size_t length = 0;
    std::string text;
    for (std::size_t i = 0; i < chunks->data.size(); ++i) {
        length += kChunkHead + chunks->data[i].size();
        text += (i == 0 ? ", " : ",") + enterprise_text(chunks->enterprise) +
                tuple_text("vendor-class-data", i, chunks->data[i]);
    }
    return "type=124, len=" + std::to_string(length) + text;
}

/// RFC 9915 §21.16.
OwnText vendor_class_text6(const FoundOption& option) {
    Reader reader(option.data);
    const std::string head = short_head(option) + ", " + enterprise_text(reader.u32());
    return tuples_text(head, "vendor-class-data", reader, /*wide=*/true);
}

/// RFC 2610 §4.
OwnText service_scope_text(ByteView data) {
    if (data.empty()) return std::nullopt;
    return option_head(Family::V4, option4::kSlpServiceScope, data.size()) +
           ": mandatory:" + (data.front() != 0 ? "1" : "0") + ", scope-list:\"" +
           to_string(data.subspan(1)) + '"';
}

/// RFC 9915 §21.13.
OwnText status_code_text(ByteView data) {
    static constexpr std::array<std::string_view, 11> kNames{
        "Success",        "UnspecFail",    "NoAddrsAvail",  "NoBinding",
        "NotOnLink",      "UseMulticast",  "NoPrefixAvail", "UnknownQueryType",
        "MalformedQuery", "NotConfigured", "NotAllowed"};
    Reader reader(data);
    const std::uint16_t code = reader.u16();
    if (!reader.ok()) return std::nullopt;
    const std::string message = to_string(reader.rest());
    return option_head(Family::V6, option6::kStatusCode, data.size()) + ": " +
           std::string(code < kNames.size() ? kNames[code] : "(unknown status code)") + "(" +
           std::to_string(code) + ") " +
           (message.empty() ? "(no status message)" : '"' + message + '"');
}

/// RFC 6603 §4.2.
OwnText excluded_prefix_text(ByteView data) {
    if (data.size() < 2) return std::nullopt;
    return option_head(Family::V6, option6::kExcludedPrefix, data.size()) +
           ": excluded-prefix-len=" + std::to_string(data.front()) + ", subnet-id=0x" +
           upper_case_hex(data.subspan(1));
}

/// RFC 3442.
OwnText static_routes_text(const FoundOption& option) {
    std::string text = short_head(option, "(CLASSLESS_STATIC_ROUTE)");
    for (std::size_t offset = 0, number = 1; offset < option.data.size(); ++number) {
        std::string route;
        if (!rule_of(OptionType::ClasslessStaticRoute).print(option.data, offset, route)) {
            return std::nullopt;
        }
        route.replace(route.find(" - "), 3, ", router IP ");
        text += ", Route " + std::to_string(number) + " (subnet " + route + ")";
    }
    return text;
}

/// RFC 9460 §2.2, with the keys that Kea knows.
OwnText service_parameters_text(Reader& reader) {
    constexpr std::uint16_t kProtocols = 1, kPort = 3, kPath = 7;
    std::string text;
    while (reader.remaining() > 0) {
        const std::uint16_t key = reader.u16();
        Reader value(reader.bytes(reader.u16()));
        if (!text.empty()) text += ' ';
        if (key == kPort) {
            text += "port=" + std::to_string(value.u16());
        } else if (key == kPath) {
            text += "dohpath=" + to_string(value.rest());
        } else if (key == kProtocols) {
            text += "alpn=" + to_string(value.bytes(value.u8()));
            while (value.remaining() > 0) text += "," + to_string(value.bytes(value.u8()));
        } else {
            return std::nullopt;
        }
    }
    return text;
}

/// One encrypted resolver: RFC 9463 §4.1 and §5.1.
OwnText resolver_text(Family family, ByteView data) {
    Reader reader(data);
    const auto take_field = [&] {
        return reader.bytes(family == Family::V4 ? reader.u8() : reader.u16());
    };
    std::string text = "service_priority=" + std::to_string(reader.u16());
    const ByteView labels = take_field();
    std::size_t offset = 0;
    const auto name = dns_name_text(labels, offset);
    if (!name) return std::nullopt;
    text += ", adn_length=" + std::to_string(labels.size()) + ", adn='" + lower_case(*name) + "'";
    if (reader.remaining() == 0) return text;
    Reader addresses(take_field());
    text += ", addr_length=" + std::to_string(addresses.remaining()) + ", address(es):";
    while (addresses.remaining() > 0) {
        const auto address = Ip::from_bytes(addresses.bytes(family == Family::V4 ? 4 : 16));
        if (!address) return std::nullopt;
        text += " " + address->text();
    }
    const OwnText parameters = service_parameters_text(reader);
    if (!parameters || !reader.ok()) return std::nullopt;
    return parameters->empty() ? text : text + ", svc_params='" + *parameters + "'";
}

OwnText resolvers_text4(const FoundOption& option) {
    std::string text = short_head(option, "(V4_DNR)");
    Reader reader(option.data);
    for (std::size_t number = 1; reader.remaining() > 0; ++number) {
        const ByteView instance = reader.bytes(reader.u16());
        const OwnText resolver = resolver_text(Family::V4, instance);
        if (!resolver) return std::nullopt;
        text += ", DNR Instance " + std::to_string(number) +
                "(Instance len=" + std::to_string(instance.size()) + ", " + *resolver + ")";
    }
    return text;
}

OwnText resolver_text6(const FoundOption& option) {
    const OwnText resolver = resolver_text(Family::V6, option.data);
    if (!resolver) return std::nullopt;
    return short_head(option, "(V6_DNR)") + ", " + *resolver;
}

}  // namespace

std::optional<std::string> dns_name_text(ByteView data, std::size_t& offset) {
    Reader reader(data.subspan(offset));
    std::string text;
    for (std::size_t size = reader.u8(); size != 0; size = reader.u8()) {
        if (size > kLabelMax) return std::nullopt;
        for (const std::uint8_t byte : reader.bytes(size)) text += label_byte_text(byte);
        text += '.';
    }
    if (!reader.ok()) return std::nullopt;
    offset = data.size() - reader.remaining();
    return text.empty() ? "." : text;
}

std::string upper_case_hex(ByteView data) {
    std::string text = to_hex(data);
    std::ranges::transform(text, text.begin(), [](unsigned char c) { return std::toupper(c); });
    return text;
}

std::string option_head(Family family, std::uint16_t code, std::size_t length,
                        std::string_view name) {
    const std::size_t digits = family == Family::V4 ? 3 : 5;
    return "type=" + zero_padded(code, digits) +
           (name.empty() ? "" : "(" + std::string(name) + ")") +
           ", len=" + zero_padded(length, digits);
}

std::string with_quoted_data(const std::string& hex, ByteView data) {
    if (data.empty()) return "''";
    const bool plain =
        std::ranges::all_of(data, [](std::uint8_t c) { return c >= ' ' && c <= '~'; });
    return plain ? hex + " '" + to_string(data) + "'" : hex;
}

std::string untyped_text(Family family, std::uint16_t code, ByteView data) {
    return option_head(family, code, data.size()) + ": " +
           with_quoted_data(to_hex(data, ':'), data);
}

std::optional<std::string> text_in_own_format(Family family, const FoundOption& option) {
    if (!option.def) return std::nullopt;
    const auto fitting = [&](const OwnText& text) {
        return text ? *text : untyped_text(family, option.code, option.data);
    };
    if (option.whole && family == Family::V4) {
        if (option.code == option4::kClientFqdn) return fitting(client_fqdn_text4(option.data));
        if (option.code == option4::kSlpServiceScope)
            return fitting(service_scope_text(option.data));
        if (option.code == option4::kVivco) return fitting(vendor_class_text4(option));
    } else if (option.whole) {
        if (option.code == option6::kClientFqdn) return fitting(client_fqdn_text6(option.data));
        if (option.code == option6::kVendorClass) return fitting(vendor_class_text6(option));
        if (option.code == option6::kStatusCode) return fitting(status_code_text(option.data));
        if (option.code == option6::kExcludedPrefix)
            return fitting(excluded_prefix_text(option.data));
    }
    const OptionType type = option.def->type;
    if (type == OptionType::ClasslessStaticRoute) return fitting(static_routes_text(option));
    if (type == OptionType::Dnr) return fitting(resolvers_text4(option));
    if (type == OptionType::Dnr6) return fitting(resolver_text6(option));
    const bool wide = type == OptionType::LongTuple;
    if (!option.def->array || (!wide && type != OptionType::Tuple)) return std::nullopt;
    return fitting(tuples_text(short_head(option), "data", Reader(option.data), wide));
}

}  // namespace leasehold
