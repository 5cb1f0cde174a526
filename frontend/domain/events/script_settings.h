#pragma once
// The parameters of the library run_script. Its delivery and backlog are in SubscriberSettings.

#include <cstdint>
#include <string>

namespace leasehold {

struct ScriptSettings {
    std::string path;  ///< the full name; empty: the configuration names no script
    std::uint32_t timeout_ms = 30'000;
    std::uint32_t processes_max = 8;  ///< for DeliveryMode::Local; the others run one at a time
};

}  // namespace leasehold
