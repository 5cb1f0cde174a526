#include "events/subscriptions.h"

#include <algorithm>

#include "base/hash.h"
#include "domain/config.h"
#include "domain/events/receiver_settings.h"
#include "domain/hooks/radius_settings.h"

namespace leasehold {
namespace {

/// A container gets a new name at each start, so its old backlog must not grow for long.
constexpr Duration kSubscriptionKeptMin = seconds(3600);

std::string name_on_frontend(const std::string& name, const std::string& frontend) {
    constexpr std::size_t kSizeMax = 255;
    const std::string full = name + "@" + frontend;
    if (full.size() <= kSizeMax) return full;
    return name + "@" + std::to_string(hash64(as_bytes(frontend), HashSeed::Name));
}

}  // namespace

Subscription DurableSubscriber::subscription() const {
    const Duration age_max = has_duty() ? seconds(settings->backlog_age_max_s) : Duration{};
    return {id, settings->kinds, settings->wants_reply, std::max(age_max, kSubscriptionKeptMin)};
}

bool DurableSubscriber::operator==(const DurableSubscriber& other) const {
    const auto is_same = [](const auto& one, const auto& another) {
        return one && another ? *one == *another : one == another;
    };
    return id == other.id && settings->written == other.settings->written &&
           is_same(settings->webhook, other.settings->webhook) &&
           is_same(settings->radius, other.settings->radius);
}

std::vector<DurableSubscriber> durable_subscribers(const Configs& configs,
                                                   const std::string& frontend) {
    std::vector<DurableSubscriber> all;
    for (const Family family : configs.families()) {
        for (const auto& settings : configs.of(family)->subscribers) {
            if (settings->mode == DeliveryMode::Local) continue;
            const bool is_shared = settings->mode == DeliveryMode::Once;
            all.push_back(
                {{family, is_shared ? settings->name : name_on_frontend(settings->name, frontend)},
                 settings});
        }
    }
    return all;
}

std::string_view configured_name_of(const SubscriberId& id) {
    return std::string_view(id.name).substr(0, id.name.find('@'));
}

std::string_view frontend_of(const SubscriberId& id) {
    const std::size_t at = id.name.find('@');
    return at == std::string::npos ? std::string_view() : std::string_view(id.name).substr(at + 1);
}

std::string duty_of(const SubscriberId& id) {
    return (id.family == Family::V4 ? "events4/" : "events6/") + id.name;
}

std::string text_of(const SubscriberId& id) {
    return (id.family == Family::V4 ? "DHCPv4 subscriber '" : "DHCPv6 subscriber '") + id.name +
           "'";
}

}  // namespace leasehold
