#pragma once
// What RADIUS and packet-hook say about one message. The rules of both families treat it as one
// more fact of the request. A verdict never changes, so threads and the cache share it.

#include <memory>
#include <optional>
#include <string>

#include "domain/hooks/hook_settings.h"
#include "domain/reservation.h"

namespace leasehold {

/// The parts of an Access-Accept that only RADIUS has.
struct RadiusAdvice {
    std::string pool = {};  ///< Framed-Pool, which is also among the verdict's classes
    Bytes echo = {};        ///< Class, which accounting repeats (RFC 2865 §5.25)
    bool operator==(const RadiusAdvice&) const = default;
};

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
    /// Why there was no answer. If this is set, the verdict is stale or that of on-failure.
    std::string failure = {};
    bool is_stale = false;
    // Who has been asked.
    bool is_of_hook = true;
    std::optional<RadiusAdvice> radius = std::nullopt;

    /// A verdict that changes nothing.
    static Verdict blank(Authority authority);
    bool is_of(Authority authority) const {
        return authority == Authority::Hook ? is_of_hook : radius.has_value();
    }
    /// True if the client's classes, subnet or reservation may differ from those without it.
    bool reclassifies() const { return !classes.empty() || host.has_value(); }
    bool operator==(const Verdict&) const = default;
};

/// "RADIUS" or "packet-hook".
std::string name_of(Authority authority);
std::shared_ptr<const Verdict> dropping_verdict(Authority authority, std::string reason);

/// Joins the verdicts of both authorities; either may be nullptr. The hook's reservation takes
/// precedence, but gets the addresses from RADIUS if it has none.
std::shared_ptr<const Verdict> joined_verdict(std::shared_ptr<const Verdict> earlier,
                                              std::shared_ptr<const Verdict> later);

}  // namespace leasehold
