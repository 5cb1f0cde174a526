#pragma once
// Errors of the outside world: a Result holds a value, or an Error that says what was expected,
// what came and what to do. Our own mistakes are not errors but failed checks (check.h).

#include <cstdint>
#include <expected>
#include <string>
#include <utility>

namespace leasehold {

struct Error {
    /// Callers decide by the kind, and never by the message.
    enum class Kind : std::uint8_t {
        Other,
        Away,      ///< there is no connection to the database
        Busy,      ///< other sessions' locks were in the way; the next call may succeed
        Barred,    ///< the same, because the frontends are repairing a failover
        Stopping,  ///< this frontend is shutting down
        Refused,   ///< another system has refused our credentials
        Damaged,   ///< a file has the expected format, but is cut off or garbled
    };
    std::string message;
    Kind kind = Kind::Other;
    bool operator==(const Error&) const = default;
};

template <class T>
using Result = std::expected<T, Error>;

inline std::unexpected<Error> fail(std::string message, Error::Kind kind = Error::Kind::Other) {
    return std::unexpected<Error>(Error{std::move(message), kind});
}

}  // namespace leasehold
