#pragma once
// Builds the TLS context of an HTTPS control socket: its certificate, and the checks of clients.

#include <memory>
#include <utility>
// Boost 1.74 needs <utility> before its own headers.
#include <boost/asio/ssl/context.hpp>

#include "base/result.h"
#include "domain/settings/control_settings.h"

namespace leasehold {

/// An error names the file that cannot be used, and the reason.
Result<std::shared_ptr<boost::asio::ssl::context>> control_tls(const ControlSocketConfig& socket);

}  // namespace leasehold
