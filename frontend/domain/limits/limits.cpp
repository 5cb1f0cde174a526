#include "domain/limits/limits.h"

#include <openssl/sha.h>

#include <algorithm>
#include <array>
#include <charconv>
#include <utility>

#include "base/text.h"

namespace leasehold {
namespace {

constexpr std::string_view kSpawned = "SPAWN_";

constexpr std::int64_t kDaySeconds = 86'400;
constexpr std::pair<std::string_view, std::int64_t> kRateUnits[] = {
    // tidy: table
    {"second", 1},
    {"minute", 60},
    {"hour", 3600},
    {"day", kDaySeconds},
    {"week", 7 * kDaySeconds},
    {"month", 30 * kDaySeconds},
    {"year", 365 * kDaySeconds},
};

const LimitValues* values_of(const Limits::ByName& all, std::string_view name) {
    const auto found = all.find(name);
    return found == all.end() ? nullptr : &found->second;
}

bool is_spawned_by(std::string_view name, std::string_view template_name) {
    name.remove_prefix(kSpawned.size());
    return name.starts_with(template_name) && name.substr(template_name.size()).starts_with('_');
}

/// The limits of the template that spawned the client's class at `place`, if there are any.
const LimitValues* template_values(const Request& request, std::size_t place) {
    const std::string& name = request.classes.at(place);
    if (!name.starts_with(kSpawned)) return nullptr;
    const Limits::ByName& templates = request.config->limits->templates;
    // Names are ambiguous if there are templates "a" and "a_b", but classification puts each
    // template right after the class that it spawned.
    if (place + 1 < request.classes.size()) {
        const ClientClass* next = request.config->client_class(request.classes.at(place + 1));
        if (next != nullptr && next->is_template && is_spawned_by(name, next->name)) {
            return values_of(templates, next->name);
        }
    }
    // A reservation or a hook has named the class. The longest name that fits comes last.
    const LimitValues* found = nullptr;
    for (const auto& [template_name, values] : templates) {
        if (is_spawned_by(name, template_name)) found = &values;
    }
    return found;
}

/// Calls `use` for each class of the client for which `select` finds a value. A spawned class that
/// is defined with a value of its own overrides its template.
template <class Select, class Use>
void for_each_class_value(const Request& request, const Select& select, const Use& use) {
    for (std::size_t i = 0; i < request.classes.size(); ++i) {
        const std::string& name = request.classes.at(i);
        const LimitValues* own = values_of(request.config->limits->classes, name);
        const bool has_own = own != nullptr && select(*own).has_value();
        const LimitValues* values = has_own ? own : template_values(request, i);
        if (values == nullptr) continue;
        if (const auto& value = select(*values)) use(name, *value, /*is_spawned=*/!has_own);
    }
}

/// Spawned classes are named by octets from the client, which need not be text.
std::string limit_holder(std::uint32_t subnet_id, std::string_view class_name) {
    if (subnet_id != 0) return "the subnet with the id " + std::to_string(subnet_id);
    std::string text = "the class '";
    for (const std::uint8_t octet : as_bytes(class_name)) {
        if (octet >= ' ' && octet <= '~' && octet != '\\' && octet != '\'') {
            text += static_cast<char>(octet);
        } else {
            text += "\\x" + to_hex({&octet, 1});
        }
    }
    return text + "'";
}

}  // namespace

std::optional<Rate> parse_rate(std::string_view text) {
    text = trimmed(text);
    Rate rate{0, {}, std::string(text)};
    const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), rate.packets);
    if (error != std::errc{}) return std::nullopt;
    text.remove_prefix(static_cast<std::size_t>(end - text.data()));
    for (const std::string_view words : {" packets per ", " packet per "}) {
        if (!text.starts_with(words)) continue;
        for (const auto& [unit, length] : kRateUnits) {
            if (text.substr(words.size()) != unit) continue;
            rate.period = seconds(length);
            return rate;
        }
    }
    return std::nullopt;
}

std::uint64_t limit_hash(LeaseKind kind, std::uint32_t subnet_id, std::string_view class_name) {
    Writer input;
    input.u8(static_cast<std::uint8_t>(kind));
    input.u32(subnet_id);
    input.bytes(as_bytes(class_name));
    std::array<std::uint8_t, SHA256_DIGEST_LENGTH> digest{};
    SHA256(input.view().data(), input.size(), digest.data());
    return Reader(digest).u64() >> 1;  // SQL's bigint has a sign
}

std::vector<LimitedClass> limited_classes(const Request& request, LeaseKind kind) {
    std::vector<LimitedClass> limited;
    if (request.config->limits == nullptr) return limited;
    for_each_class_value(
        request, [&](const LimitValues& values) -> const auto& { return values.leases(kind); },
        [&](const std::string& name, std::uint32_t limit, bool) {
            limited.push_back({limit_hash(kind, 0, name), limit, 0, name});
        });
    return limited;
}

std::optional<std::uint32_t> subnet_limit(const Config& config, std::uint32_t subnet_id,
                                          LeaseKind kind) {
    if (config.limits == nullptr) return std::nullopt;
    const auto found = config.limits->subnets.find(subnet_id);
    return found == config.limits->subnets.end() ? std::nullopt : found->second.leases(kind);
}

bool network_has_limit(const Request& request, LeaseKind kind) {
    if (request.config->limits == nullptr || request.network == nullptr) return false;
    return std::ranges::any_of(request.network->subnet_ids, [&](std::uint32_t id) {
        return subnet_limit(*request.config, id, kind).has_value();
    });
}

std::vector<AppliedRate> rates_of(const Request& request) {
    std::vector<AppliedRate> rates;
    const Limits* limits = request.config->limits.get();
    if (limits == nullptr || !limits->has_rates) return rates;
    // Each family has a limiter of its own, so the kind of lease does not matter.
    constexpr LeaseKind kAnyKind = LeaseKind::V4;
    for_each_class_value(
        request, [](const LimitValues& values) -> const auto& { return values.rate; },
        [&](const std::string& name, const Rate& rate, bool is_spawned) {
            rates.push_back({limit_hash(kAnyKind, 0, name), &rate, 0, name, is_spawned});
        });
    if (request.subnet == nullptr) return rates;
    const std::uint32_t id = request.subnet->id;
    const auto found = limits->subnets.find(id);
    if (found == limits->subnets.end()) return rates;
    if (const std::optional<Rate>& rate = found->second.rate) {
        rates.push_back({limit_hash(kAnyKind, id, ""), &*rate, id, "", false});
    }
    return rates;
}

Event limit_event(const LimitedClass& reached, LeaseKind kind) {
    return {EventKind::ClassLimit,
            {},
            limit_holder(reached.subnet_id, reached.name) + " has reached its " +
                (kind == LeaseKind::Pd ? "prefix-limit" : "address-limit")};
}

Event limit_event(const AppliedRate& exceeded) {
    return {EventKind::RateLimit,
            {},
            limit_holder(exceeded.subnet_id, exceeded.class_name) + " exceeds its rate-limit of " +
                exceeded.rate->text};
}

}  // namespace leasehold
