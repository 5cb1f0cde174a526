#pragma once
// The UDP socket to one RADIUS server. It is connected, so the kernel drops other senders'
// datagrams, and reports a closed port. One thread uses it.

#include <optional>
#include <string>

#include "domain/hooks/radius_settings.h"
#include "threads/descriptor.h"

namespace leasehold {

class RadiusLink {
  public:
    /// Opens the socket, or moves it to the next address of the server's name. Looking up a name
    /// blocks for up to three seconds. After an error an open socket stays as it is.
    Result<void> open(const RadiusServer& server, const std::optional<Ip>& source);
    bool is_open() const { return socket_.number() >= 0; }
    int descriptor() const { return socket_.number(); }
    /// The address from which the server hears this frontend.
    const Ip& own_address() const { return own_address_; }

    Result<void> send(ByteView request) const;
    /// Nothing: no datagram waits.
    Result<std::optional<Bytes>> receive() const;

  private:
    Descriptor socket_{-1};
    Ip own_address_, peer_;
    std::size_t openings_ = 0;
};

}  // namespace leasehold
