#include <algorithm>
#include <charconv>
#include <map>

#include "base/text.h"
#include "store/cells.h"
#include "store/registry/standbys.h"
#include "store/sql/server_statements.h"

namespace leasehold {
namespace {

std::string status_text(const Cell& cell) {
    if (const auto* bytes = std::get_if<Bytes>(&cell)) return to_string(*bytes);
    const auto* text = std::get_if<std::string>(&cell);
    return text == nullptr ? std::string() : *text;
}

SessionResult<Standbys> read_postgres_standbys(Session& session) {
    return session.run_raw(statements::kPostgresStandbys).transform([](const Answer& answer) {
        const Row& row = answer.rows.at(0);
        const std::int64_t count = number_of(row.at(0));
        return Standbys{count, count == 0 ? "" : status_text(row.at(1))};
    });
}

SessionResult<std::int64_t> count_binlog_dumps(Session& session) {
    return session.run_raw(statements::kMySqlSessions).transform([](const Answer& answer) {
        constexpr std::size_t kCommand = 4;
        return std::int64_t{std::ranges::count_if(answer.rows, [](const Row& row) {
            return status_text(row.at(kCommand)).starts_with("Binlog Dump");
        })};
    });
}

SessionResult<Standbys> read_mysql_standbys(Session& session) {
    const auto answer = session.run_raw(statements::kMySqlReplication);
    if (!answer) return std::unexpected(answer.error());
    std::map<std::string, std::string> status;
    for (const Row& row : answer->rows) status[status_text(row.at(0))] = status_text(row.at(1));
    const auto number = [&](const std::string& name) {
        std::int64_t value = 0;
        const std::string& text = status[name];
        std::from_chars(text.data(), text.data() + text.size(), value);
        return value;
    };
    for (const std::string prefix : {"Rpl_semi_sync_master_", "Rpl_semi_sync_source_"}) {
        const std::int64_t clients = number(prefix + "clients");
        if (clients > 0 && status[prefix + "status"] == "ON") return Standbys{clients};
    }
    const auto count = status.contains("Slaves_connected") ? number("Slaves_connected")
                                                           : count_binlog_dumps(session);
    if (!count) return std::unexpected(count.error());
    if (*count == 0) return Standbys();
    // The other nodes of a Galera cluster have every commit.
    if (const std::int64_t nodes = number("wsrep_cluster_size"); nodes > 1) {
        return Standbys{*count + nodes - 1};
    }
    return Standbys{*count, "semi-synchronous replication is off, or has timed out"};
}

}  // namespace

SessionResult<Standbys> read_standbys(Session& session) {
    if (session.dialect() == Dialect::Sqlite) return Standbys();
    return session.dialect() == Dialect::Postgres ? read_postgres_standbys(session)
                                                  : read_mysql_standbys(session);
}

std::string describe_standbys(const Standbys& standbys) {
    const std::string some = counted(static_cast<std::uint64_t>(standbys.count), "standby");
    if (standbys.why_asynchronous.empty()) return some + "; commits wait for a synchronous one";
    return some + ", but no synchronous one (" + standbys.why_asynchronous + ")";
}

}  // namespace leasehold
