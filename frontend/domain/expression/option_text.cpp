// The text of an option in an expression (`option[57].text`): what the logs of Kea 3.0 show of it,
// since that is what its expressions compare with. Data that is too short for its type is shown as
// that of an unknown option, and surplus data is left out.

#include <algorithm>

#include "codec/domain_name.h"
#include "codec/option_defs6.h"
#include "codec/option_type.h"
#include "codec/wire6.h"
#include "domain/expression/option_formats.h"
#include "domain/expression/options.h"

namespace leasehold {
namespace {

/// A part of an option's text, and the bytes that Kea counts for it. That is the length of what Kea
/// would send: without surplus data, and without compression.
struct ShownPart {
    std::string text;
    std::size_t length = 0;
};

/// A value that Kea shows in another way than a configuration writes it.
std::string variable_value_text(OptionType type, Reader& reader) {
    switch (type) {
        case OptionType::String:
            return '"' + to_string(without_final_nuls(reader.rest())) + '"';
        case OptionType::Tuple:
            return '"' + to_string(reader.bytes(reader.u8())) + '"';
        case OptionType::LongTuple:
            return '"' + to_string(reader.bytes(reader.u16())) + '"';
        case OptionType::Ipv6Prefix:
            reader.skip((reader.u8() + 7U) / 8U);
            return "";  // Kea shows only the type
        case OptionType::Psid: {
            const unsigned bits = reader.u8(), value = reader.u16();
            if (bits > 16) reader.fail();
            if (!reader.ok()) return "";
            return "len=" + std::to_string(bits) + ",psid=" + std::to_string(value >> (16 - bits));
        }
        default: {
            const ByteView rest = reader.rest();
            return with_quoted_data(upper_case_hex(rest), rest);
        }
    }
}

/// The value at `offset`, which moves behind it; nothing: there is none.
std::optional<ShownPart> value_text(OptionType type, ByteView data, std::size_t& offset) {
    const std::size_t start = offset;
    std::string text;
    if (type >= OptionType::Boolean && type <= OptionType::Ipv6Address) {
        if (!rule_of(type).print(data, offset, text)) return std::nullopt;
    } else if (type == OptionType::SearchList) {
        const auto name = read_domain_name(data, offset);
        if (!name) return std::nullopt;
        return *name == "." ? ShownPart{"\".\"", 1}
                            : ShownPart{'"' + *name + ".\"", name->size() + 2};
    } else if (type == OptionType::Fqdn) {
        const auto name = dns_name_text(data, offset);
        if (!name) return std::nullopt;
        text = '"' + *name + '"';
    } else {
        Reader reader(data.subspan(offset));
        text = variable_value_text(type, reader);
        if (!reader.ok()) return std::nullopt;
        offset = data.size() - reader.remaining();
    }
    return ShownPart{text, offset - start};
}

/// The type by which Kea reads the items of an array, or a single value.
OptionType item_type(const OptionDef& def, Family family) {
    if (!def.array) return def.type;
    if (def.type == OptionType::Int16) return OptionType::Uint16;
    if (def.type == OptionType::Int32) return OptionType::Uint32;
    return def.type == OptionType::Fqdn && family == Family::V4 ? OptionType::SearchList : def.type;
}

/// " 1500 (uint16)", " 1(uint8) 3(uint8)", " 192.0.2.1 192.0.2.2"; nothing: the data does not fit.
std::optional<ShownPart> values_text(const OptionDef& def, Family family, ByteView data) {
    ShownPart all;
    if (def.type == OptionType::Empty) return all;
    const OptionType item = item_type(def, family);
    const std::span<const OptionType> fields =
        def.type == OptionType::Record ? def.fields : std::span(&item, 1);
    const bool of_numbers = def.array && item >= OptionType::Uint8 && item <= OptionType::Int32;
    const bool of_addresses =
        def.array && (item == OptionType::Ipv4Address || item == OptionType::Ipv6Address);
    const std::size_t needed = of_addresses ? 0 : fields.size();
    std::size_t offset = 0;
    for (std::size_t i = 0; i < needed || (def.array && offset < data.size()); ++i) {
        const OptionType type = fields[std::min(i, fields.size() - 1)];
        const auto value = value_text(type, data, offset);
        if (!value) return std::nullopt;
        all.text += " " + value->text;
        all.length += value->length;
        if (!of_addresses) all.text += (of_numbers ? "(" : " (") + std::string(name_of(type)) + ")";
    }
    return all;
}

/// The name in the head of an association of DHCPv6 or of what it holds; empty for other options.
std::string_view association_name(std::uint16_t code) {
    if (code == option6::kIaNa) return "IA_NA";
    if (code == option6::kIaPd) return "IA_PD";
    if (code == option6::kIaAddress) return "IAADDR";
    return code == option6::kIaPrefix ? "IAPREFIX" : "";
}

/// The address with all later bits cleared.
Ip first_bits(const Ip& address, std::size_t count) {
    Bytes bytes = to_bytes(address.bytes());
    for (std::size_t bit = count; bit < 8 * bytes.size(); ++bit) {
        bytes[bit / 8] &= static_cast<std::uint8_t>(~(0x80U >> bit % 8));
    }
    return *Ip::from_bytes(bytes);
}

/// RFC 9915 §21.4, §21.6, §21.21 and §21.22.
std::optional<ShownPart> association_text(const FoundOption& option) {
    Reader reader(option.data);
    std::string text;
    const auto numbers = [&](std::initializer_list<std::string_view> labels) {
        std::string all;
        for (const std::string_view label : labels) {
            all += std::string(label) + std::to_string(reader.u32());
        }
        return all;
    };
    if (option.code == option6::kIaAddress) {
        text = " address=" + take_ip6(reader).text();
        text += numbers({", preferred-lft=", ", valid-lft="});
    } else if (option.code == option6::kIaPrefix) {
        const std::string lifetimes = numbers({", preferred-lft=", ", valid-lft="});
        const std::uint8_t length = reader.u8();
        text = " prefix=" + first_bits(take_ip6(reader), length).text() + "/" +
               std::to_string(length) + lifetimes;
    } else {
        text = numbers({" iaid=", ", t1=", ", t2="});
    }
    if (!reader.ok()) return std::nullopt;
    return ShownPart{text, option.data.size() - reader.remaining()};
}

class OptionPrinter {
  public:
    explicit OptionPrinter(const OptionFinder& finder)
        : finder_(finder), family_(finder.family()) {}

    /// `depth`: in how many others the option stands.
    ShownPart print(const FoundOption& option, std::size_t depth) const {
        if (auto text = text_in_own_format(family_, option)) return {*text, option.data.size()};
        if (!option.def || option.def->type == OptionType::Binary || depth > kDepthMax) {
            return untyped(option.code, option.data);
        }
        const auto field = finder_.sub_options_of(option);
        if (option.def->type == OptionType::Empty && !field) return untyped(option.code, {});
        const std::string_view name =
            option.whole && family_ == Family::V6 ? association_name(option.code) : "";
        auto own = name.empty() ? values_text(*option.def, family_, binary_of(option))
                                : association_text(option);
        if (!own) return untyped(option.code, option.data);
        const ShownPart inside = field ? sub_options(*field, depth + 1) : ShownPart{};
        if (option.whole && family_ == Family::V4 && option.code == option4::kVivso) {
            own->text += " " + std::to_string(inside.length) + " (uint8)";
            ++own->length;
        }
        const std::size_t length = own->length + inside.length;
        return {option_head(family_, option.code, length, name) + ":" + own->text + inside.text,
                length};
    }

  private:
    /// Options that are nested more deeply are shown without their types: a client could otherwise
    /// make the text grow with the square of its message.
    static constexpr std::size_t kDepthMax = 8;

    ShownPart untyped(std::uint16_t code, ByteView data) const {
        return {untyped_text(family_, code, data), data.size()};
    }

    /// One on each line, ascending by code.
    ShownPart sub_options(SubOptionField field, std::size_t depth) const {
        std::vector<FoundOption> options;
        while (const auto option = finder_.take(field)) options.push_back(*option);
        if (options.empty()) return {};
        std::ranges::stable_sort(options, {}, &FoundOption::code);
        ShownPart all{",\noptions:"};
        for (const FoundOption& option : options) {
            const ShownPart one = print(option, depth);
            all.text += "\n" + std::string(2 * depth, ' ') + one.text;
            all.length += (family_ == Family::V4 ? 2 : kOptionHeadSize6) + one.length;
        }
        return all;
    }

    const OptionFinder& finder_;
    const Family family_;
};

}  // namespace

std::string text_of(const FoundOption& option, const OptionFinder& finder) {
    if (option.def && option.def->type == OptionType::String) return to_string(binary_of(option));
    return OptionPrinter(finder).print(option, 0).text;
}

}  // namespace leasehold
