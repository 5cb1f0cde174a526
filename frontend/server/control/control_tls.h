#pragma once
// What an https endpoint of the control server shows of itself, and wants to see of its clients.

#include <memory>
#include <utility>
// Boost 1.74 needs <utility> before its own headers.
#include <boost/asio/ssl/context.hpp>

#include "base/result.h"
#include "domain/settings/control_settings.h"

namespace leasehold {

/// Error: the file that cannot be used, and why.
Result<std::shared_ptr<boost::asio::ssl::context>> control_tls(const ControlSocketConfig& socket);

}  // namespace leasehold
