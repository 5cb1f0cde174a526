#pragma once
// An error that also says which objects are at fault, so that a list of edits can name the wrong
// one. Callers that do not care pass it on as an Error.

#include <string>
#include <vector>

#include "base/result.h"

namespace leasehold {

struct ObjectError {
    std::string message;
    /// The places that the message names, in its order. That of an object is its ObjectKey::text().
    std::vector<std::string> places = {};
    operator Error() const { return {message}; }
};

/// For map_error().
inline Error plain_error(const ObjectError& error) { return error; }

template <class T>
using ObjectResult = std::expected<T, ObjectError>;

inline std::unexpected<ObjectError> bad_object(const std::string& name, const std::string& why) {
    return std::unexpected(ObjectError{name + ": " + why, {name}});
}

}  // namespace leasehold
