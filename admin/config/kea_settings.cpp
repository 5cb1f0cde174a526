#include "admin/config/kea_settings.h"

#include <algorithm>
#include <array>
#include <charconv>

#include "base/bytes.h"
#include "base/ip.h"
#include "base/text.h"
#include "config/document/value.h"

namespace leasehold {
namespace {

struct KeaColumnName {
    std::string_view column, keyword;
};
/// The columns whose keywords have other names. Some exist only before Kea 3.0, or in one dialect.
constexpr KeaColumnName kRenamedColumns[] = {
    {"subnet_id", "id"},
    {"subnet_prefix", "subnet"},
    {"client_class", "client-classes"},
    {"require_client_classes", "evaluate-additional-classes"},
    {"only_if_required", "only-in-additional-list"},
    {"interface_4o6", "4o6-interface"},
    {"interface_id_4o6", "4o6-interface-id"},
    {"subnet_4o6", "4o6-subnet"},
    {"prefix_length", "prefix-len"},
    {"delegated_prefix_length", "delegated-len"},
    {"excluded_prefix_length", "excluded-prefix-len"},
    {"is_array", "array"},
    {"persistent", "always-send"},
    {"cancelled", "never-send"},
};
/// Kea's own bookkeeping.
constexpr std::string_view kUnneededColumns[] = {"id", "modification_ts", "follow_class_name",
                                                 "depend_on_known_directly"};
/// Kea fills these columns even where nobody has set the keyword. They are not inherited.
constexpr std::string_view kFalseByDefault[] = {"only-in-additional-list", "array", "always-send",
                                                "never-send"};
constexpr std::string_view kEmptyByDefault[] = {"interface", "interface-id", "test", "encapsulate"};

/// By Kea's numbers.
constexpr std::string_view kReplaceNameModes[] = {"never", "always", "when-present",
                                                  "when-not-present"};
/// By Kea's numbers. Kea 2.6 has moved `record` from 17 to 254.
constexpr std::string_view kKeaOptionTypes[] = {
    "empty",       "binary", "boolean", "int8",        "int16",        "int32",
    "uint8",       "uint16", "uint32",  "any-address", "ipv4-address", "ipv6-address",
    "ipv6-prefix", "psid",   "string",  "tuple",       "fqdn",         "record"};

std::string keyword_of_column(const std::string& column) {
    const auto* renamed = std::ranges::find(kRenamedColumns, column, &KeaColumnName::column);
    if (renamed != std::end(kRenamedColumns)) return std::string(renamed->keyword);
    std::string keyword = column;
    std::ranges::replace(keyword, '_', '-');
    return keyword;
}

std::optional<std::int64_t> kea_integer(const std::string& text) {
    return integer_of({NodeKind::Plain, 0, text});
}

/// The word with the number in `text`, or else that text, which the loader will refuse.
std::string word_by_number(std::span<const std::string_view> words, const std::string& text) {
    const std::int64_t number = kea_integer(text).value_or(-1);
    const bool is_known = number >= 0 && number < std::ssize(words);
    return is_known ? std::string(words[static_cast<std::size_t>(number)]) : text;
}

std::string kea_option_type(const std::string& number) {
    return number == "254" ? "record" : word_by_number(kKeaOptionTypes, number);
}

/// MySQL stores an IPv4 address as a number.
std::string kea_address(const std::string& text) {
    const auto number = kea_integer(text);
    return number ? Ip::v4(static_cast<std::uint32_t>(*number)).text() : text;
}

/// Kea stores single precision, so 0.8 may come back as 0.800000012.
double without_float_noise(double value) {
    std::array<char, 32> digits{};
    char* end = std::to_chars(digits.begin(), digits.end(), static_cast<float>(value)).ptr;
    return real_of({NodeKind::Plain, 0, std::string(digits.data(), end)}).value_or(value);
}

/// Kea's JSON writer escapes each byte of a UTF-8 character by itself, as \u00c3\u00a9.
std::string with_joined_escapes(const std::string& json) {
    std::string joined;
    for (std::size_t i = 0; i < json.size(); ++i) {
        const bool is_byte = json.compare(i, 4, "\\u00") == 0;
        const Bytes byte = is_byte ? from_hex(json.substr(i + 4, 2)).value_or(Bytes()) : Bytes();
        if (byte.size() == 1 && byte.front() >= 0x80) {
            joined += static_cast<char>(byte.front());
            i += 5;
            continue;
        }
        joined += json[i];
        if (json[i] == '\\' && i + 1 < json.size()) joined += json[++i];
    }
    return is_storable_text(joined) ? joined : json;
}

/// The result is_discarded() if the text is not JSON.
nlohmann::json parse_kea_json(const std::string& text) {
    bool is_too_deep = false;
    const auto limit = [&](int depth, nlohmann::json::parse_event_t, const nlohmann::json&) {
        is_too_deep = is_too_deep || depth > static_cast<int>(kTreeDepthMax);
        return !is_too_deep;
    };
    auto json = nlohmann::json::parse(with_joined_escapes(text), limit, /*allow_exceptions=*/false);
    if (is_too_deep) json = nlohmann::json::value_t::discarded;
    return json;
}

}  // namespace

std::string take_column(KeaRecord& row, std::string_view column) {
    const auto found = row.find(column);
    return found == row.end() ? "" : std::move(row.extract(found).mapped());
}

void KeaSettings::leave_out(const std::string& what, const std::string& why) {
    left_out_.push_back("not imported: " + what + ", because " + why);
}

nlohmann::json KeaSettings::unreadable(const std::string& where, const std::string& expected) {
    if (!error_) {
        error_ = Error{"Kea's database: " + where + ": expected " + expected +
                       ". Correct the value there"};
    }
    return nullptr;
}

nlohmann::json KeaSettings::typed(ValueType type, const std::string& text,
                                  const std::string& where) {
    switch (type) {
        case ValueType::Integer: {
            const auto number = kea_integer(text);
            return number ? nlohmann::json(*number) : unreadable(where, "an integer");
        }
        case ValueType::Real: {
            const auto real = real_of({NodeKind::Plain, 0, text});
            return real ? nlohmann::json(*real) : unreadable(where, "a number");
        }
        case ValueType::Boolean:
            if (text == "true" || text == "false") return text == "true";
            return kea_integer(text) ? nlohmann::json(text != "0") : unreadable(where, "0 or 1");
        case ValueType::Text:
        case ValueType::Word:
            return text;
        default: {
            const nlohmann::json json = parse_kea_json(text.empty() ? "null" : text);
            if (json.is_discarded()) return unreadable(where, "JSON");
            return json.empty() ? nlohmann::json() : json;
        }
    }
}

nlohmann::json KeaSettings::value_of(const std::string& column, const std::string& text,
                                     const Keyword& keyword, const std::string& where) {
    if (text.empty() && std::ranges::count(kEmptyByDefault, keyword.name) > 0) return nullptr;
    if (column == "client_class")
        return text.empty() ? nlohmann::json() : nlohmann::json::array({text});
    if (column == "next_server") return kea_address(text);
    if (column == "ddns_replace_client_name") return word_by_number(kReplaceNameModes, text);
    if (column == "interface_id" && !is_storable_text(text)) {
        leave_out(where, "its octets " + to_hex(as_bytes(text)) + " are not a text");
        return nullptr;
    }
    nlohmann::json value = typed(keyword.type, text, where);
    if (value.is_number_float()) return without_float_noise(value.get<double>());
    if (value.is_number() && value < 0) {
        // Kea reads its signed columns as unsigned.
        const std::int64_t mask = column == "code"              ? 0xffff
                                  : column.ends_with("_length") ? 0xff
                                                                : 0xffffffff;
        return value.get<std::int64_t>() & mask;
    }
    if (value == false && std::ranges::count(kFalseByDefault, keyword.name) > 0) return nullptr;
    if (column == "relay" && !value.is_null()) return {{"ip-addresses", value}};
    return value;
}

nlohmann::json KeaSettings::settings(const KeaRecord& row, Scope scope, const std::string& where) {
    const std::string owner = " of " + where;
    nlohmann::json json = nlohmann::json::object();
    for (const auto& [column, text] : row) {
        if (std::ranges::count(kUnneededColumns, column) > 0) continue;
        const std::string name = keyword_of_column(column), place = name + owner;
        const Keyword* keyword = find_keyword(scope, name);
        const bool is_limit = column.starts_with("min_") || column.starts_with("max_");
        if (keyword == nullptr || keyword->status == KeywordStatus::NotYet) {
            if (!text.empty()) leave_out(place, "Leasehold does not support it");
        } else if (is_limit && !row.contains(column.substr(4))) {
            leave_out(place, "Kea ignores it without " + name.substr(4));
        } else if (auto value = value_of(column, text, *keyword, place); !value.is_null()) {
            json[name] = std::move(value);
        }
    }
    return json;
}

nlohmann::json KeaSettings::pool(KeaRecord row, const std::string& where) {
    std::string range = kea_address(take_column(row, "start_address"));
    range += " - " + kea_address(take_column(row, "end_address"));
    nlohmann::json json = settings(row, family_ == Family::V4 ? Scope::Pool4 : Scope::Pool6,
                                   "the pool " + range + " of " + where);
    json["pool"] = range;
    return json;
}

nlohmann::json KeaSettings::pd_pool(KeaRecord row, const std::string& where) {
    if (!row.contains("excluded_prefix") || row["excluded_prefix_length"] == "0") {
        row.erase("excluded_prefix");
        row.erase("excluded_prefix_length");
    }
    const std::string place = "the pd-pool " + row["prefix"] + " of " + where;
    return settings(row, Scope::PdPool, place);
}

nlohmann::json KeaSettings::definition(KeaRecord row, const std::string& where) {
    const std::string place = "the option definition '" + row["name"] + "' of " + where;
    row["type"] = kea_option_type(row["type"]);
    const std::string fields =
        join(typed(ValueType::List, take_column(row, "record_types"), "record-types of " + place),
             ", ", [](const nlohmann::json& field) { return kea_option_type(field.dump()); });
    if (!fields.empty()) row["record_types"] = fields;
    return settings(row, Scope::OptionDef, place);
}

nlohmann::json KeaSettings::option(KeaRecord row, const std::string& where) {
    const std::string formatted = take_column(row, "formatted_value");
    const std::string octets = take_column(row, "value");
    const std::string place = "the option " + row["code"] + " of " + where;
    nlohmann::json json = settings(row, Scope::OptionData, place);
    if (!formatted.empty()) {
        json["data"] = formatted;
    } else if (!octets.empty()) {
        json["csv-format"] = false;
        json["data"] = to_hex(as_bytes(octets));
    }
    return json;
}

nlohmann::json KeaSettings::global(KeaRecord row, const std::string& where) {
    const std::string type = row["parameter_type"];
    if (type == "0") return typed(ValueType::Integer, row["value"], where);
    if (type == "1") return typed(ValueType::Real, row["value"], where);
    if (type == "2") return typed(ValueType::Boolean, row["value"], where);
    if (type == "4") return row["value"];
    return unreadable(where, "the parameter_type 0, 1, 2 or 4");
}

}  // namespace leasehold
