#pragma once
// Non-blocking sockets to DNS servers. One thread uses each of them.

#include <poll.h>

#include <cstdint>
#include <optional>
#include <span>
#include <string>

#include "domain/dns/dns_settings.h"
#include "threads/descriptor.h"

namespace leasehold {

/// From the kernel's generator. A Random would let an observer predict the next message id.
std::uint64_t unpredictable_number();
inline std::uint16_t new_dns_id() { return static_cast<std::uint16_t>(unpredictable_number()); }

/// Connects a socket of this type (SOCK_DGRAM, SOCK_STREAM), from a port that the kernel picks at
/// random. A stream may still be connecting.
Result<Descriptor> connect_to_dns(const DnsServer& server, int type);
/// Describes errno after a call on such a socket, with the remedy.
std::unexpected<Error> dns_socket_error(const std::string& protocol);
/// True if errno only says that the call should be repeated later.
bool must_try_later();

/// Waits until a descriptor is ready or the time has come, but at most a minute.
void poll_until(std::span<pollfd> descriptors, MonotonicTime deadline);

/// One request over TCP, and the messages that answer it (RFC 1035 §4.2.2).
class DnsStream {
  public:
    static Result<DnsStream> open(const DnsServer& server, ByteView request);

    pollfd awaited() const;
    /// Sends and receives as much as it can. Returns the next message once that is complete.
    Result<std::optional<Bytes>> advance();

  private:
    DnsStream(Descriptor socket, Bytes unsent);

    Descriptor socket_;
    Bytes unsent_;
    Bytes received_;  ///< the current message so far, with its length prefix
};

}  // namespace leasehold
