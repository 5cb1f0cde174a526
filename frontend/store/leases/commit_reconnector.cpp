#include "store/leases/commit_reconnector.h"

#include <algorithm>
#include <thread>

namespace leasehold {
namespace {

/// How many lost connections one commit replaces at once. It replaces more only for a write in
/// doubt.
constexpr unsigned kLostConnectionsMax = 3;

}  // namespace

Result<void> CommitReconnector::reconnect(const SessionError& error) {
    if (error.kind == SessionError::Kind::InDoubt) in_doubt_ = true;
    if (++lost_connections_ > kLostConnectionsMax) {
        if (!in_doubt_) return fail(error.message);
        pause();  // the write itself may cost each connection, as when memory is short
    }
    std::string message = error.message;
    while (Session::Deadline::clock::now() < deadline_) {
        const auto connected = session_.connect();
        if (connected) return {};
        message = connected.error().message;
        if (!in_doubt_) break;
        pause();
    }
    if (!in_doubt_) return fail(message);
    return fail(
        "it is not known whether the last writes were committed, and nobody was answered: " +
        message);
}

void CommitReconnector::pause() {
    const std::chrono::microseconds wait(backoff_.next().us);
    std::this_thread::sleep_until(std::min(deadline_, Session::Deadline::clock::now() + wait));
}

}  // namespace leasehold
