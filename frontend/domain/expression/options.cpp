#include "domain/expression/options.h"

#include <algorithm>

#include "codec/option_defs6.h"
#include "codec/option_type.h"

namespace leasehold {
namespace {

/// An enterprise's part of option 124 or 125: number, length, data.
struct EnterprisePart {
    std::uint32_t enterprise;
    ByteView data;
};

std::optional<EnterprisePart> next_part(Reader& reader) {
    EnterprisePart part{};
    part.enterprise = reader.u32();
    part.data = reader.bytes(reader.u8());
    return reader.ok() ? std::optional(part) : std::nullopt;
}

bool is_wanted(std::uint32_t found, std::int64_t wanted) { return wanted == 0 || found == wanted; }

/// Options of DHCPv6 that hold options of whole messages, behind so many bytes.
struct Holder6 {
    std::uint16_t code;
    std::size_t offset;
};
constexpr Holder6 kHolders6[] = {
    {option6::kIaNa, 12},      {option6::kIaTa, 4},      {option6::kIaAddress, 24},
    {option6::kIaPd, 12},      {option6::kIaPrefix, 25}, {option6::kLeaseQuery, 17},
    {option6::kClientData, 0},
};

/// Where Kea's definition differs from the one by which we read a configuration.
void adjust_to_kea(Family family, std::string_view space, OptionDef& def) {
    constexpr std::uint16_t kCivicAddress = 36, kNetworkInterface = 62;
    if (family == Family::V4) {
        if (space == "dhcp-agent-options-space" && def.code == option4::kRelayPort) {
            def.type = OptionType::Uint16;
        }
    } else if (space == kOptionSpace6) {
        if (def.code == option6::kUserClass) def = {def.code, def.name, OptionType::Binary};
        if (def.code == kCivicAddress || def.code == kNetworkInterface) def.array = false;
    }
}

std::string_view space_of_messages(Family family) { return option_spaces(family).front().name; }

}  // namespace

FoundOption OptionFinder::typed(std::string_view space, std::uint16_t code, ByteView data) const {
    constexpr std::uint16_t kPrivateFirst = 224;
    FoundOption option{std::nullopt, code, data, space == space_of_messages(family_)};
    const bool is_late = family_ == Family::V4 && option.whole &&
                         (code == option4::kVendorOptions || code >= kPrivateFirst);
    if (is_late && early_) return option;
    const bool is_standard = option.whole && !is_late && is_defined_by_kea(family_, code);
    if (!is_standard && schema_ != nullptr && space != kCableLabsSpace) {
        option.def = schema_->find_defined(space, code);
    }
    if (option.def || (option.whole && !is_standard && !is_late)) return option;
    if (const OptionDef* standard = find_option(family_, space, code)) {
        option.def = *standard;
        adjust_to_kea(family_, space, *option.def);
    }
    return option;
}

std::optional<FoundOption> OptionFinder::find(const OptionMap& options, std::uint16_t code) const {
    const Bytes* data = options.find(code);
    if (data == nullptr) return std::nullopt;
    return typed(space_of_messages(family_), code, *data);
}

std::optional<FoundOption> OptionFinder::find(SubOptionField field, std::int64_t code) const {
    SubOptionField untyped{"", field.data, field.padded};
    while (const auto option = take(untyped)) {
        if (option->code == code) return typed(field.space, option->code, option->data);
    }
    return std::nullopt;
}

std::optional<FoundOption> OptionFinder::take(SubOptionField& field) const {
    while (field.padded && !field.data.empty() && field.data.front() == option4::kPad) {
        field.data = field.data.subspan(1);
    }
    if (field.padded && !field.data.empty() && field.data.front() == option4::kEnd)
        return std::nullopt;
    Reader reader(field.data);
    const std::uint16_t code = family_ == Family::V4 ? reader.u8() : reader.u16();
    const ByteView data = reader.bytes(family_ == Family::V4 ? reader.u8() : reader.u16());
    if (!reader.ok()) return std::nullopt;
    field.data = reader.rest();
    if (field.space.empty()) return FoundOption{std::nullopt, code, data};
    return typed(field.space, code, data);
}

std::optional<SubOptionField> OptionFinder::sub_options_of(const FoundOption& option) const {
    Reader reader(option.data);
    if (option.whole && family_ == Family::V4 && option.code == option4::kVivso) {
        const auto part = next_part(reader);
        if (!part) return std::nullopt;
        return VendorOptions{part->enterprise, part->data}.field();
    }
    if (option.whole && family_ == Family::V6) {
        if (option.code == option6::kVendorOptions) {
            const VendorOptions vendor{reader.u32(), reader.rest()};
            return reader.ok() ? std::optional(vendor.field()) : std::nullopt;
        }
        const auto* holder = std::ranges::find(kHolders6, option.code, &Holder6::code);
        if (holder != std::end(kHolders6)) {
            reader.skip(holder->offset);
            if (!reader.ok()) return std::nullopt;
            // Kea leaves what an IA_TA holds without types.
            return SubOptionField{option.code == option6::kIaTa ? "" : kOptionSpace6,
                                  reader.rest()};
        }
    }
    if (!option.def || option.def->encapsulates.empty()) return std::nullopt;
    const OptionDef& def = *option.def;
    std::size_t offset = 0;
    for (const OptionType type :
         def.type == OptionType::Record ? def.fields : std::span(&def.type, 1)) {
        if (type != OptionType::Empty && !skip_value(type, option.data, offset))
            return std::nullopt;
    }
    const bool padded = family_ == Family::V4 && option.whole &&
                        option.code == option4::kVendorOptions &&
                        !typed(def.encapsulates, option4::kPad, {}).def &&
                        !typed(def.encapsulates, option4::kEnd, {}).def;
    return SubOptionField{def.encapsulates, option.data.subspan(offset), padded};
}

ByteView without_final_nuls(ByteView text) {
    while (!text.empty() && text.back() == 0) text = text.first(text.size() - 1);
    return text;
}

ByteView binary_of(const FoundOption& option) {
    const bool is_text = option.def && option.def->type == OptionType::String;
    return is_text ? without_final_nuls(option.data) : option.data;
}

std::uint32_t length_of(const Packet4& packet) {
    constexpr std::size_t kFixedSize = 236, kOptionHeader = 2;
    std::size_t length = kFixedSize;
    for (const Option& option : packet.options) length += kOptionHeader + option.data.size();
    return static_cast<std::uint32_t>(length);
}

std::optional<VendorOptions> vendor_options(const Packet4& packet, std::int64_t enterprise) {
    const Bytes* data = packet.options.find(option4::kVivso);
    if (data == nullptr) return std::nullopt;
    Reader reader(*data);
    const auto part = next_part(reader);
    if (!part || !is_wanted(part->enterprise, enterprise)) return std::nullopt;
    return VendorOptions{part->enterprise, part->data};
}

std::optional<VendorClassChunks> vendor_class(const Packet4& packet, std::int64_t enterprise) {
    const Bytes* data = packet.options.find(option4::kVivco);
    return data == nullptr ? std::nullopt : vendor_class_in(*data, enterprise);
}

std::optional<VendorClassChunks> vendor_class_in(ByteView data, std::int64_t enterprise) {
    Reader reader(data);
    auto part = next_part(reader);
    if (!part || !is_wanted(part->enterprise, enterprise)) return std::nullopt;
    VendorClassChunks chunks{part->enterprise, {}};
    for (; part && part->enterprise == chunks.enterprise; part = next_part(reader)) {
        chunks.data.push_back(part->data);
    }
    return chunks;
}

}  // namespace leasehold
