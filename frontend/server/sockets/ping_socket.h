#pragma once
// Sends echo requests of one family, and reads the replies. Not thread-safe.

#include <optional>
#include <vector>

#include "base/ip.h"
#include "base/result.h"
#include "codec/family.h"
#include "server/sockets/socket_address.h"
#include "threads/descriptor.h"

namespace leasehold {

class PingSocket {
  public:
    /// Needs a group in net.ipv4.ping_group_range, which covers IPv6 too, or else CAP_NET_RAW.
    static Result<PingSocket> open(Family family);

    int number() const { return socket_.number(); }
    /// A ping to a free address on a local link stays in the send buffer while the kernel tries to
    /// resolve it. So a full buffer stops the pings before they fill the table of neighbours, which
    /// would keep replies from being sent.
    bool send(const Ip& address);
    /// The pinged addresses of some of the replies that have arrived. Never waits.
    std::vector<Ip> receive() const;

  private:
    PingSocket(Descriptor socket, Family family, bool is_raw);
    std::optional<Ip> answered_by(ByteView message, const SocketAddress& sender) const;

    Descriptor socket_;
    Family family_;
    bool is_raw_;
    std::uint16_t identifier_;  ///< distinguishes this process's pings from others on the host
    std::uint16_t sequence_ = 0;
};

}  // namespace leasehold
