#pragma once
// Reads the names of zones and keys, and finds the addresses that a reverse zone stands for.

#include <optional>
#include <string>
#include <string_view>

#include "base/ip.h"
#include "base/result.h"

namespace leasehold {

/// The name in lower case, without its final dot. Error: it is no domain name.
Result<std::string> canonical_dns_name(std::string_view written);

/// Whether the reverse name of any address lies in this zone. `name` is canonical.
bool is_reverse_zone(std::string_view name);

/// The addresses of a classless reverse zone (RFC 2317). `name` is canonical.
///
///     name = first ("/" length | "-" length | "-" last) "." 3(octet ".") "in-addr.arpa"
///
/// A label with "-" may fit both forms. It is a range if that range is a whole CIDR block, as 0-31
/// is, and otherwise a prefix, as 0-26 is. nullopt: the name has another form. Error: its numbers
/// are neither a prefix nor a range.
Result<std::optional<IpRange>> classless_range(std::string_view name);

}  // namespace leasehold
