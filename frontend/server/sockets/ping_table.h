#pragma once
// Holds DISCOVERs while their addresses are pinged (ping_check.h). Its size is bounded. The caller
// supplies the time and the replies, and sends the pings. Not thread-safe.

#include <cstdint>
#include <map>
#include <vector>

#include "server/runtime/datagram.h"

namespace leasehold {

class PingTable {
  public:
    explicit PingTable(std::size_t size_max) : size_max_(size_max) {}

    /// Returns false if the table is full. A second DISCOVER for the same address replaces the
    /// first, because a client that retransmits expects an answer to its last message.
    bool add(Datagram discover, const Ip& address, const PingCheck& check, MonotonicTime now);

    struct Echo {
        Ip address;
        std::uint16_t sequence = 0;
    };
    /// Returns the echo requests to send now. An address whose requests have all timed out is free.
    std::vector<Echo> due(MonotonicTime now);
    /// When due() next has work; never() if the table is empty.
    MonotonicTime next_due() const;

    /// Records an echo reply, which means that the address is in use.
    void replied(const Ip& address);
    /// Records that the address is unreachable or cannot be pinged. It counts as free, as in Kea.
    void unreachable(const Ip& address);

    /// Removes and returns the DISCOVERs whose pings have ended, each with its result.
    std::vector<Datagram> take_done();

  private:
    struct Waiting {
        Datagram discover;
        PingCheck check;
        std::uint32_t sent = 0;
        MonotonicTime due;
    };

    void finish(const Ip& address, bool in_use);

    std::size_t size_max_;
    std::map<Ip, Waiting> waiting_;
    std::vector<Datagram> done_;
    std::uint16_t sequence_ = 0;
};

}  // namespace leasehold
