#include "store/registry/sql_frontend_registry.h"

#include <algorithm>
#include <bit>
#include <utility>

#include "dbschema/schema_version.h"
#include "store/lease_table/lease_row.h"
#include "store/registry/frontend_row.h"
#include "store/registry/registry_statements.h"
#include "store/sql/server_statements.h"

namespace leasehold {
namespace {

using Kind = SessionError::Kind;

/// More rows than any cluster has frontends. Only a day of restarts under new names can exceed it.
constexpr std::int64_t kRowsMax = 4096;
constexpr std::size_t kPoolsAtOnce = 500;
constexpr std::int64_t kSubnetIdMax = 0xffffffff;
constexpr Duration kPoolsOrphaned = seconds(3600);
/// Each range of changed subnets costs a transaction. With more, replacing all pools is faster.
constexpr std::size_t kPoolRangesMax = 16;
constexpr unsigned kLockWaitsMax = 2;

std::vector<ConfiguredPool> sorted_by_subnet(std::span<const ConfiguredPool> pools) {
    std::vector<ConfiguredPool> sorted(pools.begin(), pools.end());
    std::ranges::stable_sort(sorted, {}, &ConfiguredPool::subnet_id);
    return sorted;
}

/// Removes the pools of this subnet from the start of `rest`, and returns them.
std::span<const ConfiguredPool> take_pools_of(std::span<const ConfiguredPool>& rest,
                                              std::int64_t subnet_id) {
    std::size_t count = 0;
    while (count < rest.size() && rest[count].subnet_id == subnet_id) ++count;
    return std::exchange(rest, rest.subspan(count)).first(count);
}

}  // namespace

SqlFrontendRegistry::SqlFrontendRegistry(SessionHandle session, Duration deadline)
    : database_(std::move(session), deadline) {}

/// Runs `one_try` within the deadline, with reconnects and retries. It must be idempotent.
template <class Call>
auto SqlFrontendRegistry::call(Call one_try) -> Result<typename decltype(one_try())::value_type> {
    met_lock_ = false;
    unsigned lock_waits = 0;
    const auto explain = [&](SessionError error) {
        if (error.kind == Kind::Unusable && error.cause == SessionError::Cause::Other) {
            error.message +=
                "; if the database's schema is older than this release, run leasehold-admin "
                "db-upgrade";
        }
        met_lock_ = error.cause == SessionError::Cause::Lock &&
                    session_->dialect() != Dialect::Sqlite && ++lock_waits == kLockWaitsMax;
        // A further wait that ends at the deadline would look like a database that is away.
        if (met_lock_) error.kind = Kind::Refused;
        return error;
    };
    return database_.call([&] { return one_try().transform_error(explain); });
}

Result<Registered> SqlFrontendRegistry::beat(const FrontendRow& own) {
    if (auto fits = check_frontend_row(own); !fits) return std::unexpected(fits.error());
    const FrontendArguments columns(own);
    auto registered = call(
        [&] { return in_transaction([&] { return write_and_read(own, columns.arguments); }); });
    if (!registered) return registered;
    registered->replaced = std::exchange(replaced_, std::nullopt);
    if (may_read_standbys_) {
        auto standbys = read_standbys(*session_);
        if (standbys) registered->standbys = std::move(*standbys);
        may_read_standbys_ = standbys || standbys.error().kind != Kind::Unusable;
    }
    return registered;
}

template <class Work>
auto SqlFrontendRegistry::in_transaction(Work work) -> decltype(work()) {
    if (auto begun = session_->begin(); !begun) return std::unexpected(begun.error());
    auto worked = work();
    if (!worked) {
        session_->rollback();
        return worked;
    }
    if (auto done = session_->commit(); !done) return std::unexpected(done.error());
    return worked;
}

SessionResult<Registered> SqlFrontendRegistry::write_and_read(const FrontendRow& own,
                                                              std::span<const Argument> arguments) {
    const auto wanted = session_->run(statements::kSchemaWanted, {});
    if (!wanted) return std::unexpected(wanted.error());
    if (wanted->rows.empty()) {
        return std::unexpected(
            SessionError{SessionError::Kind::Unusable, "the table schema_version is empty"});
    }
    Registered registered;
    registered.schema_wanted = static_cast<int>(number_of(wanted->rows.at(0).at(0)));
    // This release does not know what these tables mean in a newer schema.
    if (registered.schema_wanted > kSchemaVersion) return registered;
    auto before = session_->run(statements::kFrontendLock, arguments.first(1));
    if (before && before->rows.empty()) {
        const auto first = session_->run(statements::kFrontendFirst, arguments.first(1));
        if (!first) return std::unexpected(first.error());
        if (first->affected == 0) {
            before = session_->run(statements::kFrontendLock, arguments.first(1));
        }
    }
    if (!before) return std::unexpected(before.error());
    for (const Row& row : before->rows) {
        auto found = read_frontend_row(row);
        if (found && found->instance != own.instance) replaced_ = std::move(found);
    }
    if (auto written = session_->run(statements::kFrontendBeat, arguments); !written) {
        return std::unexpected(written.error());
    }
    const std::vector<Argument> kept = {Argument::scalar(kFrontendRowKept.us)};
    const auto forgotten = session_->run(statements::kFrontendForget, kept);
    if (!forgotten) return std::unexpected(forgotten.error());
    if (forgotten->affected > 0) {
        if (auto done = forget_pools(); !done) return std::unexpected(done.error());
    }
    const auto settings =
        session_->run_raw(statements::settings_that_lose_commits(session_->dialect()));
    if (!settings) return std::unexpected(settings.error());
    auto all = read_rows();
    if (all) all->loses_commits = std::get<std::string>(settings->rows.at(0).at(0));
    return all;
}

Result<Registered> SqlFrontendRegistry::read() {
    return call([&] { return read_rows(); });
}

SessionResult<Registered> SqlFrontendRegistry::read_rows() {
    const std::vector<Argument> limit = {Argument::scalar(kRowsMax)};
    const auto answer = session_->run(statements::kFrontendRead, limit);
    if (!answer) return std::unexpected(answer.error());
    Registered registered;
    for (const Row& row : answer->rows) {
        registered.now = {number_of(row.front())};
        auto read = read_frontend_row(row);
        if (!read || is_long_gone(*read, registered.now)) continue;
        registered.rows.push_back(std::move(*read));
    }
    std::ranges::sort(registered.rows, {}, &FrontendRow::name);
    return registered;
}

Result<bool> SqlFrontendRegistry::leave(const FrontendRow& own) {
    if (auto fits = check_frontend_row(own); !fits) return std::unexpected(fits.error());
    const FrontendArguments columns(own);
    const std::span<const Argument> key = std::span(columns.arguments).first(2);
    return call([&] { return session_->run(statements::kFrontendLeave, key); })
        .transform([](const Answer& answer) { return answer.affected > 0; });
}

Result<void> SqlFrontendRegistry::configure(const FrontendRow& own,
                                            std::span<const ConfiguredPool> pools) {
    return write_range(own, {sorted_by_subnet(pools), 0, kSubnetIdMax});
}

/// Replaces whole subnets, because the views take a subnet's pools from the rows with its latest
/// `configured_at`.
Result<void> SqlFrontendRegistry::reconfigure(const FrontendRow& own,
                                              std::span<const ConfiguredPool> stored,
                                              std::span<const ConfiguredPool> pools) {
    const std::vector<ConfiguredPool> before = sorted_by_subnet(stored),
                                      after = sorted_by_subnet(pools);
    std::vector<PoolPart> ranges;
    bool continues = false;
    std::span<const ConfiguredPool> old_rest = before, rest = after;
    while (!old_rest.empty() || !rest.empty()) {
        const std::int64_t id = std::min(old_rest.empty() ? kSubnetIdMax : old_rest[0].subnet_id,
                                         rest.empty() ? kSubnetIdMax : rest[0].subnet_id);
        const std::span<const ConfiguredPool> wanted = take_pools_of(rest, id);
        const bool has_changed = !std::ranges::equal(take_pools_of(old_rest, id), wanted);
        if (has_changed && continues) {
            PoolPart& last = ranges.back();
            last = {{last.pools.data(), last.pools.size() + wanted.size()}, last.first_id, id};
        } else if (has_changed) {
            ranges.push_back({wanted, id, id});
        }
        continues = has_changed;
    }
    if (ranges.size() > kPoolRangesMax) ranges = {{after, 0, kSubnetIdMax}};
    for (const PoolPart& range : ranges) {
        if (auto done = write_range(own, range); !done) return done;
    }
    return {};
}

Result<void> SqlFrontendRegistry::write_range(const FrontendRow& own, const PoolPart& all) {
    if (auto fits = check_frontend_row(own); !fits) return fits;
    // While SQLite writes pools it commits no lease, so it gets them in short transactions. Each
    // has whole subnets, so a report sees either the old or the new pools of a subnet.
    const std::size_t part_size =
        session_->dialect() == Dialect::Sqlite ? kPoolsAtOnce : all.pools.size();
    std::span<const ConfiguredPool> rest = all.pools;
    std::optional<DatabaseTime> configured_at;
    for (std::int64_t first_id = all.first_id; first_id <= all.last_id;) {
        const std::int64_t last_id =
            rest.size() <= part_size ? all.last_id : rest[part_size - 1].subnet_id;
        const auto end = std::ranges::upper_bound(rest, last_id, {}, &ConfiguredPool::subnet_id);
        const PoolPart part{{rest.begin(), end}, first_id, last_id};
        auto done = call(
            [&] { return in_transaction([&] { return write_pools(own, part, configured_at); }); });
        if (!done) return done;
        rest = {end, rest.end()};
        first_id = last_id + 1;
    }
    return {};
}

/// Replaces one part of the pools. It locks this frontend's row, so that no other frontend deletes
/// the row meanwhile and orphans the pools.
SessionResult<void> SqlFrontendRegistry::write_pools(const FrontendRow& own, const PoolPart& part,
                                                     std::optional<DatabaseTime>& configured_at) {
    const std::vector<Argument> name = {Argument::scalar(std::string_view(own.name))};
    const auto locked = session_->run(statements::kFrontendLock, name);
    if (!locked) return std::unexpected(locked.error());
    const auto row = locked->rows.empty() ? std::nullopt : read_frontend_row(locked->rows.front());
    if (!row || row->instance != own.instance) {
        return std::unexpected(SessionError{Kind::Refused, not_registered(own)});
    }
    if (!configured_at) configured_at = DatabaseTime{number_of(locked->rows.front().front())};
    if (part.first_id == 0) {
        if (auto done = forget_pools(); !done) return done;
    }
    const std::span<const ConfiguredPool> pools = part.pools;
    const std::vector<Argument> range = {name.front(), Argument::scalar(part.first_id),
                                         Argument::scalar(part.last_id)};
    if (auto done = session_->run(statements::kPoolsClear, range); !done) {
        return std::unexpected(done.error());
    }
    for (std::size_t at = 0; at < pools.size(); at += kPoolsAtOnce) {
        const PoolArguments some(own, *configured_at,
                                 pools.subspan(at, std::min(kPoolsAtOnce, pools.size() - at)));
        if (auto done = session_->run(statements::kPoolsWrite, some.arguments); !done) {
            return std::unexpected(done.error());
        }
    }
    return {};
}

/// Deletes pools whose frontend has no row, except recent ones. MySQL reads `frontend` as of the
/// statement's start, so a frontend that registered meanwhile would seem to have pools but no row.
SessionResult<void> SqlFrontendRegistry::forget_pools() {
    const std::vector<Argument> age = {Argument::scalar(kPoolsOrphaned.us)};
    const auto done = session_->run(statements::kPoolsForget, age);
    if (!done) return std::unexpected(done.error());
    return {};
}

Result<std::vector<Bytes>> SqlFrontendRegistry::read_some(const Statement& statement,
                                                          const char* lacks) {
    const auto answer = call([&] { return session_->run(statement, {}); });
    if (!answer) return std::unexpected(answer.error());
    std::vector<Bytes> values;
    for (const Row& row : answer->rows) values.push_back(bytes_of(row.at(0)));
    if (values.empty()) return fail(lacks);
    return values;
}

Result<std::vector<Bytes>> SqlFrontendRegistry::gossip_keys() {
    return read_some(
        statements::kGossipKeys,
        "the database has no key for gossip; run leasehold-admin db-upgrade, which makes one");
}

Result<std::vector<Bytes>> SqlFrontendRegistry::server_duids() {
    return read_some(
        statements::kServerDuids,
        "the database has no DUID for DHCPv6; run leasehold-admin db-upgrade, which makes one");
}

}  // namespace leasehold
