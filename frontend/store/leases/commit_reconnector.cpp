#include "store/leases/commit_reconnector.h"

#include <algorithm>
#include <thread>

#include "base/backoff.h"

namespace leasehold {
namespace {

/// How many lost connections one commit replaces while no write is in doubt.
constexpr unsigned kLostConnectionsMax = 3;

}  // namespace

Result<void> CommitReconnector::reconnect(const SessionError& error) {
    if (error.kind == SessionError::Kind::InDoubt) in_doubt_ = true;
    if (!in_doubt_ && ++lost_connections_ > kLostConnectionsMax) return fail(error.message);
    std::string message = error.message;
    Backoff backoff(milliseconds(10), milliseconds(200));
    while (Session::Deadline::clock::now() < deadline_) {
        const auto connected = session_.connect();
        if (connected) return {};
        message = connected.error().message;
        if (!in_doubt_) break;
        const std::chrono::microseconds wait(backoff.next().us);
        std::this_thread::sleep_until(std::min(deadline_, Session::Deadline::clock::now() + wait));
    }
    if (!in_doubt_) return fail(message);
    return fail(
        "it is not known whether the last writes were committed, and nobody was answered: " +
        message);
}

}  // namespace leasehold
