#pragma once
// A frontend was given Kea's own database: what to do instead.

#include <optional>
#include <string>

#include "domain/settings/database_settings.h"

namespace leasehold {

/// Nothing: it is not Kea's, or does not answer. `config_file` is the frontend's. Changes nothing.
std::optional<std::string> advice_if_keas(const DatabaseConfig& database,
                                          const std::string& config_file);

}  // namespace leasehold
