#pragma once
// Sends name change requests to one kea-dhcp-ddns. That daemon never answers, so an ICMP error is
// the only sign of a loss. One thread uses a channel, and no call blocks.

#include <deque>
#include <optional>
#include <string>
#include <vector>

#include "dns/sender.h"
#include "server/dns/transport.h"

namespace leasehold {

class KeaDdnsChannel {
  public:
    explicit KeaDdnsChannel(const DhcpDdnsClient& to) : to_(to) {}

    const DhcpDdnsClient& to() const { return to_; }
    void send(std::uint64_t id, const NameChange& change, MonotonicTime now);

    /// collect() has work when this descriptor is ready, or at due().
    void add_awaited(std::vector<pollfd>& descriptors) const;
    MonotonicTime due() const;
    /// Appends the replies that are ready.
    void collect(MonotonicTime now, std::vector<DnsReply>& replies);
    /// True if the channel has nothing to remember.
    bool is_idle(MonotonicTime now) const { return due() == now.never() && now >= failing_until_; }

  private:
    struct Sent {
        std::uint64_t id = 0;
        MonotonicTime due;
    };
    Result<Descriptor> open() const;
    void fail_all(std::string error, MonotonicTime now);

    DhcpDdnsClient to_;
    /// Open only while requests are under way, so that both families can use one sender-port.
    std::optional<Descriptor> socket_;
    std::deque<Sent> sent_;
    std::vector<std::uint64_t> failed_;
    std::string error_;
    MonotonicTime failing_until_;
};

}  // namespace leasehold
