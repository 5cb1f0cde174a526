#include "admin/import/kea/kea_advice.h"

#include "admin/import/kea/kea_database.h"
#include "config/database_tls.h"
#include "store/open/startup_session.h"

namespace leasehold {

namespace {

/// "--from-" before each word for the source of an import, "--" for its target.
std::string connection_words(const DatabaseConfig& database, const std::string& name,
                             const std::string& dashes) {
    std::string words = " " + dashes + "host " + database.host;
    if (database.port != 0) words += " " + dashes + "port " + std::to_string(database.port);
    const DatabaseTls& tls = database.tls;
    if (tls.mode) words += " " + dashes + "ssl-mode " + std::string(name_of(*tls.mode));
    if (!tls.trust_anchor.empty()) words += " " + dashes + "trust-anchor " + tls.trust_anchor;
    return words + " " + dashes + "user " + database.user + " " + dashes + "name " + name + " " +
           dashes + "password";
}

}  // namespace

std::optional<std::string> advice_if_keas(const DatabaseConfig& database,
                                          const std::string& config_file) {
    if (database.type != DatabaseType::Postgres && database.type != DatabaseType::MySql) {
        return std::nullopt;
    }
    DatabaseConfig kea_s = database;
    kea_s.readonly = true;
    auto session = open_startup_session(kea_s);
    if (!session) return std::nullopt;
    const auto version = KeaDatabase::recognise(std::move(*session));
    if (!version) return std::nullopt;
    const std::string backend = database.type == DatabaseType::Postgres ? "pgsql" : "mysql";
    const std::string own = database.name == "leasehold" ? "leasehold4" : "leasehold";
    const std::string target = " " + backend + connection_words(database, own, "--");
    return "the database \"" + database.name + "\" is Kea's own (its schema is " + *version +
           ") and stays as it is. Make an empty one for Leasehold, \"" + own + "\", name it in " +
           config_file + ", and bring Kea's leases and reservations over: leasehold-admin db-init" +
           target + " && leasehold-admin import kea-db" + target + " --from-type " + backend +
           connection_words(database, database.name, "--from-") + " --config " + config_file;
}

}  // namespace leasehold
