#include "server/sharing/work_sharing.h"

#include <utility>

#include "server/runtime/clock.h"

namespace leasehold {
namespace {

/// Messages for a helper gather for so long, because a write costs more than several of them.
constexpr Duration kGatherWorkFor = milliseconds(2);
constexpr Duration kIdleTurn = milliseconds(250);

}  // namespace

WorkSharing::WorkSharing(SharingContext context, Counters& counters, const Log& log)
    : context_(std::move(context)), helpers_(context_, counters, log), callers_(context_, log) {}

void WorkSharing::hand_over(std::vector<Queued>& queued, std::optional<std::size_t> load) {
    if (helpers_.choose(queued, load) && !is_busy_.exchange(true)) thread_.wake();
}

void WorkSharing::start() {
    if (context_.endpoint) thread_.start("sharing", [this] { run(); });
}

void WorkSharing::run() {
    std::vector<pollfd> awaited;
    std::shared_ptr<const std::vector<Bytes>> keys = context_.keys.current();
    MonotonicTime now = monotonic_now(), send_due = now;
    while (!thread_.is_stopping()) {
        if (now >= send_due) {
            is_busy_ = false;
            if (helpers_.send(now)) {
                is_busy_ = true;
                send_due = now + kGatherWorkFor;
            }
        }
        callers_.send(now);
        awaited.clear();
        helpers_.add_awaited(awaited);
        callers_.add_awaited(awaited);
        thread_.wait(now < send_due ? send_due - now : kIdleTurn, awaited);
        const MonotonicTime before = std::exchange(now, monotonic_now());
        // If this frontend has stood still, its callers have answered what waits in its sockets.
        if (now - before > kHelperSilenceMax) callers_.close_all();
        // A key that was withdrawn must not live on in a session.
        if (const auto newest = context_.keys.current(); std::exchange(keys, newest) != newest) {
            callers_.close_all();
            helpers_.close_all();
        }
        helpers_.receive(awaited, now);
        callers_.receive(awaited, now);
    }
    helpers_.close_all();
    callers_.close_all();
}

}  // namespace leasehold
