#pragma once
// The network that the clients of a run are in, and its configuration: one subnet of each family,
// or in a third of the seeds two of a shared network, with half of the addresses each; in a fifth
// some clients have reserved addresses, where the scenario says nothing of them and nobody
// declines.

#include <cstdint>
#include <memory>
#include <vector>

#include "domain/configs.h"
#include "scenario.h"

namespace leasehold::sim {

inline constexpr std::uint32_t kSecondSubnet = 2;

/// delegated-len may change, between this and Hardships::delegated_max.
inline constexpr std::uint8_t kDelegatedMin = 59;

struct Layout {
    Layout(const Scenario& scenario, std::uint64_t seed);

    bool shared = false;
    unsigned addresses = 0;
    Hardships hardships;  ///< the defaults, if the scenario has none
    std::uint8_t delegated_length = kDelegatedMin + 1;
    std::optional<ConflictMode> dns_mode;  ///< nullopt: no DNS updates
    /// Of the first clients of each family, by turns inside the pool and outside: of the second
    /// subnet, if there is one. In IPv6 each has a prefix as well.
    std::vector<Reservation> reservations;
};

/// What is reserved, of either family.
std::vector<Prefix> reserved_for(const Reservation& host);
bool is_of_second_subnet(const Ip& address);

Configs make_configs(const Scenario& scenario, const Layout& layout);

}  // namespace leasehold::sim
