#pragma once
// What a running frontend has of each family of DHCP: its sockets, its configuration, and what is
// known of its pools. Configurations and pools are for all threads.

#include <optional>
#include <span>
#include <vector>

#include "domain/configs.h"
#include "server/database/shared_pool_view.h"
#include "server/runtime/shared_value.h"
#include "server/sockets/listener_thread.h"

namespace leasehold {

struct FamilyService {
    FamilyService(Family its_family, std::uint16_t port, const Log& log)
        : family(its_family),
          sockets(family, port),
          listener(
              sockets, [its_family] { return read_interfaces(its_family); }, log),
          view(family) {}

    const Family family;
    Sockets sockets;
    Listener listener;
    ConfigHolder config;  ///< nullptr inside: the family is not served
    SharedPoolView view;
};

class FamilyServices {
  public:
    /// `port`: where clients are heard, of either family; nothing: at the standard ports.
    FamilyServices(const Configs& configs, std::optional<std::uint16_t> port, const Log& log);

    FamilyService& of(Family family) { return family == Family::V4 ? v4_ : v6_; }
    const FamilyService& of(Family family) const { return family == Family::V4 ? v4_ : v6_; }
    /// Those that are served: one at least, DHCPv4 first.
    std::span<FamilyService* const> served() const { return served_; }
    /// For any thread.
    Configs configs() const { return {v4_.config.current(), v6_.config.current()}; }

    /// Opens and closes sockets as these configurations say. Error: as Listener::listen().
    Result<void> listen(const Configs& configs);
    ListenerThread& listeners() { return *listeners_; }

  private:
    FamilyService v4_, v6_;
    std::vector<FamilyService*> served_;
    std::optional<ListenerThread> listeners_;  ///< ends first
};

}  // namespace leasehold
