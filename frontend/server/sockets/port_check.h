#pragma once
// Finds out whether another server listens where the sockets of an interface would. Our sockets
// share their port with each other (SO_REUSEADDR), so bind() alone would let a second server in
// without a word.

#include <cstdint>
#include <functional>

#include "server/sockets/interfaces.h"

namespace leasehold {

/// Error: another server listens at one of the interface's addresses, or at all addresses of this
/// host. A server of another address of the same interface is no obstacle. `is_ours` tells the
/// addresses that this frontend serves already, on another interface.
Result<void> check_port_is_free(const Interface& interface, std::uint16_t port,
                                const std::function<bool(const Ip&)>& is_ours);

}  // namespace leasehold
