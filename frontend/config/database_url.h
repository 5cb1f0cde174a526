#pragma once
// A database's URL, as `leasehold --database` and leasehold-admin take it. Any thread may call
// this.
//
//   url   = ("postgresql" | "postgres" | "mysql" | "mariadb") "://" [user "@"] [hosts] ["/" name]
//           ["?" query]
//         | "sqlite:" ["//"] path ["?" query]
//   query = keyword "=" value *("&" keyword "=" value)
//
// `hosts` is as in config/database_hosts.h, and the keywords are those of lease-database. Each part
// may be percent-encoded (RFC 3986 §2.1).

#include <string_view>

#include "base/result.h"
#include "config/document/tree.h"

namespace leasehold {

/// Returns the settings of lease-database, which the loader still has to check. An error never
/// repeats the URL, which may hold a password.
Result<ConfigNode> database_of_url(std::string_view url);

}  // namespace leasehold
