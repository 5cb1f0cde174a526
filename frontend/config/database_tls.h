#pragma once
// What the TLS settings of a database may say, for whoever reads them.

#include <optional>
#include <string>
#include <string_view>

#include "domain/settings/database_settings.h"

namespace leasehold {

/// ssl-mode's words; nullopt for others.
std::optional<SslMode> ssl_mode_of(std::string_view word);
std::string_view name_of(SslMode mode);

struct TlsConflict {
    std::string keyword, message;
};

/// The first setting that does not fit the others.
std::optional<TlsConflict> find_tls_conflict(const DatabaseTls& tls);

}  // namespace leasehold
