#pragma once
// The configuration in use, and what the frontend has for each family: sockets, rules and the view
// of the pools. As a service it opens the DHCP sockets, and publishes a new configuration.

#include <functional>
#include <optional>
#include <span>
#include <vector>

#include "server/database/shared_pool_view.h"
#include "server/runtime/service.h"
#include "server/runtime/shared_value.h"
#include "server/sockets/listener_thread.h"
#include "server/sockets/unheard_subnets.h"

namespace leasehold {

struct FamilyState {
    FamilyState(Family its_family, std::uint16_t port, const Log& log)
        : family(its_family),
          sockets(family, port),
          listener(
              sockets, [its_family] { return read_interfaces(its_family); }, log),
          view(family) {}

    const Family family;
    Sockets sockets;
    Listener listener;
    ConfigHolder config;  ///< holds nullptr if the family is not served
    SharedPoolView view;
    SubnetWatch unheard;
    LinkWatch bare_links;
};

class ServedFamilies final : public Service {
  public:
    /// `port` replaces the standard ports of both families. `view_was_reset` is called when a new
    /// configuration has made a pool view forget the leases that it knew.
    ServedFamilies(const Configs& configs, std::optional<std::uint16_t> port,
                   std::function<void()> view_was_reset, const Log& log);

    FamilyState& of(Family family) { return family == Family::V4 ? v4_ : v6_; }
    /// At least one family, DHCPv4 first.
    std::span<FamilyState* const> served() const { return served_; }
    /// Thread-safe.
    Configs configs() const { return *configs_.current(); }
    ListenerThread& listeners() { return *listeners_; }

    /// Opens and closes the DHCP sockets at once, because two sockets cannot share an address.
    Result<Switch> prepare(const Configs& wanted, const Configs& in_use) override;
    void report(FrontendStatus& status) override;
    /// Updates `unheard` and `bare_links`, if the configuration or the interfaces have changed.
    void find_unheard_subnets();
    /// Destroys the replaced rules that no thread uses any more. A worker that dropped the last
    /// reference would keep its clients waiting meanwhile.
    void free_old_rules();

  private:
    Result<void> listen(const Configs& configs);
    /// True: a pool view was reset.
    bool publish(const Configs& configs);

    FamilyState v4_, v6_;
    std::vector<FamilyState*> served_;
    const std::function<void()> view_was_reset_;
    SharedValue<Configs> configs_;
    std::vector<std::shared_ptr<const Config>> old_rules_;
    std::shared_ptr<const Listening> examined_;  ///< by find_unheard_subnets(); nullptr: it is due
    std::optional<ListenerThread> listeners_;    ///< destroyed first: its thread uses the sockets
};

}  // namespace leasehold
