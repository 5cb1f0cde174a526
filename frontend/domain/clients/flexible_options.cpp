#include "domain/clients/flexible_options.h"

#include <algorithm>
#include <utility>

#include "codec/option_value.h"
#include "codec/wire6.h"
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

/// Applies the entry to the sub-options of one container. False: it changes nothing.
bool change_parts(const FlexibleOption& option, const std::optional<Bytes>& value,
                  OptionMap& parts) {
    const bool was_there = parts.contains(*option.sub_code);
    if (option.action == Action::Add ? was_there : !value && !was_there) return false;
    parts.erase(*option.sub_code);
    if (value) parts.append(*option.sub_code, *value);
    return true;
}

void change_sub_option(const FlexibleOption& option, const std::optional<Bytes>& value,
                       Packet4& reply) {
    const auto place = place_of_parts(reply.options, option);
    if (!place && !option.changes_container) return;
    OptionMap parts;
    for (SubOption& part : sub_options(place.value_or(Bytes()))) {
        parts.append(part.code, std::move(part.data));
    }
    if (!change_parts(option, value, parts)) return;
    Writer out;
    for (const Option& part : parts) write_sub_option(part.code, part.data, out);
    const bool goes = out.size() == 0 && option.changes_container;
    put_parts(option, goes ? std::nullopt : std::optional(out.take()), reply.options);
}

/// Option 17 stands once for each enterprise, whose number precedes the sub-options (RFC 9915
/// §21.17).
void change_sub_option(const FlexibleOption& option, const std::optional<Bytes>& value,
                       Packet6& reply) {
    if (value && value->size() > kMessageSizeMax6) return;
    Writer out;
    if (option.enterprise != 0) out.u32(option.enterprise);
    const auto container = std::ranges::find_if(reply.options, [&](const Option& one) {
        return one.code == option.code &&
               (option.enterprise == 0 || Reader(one.data).u32() == option.enterprise);
    });
    const bool is_new = container == reply.options.end();
    if (is_new && !option.changes_container) return;
    OptionMap parts;
    if (!is_new) parts = sub_options6(ByteView(container->data).subspan(out.size()));
    if (!change_parts(option, value, parts)) return;
    write_options6(parts, out);
    OptionMap changed;
    for (auto one = reply.options.begin(); one != reply.options.end(); ++one) {
        if (one != container) changed.append(one->code, one->data);
    }
    if (!parts.empty() || !option.changes_container) changed.append(option.code, out.take());
    reply.options = std::move(changed);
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

template <class Packet>
void apply_flexible_options(const Request& request, const OptionLayers& layers, Packet& reply) {
    const Config& config = *request.config;
    const ClassSet& classes = layers.classes();
    for (const FlexibleOption& option : config.flexible_options) {
        const auto is_in_class = [&](const std::string& name) { return is_in(classes, name); };
        if (!std::ranges::all_of(option.classes, is_in_class)) continue;
        const ExpressionInput input{option.reads_answer ? reply : request.message(),
                                    request.arrival, classes, &config.option_schema};
        std::optional<Bytes> value;
        if (option.action == Action::Remove) {
            if (!evaluate_condition(option.expression, input).value_or(false)) continue;
        } else {
            value = value_of(option, input, config.option_schema);
            if (!value || layers.is_never_sent(option.code)) continue;
        }
        if (option.sub_code) {
            change_sub_option(option, value, reply);
        } else {
            change_option(option, std::move(value), reply.options);
        }
    }
}

}  // namespace

void change_flexible_options(const Request& request, const OptionLayers& layers, Packet4& reply) {
    if (request.config->flexible_options.empty()) return;
    apply_flexible_options(request, layers, reply);
    put_relay_information_last(reply.options);
}

void change_flexible_options(const Request& request, const OptionLayers& layers, Packet6& reply) {
    apply_flexible_options(request, layers, reply);
}

}  // namespace leasehold
