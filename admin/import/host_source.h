#pragma once
// Where host reservations are imported from: another server's database or file.

#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "base/result.h"
#include "codec/family.h"

namespace leasehold {

/// Texts in the order of kHostColumns or, of IPv6, kHostColumns6; nothing: NULL.
using HostTexts = std::vector<std::optional<std::string>>;

/// What a column holds; an empty text counts as none.
inline std::optional<std::string> some(std::string text) {
    return text.empty() ? std::nullopt : std::optional(std::move(text));
}

/// A reservation as a row of our table `reservation` or, of IPv6, `reservation_ipv6`.
struct SourceHost {
    HostTexts columns;
    Family family = Family::V4;
    /// Others of its subnet have its address too (Kea's ip-reservations-unique: false).
    bool shares_address = false;
    bool operator==(const SourceHost&) const = default;
};

class HostSource {
  public:
    virtual ~HostSource() = default;

    /// What messages call the other server: "Kea".
    virtual std::string_view server() const = 0;
    /// The next ones. An empty page is the end, and the call after it starts again.
    virtual Result<std::vector<SourceHost>> next_page() = 0;
};

}  // namespace leasehold
