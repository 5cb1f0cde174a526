#pragma once
// Connects the election of the shared addresses' holders with gossip. The thread that holds the
// addresses runs it, and the gossip thread exchanges its claims. Thread-safe.

#include <functional>
#include <mutex>
#include <utility>

#include "cluster/sharing/address_holders.h"

namespace leasehold {

class AddressGossip {
  public:
    /// `wake` makes the gossip thread call tell().
    AddressGossip(std::string self, std::function<void()> wake)
        : wake_(std::move(wake)), holders_(std::move(self)) {}

    // See AddressHolders.
    std::vector<AddressAction> step(std::map<Ip, Fitness> own, MonotonicTime now) {
        const std::scoped_lock lock(mutex_);
        for (auto& [address, fitness] : own) {
            if (is_in_maintenance_) fitness = std::min(fitness, Fitness::Mute);
        }
        std::vector<AddressAction> actions = holders_.step(own, now);
        if (holders_.has_news(now)) wake_();
        return actions;
    }
    void hear_neighbour(const Ip& address, std::string hardware, MonotonicTime now) {
        const std::scoped_lock lock(mutex_);
        holders_.hear_neighbour(address, std::move(hardware), now);
    }
    std::vector<SharedAddressStatus> status(MonotonicTime now) const {
        const std::scoped_lock lock(mutex_);
        return holders_.status(now);
    }
    void receive(const GossipMessage& message, MonotonicTime now) {
        const std::scoped_lock lock(mutex_);
        holders_.receive(message, now);
    }
    std::vector<GossipToMember> tell(std::span<const Member> members, const Member& self,
                                     MonotonicTime now) {
        const std::scoped_lock lock(mutex_);
        is_in_maintenance_ = is_in_maintenance(self);
        return holders_.tell(members, now);
    }

  private:
    const std::function<void()> wake_;
    mutable std::mutex mutex_;
    AddressHolders holders_;
    bool is_in_maintenance_ = false;
};

}  // namespace leasehold
