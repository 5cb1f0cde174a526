#include "store/dns/sql_dns_store.h"

#include <algorithm>
#include <iterator>
#include <limits>
#include <map>
#include <set>

#include "store/dns/dns_row.h"
#include "store/dns/dns_statements.h"
#include "store/duties/sql_duty_store.h"
#include "store/lease_table/lease_row.h"
#include "store/lease_table/lease_statements.h"
#include "store/lease_table/write_id.h"

namespace leasehold {
namespace {

/// SQLite has no round trips to save, and so needs only one prepared text for each statement.
/// MariaDB would turn a list of 1000 values into a subquery.
std::size_t dns_rows_at_once(Dialect dialect) {
    if (dialect == Dialect::Sqlite) return 1;
    return dialect == Dialect::MySql ? 512 : 4096;
}

/// Runs the statement for all rows of `columns`, and concatenates the answers. `limit`, if given,
/// is the parameter after the lists.
SessionResult<Answer> run_in_batches(Session& session, const Statement& statement,
                                     const ColumnLists& columns,
                                     std::optional<std::int64_t> limit = {}) {
    const std::size_t step = dns_rows_at_once(session.dialect());
    Answer all;
    std::vector<Argument> arguments(columns.lists.size(), Argument::list({}));
    if (limit) arguments.push_back(Argument::scalar(*limit));
    for (std::size_t at = 0; at < columns.size(); at += step) {
        const std::size_t count = std::min(step, columns.size() - at);
        for (std::size_t i = 0; i < columns.lists.size(); ++i) {
            const auto some = std::span(columns.lists[i].values).subspan(at, count);
            arguments[i].values.assign(some.begin(), some.end());
        }
        auto answer = session.run(statement, arguments);
        if (!answer) return answer;
        std::ranges::move(answer->rows, std::back_inserter(all.rows));
    }
    return all;
}

Argument limit_argument(std::size_t limit) {
    constexpr std::size_t kMax = std::numeric_limits<std::int32_t>::max();
    return Argument::scalar(static_cast<std::int64_t>(std::min(limit, kMax)));
}

/// Reads one more than kNamesakesMax records of each name, which is all for most names. Only a name
/// that reaches this limit is then read by family and state.
SessionResult<Answer> read_namesakes(Session& session, const ColumnLists& names) {
    constexpr auto kLimit = static_cast<std::int64_t>(kNamesakesMax);
    constexpr std::size_t kName = 3;
    auto found = run_in_batches(session, statements::kDnsNamed, names, kLimit + 1);
    if (!found) return found;
    std::map<std::string, std::int64_t> counts;
    for (const Row& row : found->rows) ++counts[string_of(row.at(kName))];
    std::erase_if(found->rows,
                  [&](const Row& row) { return counts[string_of(row.at(kName))] > kLimit; });
    ColumnLists groups;
    for (const auto& [name, count] : counts) {
        if (count <= kLimit) continue;
        for (std::int64_t state = 0; state <= static_cast<std::int64_t>(DnsState::Stuck); ++state) {
            groups.add({as_bytes(name), family_column(Family::V4), state});
            groups.add({as_bytes(name), family_column(Family::V6), state});
        }
    }
    auto newest = run_in_batches(session, statements::kDnsNewest, groups, kLimit);
    if (newest) std::ranges::move(found->rows, std::back_inserter(newest->rows));
    return newest;
}

}  // namespace

Result<std::vector<Lease>> SqlDnsStore::leases_at(std::span<const Ip> addresses) {
    if (addresses.empty()) return std::vector<Lease>();
    // The first list is for owners.
    std::vector<Argument> arguments(2, Argument::list({}));
    for (const Ip& address : addresses) arguments[1].values.emplace_back(address.bytes());
    auto answer = database_.run(statements::kLookUp, arguments);
    if (!answer) return std::unexpected(answer.error());
    return read_leases(std::move(*answer)).transform([](LeasesRead read) {
        return std::move(read.rows);
    });
}

Result<std::vector<DnsRecord>> SqlDnsStore::records_at(std::span<const Ip> addresses) {
    if (addresses.empty()) return std::vector<DnsRecord>();
    const std::set<Ip> distinct(addresses.begin(), addresses.end());
    ColumnLists keys;
    for (const Ip& address : distinct) keys.add({family_column(address), address.bytes()});
    return database_
        .call([&] { return run_in_batches(database_.session(), statements::kDnsAt, keys); })
        .and_then(read_dns_records);
}

Result<std::vector<DnsRecord>> SqlDnsStore::records_named(std::span<const std::string> names) {
    if (names.empty()) return std::vector<DnsRecord>();
    ColumnLists keys;
    for (const std::string_view name : std::set<std::string_view>(names.begin(), names.end())) {
        keys.add({as_bytes(name)});
    }
    return database_.call([&] { return read_namesakes(database_.session(), keys); })
        .and_then(read_dns_records);
}

Result<std::vector<DnsRecord>> SqlDnsStore::list(Family family, DnsRows which,
                                                 const std::optional<DnsRecordId>& after,
                                                 std::size_t limit) {
    // Every IPv4 address orders before every IPv6 address, whatever their bytes are.
    const bool in_family = after && family_column(after->address) == family_column(family);
    if (after && !in_family && family == Family::V4) return std::vector<DnsRecord>();
    const std::vector<Argument> arguments = {
        Argument::scalar(family_column(family)),
        Argument::scalar(in_family ? after->address.bytes() : ByteView()),
        Argument::scalar(static_cast<std::int64_t>(in_family ? after->key : 0)),
        limit_argument(limit)};
    return database_
        .run(which == DnsRows::All ? statements::kDnsList : statements::kDnsPending, arguments)
        .and_then(read_dns_records);
}

Result<DnsBacklog> SqlDnsStore::backlog(Family family, const std::string& duty) {
    const auto arguments = scalars_of({family_column(family), std::string_view(duty)});
    return database_.run(statements::kDnsBacklog, arguments).transform([](const Answer& answer) {
        const Row& row = answer.rows.at(0);
        DnsBacklog backlog{.now = {number_of(row.at(0))},
                           .records = static_cast<std::uint64_t>(number_of(row.at(1))),
                           .error = string_of(row.at(3)),
                           .keeper = string_of(row.at(4))};
        if (backlog.records > 0) backlog.oldest = DatabaseTime{number_of(row.at(2))};
        return backlog;
    });
}

Result<bool> SqlDnsStore::write(const DutyClaim& claim, const DnsChanges& changes) {
    Session& session = database_.session();
    if (changes.empty()) return database_.call([&] { return has_duty(session, claim); });
    std::vector<std::string> errors;
    ColumnLists done;
    for (const std::uint64_t id : changes.requests_done) done.add({static_cast<std::int64_t>(id)});
    const std::pair<const Statement*, ColumnLists> steps[] = {
        {&statements::kDnsErase, erase_columns(changes.erase)},
        {&statements::kDnsPut, put_columns(changes.put, errors)},
        {&statements::kDnsRequestDone, std::move(done)},
        {&statements::kDnsRequestAdd, request_columns(changes.new_requests, first_request_id())}};
    const auto fence_and_write = [&]() -> SessionResult<bool> {
        if (auto fenced = fence_duty(session, claim); !fenced.value_or(false)) return fenced;
        for (const auto& step : steps) {
            const auto answer = run_in_batches(session, *step.first, step.second);
            if (!answer) return std::unexpected(answer.error());
        }
        return true;
    };
    std::optional<std::string> doubt;
    auto written = database_.call([&] {
        auto attempt = in_transaction(session, fence_and_write);
        if (!attempt && attempt.error().kind == SessionError::Kind::InDoubt) {
            doubt = attempt.error().message;
        }
        return attempt;
    });
    // False would promise that nothing was written, but an earlier attempt may have committed.
    if (written && !*written && doubt) return fail(*doubt);
    return written;
}

Result<void> SqlDnsStore::request(std::span<const DnsRecord> records) {
    if (records.empty()) return {};
    Session& session = database_.session();
    const ColumnLists columns = request_columns(records, first_request_id());
    const auto add = [&] {
        return run_in_batches(session, statements::kDnsRequestAdd, columns)
            .transform([](const Answer&) { return true; });
    };
    return database_.call([&] { return in_transaction(session, add); }).transform([](bool) {});
}

Result<std::vector<DnsRequest>> SqlDnsStore::requests(Family family, std::size_t limit) {
    const std::vector<Argument> arguments = {Argument::scalar(family_column(family)),
                                             limit_argument(limit)};
    return database_.run(statements::kDnsRequests, arguments).and_then(read_dns_requests);
}

/// Random ids need no sequence, are not reused, and let a repeated write skip its own rows. The
/// shift leaves room to count upwards.
std::uint64_t SqlDnsStore::first_request_id() { return (new_write_id(random_) >> 2U) + 1; }

}  // namespace leasehold
