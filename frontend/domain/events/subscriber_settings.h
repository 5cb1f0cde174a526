#pragma once
// The receivers of one family's lease events: event-subscribers, and the libraries run_script,
// legal_log and radius.

#include <cstdint>
#include <memory>
#include <string>
#include <vector>

#include "domain/events/lease_event.h"

namespace leasehold {

struct LegalLogSettings;  // domain/events/legal_log_settings.h
struct ProgramSettings;   // domain/events/receiver_settings.h
struct RadiusServers;     // domain/hooks/radius_settings.h
struct ScriptSettings;    // domain/events/script_settings.h
struct WebhookSettings;   // domain/events/receiver_settings.h

enum class DeliveryMode : std::uint8_t {
    Local,       ///< run_script only: from memory, on the frontend that made the change
    Once,        ///< from the database, on the frontend that holds the subscriber's duty
    Everywhere,  ///< from the database, on every frontend
};

struct SubscriberSettings {
    std::string name;  ///< unique in its family
    DeliveryMode mode = DeliveryMode::Once;
    LeaseEventKinds kinds = ~LeaseEventKinds{0};
    bool wants_reply = false;  ///< EventCause::reply
    /// Beyond either limit, the oldest events of the backlog are dropped.
    std::uint32_t backlog_age_max_s = 86'400, backlog_max = 1'000'000;
    std::uint32_t batch_max = 500;

    // Exactly one of these is set.
    std::shared_ptr<const WebhookSettings> webhook = nullptr;
    std::shared_ptr<const ProgramSettings> program = nullptr;
    std::shared_ptr<const ScriptSettings> script = nullptr;
    std::shared_ptr<const LegalLogSettings> legal_log = nullptr;
    std::shared_ptr<const RadiusServers> radius = nullptr;

    /// The entry as it is written. A reload restarts the subscriber only if this has changed.
    std::string written = {};
};

}  // namespace leasehold
