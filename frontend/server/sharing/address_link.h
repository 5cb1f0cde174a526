#pragma once
// A shared address on an interface of this host: adds and removes it, and talks to the neighbours
// about it. One thread uses it.

#include <optional>
#include <string>
#include <vector>

#include "domain/settings/cluster_settings.h"
#include "server/sockets/interfaces.h"
#include "threads/descriptor.h"

namespace leasehold {

class AddressLink {
  public:
    /// Finds the interface. An error says why this frontend cannot hold the address, and what to
    /// do. `number` tells the routes of several addresses apart.
    static Result<AddressLink> open(const SharedAddress& shared, unsigned number);

    const Interface& interface() const { return interface_; }
    /// Fails if the interface has gone down, or is no longer the same.
    Result<void> check() const;
    /// Fails if the host has the address for its own use, which add() would then cut short.
    static Result<void> check_host(const Ip& address);

    /// Adds the address and its routes for AddressHolders::kLifetime, or renews them.
    Result<void> add() const;
    void remove() const;

    /// These do nothing on a link without hardware addresses.
    Result<void> probe() const;
    Result<void> announce() const;
    /// Names another host that has said since the last call that it has the address.
    std::optional<std::string> read_neighbour() const;

  private:
    AddressLink(SharedAddress shared, unsigned number, Interface interface, Descriptor neighbours);
    Result<void> change_address(std::uint16_t type) const;
    Result<void> add_route(const Prefix& to, const std::optional<Ip>& gateway) const;
    Result<void> send(ByteView message, const Ip& group) const;

    SharedAddress shared_;
    unsigned number_;
    Interface interface_;
    Descriptor neighbours_, netlink_;
};

}  // namespace leasehold
