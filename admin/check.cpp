#include "admin/check.h"

#include <unistd.h>

#include <algorithm>
#include <charconv>
#include <chrono>
#include <filesystem>

#include "admin/backup/backup_file.h"
#include "admin/check_reservations.h"
#include "admin/command/advice.h"
#include "admin/command/command.h"
#include "admin/migrate/check_statements.h"
#include "admin/migrate/migrator.h"
#include "admin/migrate/schema_shape.h"
#include "base/text.h"
#include "store/open/session_factory.h"
#include "store/registry/standbys.h"
#include "store/repair/restore_notice.h"
#include "store/repair/sql_ledger.h"

namespace leasehold {
namespace {

constexpr std::size_t kDifferencesMax = 8;
/// Log lines of several hosts cannot be read together beyond that.
constexpr Duration kClockMax = seconds(2);
/// A frontend takes one for each worker, and several more.
constexpr std::int64_t kConnectionsFree = 20;
/// Tables that frontends only read.
constexpr std::string_view kReadOnly[] = {"schema_version", "schema_statement", "gossip_key",
                                          "server_duid", "audit_setting"};
/// Tables without which frontends still serve.
struct OptionalTable {
    std::string_view name, feature;
};
constexpr OptionalTable kOptionalTables[] = {
    {"lease_slot", "frontends with address-limit or prefix-limit"},
    {"subscriber", "event subscribers"},
    {"lease_event", "event subscribers"},
    {"duty", "DNS updates"},
    {"dns_record", "DNS updates"},
    {"dns_request", "DNS updates"},
    {"config_revision", "frontends with config-control"},
    {"config_object", "frontends with config-control"},
    {"config_use", "frontends with config-control"},
    {"failover_state", "the repair after a failover"},
    {"failover_member", "the repair after a failover"},
    {"pool_sample", "the web page's charts and events"},
    {"cluster_log", "the web page's charts and events"},
    {"recent_change", "keeping reservations and removed rights through a failover"},
    {"device", "the list of devices"},
    {"device_sighting", "the list of devices"},
    {"device_progress", "the list of devices"},
    {"other_server", "the list of other DHCP servers"},
    {"relay_heard", "the list of relays"},
    {"relay_subnet", "the list of relays"},
    {"account", "accounts"},
    {"credential", "tokens and sessions"},
    {"audit_record", "the audit trail"},
    {"audit_expired", "the audit trail"},
    {"audit_setting", "the audit trail"},
};

/// Frontends only add to the audit trail, and delete its old records through a view.
bool frontends_need(const RightProbe& probe, std::string_view table) {
    if (probe.always) return true;
    if (table == "audit_record") return probe.right == "INSERT";
    if (table == "audit_expired") return probe.right == "DELETE";
    return std::ranges::find(kReadOnly, table) == std::end(kReadOnly);
}

std::string text_or_number_in(const Cell& cell) {
    if (const auto* text = std::get_if<std::string>(&cell)) return *text;
    const auto* number = std::get_if<std::int64_t>(&cell);
    return number == nullptr ? "" : std::to_string(*number);
}

std::int64_t number_in(const std::string& text) {
    std::int64_t number = 0;
    std::from_chars(text.data(), text.data() + text.size(), number);
    return number;
}

std::string filled(std::string_view text, char place, const std::string& with) {
    std::string out;
    for (const char c : text) out += c == place ? with : std::string(1, c);
    return out;
}

bool is_here(const std::string& host) {
    return host.empty() || host.starts_with('/') || host == "localhost" ||
           host.starts_with("127.") || host == "::1";
}

/// The host's clock, which only this command looks at.
WallTime host_now() {
    const auto now = std::chrono::system_clock::now().time_since_epoch();
    return {std::chrono::duration_cast<std::chrono::microseconds>(now).count()};
}

/// Asks one database, line by line.
class DatabaseCheck {
  public:
    DatabaseCheck(Session& session, const DatabaseConfig& database)
        : session_(session),
          statements_(check_statements(session.dialect())),
          database_(database) {}

    std::vector<CheckLine> run();

  private:
    /// The last cell of the last row; empty, and a line that says so, if it cannot be asked.
    std::string ask(const std::string& what, std::string_view sql);
    void check_server();
    void check_standbys();
    bool check_schema_version();
    void check_shape();
    void check_rights(const SchemaShape& expected);
    bool is_denied();
    /// Something that db-init and db-upgrade make.
    void check_made(const std::string& what, std::string_view count_sql, std::string_view noun);
    void check_file();
    void check_repair();
    void check_audit_trail();

    Session& session_;
    const CheckStatements& statements_;
    const DatabaseConfig& database_;
    int version_ = 0;
    std::vector<CheckLine> lines_;
};

std::string DatabaseCheck::ask(const std::string& what, std::string_view sql) {
    const auto answer = session_.run_raw(sql);
    if (answer) {
        return answer->rows.empty() || answer->rows.back().empty()
                   ? ""
                   : text_or_number_in(answer->rows.back().back());
    }
    lines_.push_back({what, false, answer.error().message, "this user must be able to ask that"});
    return {};
}

void DatabaseCheck::check_server() {
    lines_.push_back(check_version(session_.dialect(), ask("version", statements_.version)));
    if (!statements_.encryption.empty())
        lines_.push_back(
            check_encryption(database_.host, ask("encryption", statements_.encryption)));
    const WallTime before = host_now();
    // By the clock of its host, as `before` is by ours.
    const WallTime there{number_in(ask("clock", statements_.now))};
    const WallTime middle{before.us + (host_now() - before).us / 2};
    lines_.push_back(check_clock(there - middle));
    if (!statements_.connections.empty())
        lines_.push_back(
            check_connections(number_in(ask("connections", statements_.connections_max)),
                              number_in(ask("connections", statements_.connections))));
    for (const ServerSetting& setting : statements_.settings) {
        const std::string value = ask(std::string(setting.name), setting.sql);
        const bool fine = setting.wanted.find(" " + value + " ") != std::string_view::npos;
        lines_.push_back(
            {std::string(setting.name), fine, value, std::string(fine ? "" : setting.remedy)});
    }
}

/// A standby for reports or backups may well be asynchronous, so this only warns.
void DatabaseCheck::check_standbys() {
    const auto standbys = read_standbys(session_);
    if (!standbys) {
        lines_.push_back({"standbys", true, standbys.error().message,
                          "frontends cannot tell whether a failover loses leases: let this user "
                          "ask that",
                          true});
    } else if (standbys->count > 0) {
        const bool warns = !standbys->why_asynchronous.empty();
        lines_.push_back({"standbys", true, describe_standbys(*standbys),
                          warns ? "a failover loses the last commits, and only frontends that "
                                  "survive it can restore their leases: make a standby synchronous "
                                  "(docs/operate/database.md)"
                                : "",
                          warns});
    }
}

/// False: the rest makes no sense.
bool DatabaseCheck::check_schema_version() {
    const auto found = read_schema_version(database_);
    if (!found) {
        lines_.push_back({"schema", false, found.error().message,
                          std::string(advice_for(found.error().message))});
        return false;
    }
    version_ = found->version;
    const auto fits = check_schema(*found);
    const std::string version = std::to_string(found->version) + ".0";
    if (fits) {
        lines_.push_back({"schema", true, version, ""});
    } else {
        lines_.push_back({"schema", false, fits.error().message, ""});
    }
    return version_ > 0 && version_ <= kSchemaVersion;
}

void DatabaseCheck::check_shape() {
    const auto expected = expected_schema_shape(version_);
    const auto found = read_schema_shape(session_);
    if (!expected || !found) {
        lines_.push_back({"tables and indexes", false,
                          expected ? found.error().message : expected.error().message, ""});
        return;
    }
    const auto drift = differences(*expected, *found, session_.dialect());
    CheckLine line{"tables and indexes", drift.empty(), "as the migrations made them", ""};
    if (!drift.empty()) {
        line.found = join(std::span(drift).first(std::min(drift.size(), kDifferencesMax)), "; ");
        if (drift.size() > kDifferencesMax)
            line.found += "; and " + counted(drift.size() - kDifferencesMax, "more difference");
        line.remedy = "undo what was changed by hand, as dbschema/ has it";
    }
    lines_.push_back(std::move(line));
    check_rights(*expected);
}

/// Did the last statement fail for want of a right? MySQL refuses some for its settings.
bool DatabaseCheck::is_denied() {
    if (statements_.last_error.empty()) return true;
    // Access to a database, a table, a column; another privilege.
    constexpr std::int64_t kDenied[] = {1044, 1142, 1143, 1227};
    const auto errors = session_.run_raw(statements_.last_error);
    if (!errors || errors->rows.empty()) return true;
    const std::int64_t code = number_in(text_or_number_in(errors->rows.back().at(1)));
    return std::ranges::find(kDenied, code) != std::end(kDenied);
}

void DatabaseCheck::check_rights(const SchemaShape& expected) {
    std::string missing;
    bool all_optional = true;
    std::string features;
    auto tables = expected.tables;
    if (expected.lines.contains("view audit_expired.recorded_at") &&
        session_.dialect() != Dialect::Sqlite) {
        tables.emplace_back("audit_expired", "recorded_at");
    }
    for (const auto& [table, column] : tables) {
        for (const RightProbe& probe : right_probes()) {
            if (!frontends_need(probe, table)) continue;
            const auto done = session_.run_raw(filled(filled(probe.sql, '?', table), '!', column));
            if (done) continue;
            if (!is_denied()) {
                const std::string& why = done.error().message;
                lines_.push_back({"rights", false, why, std::string(advice_for(why))});
                return;
            }
            missing += (missing.empty() ? "" : ", ") + std::string(probe.right) + " on " + table;
            const auto* known = std::ranges::find(kOptionalTables, table, &OptionalTable::name);
            if (known == std::end(kOptionalTables)) {
                all_optional = false;
            } else if (features.find(known->feature) == std::string::npos) {
                features += (features.empty() ? "" : " and ") + std::string(known->feature);
            }
        }
    }
    if (missing.empty()) {
        lines_.push_back({"rights", true, "all that a frontend needs", ""});
        return;
    }
    CheckLine line{"rights", all_optional, "lacks " + missing, "", all_optional};
    if (all_optional) line.found += ", which only " + features + " need";
    line.remedy =
        statements_.grant.empty()
            ? "this user must be able to write to the file and its folder"
            : "let the owner run: " + filled(statements_.grant, '?', ask("user", statements_.user));
    lines_.push_back(std::move(line));
}

void DatabaseCheck::check_made(const std::string& what, std::string_view count_sql,
                               std::string_view noun) {
    const auto answer = session_.run_raw(count_sql);
    const std::string count = answer ? text_or_number_in(answer->rows.at(0).at(0)) : "";
    const bool there = !count.empty() && count != "0";
    lines_.push_back({what, there,
                      there ? counted(static_cast<std::uint64_t>(number_in(count)), noun)
                            : (answer ? "none" : answer.error().message),
                      there ? "" : "leasehold-admin db-upgrade makes one; reading needs SELECT"});
}

void DatabaseCheck::check_file() {
    if (const std::string damage = damage_in(database_.name).value_or(""); !damage.empty()) {
        lines_.push_back({"file", false, "it is damaged: " + printable(damage),
                          "load a backup with leasehold-admin restore"});
        return;
    }
    const std::string folder = std::filesystem::absolute(database_.name).parent_path().string();
    for (const std::string& path : {database_.name, folder}) {
        if (access(path.c_str(), W_OK) == 0) continue;
        lines_.push_back({"file", false, path + " cannot be written by this user",
                          "give it to the user that frontends run as"});
        return;
    }
    lines_.push_back({"file", true, database_.name + " and its folder can be written", ""});
}

/// Runs the frontends' own statement, which needs more than rights on tables.
void DatabaseCheck::check_repair() {
    const bool is_reported = std::ranges::any_of(lines_, [](const CheckLine& line) {
        return line.found.find("failover_") != std::string::npos;
    });
    if (version_ < kSchemaVersion || is_reported) return;
    SqlLedger ledger(session_);
    if (const auto read = ledger.read(); !read) {
        lines_.push_back({"repair", false, read.error().message,
                          "frontends cannot repair a failover until this statement works"});
    } else if (is_sealed(*read)) {
        lines_.push_back({"seal", false, sealed_text(read->state.sealed_at), ""});
    } else if (!ledger.why_no_timeline().empty()) {
        lines_.push_back({"repair", true, ledger.why_no_timeline(),
                          "frontends notice a failover only if it loses commits: let this user "
                          "run pg_current_wal_lsn() and pg_walfile_name(), if the server allows it",
                          true});
    }
}

void DatabaseCheck::check_audit_trail() {
    if (session_.dialect() != Dialect::Postgres) return;
    const auto may_alter = session_.run_raw(kMayAlterAuditTrail);
    if (!may_alter || may_alter->rows.empty()) return;
    lines_.push_back({"audit trail", true, "this user can alter it, or shorten its retention time",
                      "let the owner run the REVOKE statements in docs/reference/grants.md", true});
}

std::vector<CheckLine> DatabaseCheck::run() {
    check_server();
    check_standbys();
    if (database_.type == DatabaseType::Sqlite) check_file();
    if (check_schema_version()) {
        // SQLite notes even an INSERT of no rows, which would void the checksum of a backup.
        const bool rolls_back = database_.type == DatabaseType::Sqlite && session_.run_raw("BEGIN");
        check_shape();
        if (rolls_back) (void)session_.run_raw("ROLLBACK");
        check_repair();
        check_audit_trail();
        check_made("gossip key", statements_.gossip_keys, "key");
        check_made("server DUID", statements_.server_duids, "DUID");
    }
    return std::move(lines_);
}

int print(const std::vector<CheckLine>& lines, std::ostream& out) {
    std::size_t width = 0;
    for (const CheckLine& line : lines) width = std::max(width, line.what.size());
    std::size_t bad = 0, warnings = 0;
    for (const CheckLine& line : lines) {
        std::string what = line.what;
        what.resize(width, ' ');
        const char* verdict = line.warns ? "warning " : line.ok ? "ok      " : "not ok  ";
        out << verdict << what << "  " << line.found << "\n";
        if (line.ok && !line.warns) continue;
        ++(line.warns ? warnings : bad);
        if (!line.remedy.empty()) out << std::string(width + 10, ' ') << line.remedy << "\n";
    }
    if (bad > 0) {
        out << bad << " of " << lines.size() << " not ok.\n";
    } else if (warnings > 0) {
        out << lines.size() - warnings << " of " << lines.size() << " are ok, with "
            << counted(warnings, "warning") << ".\n";
    } else {
        out << "All of " << lines.size() << " are ok.\n";
    }
    return bad == 0 ? 0 : 1;
}

std::string place_of(const DatabaseConfig& database) {
    if (database.type == DatabaseType::Sqlite) return database.name;
    return "database \"" + database.name + "\" at " + database.host + " as " + database.user;
}

}  // namespace

CheckLine check_version(Dialect dialect, const std::string& version) {
    struct Server {
        std::string name, oldest;
        std::int64_t tested_major;
    };
    const bool mariadb = version.find("MariaDB") != std::string::npos;
    // PostgreSQL 12 added AS MATERIALIZED, and SQLite 3.37 STRICT tables.
    Server server = mariadb ? Server{"MariaDB", "10.11", 10} : Server{"MySQL", "8.0.19", 8};
    if (dialect == Dialect::Postgres) server = {"PostgreSQL", "12", 15};
    if (dialect == Dialect::Sqlite) server = {"SQLite", "3.37", 3};
    const auto numbers_of = [](const std::string& text) {
        std::vector<std::int64_t> numbers;
        for (const auto part : split(text, '.')) numbers.push_back(number_in(std::string(part)));
        return numbers;
    };
    CheckLine line{"version", numbers_of(version) >= numbers_of(server.oldest),
                   server.name + " " + version, ""};
    if (!line.ok) {
        line.remedy = "too old: " + server.name + " " + server.oldest + " or later is needed";
    } else if (number_in(version) != server.tested_major) {
        line.found += " (not what the tests run on)";
    }
    return line;
}

CheckLine check_encryption(const std::string& host, const std::string& cipher) {
    if (!cipher.empty()) return {"encryption", true, cipher, ""};
    if (is_here(host)) return {"encryption", true, "none, and none is needed on this host", ""};
    return {"encryption", false, "none: passwords and leases cross the network in clear",
            "let the server speak TLS (docs/operate/database.md)"};
}

CheckLine check_clock(Duration database_ahead) {
    const double ahead = static_cast<double>(database_ahead.us) / 1e6;
    const double most = static_cast<double>(kClockMax.us) / 1e6;
    std::string size = std::to_string(std::abs(ahead));
    size.resize(size.find('.') + 2);
    const std::string found =
        "the database's is " + size + " s " + (ahead < 0 ? "behind" : "ahead of") + " this host's";
    if (std::abs(ahead) <= most) return {"clock", true, found, ""};
    return {"clock", false, found,
            "leases go by the database's clock, but log lines by the host's: run NTP on both"};
}

CheckLine check_connections(std::int64_t most, std::int64_t used) {
    const std::string found = std::to_string(used) + " of " + std::to_string(most) + " in use";
    if (most - used >= kConnectionsFree) return {"connections", true, found, ""};
    return {"connections", false, found,
            "each frontend takes one for each worker and several more: raise max_connections"};
}

int check_database(const AdminOptions& options, std::ostream& out, std::ostream&) {
    const auto session = open_session(options.database);
    if (!session) {
        const std::string& why = session.error().message;
        return print({{"connection", false, why, std::string(advice_for(why))}}, out);
    }
    std::vector<CheckLine> lines = {{"connection", true, place_of(options.database), ""}};
    const auto more = DatabaseCheck(**session, options.database).run();
    lines.insert(lines.end(), more.begin(), more.end());
    const auto is_ok = [&](std::string_view what) {
        return std::ranges::any_of(
            more, [&](const CheckLine& line) { return line.what == what && line.ok; });
    };
    if (is_ok("schema") && is_ok("tables and indexes"))
        std::ranges::move(check_reservations(options), std::back_inserter(lines));
    return print(lines, out);
}

}  // namespace leasehold
