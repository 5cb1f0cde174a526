#pragma once
// Delivers SIGTERM, SIGINT and SIGHUP through a descriptor that can be polled. Create it before any
// thread, so that all threads inherit the blocked signals.

#include <functional>
#include <optional>

#include "base/time.h"
#include "server/runtime/reload_request.h"
#include "threads/descriptor.h"

namespace leasehold {

class Signals {
  public:
    /// From now on SIGPIPE is ignored, and a crash leaves the log time for its last lines.
    static Result<Signals> open();

    int descriptor() const { return descriptor_.number(); }
    /// The next signal, waiting for it up to `patience`. In process 1 it also reaps orphans, and
    /// may return early for that. Only the main thread may call it, which must start no program.
    /// `requests` gets the sender of a SIGHUP that waits for the outcome.
    std::optional<int> wait(Duration patience, ReloadRequests* requests = nullptr) const;

  private:
    explicit Signals(Descriptor descriptor) : descriptor_(std::move(descriptor)) {}

    Descriptor descriptor_;
};

/// Waits up to `patience` for a request to stop. Returns true if one came.
using StopAsked = std::function<bool(Duration patience)>;

/// True for SIGTERM and SIGINT.
bool asks_to_stop(int signal);

}  // namespace leasehold
