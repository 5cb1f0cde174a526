#pragma once
// The names under which the database knows a configured subscriber and its duty.

#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "domain/configs.h"
#include "domain/events/subscriber_settings.h"
#include "store/events/event_store.h"

namespace leasehold {

/// A frontend renews its subscriptions well within this time, so an older one has no frontend.
inline constexpr Duration kUnnamedAfter = seconds(30);

/// A configured subscriber whose events wait in the database.
struct DurableSubscriber {
    /// With delivery everywhere, each frontend has a backlog of its own: "name@frontend".
    SubscriberId id;
    std::shared_ptr<const SubscriberSettings> settings;

    bool has_duty() const { return settings->mode == DeliveryMode::Once; }
    Subscription subscription() const;
    /// False if a reload has changed the entry, or the content of a file that it names.
    bool operator==(const DurableSubscriber& other) const;
};

/// The subscribers of both families, as this frontend names them.
std::vector<DurableSubscriber> durable_subscribers(const Configs& configs,
                                                   const std::string& frontend);

/// The two parts of an id's name. The second is empty unless delivery is everywhere.
std::string_view configured_name_of(const SubscriberId& id);
std::string_view frontend_of(const SubscriberId& id);
/// The name in the table `duty`.
std::string duty_of(const SubscriberId& id);
/// For messages: "DHCPv4 subscriber 'billing'".
std::string text_of(const SubscriberId& id);

}  // namespace leasehold
