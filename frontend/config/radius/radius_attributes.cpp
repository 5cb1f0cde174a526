#include "config/radius/radius_attributes.h"

#include <algorithm>
#include <utility>

#include "base/text.h"
#include "config/document/secrets.h"
#include "config/document/text.h"
#include "config/readers.h"

namespace leasehold {
namespace {

/// With the attributes that the frontend adds, a request then stays within its 4,096 bytes.
constexpr std::size_t kConfiguredAttributesSizeMax = 2800;

std::optional<RadiusDefinition> read_attribute_name(const Section& entry,
                                                    const RadiusDictionary& dictionary) {
    const auto name = entry.text("name");
    const auto number = entry.integer("type");
    const std::string vendor_text = entry.text("vendor").value_or("");
    const auto vendor = dictionary.find_vendor(vendor_text.empty() ? "0" : vendor_text);
    if (!vendor) {
        entry.error("vendor",
                    "expected an enterprise number, or a VENDOR of the 'dictionary', got '" +
                        vendor_text + "'");
        return std::nullopt;
    }
    if (!name) {
        if (!number) {
            entry.error("", "expected the 'name' or the 'type' of an attribute");
            return std::nullopt;
        }
        const RadiusDefinition definition =
            dictionary.find(static_cast<std::uint8_t>(*number), *vendor);
        if (!dictionary.find(definition.name, *vendor) &&
            !entry.text("data").value_or("").empty()) {
            entry.note("data",
                       "is sent as text, because no dictionary has this type: write a number or an "
                       "address in 'raw'");
        }
        return definition;
    }
    auto definition = dictionary.find(*name, *vendor);
    if (!definition) {
        entry.error(
            "name",
            "no attribute is called '" + *name +
                "': give its 'type' and a 'raw' value, or define it in a 'dictionary' that "
                "this frontend can read, without $INCLUDE. A vendor's attribute needs 'vendor'");
    } else if (number && *number != definition->number) {
        entry.error("type", "expected " + std::to_string(definition->number) + " for " +
                                definition->name + ": remove 'type' or 'name'");
    } else if (!number && *vendor == 0 && !definition->name.ends_with("-String") &&
               definition->number == 87) {
        entry.note("name", "is sent as attribute 87; to send 5 as Kea does, write NAS-Port");
    }
    return definition;
}

bool is_set_by_frontend(std::uint8_t number, RadiusCode request) {
    constexpr std::uint8_t kOfAccounting[] = {radius::kAcctStatusType, radius::kAcctDelayTime,
                                              radius::kAcctSessionId, radius::kAcctSessionTime};
    if (number == radius::kMessageAuthenticator || number == radius::kUserName) return true;
    return request == RadiusCode::AccountingRequest &&
           std::ranges::count(kOfAccounting, number) > 0;
}

Result<Bytes> attribute_value_in(const Section& entry, std::string_view key,
                                 const RadiusDefinition& definition,
                                 const RadiusDictionary& dictionary) {
    const std::string text = entry.text(key).value_or("");
    Result<Bytes> value = dictionary.value_of(definition, text);
    if (key == "raw") {
        value = from_hex(text);
        if (!value) value = from_hex("0" + text);
        if (!value) return fail("expected hexadecimal digits");
    }
    return value.and_then([&](const Bytes& bytes) {
        return check_radius_value(definition, bytes).transform([&] { return bytes; });
    });
}

/// Returns the keyword that has the value, or nothing after an error.
std::optional<std::string_view> find_attribute_value(const Section& entry) {
    std::vector<std::string_view> given;
    for (const std::string_view key : {"data", "raw", "expr"}) {
        if (!entry.text(key).value_or("").empty()) given.push_back(key);
    }
    if (given.size() != 1) {
        entry.error("", "expected exactly one of 'data', 'raw' and 'expr'");
    } else if (entry.text(given.front()) == kHiddenSecret) {
        entry.error(given.front(),
                    "was hidden by config-get, which shows it to an admin only: write the value "
                    "itself");
    } else {
        return given.front();
    }
    return std::nullopt;
}

}  // namespace

RadiusDictionary read_radius_dictionary(const Section& parameters, const ReadFile& read_file) {
    RadiusDictionary dictionary;
    const std::string path = parameters.text("dictionary").value_or("");
    if (path.empty()) return dictionary;
    const auto text = read_file(path);
    if (!text) {
        // Kea's examples name a file that only Kea's package installs.
        parameters.note("dictionary",
                        text.error().message + ": only the standard attributes have names");
    } else if (const std::string_view why = unreadable(*text); !why.empty()) {
        parameters.error("dictionary", path + ": " + std::string(why));
    } else if (const auto skipped = dictionary.read(*text); !skipped.empty()) {
        parameters.note("dictionary",
                        "expected only attributes, values and vendors, without $INCLUDE: " +
                            counted(skipped.size(), "line") + " of " + path +
                            " skipped, from line " + std::to_string(skipped.front()));
    }
    return dictionary;
}

std::vector<ConfiguredAttribute> read_radius_attributes(const Section& service, RadiusCode request,
                                                        const RadiusDictionary& dictionary,
                                                        const OptionSchema& schema) {
    const bool is_accounting = request == RadiusCode::AccountingRequest;
    std::vector<ConfiguredAttribute> attributes;
    std::size_t size = 0;
    for (const Section& entry : service.list("attributes")) {
        const auto definition = read_attribute_name(entry, dictionary);
        const auto key = find_attribute_value(entry);
        if (!definition || !key) continue;
        const std::uint8_t type = radius_attribute_of(*definition, {}).type;
        if (is_set_by_frontend(type, request)) {
            entry.note("", "has no effect: the frontend itself sets " + definition->name);
        } else if (is_accounting && is_radius_password(type)) {
            entry.note("", "has no effect: accounting must not send a password (RFC 2866 §5.13)");
        } else if (key == "expr" && is_accounting) {
            entry.error("expr", "accounting has no message to compute a value from: use 'data'");
        } else if (key == "expr") {
            attributes.push_back(
                {*definition, {}, read_expression(entry, "expr", ExpressionType::Text, schema)});
        } else if (auto value = attribute_value_in(entry, *key, *definition, dictionary)) {
            size += 2 + radius_attribute_of(*definition, *value).value.size();
            attributes.push_back({*definition, std::move(*value)});
        } else {
            entry.error(*key, "for " + definition->name + ", " + value.error().message);
        }
    }
    if (size > kConfiguredAttributesSizeMax) {
        service.error("attributes", "expected at most " +
                                        std::to_string(kConfiguredAttributesSizeMax) +
                                        " bytes, got " + std::to_string(size) + ": remove some");
    }
    return attributes;
}

}  // namespace leasehold
