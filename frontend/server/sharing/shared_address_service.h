#pragma once
// Holds the shared addresses that the election gives to this frontend. Its thread renews them, so a
// frontend that hangs or dies loses them by itself. The thread starts with the first address.

#include <functional>
#include <map>
#include <mutex>

#include "server/observer/observer_log.h"
#include "server/runtime/service.h"
#include "server/runtime/shared_value.h"
#include "server/sharing/address_gossip.h"
#include "server/sharing/address_link.h"
#include "server/sockets/sockets.h"
#include "threads/loop_thread.h"

namespace leasehold {

class SharedAddressService final : public Service {
  public:
    /// `fitness` says how well this frontend answers a family. It must be thread-safe.
    SharedAddressService(AddressGossip& election, Sockets& v4, Sockets& v6,
                         std::function<Fitness(Family)> fitness, const Log& log);

    Result<Switch> prepare(const Configs& wanted, const Configs& in_use) override;
    void start() override;
    void report(FrontendStatus& status) override;
    /// Gives up all addresses. It may be called more than once.
    bool stop(Duration patience) override;

    /// A frontend may have no address in the clients' network but the shared one. Then the holder
    /// serves the link's broadcasts by that address, and the others drop them. Thread-safe.
    void adopt(std::vector<Datagram>& datagrams) const;

  private:
    struct Place {
        SharedAddress shared;
        std::optional<AddressLink> link = std::nullopt;
        std::string error = {};  ///< why there is no link
        MonotonicTime check_due = {};
        bool is_held = false;
    };
    /// The part of a Place that other threads read.
    struct PlaceState {
        Ip address;
        std::string interface, error;
        bool has_network = false, is_held = false;
        bool operator==(const PlaceState&) const = default;
    };

    void run();
    void step(std::span<const SharedAddress> wanted, MonotonicTime now);
    void check_link(Place& place, unsigned number, MonotonicTime now);
    Result<void> carry_out(const AddressAction& action, Place& place);
    void release(Place& place, const std::string& reason);
    void publish();
    Sockets& sockets_of(const Ip& address) { return address.is_v4() ? v4_ : v6_; }

    AddressGossip& election_;
    Sockets &v4_, &v6_;
    const std::function<Fitness(Family)> fitness_;
    const Log& log_;
    SharedValue<Configs> configs_;
    SharedValue<std::vector<PlaceState>> states_{{}};
    bool is_started_ = false;
    std::map<Ip, Place> places_;  ///< only the thread uses it
    LoopThread thread_;
};

}  // namespace leasehold
