#pragma once
// The incoming and outgoing messages that sockets and workers exchange.

#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "domain/exchange.h"
#include "server/runtime/family_names.h"

namespace leasehold {

/// Shared by the messages that another frontend has handed over together. That frontend learns
/// that they have ended when this is destroyed (sharing/work_sharing.h).
struct Handover {
    std::uint64_t connection = 0;
};

struct Datagram {
    Bytes wire;
    Arrival arrival;
    MonotonicTime received{};         ///< when it came, by the Responder's clock
    std::vector<PingAnswer> pings{};  ///< the results of the pings that it has waited for
    /// False once the message has left a batch to wait for something. When it returns, it is not
    /// counted again, nor dropped as a copy of itself.
    bool first_seen = true;
    /// What RADIUS and the hook have said, once the message has waited for one of them.
    std::shared_ptr<const Verdict> verdict = nullptr;
    std::optional<Ip> pinged_resort = std::nullopt;  ///< as in Request4
    /// nullptr if this frontend has received the message itself.
    std::shared_ptr<const Handover> handover = nullptr;

    Family family() const { return family_of(arrival.source); }
};

/// The ping that a DISCOVER waits for.
struct PingOrder {
    Ip address;
    PingCheck check;
    std::uint32_t subnet_id = 0;
    std::vector<Ip> witnesses = {};  ///< domain/pools/ping_witnesses.h
};

struct Outgoing {
    Bytes wire;
    Ip destination;
    std::uint16_t destination_port = 0;
    std::string interface;
    Ip source;
    std::optional<HardwareAddress> link_destination = std::nullopt;  ///< as in Reply4
    /// Handover::connection of the message that it answers; 0: this frontend sends it.
    std::uint64_t connection = 0;
    bool operator==(const Outgoing&) const = default;
};

}  // namespace leasehold
