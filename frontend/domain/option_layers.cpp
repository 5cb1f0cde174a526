#include "domain/option_layers.h"

#include <span>
#include <utility>

namespace leasehold {

/// The values of one option.
static std::span<const OptionValue> same_in(const OptionSet& set, std::uint16_t code,
                                            std::uint32_t enterprise) {
    return std::ranges::equal_range(set, std::pair(enterprise, code), {}, order_of);
}

OptionLayers::OptionLayers(const Request& request, const PoolPlace& place, const ClassSet& classes,
                           std::vector<const OptionSet*> of_classes, const OptionSet* of_hook)
    : classes_(classes), of_classes_(std::move(of_classes)) {
    if (request.config != nullptr) of_server_ = &request.config->options;
    inner_[0] = of_hook;
    if (request.host != nullptr) inner_[1] = &request.host->options;
    if (place.pool != nullptr) inner_[2] = &place.pool->options;
    if (place.other_pool != nullptr) inner_[3] = &place.other_pool->options;
    if (place.subnet != nullptr) inner_[4] = &place.subnet->options;
    if (request.network != nullptr) inner_[5] = &request.network->options;
    constexpr std::size_t kUnindexedMax = 16;
    if (of_classes_.size() > kUnindexedMax) make_index();
}

void OptionLayers::make_index() {
    for_each_set([&](const OptionSet& set) {
        for (const OptionValue& value : set) {
            Settled& entry = index_[order_of(value)];
            if (entry.value == nullptr && is_for_client(value)) entry.value = &value;
            if (value.never_send) entry.never_sent = true;
            if (value.always_send) always_sent_[value.enterprise].push_back(value.code);
        }
        return false;
    });
}

OptionLayers::Settled OptionLayers::settled(std::uint16_t code, std::uint32_t enterprise) const {
    const auto found = index_.find({enterprise, code});
    return found == index_.end() ? Settled{} : found->second;
}

bool OptionLayers::is_for_client(const OptionValue& value) const {
    // Everybody is in ALL.
    const auto is_in = [&](const std::string& name) {
        return name == "ALL" || classes_.contains(name);
    };
    return value.classes.empty() || std::ranges::any_of(value.classes, is_in);
}

const OptionValue* OptionLayers::find(std::uint16_t code, std::uint32_t enterprise) const {
    if (!index_.empty()) return settled(code, enterprise).value;
    const OptionValue* found = nullptr;
    for_each_set([&](const OptionSet& set) {
        for (const OptionValue& value : same_in(set, code, enterprise)) {
            if (found == nullptr && is_for_client(value)) found = &value;
        }
        return found != nullptr;
    });
    return found;
}

bool OptionLayers::is_never_sent(std::uint16_t code, std::uint32_t enterprise) const {
    if (!index_.empty()) return settled(code, enterprise).never_sent;
    return for_each_set([&](const OptionSet& set) {
        return std::ranges::any_of(same_in(set, code, enterprise), &OptionValue::never_send);
    });
}

}  // namespace leasehold
