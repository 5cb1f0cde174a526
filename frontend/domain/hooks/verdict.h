#pragma once
// The answer of packet-hook about one message. The rules of both families treat it as one more fact
// of the request. A verdict never changes, so threads and the cache share it.

#include <optional>
#include <string>

#include "domain/reservation.h"

namespace leasehold {

struct Verdict {
    bool drop = false;
    std::string reason = {};  ///< why the message is dropped, for the log
    /// The client joins these before the tests of classes run and its subnet is selected.
    ClassNames classes = {};
    /// Replaces the client's other reservations. Like a global reservation, it gives an address
    /// only on a link that has it. It has no identifier, and its classes are among `classes`.
    std::optional<Reservation> host = std::nullopt;
    /// They take precedence over all configured options, and do not make the client KNOWN.
    OptionSet options = {};
    /// Why the hook gave no answer. If this is set, the verdict is stale or that of on-failure.
    std::string failure = {};
    bool is_stale = false;

    /// True if the client's classes, subnet or reservation may differ from those without it.
    bool reclassifies() const { return !classes.empty() || host.has_value(); }
    bool operator==(const Verdict&) const = default;
};

}  // namespace leasehold
