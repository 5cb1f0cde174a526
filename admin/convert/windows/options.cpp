#include "admin/convert/windows/options.h"

#include <algorithm>

#include "base/text.h"
#include "codec/option_value.h"

namespace leasehold::convert {
namespace {

/// The names of the types in the XML and in netsh.
const std::map<std::string, OptionType> kWindowsTypes = {{"byte", OptionType::Uint8},
                                                         {"word", OptionType::Uint16},
                                                         {"dword", OptionType::Uint32},
                                                         {"ipv4address", OptionType::Ipv4Address},
                                                         {"ipaddress", OptionType::Ipv4Address},
                                                         {"ipv6address", OptionType::Ipv6Address},
                                                         {"string", OptionType::String},
                                                         {"binarydata", OptionType::Uint8},
                                                         {"encapsulateddata", OptionType::Uint8},
                                                         {"binary", OptionType::Binary},
                                                         {"encapsulated", OptionType::Binary}};

const std::map<std::string, std::string> kPolicySubjects = {
    {"vendorclass", "option[60].hex"},
    {"userclass", "option[77].hex"},
    {"macaddress", "pkt4.mac"},
    {"clientid", "ifelse(option[61].exists, substring(option[61].hex, 1, all), pkt4.mac)"},
    {"relayagent", "option[82].hex"},
    {"circuitid", "relay4[1].hex"},
    {"remoteid", "relay4[2].hex"},
    {"subscriberid", "relay4[6].hex"}};

std::string without_stars(std::string_view pattern) {
    std::string text(pattern);
    std::erase(text, '*');
    return text;
}

std::string matches_with_stars(const std::string& subject, std::string_view pattern,
                               ByteView value) {
    if (pattern.ends_with('*'))
        return pattern.starts_with('*') ? contains(subject, value) : has_at(subject, 0, value);
    return pattern.starts_with('*') ? has_at(subject, -std::ssize(value), value)
                                    : equals(subject, value);
}

Result<Bytes> windows_value(OptionType type, const std::string& text) {
    using enum OptionType;
    if (type == String) return octets_of(text);
    if (type == Binary || (type == Uint8 && text.starts_with("0x") && text.size() > 4))
        return option_from_hex(text);
    if (type == Ipv4Address || type == Ipv6Address) {
        return Ip::from_text(text).transform(
            [](const Ip& address) { return to_bytes(address.bytes()); });
    }
    const auto number = integer_in(text);
    if (!number) return fail("expected a number, got " + shown(text));
    return octets_of(*number, type == Uint8 ? 1 : (type == Uint16 ? 2 : 4));
}

}  // namespace

Result<std::string> matches_windows_pattern(const std::string& subject, std::string_view pattern) {
    std::string digits = without_stars(pattern);
    std::erase_if(digits, [](char c) { return c == '-' || c == ':'; });
    return from_hex(digits).transform(
        [&](const Bytes& value) { return matches_with_stars(subject, pattern, value); });
}

WindowsOptions::WindowsOptions(const Element& server, Site& site, Sources& sources)
    : site_(site), sources_(sources) {
    for (const Element* each : server.all("classes/class")) classes_[(*each)["name"]] = each;
    for (const Element* each : server.all("optiondefinitions/optiondefinition")) {
        definitions_[{(*each)["vendorclass"], (*each)["optionid"]}] = each;
    }
}

Result<Bytes> WindowsOptions::data_of_class(const std::string& name) const {
    if (!classes_.contains(name)) return fail("the class " + shown(name) + " is not defined");
    const Element& found = *classes_.at(name);
    if (!found["hexdata"].empty()) return from_hex(found["hexdata"]);
    return found["data"].starts_with("0x") ? from_hex(found["data"]) : octets_of(found["data"]);
}

Result<std::string> WindowsOptions::test_of_class(const std::string& name, bool is_vendor) {
    if (name.empty()) return kAlways;
    if (name == "Default BOOTP Class") return kNever;
    if (tests_.contains(name)) return tests_.at(name);
    const auto data = data_of_class(name);
    if (!data) return std::unexpected(data.error());
    std::string test = contains(option_data(is_vendor ? 16 : 15), *data);
    if (site_.family == Family::V4) test = equals(option_data(is_vendor ? 60 : 77), *data);
    // This class is for all versions of Windows.
    if (site_.family == Family::V4 && *data == octets_of("MSFT"))
        test = has_at(option_data(60), 0, *data);
    // The test itself, rather than the class, shows that two classes have no common member.
    site_.classes.add(name, test, classes_.at(name)->origin);
    return tests_[name] = test;
}

Result<std::string> WindowsOptions::test_of_condition(const Element& value) {
    const std::string& subject = kPolicySubjects.at(value.name);
    if (!value.name.ends_with("class")) return matches_windows_pattern(subject, value.text);
    return data_of_class(without_stars(value.text)).transform([&](const Bytes& data) {
        return matches_with_stars(subject, value.text, data);
    });
}

Result<std::string> WindowsOptions::test_of_policy(const Element& policy) {
    // Each EQ or NE begins a condition, and its values follow.
    std::vector<std::pair<bool, std::vector<std::string>>> conditions;
    for (const Element& child : policy.children) {
        if (child.text.empty()) continue;
        if (child.name == "fqdn")
            return fail("a condition on the client's domain name cannot be converted");
        if (!kPolicySubjects.contains(child.name)) continue;
        if (is_one_of(lower_case(child.text), "eq ne")) {
            conditions.push_back({lower_case(child.text) == "eq", {}});
            continue;
        }
        auto test = conditions.empty() ? fail("expected EQ or NE before " + shown(child.text))
                                       : test_of_condition(child);
        if (!test || !sources_.spend(test->size() / 16, child.origin)) return test;
        conditions.back().second.push_back(*test);
    }
    if (conditions.empty()) return fail("expected a condition");
    std::vector<std::string> tests;
    tests.reserve(conditions.size());
    for (const auto& [is_equal, values] : conditions)
        tests.push_back(is_equal ? any_of(values) : negated(any_of(values)));
    return lower_case(policy["condition"]) == "and" ? all_of(tests) : any_of(tests);
}

Result<Bytes> WindowsOptions::value_of(const Element& option, std::uint16_t code) {
    const std::vector<const Element*> values = option.all("value");
    const auto defined = definitions_.find({option["vendorclass"], option["optionid"]});
    const Element& definition = defined == definitions_.end() ? option : *defined->second;
    const auto type = kWindowsTypes.find(lower_case(definition["type"]));
    const OptionDef* standard =
        option["vendorclass"].empty() ? find_option(site_.family, code) : nullptr;
    const bool is_unknown = type == kWindowsTypes.end();
    if (standard != nullptr && (is_unknown || (standard->type == OptionType::Fqdn &&
                                               type->second == OptionType::String))) {
        return option_from_text(*standard, join(values, ",", &Element::text));
    }
    if (is_unknown) return fail("expected a definition with a known type");
    Bytes data;
    for (const Element* value : values) {
        auto part = windows_value(type->second, value->text);
        if (!part) return part;
        append(data, *part);
    }
    if (standard == nullptr && option["vendorclass"].empty()) {
        std::string name = lower_case(definition["name"]);
        std::ranges::replace_if(
            name, [](char c) { return (c < 'a' || c > 'z') && (c < '0' || c > '9'); }, '-');
        const bool is_array =
            type->second != OptionType::String && type->second != OptionType::Binary;
        if (!name.empty())
            site_.definitions[code] = {"", code, name, type->second, is_array, "", {}};
    }
    return data;
}

Key WindowsOptions::vendor_key(const std::string& vendor, std::uint16_t code, Settings& scope) {
    const bool is_v4 = site_.family == Family::V4;
    const std::string space = is_v4 ? "vendor" : vendor;
    site_.spaces.emplace(space, is_v4 ? SpaceLayout() : SpaceLayout{2, 2});
    Setting carrier{.value = {}, .guard = {tests_.at(vendor)}, .carries = space};
    if (!is_v4)
        carrier.value = octets_of(integer_in((*classes_.at(vendor))["vendorid"]).value_or(0));
    std::vector<Setting>& carriers = scope[option_key(is_v4 ? 43 : 17)];
    if (carriers.empty() || carriers.back().guard != carrier.guard) carriers.push_back(carrier);
    return {Field::Option, space, code};
}

Result<void> WindowsOptions::add(const Element& option, Settings& into) {
    const bool is_v4 = site_.family == Family::V4, is_standard = option["vendorclass"].empty();
    const auto number = integer_in(option["optionid"]);
    if (!number || *number < 0 || *number > (is_v4 ? 255 : 65535))
        return fail("expected the option's code");
    const auto code = static_cast<std::uint16_t>(*number);
    const auto vendor = test_of_class(option["vendorclass"], true),
               user = test_of_class(option["userclass"], false);
    if (!vendor || !user) return std::unexpected(vendor ? user.error() : vendor.error());
    // Windows keeps its settings for DNS updates under the code of the client's name.
    if (*user == kNever || *vendor == kNever || (is_standard && code == (is_v4 ? 81 : 39)))
        return {};
    const auto value = value_of(option, code);
    if (!value) return std::unexpected(value.error());
    const auto set = [&](const Key& key, const Bytes& data) {
        into[key].push_back({data, option.origin, with(with({}, *vendor), *user)});
    };
    if (!is_standard) {
        set(vendor_key(option["vendorclass"], code, into), *value);
    } else if (is_v4 && code == option4::kLeaseTime) {
        set(kLifetime, *value);
    } else if (is_v4 && (code == option4::kRenewalTime || code == option4::kRebindingTime)) {
        set({Field::Keyword, code == option4::kRenewalTime ? "renew-timer" : "rebind-timer"},
            octets_of(std::to_string(Reader(*value).u32())));
    } else {
        set(option_key(code), *value);
    }
    if (!is_v4 || !is_standard) return {};
    // Older clients ask for routes under Microsoft's own code (MS-DHCPE §3.2.5.2).
    if (code == 121 && !into.contains(option_key(249))) {
        set(option_key(249), *value);
        into[option_key(249)].back().guard.insert(negated(contains(option_data(55), Bytes{121})));
    }
    // Windows also fills in the boot fields, which are all that many boot ROMs read.
    if (code == 67 && value->size() <= kBootFileNameMax) set(kBootFile, *value);
    if (code != 66) return {};
    const auto address = address_in(to_string(*value), Family::V4);
    const std::vector<Ip> found =
        address ? std::vector{*address} : sources_.around().resolve(to_string(*value), Family::V4);
    if (!found.empty()) set(kNextServer, octets_of(found.front().text()));
    if (found.empty())
        sources_.note(option.origin,
                      "This host cannot resolve option 66. If machines boot from that server, set "
                      "next-server too.");
    return {};
}

Settings WindowsOptions::settings_of(const Element& parent, bool of_user_classes) {
    Settings settings;
    for (const Element* option : parent.all("optionvalues/optionvalue")) {
        if ((*option)["userclass"].empty() == of_user_classes) continue;
        if (const auto added = add(*option, settings); !added) {
            sources_.gap(option->origin,
                         "option " + shown((*option)["optionid"]) + ": " + added.error().message,
                         "Clients do not get it.", "Add it to option-data.");
        }
    }
    return settings;
}

}  // namespace leasehold::convert
