#include "store/mysql/mysql_connect.h"

#include <cppconn/connection.h>
#include <cppconn/exception.h>
#include <mysql_driver.h>

#include <algorithm>
#include <mutex>
#include <optional>
#include <set>
#include <utility>

#include "store/mysql/mysql_greeting.h"
#include "store/mysql/own_sockets.h"
#include "store/servers/server_proof.h"
#include "store/sql/server_statements.h"

namespace leasehold {
namespace {

using Kind = SessionError::Kind;

/// lock_wait_timeout is for tables that a migration holds; its default is a day.
constexpr const char* kSessionSettings[] = {
    "SET NAMES utf8mb4", "SET SESSION TRANSACTION ISOLATION LEVEL READ COMMITTED",
    "SET SESSION time_zone = '+00:00', SESSION autocommit = 1, SESSION lock_wait_timeout = 1, "
    "SESSION innodb_lock_wait_timeout = 1, SESSION sql_mode = 'STRICT_ALL_TABLES,"
    "STRICT_TRANS_TABLES,ERROR_FOR_DIVISION_BY_ZERO,NO_ENGINE_SUBSTITUTION'"};

// What only some servers know.
/// Galera: a read waits until what the cluster had committed before is here.
constexpr auto kSyncWait = "SET SESSION wsrep_sync_wait = 1";
/// MariaDB, not MySQL.
constexpr auto kIdleTransactions = "SET SESSION idle_transaction_timeout = 10";
constexpr int kUnknownVariable = 1193;

/// Until the server has greeted, the driver's socket can only be recognised by being new. So the
/// sessions of a process connect one after the other.
std::timed_mutex& connecting() {
    static std::timed_mutex lock;
    return lock;
}

/// Targets that kept silent when they were last connected to: the next time they are knocked at,
/// before the lock, where they hold up nobody else. Others are not: a server counts who hangs up
/// before its handshake, and after max_connect_errors (100) of them without a success it refuses
/// that host altogether. What the driver finds by itself (a socket in the file system) has no
/// address to knock at, and is never noted.
class SilentTargets {
  public:
    bool contains(const ConnectTarget& target) {
        const std::lock_guard lock(mutex_);
        return targets_.contains({target.address, target.host.port});
    }
    void note(const ConnectTarget& target, bool silent) {
        if (target.address.empty()) return;
        const std::lock_guard lock(mutex_);
        if (silent) {
            targets_.insert({target.address, target.host.port});
        } else {
            targets_.erase({target.address, target.host.port});
        }
    }

  private:
    std::mutex mutex_;
    std::set<std::pair<std::string, std::uint16_t>> targets_;
};

SilentTargets& silent_targets() {
    static SilentTargets silent;
    return silent;
}

/// Returns nothing if it cannot be told from a socket that another thread has connected meanwhile.
std::optional<OwnSocket> drivers_socket(const DatabaseHost& host,
                                        const std::vector<OwnSocket>& before,
                                        const MySqlGreeting& greeting) {
    std::vector<OwnSocket> sockets = own_sockets_to(host.name, host.port);
    const int greeted = greeting.descriptor();
    std::erase_if(sockets, [&](const OwnSocket& socket) {
        return std::ranges::binary_search(before, socket) ||
               (greeted >= 0 && socket.descriptor != greeted);
    });
    return sockets.size() == 1 ? std::optional(sockets.front()) : std::nullopt;
}

sql::SQLString driver_text(const std::string& text) { return {text.data(), text.size()}; }

/// Without a trust anchor, VerifyFull checks the certificate against the system's authorities.
SslMode mode_for(const DatabaseConfig& database, const ConnectTarget& target) {
    if (needs_server_proof(database, target)) return SslMode::VerifyFull;
    return database.tls.effective_mode().value_or(SslMode::Disable);
}

void add_tls(const DatabaseTls& tls, SslMode mode, sql::ConnectOptionsMap& options) {
    if (mode == SslMode::Disable) return;
    options["sslEnforce"] = true;
    options["sslVerify"] = true;  // until the server has greeted: mysql_greeting.h
    if (!tls.trust_anchor.empty() && mode >= SslMode::VerifyCa) {
        options["sslCA"] = driver_text(tls.trust_anchor);
    }
    if (!tls.cert_file.empty()) options["sslCert"] = driver_text(tls.cert_file);
    if (!tls.key_file.empty()) options["sslKey"] = driver_text(tls.key_file);
    if (!tls.cipher_list.empty()) options["sslCipher"] = driver_text(tls.cipher_list);
}

sql::ConnectOptionsMap connect_options(const DatabaseConfig& database, const ConnectTarget& target,
                                       Session::Deadline until) {
    const auto left =
        std::chrono::ceil<std::chrono::seconds>(until - Session::Deadline::clock::now()).count();
    const bool local = target.host.name.starts_with('/');
    // The certificate is compared with the name; otherwise what has been resolved stays so.
    const SslMode mode = mode_for(database, target);
    const bool by_name = target.address.empty() || mode == SslMode::VerifyFull;
    std::string host = by_name ? target.host.name : target.address;
    if (host.find(':') != std::string::npos && !local) host = "[" + host + "]";
    sql::ConnectOptionsMap options;
    options["hostName"] = driver_text((local ? "unix://" : "tcp://") + host +
                                      (local ? "" : ":" + std::to_string(target.host.port)));
    options["userName"] = driver_text(database.user);
    options["password"] = driver_text(database.password);
    options["schema"] = driver_text(database.name);
    options["OPT_CONNECT_TIMEOUT"] = static_cast<int>(std::clamp<std::int64_t>(left, 1, 65535));
    options["OPT_CONNECT_ATTR_ADD"] = std::map<sql::SQLString, sql::SQLString>{
        {"program_name", driver_text(database.session_name)}};
    options["CLIENT_MULTI_STATEMENTS"] = true;
    options["OPT_CHARSET_NAME"] = driver_text("utf8mb4");
    if (const auto given = database.read_timeout_s.value_or(0)) {
        options["OPT_READ_TIMEOUT"] = static_cast<int>(given);
    }
    if (const auto given = database.write_timeout_s.value_or(0)) {
        options["OPT_WRITE_TIMEOUT"] = static_cast<int>(given);
    }
    add_tls(database.tls, mode, options);
    return options;
}

/// The server's words, and what they ask of an operator who may not know them.
std::string with_advice(const sql::SQLException& error) {
    constexpr int kFull[] = {1040, 1203, 1226};
    std::string text = error.what();
    if (std::ranges::find(kFull, error.getErrorCode()) != std::end(kFull)) {
        text +=
            "; raise the server's max_connections or the user's limit (docs/operate/database.md: "
            "how many "
            "sessions frontends need)";
    }
    return text;
}

/// What to append to the driver's error if the server has not proved its identity.
std::string mysql_proof_advice(const DatabaseConfig& database, const ConnectTarget& target,
                               const sql::SQLException& error) {
    constexpr int kTlsFailed = 2026;  // CR_SSL_CONNECTION_ERROR
    if (error.getErrorCode() != kTlsFailed || !needs_server_proof(database, target)) return "";
    const bool lacks_tls = std::string_view(error.what()).contains("server does not support");
    return server_proof_advice(database,
                               lacks_tls ? MissingProof::Encryption : MissingProof::Identity);
}

SessionResult<void> check_encrypted(const DatabaseTls& tls, const std::string& where,
                                    const MySqlRun& run) {
    const auto mode = tls.effective_mode();
    if (!mode || mode < SslMode::Require) return {};
    const auto answer = run("SHOW SESSION STATUS LIKE 'Ssl_cipher'", nullptr);
    if (!answer) return std::unexpected(answer.error());
    if (answer->rows.at(0).at(1) != Cell(std::string())) return {};
    return std::unexpected(SessionError{
        Kind::Lost, where + "the server does not encrypt: switch on its TLS (ssl_cert, ssl_key), "
                            "or say 'ssl-mode: disable' without any certificate"});
}

}  // namespace

SessionResult<MySqlConnection> connect_mysql(const DatabaseConfig& database,
                                             const ConnectTarget& target, const std::string& where,
                                             Session::Deadline until) {
    const auto lost = [&](const std::string& why) {
        return std::unexpected(SessionError{Kind::Lost, where + why});
    };
    if (silent_targets().contains(target)) {
        const auto answers = knock_at(target.address, target.host.port, until);
        if (!answers) return lost(answers.error().message);
    }
    std::unique_lock lock(connecting(), std::defer_lock);
    if (!lock.try_lock_until(until)) return lost("other sessions take too long to connect");
    const std::vector<OwnSocket> before = own_sockets_to(target.host.name, target.host.port);
    MySqlGreeting greeting(mode_for(database, target));
    // If the alarm finds no socket, the attempt ends at the greeting or by the driver's own
    // timeout.
    const auto timeout = Alarm::make([&] {
        greeting.expire();
        if (const auto socket = drivers_socket(target.host, before, greeting)) socket->shut_down();
    });
    if (!timeout) return lost(timeout.error().message);
    (*timeout)->set(until);
    MySqlConnection made;
    try {
        sql::ConnectOptionsMap options = connect_options(database, target, until);
        made.driver.reset(sql::mysql::get_mysql_driver_instance()->connect(options));
    } catch (const sql::SQLException& error) {
        const bool late = Session::Deadline::clock::now() >= until;
        silent_targets().note(target, late);
        if (late) return lost("timeout expired: " + with_advice(error));
        return lost(with_advice(error) + mysql_proof_advice(database, target, error));
    } catch (const std::exception& error) {
        return lost(error.what());
    }
    silent_targets().note(target, false);
    const auto socket = drivers_socket(target.host, before, greeting);
    if (!socket) {
        return lost(
            "connected by a socket that cannot be told from others, so that no call would have a "
            "deadline: name the host by its address");
    }
    // Still under the lock, or the next session would take the alarm's descriptor for its own.
    auto alarm = Alarm::for_socket(socket->descriptor);
    if (!alarm) return lost(alarm.error().message);
    made.alarm = std::move(*alarm);
    return made;
}

SessionResult<MySqlServer> set_up_mysql(const DatabaseConfig& database, const std::string& where,
                                        const MySqlRun& run) {
    if (auto encrypted = check_encrypted(database.tls, where, run); !encrypted) {
        return std::unexpected(encrypted.error());
    }
    for (const char* statement : kSessionSettings) {
        if (auto done = run(statement, nullptr); !done) return std::unexpected(done.error());
    }
    const auto answer = run(std::string(statements::kTakesNoWrites), nullptr);
    if (!answer) return std::unexpected(answer.error());
    if (!database.readonly && answer->rows.at(0).at(0) != Cell(std::int64_t{0})) {
        return std::unexpected(SessionError{
            Kind::Lost,
            where + "the server is read-only, perhaps a standby; writing needs the primary"});
    }
    // An answer, or nothing where the server does not know the variable.
    const auto ask = [&run](const std::string& sql) -> SessionResult<std::optional<Answer>> {
        int code = 0;
        auto done = run(sql, &code);
        if (done) return std::move(*done);
        if (code == kUnknownVariable) return std::nullopt;
        return std::unexpected(done.error());
    };
    MySqlServer server;
    // Before reads wait.
    const auto node = ask(std::string(statements::kIsGaleraNode));
    if (!node) return std::unexpected(node.error());
    server.is_galera_node = *node && (*node)->rows.at(0).at(0) != Cell(std::int64_t{0});
    if (const auto waits = ask(kSyncWait); !waits) return std::unexpected(waits.error());
    const auto ends = ask(kIdleTransactions);
    if (!ends) return std::unexpected(ends.error());
    server.ends_idle_transactions = ends->has_value();
    return server;
}

}  // namespace leasehold
