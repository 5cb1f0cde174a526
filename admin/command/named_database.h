#pragma once
// The database of a command that has no word BACKEND: a URL names it, or the frontend's file.

#include <string>
#include <string_view>
#include <vector>

#include "config/load.h"
#include "domain/settings/database_settings.h"

namespace leasehold {

inline constexpr const char* kFrontendFile = "/etc/leasehold/leasehold.yaml";

bool is_url(std::string_view word);

/// Returns one database. An error never repeats the URL, which may hold a password.
Result<std::vector<DatabaseConfig>> databases_in_url(std::string_view url,
                                                     const LoadContext& context);

/// Returns each database that the frontend writes to once, and first the one that `command` is for.
/// An empty `file` means kFrontendFile.
Result<std::vector<DatabaseConfig>> databases_in_file(const std::string& file,
                                                      std::string_view command,
                                                      const LoadContext& context);

}  // namespace leasehold
