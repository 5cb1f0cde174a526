// option-def: what the configuration adds to the table of options.

#include <algorithm>
#include <map>

#include "base/text.h"
#include "codec/option_type.h"
#include "config/keywords/keywords.h"
#include "config/readers.h"

namespace leasehold {
namespace {

constexpr std::uint32_t kDefinedCodeMax4 = 255, kDefinedCodeMax6 = 65535;
constexpr std::uint16_t kPrivateMin = 224, kPrivateMax = 254;  // RFC 3942

bool is_letter_or_digit(char c) {
    return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9');
}

/// As Kea: letters, digits, and inside of them "-" and "_".
bool is_name(std::string_view text) {
    if (text.empty() || !is_letter_or_digit(text.front()) || !is_letter_or_digit(text.back())) {
        return false;
    }
    return std::ranges::all_of(
        text, [](char c) { return is_letter_or_digit(c) || c == '-' || c == '_'; });
}

std::string option_type_names() {
    std::string names;
    for (std::size_t i = 0; i <= static_cast<std::size_t>(OptionType::Record); ++i) {
        names += (names.empty() ? "" : ", ") + std::string(name_of(static_cast<OptionType>(i)));
    }
    return names;
}

std::optional<OptionType> read_type(const Section& entry, std::string_view key,
                                    std::string_view name) {
    const auto type = option_type_of(name, entry.family());
    if (!type) {
        entry.error(key, "there is no type '" + std::string(name) + "'; expected one of " +
                             option_type_names());
    }
    return type;
}

/// May nothing stand behind a value of this type?
bool takes_the_rest(OptionType type) {
    return type == OptionType::String || type == OptionType::Binary;
}

/// record-types: false if it has been told what is wrong.
bool read_fields(const Section& entry, CustomOption& option) {
    std::string_view rest;
    const std::string text = entry.text("record-types").value_or("");
    if (option.type != OptionType::Record) {
        if (text.empty()) return true;
        entry.error("record-types", "only an option of type 'record' has record-types");
        return false;
    }
    rest = text;
    for (bool more = !trimmed(rest).empty(); more;) {
        const std::size_t comma = rest.find(',');
        more = comma != std::string_view::npos;
        const auto type = read_type(entry, "record-types", trimmed(rest.substr(0, comma)));
        if (!type) return false;
        if (*type == OptionType::Record || *type == OptionType::Empty) {
            entry.error("record-types",
                        "a record has no field of type '" + std::string(name_of(*type)) + "'");
            return false;
        }
        if (!option.fields.empty() && takes_the_rest(option.fields.back())) {
            entry.error("record-types", "no field can stand behind one of type '" +
                                            std::string(name_of(option.fields.back())) +
                                            "', which has no end");
            return false;
        }
        option.fields.push_back(*type);
        if (more) rest.remove_prefix(comma + 1);
    }
    if (option.fields.size() >= 2) return true;
    entry.error("record-types",
                "a record has at least two fields, got " + std::to_string(option.fields.size()));
    return false;
}

bool check_array(const Section& entry, const CustomOption& option) {
    if (!option.array) return true;
    const OptionType last = option.fields.empty() ? option.type : option.fields.back();
    if (takes_the_rest(last) || last == OptionType::Empty) {
        entry.error("array", "there is no array of type '" + std::string(name_of(last)) +
                                 "': its values could not be told apart");
        return false;
    }
    if (!option.encapsulates.empty()) {
        entry.error("encapsulate", "an array has no end that sub-options could stand behind");
        return false;
    }
    return true;
}

/// The space of the options of whole messages.
std::string whole_space(const Section& entry) { return numbered("dhcp", entry.family()); }

bool read_spaces(const Section& entry, CustomOption& option) {
    const Family family = entry.family();
    const auto is_space = [&](std::string_view key, const std::string& name) {
        if (is_name(name) && is_option_space(name, family)) return true;
        entry.error(key, "'" + name + "' is no space of " + numbered("DHCPv", family) + " options");
        return false;
    };
    option.space = entry.text("space").value_or(whole_space(entry));
    option.encapsulates = entry.text("encapsulate").value_or("");
    if (!is_space("space", option.space)) return false;
    if (option.encapsulates.empty()) return true;
    if (!is_space("encapsulate", option.encapsulates)) return false;
    if (option.encapsulates == option.space) {
        entry.error("encapsulate", "an option cannot hold the space that it belongs to");
        return false;
    }
    if (option.encapsulates == whole_space(entry)) {
        entry.error("encapsulate", "'" + option.encapsulates +
                                       "' is the space of whole messages: no option holds it");
        return false;
    }
    return true;
}

/// Software that was written for an older Kea defines what that did not know.
std::string standard_remedy(const OptionDef& standard) {
    std::string remedy = "is the standard option '" + std::string(standard.name) +
                         "': it cannot be defined anew; remove this definition, and call it so in "
                         "option-data";
    if (standard.type != OptionType::Record && standard.type != OptionType::Empty) {
        remedy += ", whose data is then " + std::string(rule_of(standard.type).expected);
    }
    return remedy;
}

/// Do both have the same values? Then no harm is done by defining it again, as configurations do
/// for a Kea that does not know the option.
bool is_same(const OptionDef& left, const OptionDef& right) {
    return left.type == right.type && left.array == right.array &&
           left.encapsulates == right.encapsulates && std::ranges::equal(left.fields, right.fields);
}

/// Refuses what Kea refuses. Its users had to define the standard options that it lacks, so their
/// definitions of those count before ours.
bool check_place(const Section& entry, const CustomOption& option, bool in_class) {
    const auto refuse = [&](std::string_view key, const std::string& why) {
        entry.error(key, why);
        return false;
    };
    if (option.space != whole_space(entry)) {
        return !in_class || refuse("space", "a class defines options of the space 'dhcp4' only");
    }
    const Family family = entry.family();
    if (family == Family::V4) {
        if (option.code == option4::kEnd) {
            return refuse("code", "255 ends the options (RFC 2132 §3.2)");
        }
        // What option 43 holds is the vendor's business (RFC 2132 §8.4).
        if (option.code == option4::kVendorOptions) return true;
    }
    if (in_class && (option.code < kPrivateMin || option.code > kPrivateMax)) {
        return refuse("code", "a class defines option 43 and the private ones, 224 to 254, only");
    }
    const OptionDef* same_code = find_option(family, option.code);
    if (is_defined_by_kea(family, option.code) && !is_same(option.def(), *same_code)) {
        return refuse("code",
                      "option " + std::to_string(option.code) + " " + standard_remedy(*same_code));
    }
    const OptionDef* same_name = find_option(family, option.name);
    if (same_name != nullptr && same_name != same_code &&
        is_defined_by_kea(family, same_name->code)) {
        return refuse("name", "'" + option.name + "' " + standard_remedy(*same_name));
    }
    return true;
}

bool read_code(const Section& entry, CustomOption& option) {
    if (entry.has("code")) {
        const auto code = entry.integer("code");
        if (!code) return false;  // it has been told
        // 0 is the pad of whole messages (RFC 2132 §3.1); a space of sub-options may have it.
        const bool whole = entry.text("space").value_or(whole_space(entry)) == whole_space(entry);
        const std::uint32_t max =
            entry.family() == Family::V4 ? kDefinedCodeMax4 : kDefinedCodeMax6;
        if (*code > max || (whole && *code == 0)) {
            entry.error("code", std::string("expected an option code from ") + (whole ? "1" : "0") +
                                    " to " + std::to_string(max) + ", got " +
                                    std::to_string(*code));
            return false;
        }
        option.code = static_cast<std::uint16_t>(*code);
        return true;
    }
    // As Kea's manual has it: the name of option 43 is enough.
    const OptionDef* named = find_option(entry.family(), option.name);
    if (entry.family() == Family::V4 && named != nullptr &&
        named->code == option4::kVendorOptions) {
        option.code = named->code;
        return true;
    }
    entry.error("", "an option-def needs 'code'");
    return false;
}

std::optional<CustomOption> read_def(const Section& entry, bool in_class) {
    for (const std::string_view key : {"name", "type"}) {
        if (!entry.has(key)) entry.error("", "an option-def needs '" + std::string(key) + "'");
    }
    const auto name = entry.text("name");
    const auto type_name = entry.text("type");
    if (!name || !type_name) return std::nullopt;
    CustomOption option;
    option.name = *name;
    option.array = entry.boolean("array").value_or(false);
    if (!is_name(*name)) {
        entry.error("name", "expected letters, digits, '-' and '_', got '" + *name + "'");
        return std::nullopt;
    }
    const auto type = read_type(entry, "type", *type_name);
    if (!type) return std::nullopt;
    option.type = *type;
    const bool good = read_code(entry, option) && read_spaces(entry, option) &&
                      read_fields(entry, option) && check_array(entry, option) &&
                      check_place(entry, option, in_class);
    return good ? std::optional(option) : std::nullopt;
}

/// Checks that no space holds itself, and that spaces are not nested too deeply. Visits each once.
class NestingCheck {
  public:
    /// `sections`: where each of the options is defined.
    NestingCheck(const std::vector<CustomOption>& options, const std::vector<Section>& sections)
        : options_(options), sections_(sections) {
        for (std::size_t i = 0; i < options.size(); ++i) {
            if (!options[i].encapsulates.empty()) spaces_[options[i].space].carriers.push_back(i);
        }
    }

    /// False: an error has been reported.
    bool passes() {
        return std::ranges::all_of(
            options_, [&](const CustomOption& option) { return visit(spaces_[option.space], 0); });
    }

  private:
    static constexpr std::size_t kNestingMax = 32;

    struct Space {
        std::vector<std::size_t> carriers;     ///< its options that encapsulate a space
        std::optional<std::size_t> following;  ///< the carrier that is being visited
        std::optional<std::size_t> depth;      ///< levels of spaces below it, once visited
    };

    bool visit(Space& space, std::size_t level) {
        if (space.depth) return true;
        if (space.following) {
            const CustomOption& option = options_[*space.following];
            return refuse(*space.following, "the space '" + option.space +
                                                "' would hold itself, by way of '" +
                                                option.encapsulates + "'");
        }
        std::size_t depth = 0;
        for (const std::size_t carrier : space.carriers) {
            space.following = carrier;
            Space& inner = spaces_[options_[carrier].encapsulates];
            if (level < kNestingMax && !visit(inner, level + 1)) return false;
            depth = std::max(depth, inner.depth.value_or(0) + 1);
            if (level + depth <= kNestingMax) continue;
            return refuse(carrier, "expected at most " + std::to_string(kNestingMax) +
                                       " levels of sub-options inside each other");
        }
        space.depth = depth;
        return true;
    }

    bool refuse(std::size_t carrier, const std::string& why) const {
        sections_[carrier].error("encapsulate", why);
        return false;
    }

    const std::vector<CustomOption>& options_;
    const std::vector<Section>& sections_;
    std::map<std::string_view, Space> spaces_;
};

}  // namespace

OptionSchema read_option_defs(const Section& section, const OptionSchema* outer) {
    std::vector<CustomOption> options;
    std::vector<Section> sections;
    // Places in both, by space and code, and by space and name.
    std::map<std::pair<std::string, std::uint16_t>, std::size_t> codes;
    std::map<std::pair<std::string, std::string>, std::size_t> names;
    for (const Section& entry : section.list("option-def")) {
        const auto option = read_def(entry, outer != nullptr);
        if (!option) continue;
        const auto same_code = codes.find({option->space, option->code});
        const auto same_name = names.find({option->space, option->name});
        if (same_code != codes.end() || same_name != names.end()) {
            const std::size_t same =
                same_code != codes.end() ? same_code->second : same_name->second;
            const std::string there = entry.problems().place(sections[same].origin());
            entry.error("",
                        "the option '" + options[same].name + "' (" +
                            std::to_string(options[same].code) + ") is defined already, at " +
                            there,
                        there);
            continue;
        }
        codes[{option->space, option->code}] = options.size();
        names[{option->space, option->name}] = options.size();
        options.push_back(*option);
        sections.push_back(entry);
    }
    if (!NestingCheck(options, sections).passes()) options.clear();
    return OptionSchema(std::move(options), outer, section.family());
}

}  // namespace leasehold
