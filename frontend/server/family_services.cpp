#include "server/family_services.h"

#include <utility>

#include "codec/packet4.h"
#include "codec/packet6.h"

namespace leasehold {

FamilyServices::FamilyServices(const Configs& configs, std::optional<std::uint16_t> port,
                               const Log& log)
    : v4_(Family::V4, port.value_or(kServerPort4), log),
      v6_(Family::V6, port.value_or(kServerPort6), log) {
    std::vector<Listener*> listeners;
    for (const Family family : configs.families()) {
        served_.push_back(&of(family));
        listeners.push_back(&of(family).listener);
    }
    listeners_.emplace(std::move(listeners), log);
}

Result<void> FamilyServices::listen(const Configs& configs) {
    return listeners_->listen(
        [&](Family family) -> const InterfacesConfig& { return configs.of(family)->interfaces; });
}

}  // namespace leasehold
