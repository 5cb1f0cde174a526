#pragma once
// How to reach a database, and what the frontend keeps there besides leases.

#include <cstdint>
#include <optional>
#include <string>

namespace leasehold {

enum class DatabaseType : std::uint8_t { Sqlite, Memory, Postgres, MySql };

/// ssl-mode, in libpq's meaning.
enum class SslMode : std::uint8_t { Disable, Prefer, Require, VerifyCa, VerifyFull };

/// TLS for the connection to a database. Files are PEM; an empty name means none.
struct DatabaseTls {
    std::string trust_anchor;  ///< the CA that must have signed the server's certificate
    std::string cert_file;     ///< our own certificate
    std::string key_file;
    std::string cipher_list;  ///< MySQL only
    std::optional<SslMode> mode;

    /// `mode` if it is set. Otherwise VerifyCa with a trust anchor, Require with any other setting,
    /// and nullopt without one. store/servers/server_proof.h may ask for more.
    std::optional<SslMode> effective_mode() const;
    bool operator==(const DatabaseTls&) const = default;
};

enum class OnFail : std::uint8_t { StopRetryExit, ServeRetryExit, ServeRetryContinue };

/// lease-database, or one of hosts-databases. For SQLite, `name` is the file.
struct DatabaseConfig {
    DatabaseType type = DatabaseType::Sqlite;
    std::string name;
    std::string host = "localhost";  ///< one host or a list: config/database_hosts.h
    std::uint16_t port = 0;          ///< 0: the driver's default
    std::string user;
    std::string password;
    std::string
        password_file;  ///< where `password` came from; it is read again after a failed login
    std::uint32_t connect_timeout_s = 5;
    std::optional<std::uint32_t> read_timeout_s, write_timeout_s;  ///< MySQL; 0: no limit
    std::optional<std::uint32_t> tcp_user_timeout_s;  ///< PostgreSQL; 0: the system's default
    DatabaseTls tls;
    /// For messages: how the options that set `tls` begin, such as "--". Empty: it has keywords.
    std::string option_prefix;
    bool readonly = false;  ///< hosts databases only: a read-only server is acceptable
    /// For the commands that make a database the newest: use the first server that takes writes.
    bool takes_first_server = false;
    std::string session_name = "leasehold";  ///< the server shows it to its administrators
    /// Without these four settings the frontend retries for ever. As in Kea, an explicit 0 for
    /// either number switches reconnecting off.
    std::optional<bool> retry_on_startup;
    std::optional<std::uint32_t> max_reconnect_tries;
    std::optional<std::uint32_t> reconnect_wait_ms;
    std::optional<OnFail> on_fail;

    /// Nothing: no limit.
    std::optional<std::uint32_t> reconnect_tries_max() const {
        return reconnect_wait_ms == 0U ? 0U : max_reconnect_tries;
    }
    bool exits_after_last_try() const { return on_fail != OnFail::ServeRetryContinue; }
    bool operator==(const DatabaseConfig&) const = default;
};

/// config-control: the database that holds the shared part of the configuration.
struct ConfigControl {
    DatabaseConfig database;
    std::uint32_t fetch_wait_s = 1;  ///< config-fetch-wait-time; 0: never poll
    bool operator==(const ConfigControl&) const = default;
};

/// lease-history: record every change of a lease (store/lease_table/records.h). Kea lacks this
/// keyword.
struct HistoryConfig {
    bool enabled = false;
    std::uint32_t retention_s = 90 * 86400;  ///< how long a record is kept; 0: for ever
    bool operator==(const HistoryConfig&) const = default;
};

}  // namespace leasehold
