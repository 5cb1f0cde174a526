#pragma once
// Detects another server on the port of an interface. The frontend's sockets share their port
// (SO_REUSEADDR), so bind() alone would silently admit a second server.

#include <cstdint>
#include <functional>

#include "server/sockets/interfaces.h"

namespace leasehold {

/// Fails if another server listens at one of the interface's chosen addresses, or at the wildcard
/// address. A server on another address of the interface is allowed. `is_ours` is true for
/// addresses that this frontend already serves on another interface.
Result<void> check_port_is_free(const Interface& interface, std::uint16_t port,
                                const std::function<bool(const Ip&)>& is_ours);

}  // namespace leasehold
