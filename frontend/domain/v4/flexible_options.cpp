#include "domain/v4/flexible_options.h"

#include "codec/option_value.h"
#include "domain/clients/classify.h"

namespace leasehold {
namespace {

using Action = FlexibleOption::Action;

/// The octets that the expression gives; nothing: it gives none.
std::optional<Bytes> value_of(const FlexibleOption& option, const ExpressionInput& input,
                              const OptionSchema& schema) {
    const auto value = evaluate_text(option.expression, input);
    if (!value || value->empty()) return std::nullopt;
    if (option.text_space.empty()) return to_bytes(as_bytes(*value));
    const auto def = schema.find(option.text_space, option.sub_code.value_or(option.code));
    if (!def) return std::nullopt;
    auto data = option_from_text(*def, *value);
    return data ? std::optional(std::move(*data)) : std::nullopt;
}

/// The sub-options of option 125 stand in a block for each enterprise (RFC 3925 §4), others in the
/// option itself (enterprise 0). Nothing: there is no such place.
std::optional<Bytes> place_of_parts(const OptionMap& options, const FlexibleOption& option) {
    const Bytes* data = options.find(option.code);
    if (data == nullptr) return std::nullopt;
    if (option.enterprise == 0) return *data;
    for (const EnterpriseData& block : enterprise_data(*data)) {
        if (block.enterprise == option.enterprise) return to_bytes(block.data);
    }
    return std::nullopt;
}

/// Nothing for `parts`: the place goes, and the option with its last one.
void put_parts(const FlexibleOption& option, const std::optional<Bytes>& parts,
               OptionMap& options) {
    static constexpr std::size_t kBlockMax = 255;
    Writer out;
    if (option.enterprise == 0) {
        if (!parts) return options.erase(option.code);
        return options.set(option.code, *parts);
    }
    const auto write_block = [&](std::uint32_t enterprise, ByteView data) {
        out.u32(enterprise);
        out.u8(static_cast<std::uint8_t>(data.size()));
        out.bytes(data);
    };
    if (parts && parts->size() > kBlockMax) return;
    const Bytes before = options.contains(option.code) ? *options.find(option.code) : Bytes();
    for (const EnterpriseData& block : enterprise_data(before)) {
        if (block.enterprise != option.enterprise) write_block(block.enterprise, block.data);
    }
    if (parts) write_block(option.enterprise, *parts);
    if (out.size() == 0) return options.erase(option.code);
    options.set(option.code, out.take());
}

void change_sub_option(const FlexibleOption& option, const std::optional<Bytes>& value,
                       OptionMap& options) {
    const auto place = place_of_parts(options, option);
    if (!place && !option.changes_container) return;
    bool was_there = false;
    Writer out;
    for (const SubOption& part : sub_options(place.value_or(Bytes()))) {
        const bool same = part.code == option.sub_code;
        was_there = was_there || same;
        if (!same) write_sub_option(part.code, part.data, out);
    }
    if (option.action == Action::Add ? was_there : !value && !was_there) return;
    if (value) write_sub_option(*option.sub_code, *value, out);
    const bool goes = out.size() == 0 && option.changes_container;
    put_parts(option, goes ? std::nullopt : std::optional(out.take()), options);
}

void change_option(const FlexibleOption& option, std::optional<Bytes> value, OptionMap& options) {
    if (!value) return options.erase(option.code);
    if (option.action == Action::Add && options.contains(option.code)) return;
    options.set(option.code, std::move(*value));
}

/// RFC 3046 §2.2: option 82 stands last.
void put_relay_information_last(OptionMap& options) {
    const Bytes* information = options.find(option4::kRelayAgentInformation);
    if (information == nullptr) return;
    Bytes data = *information;
    options.erase(option4::kRelayAgentInformation);
    options.set(option4::kRelayAgentInformation, std::move(data));
}

}  // namespace

void change_flexible_options(const Request4& request, const OptionLayers& layers, Packet4& reply) {
    const Config& config = *request.config;
    if (config.flexible_options.empty()) return;
    const ClassSet& classes = layers.classes();
    for (const FlexibleOption& option : config.flexible_options) {
        const auto is_in_class = [&](const std::string& name) { return is_in(classes, name); };
        if (!std::ranges::all_of(option.classes, is_in_class)) continue;
        const ExpressionInput input{option.reads_answer ? reply : request.packet, request.arrival,
                                    classes, &config.option_schema};
        std::optional<Bytes> value;
        if (option.action == Action::Remove) {
            if (!evaluate_condition(option.expression, input).value_or(false)) continue;
        } else {
            value = value_of(option, input, config.option_schema);
            if (!value || layers.is_never_sent(option.code)) continue;
        }
        if (option.sub_code) {
            change_sub_option(option, value, reply.options);
        } else {
            change_option(option, std::move(value), reply.options);
        }
    }
    put_relay_information_last(reply.options);
}

}  // namespace leasehold
