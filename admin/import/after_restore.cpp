#include "admin/import/after_restore.h"

#include <algorithm>
#include <functional>
#include <span>
#include <utility>

#include "admin/command/command.h"
#include "admin/import/import_command.h"
#include "admin/import/restore_plan.h"
#include "admin/import/stored_subnets.h"
#include "admin/migrate/migrator.h"
#include "base/text.h"
#include "domain/overlap.h"
#include "store/access/account_store.h"
#include "store/lease_table/lease_row.h"
#include "store/lease_table/write_id.h"
#include "store/leases/claim_statements.h"
#include "store/leases/lease_loader.h"
#include "store/open/session_factory.h"
#include "store/repair/sql_repair_tables.h"
#include "store/servers/shared_database.h"

namespace leasehold {

namespace {

/// Counts addresses or prefixes, and names the first few.
class Examples {
  public:
    void add(const Prefix& space) {
        constexpr std::uint64_t kNamedMax = 5;
        if (++count_ > kNamedMax + 1) return;
        if (count_ > 1) names_ += ", ";
        const bool is_address = space.first() == space.last();
        names_ += count_ > kNamedMax ? "..." : is_address ? space.address.text() : space.text();
    }
    std::uint64_t count() const { return count_; }
    const std::string& names() const { return names_; }

  private:
    std::uint64_t count_ = 0;
    std::string names_;
};

/// Describes the hold on a pool, also for a dry run.
struct RestoreCounts {
    std::uint64_t held = 0, extended = 0, kept = 0, blocked = 0;
    Examples dropped;

    void add(const RestoreStep& step) {
        switch (step.kind) {
            case RestoreStep::Kind::Hold:
                ++held;
                break;
            case RestoreStep::Kind::Extend:
                ++extended;
                break;
            case RestoreStep::Kind::Keep:
                ++kept;
                break;
            case RestoreStep::Kind::Block:
                ++blocked;
                break;
            case RestoreStep::Kind::Drop:
                dropped.add(space_of(step.lease));
                break;
        }
    }
};

std::string text_of(const RestoredPool& pool) {
    const std::string range = pool.range.first.text() + " - " + pool.range.last.text();
    return "subnet " + std::to_string(pool.subnet_id) +
           (pool.kind == LeaseKind::Pd
                ? ", pd-pool " + range + " of /" + std::to_string(pool.length)
                : ", pool " + range);
}

std::string text_of(const RestoreCounts& counts, const RestoredPool& pool, bool dry_run) {
    const char* would = dry_run ? "to be " : "";
    const std::string held =
        pool.is_too_large()
            ? "too large to hold what has no row, "
            : std::to_string(counts.held) + " without a row: " + would + "held for nobody, ";
    const std::string blocked =
        counts.blocked == 0
            ? ""
            : std::to_string(counts.blocked) + " released: " + would + "held for nobody, ";
    return held + blocked + std::to_string(counts.extended) + " rows: " + would +
           "extended for their owners, " + std::to_string(counts.kept) +
           " rows that last long enough";
}

/// The ranges of the pools, ascending. Those that overlap become one.
std::vector<IpRange> ranges_of(std::span<const RestoredPool> pools) {
    std::vector<IpRange> ranges, apart;
    for (const RestoredPool& pool : pools) ranges.push_back(pool.range);
    std::ranges::sort(ranges);
    for (const IpRange& range : ranges) {
        if (apart.empty() || apart.back().last < range.first) apart.push_back(range);
        apart.back().last = std::max(apart.back().last, range.last);
    }
    return apart;
}

bool touches_any(const Prefix& space, std::span<const IpRange> ranges) {
    const auto next = std::ranges::lower_bound(ranges, space.first(), {}, &IpRange::last);
    return next != ranges.end() && next->first <= space.last();
}

/// Reads and writes the restored database.
class RestoredTable {
  public:
    RestoredTable(LeaseStore& store, Session& session, Random random, bool dry_run)
        : store_(store), session_(session), random_(random), dry_run_(dry_run) {}

    Result<RestoreCounts> hold(const RestoredPool& pool);
    /// Adds the clients' leases that touch none of these ranges.
    Result<void> find_outside(std::span<const IpRange> ranges, Examples& found);

  private:
    Result<void> each_row(const IpRange& range, const std::function<void(Lease)>& take);
    Result<Facts> rows_around(const RestoredPool& pool);
    void flush();

    LeaseStore& store_;
    Session& session_;
    Random random_;
    const bool dry_run_;
    std::vector<Lease> unwritten_;
    Result<void> written_;  ///< the first error sticks
};

Result<void> RestoredTable::each_row(const IpRange& range, const std::function<void(Lease)>& take) {
    LeaseFilter filter;
    filter.kind = range.first.is_v4() ? LeaseKind::V4 : LeaseKind::Na;
    filter.with_prefixes = !range.first.is_v4();
    filter.range = range;
    Cursor cursor;
    for (bool last = false; !last && written_;) {
        auto page = store_.list(filter, cursor);
        if (!page) return std::unexpected(page.error());
        last = page->last || page->rows.empty();
        if (!last) cursor.after = page->rows.back().address;
        for (Lease& row : page->rows) take(std::move(row));
    }
    return written_;
}

/// The database's time, and the prefixes that begin before the pool and may contain it.
Result<Facts> RestoredTable::rows_around(const RestoredPool& pool) {
    Question question;
    question.kind = pool.kind;
    if (pool.kind == LeaseKind::Pd) {
        for (const Prefix& larger : prefixes_around({pool.range.first, pool.length})) {
            question.candidates.push_back(larger.address);
        }
    }
    auto facts = store_.look_up({&question, 1});
    if (!facts) return std::unexpected(facts.error());
    std::ranges::sort(facts->front().at_candidates, {}, &Lease::address);
    return std::move(facts->front());
}

/// A row is replaced only if it is still as it was read.
void RestoredTable::flush() {
    const std::vector<Lease> leases = std::exchange(unwritten_, {});
    if (leases.empty() || !written_) return;
    std::vector<LoadRow> rows;
    rows.reserve(leases.size());
    for (const Lease& lease : leases)
        rows.push_back({&lease, new_write_id(random_), lease.write_id});
    const auto answer = session_.run(statements::kLoad, load_arguments(rows));
    if (!answer) {
        written_ = fail(answer.error().message);
    } else if (answer->rows.size() < rows.size()) {
        written_ = fail("leases from " + leases.front().address.text() +
                        " on were changed meanwhile: stop all frontends of this database");
    }
}

Result<RestoreCounts> RestoredTable::hold(const RestoredPool& pool) {
    const auto around = rows_around(pool);
    if (!around) return std::unexpected(around.error());
    RestoreCounts counts;
    RestorePlanner planner(pool, around->now, [&](RestoreStep step) {
        counts.add(step);
        if (step.writes() && !dry_run_) unwritten_.push_back(std::move(step.lease));
        if (unwritten_.size() == kLoadMax) flush();
    });
    for (const Lease& row : around->at_candidates) planner.add(row);
    const auto read = each_row(pool.range, [&](Lease row) { planner.add(std::move(row)); });
    if (!read) return std::unexpected(read.error());
    planner.finish();
    flush();
    return written_.transform([&] { return counts; });
}

Result<void> RestoredTable::find_outside(std::span<const IpRange> ranges, Examples& found) {
    const auto look_at = [&](const Lease& row) {
        if (!row.owner.empty() && !touches_any(space_of(row), ranges)) found.add(space_of(row));
    };
    for (const Prefix& all : {Prefix{Ip(), 0}, Prefix{*Ip::from_bytes(Bytes(16)), 0}}) {
        Ip from = all.first();
        for (const IpRange& range : ranges) {
            if (!all.contains(range.first)) continue;
            if (auto read = each_row({from, range.first}, look_at); !read) return read;
            from = range.last;
        }
        if (auto read = each_row({from, all.last()}, look_at); !read) return read;
    }
    return {};
}

Result<void> name_outside(RestoredTable& table, const SubnetPlan& plan,
                          std::span<const IpRange> ranges, std::ostream& out) {
    Examples leases, reserved;
    if (auto read = table.find_outside(ranges, leases); !read) return read;
    if (leases.count() > 0) {
        out << "Left out: " << counted(leases.count(), "lease")
            << " outside the pools of this configuration (" << leases.names()
            << "). If another configuration has pools for them, run this with it too.\n";
    }
    for (const Prefix& space : plan.reserved()) {
        if (!touches_any(space, ranges)) reserved.add(space);
    }
    if (reserved.count() > 0) {
        out << "Left out: " << counted(reserved.count(), "reservation") << " outside the pools ("
            << reserved.names() << "). Frontends give these only to their hosts.\n";
    }
    return {};
}

Result<void> hold_pools(RestoredTable& table, const SubnetPlan& plan, bool dry_run,
                        std::ostream& out) {
    const std::vector<RestoredPool> pools = restored_pools(plan);
    for (const RestoredPool& pool : pools) {
        out << text_of(pool) << ", for " << pool.lifetime << " s: " << std::flush;
        const auto counts = table.hold(pool);
        if (!counts) return std::unexpected(counts.error());
        out << text_of(*counts, pool, dry_run) << std::endl;
        if (pool.is_too_large()) {
            out << "Left out: the rest of this pool, which gives more than " << kRestorePoolMax
                << " leases. A new client may get one that is in use, though that is unlikely.\n";
        }
        if (counts->dropped.count() > 0) {
            out << "Left out: " << counted(counts->dropped.count(), "ended lease")
                << " of an earlier delegated-len or pool (" << counts->dropped.names()
                << "). Their owners do not get them back.\n";
        }
    }
    return name_outside(table, plan, ranges_of(pools), out);
}

/// The backup has brought back every session, account and token that was removed after it.
Result<void> end_restored_sessions(AccountStore& store, std::ostream& out) {
    if (const auto ended = store.end_all_sessions(); !ended) {
        // A missing grant is no reason to fail, since such a user's frontends store no sessions.
        if (ended.error().kind != Error::Kind::Other)
            return fail("the pools are held, but the web page's sessions have not ended: " +
                        ended.error().message);
        out << "WARNING: the web page's sessions in the backup remain valid: "
            << printable(ended.error().message) << "\n";
    }
    if (const auto accounts = store.accounts(); accounts && !accounts->empty()) {
        out << "WARNING: accounts, passwords and tokens are as in the backup. Repeat the changes "
               "that were made since.\n";
    }
    return {};
}

Result<void> hold_all(const AdminOptions& options, const SubnetPlan& plan, std::ostream& out) {
    // All steps must use one server.
    const std::shared_ptr<SharedDatabase> shared = share_database(options.database);
    const auto schema = read_schema_version(options.database);
    if (!schema) return std::unexpected(schema.error());
    inspect_servers(options.database);
    if (!shared->choice().refusal().empty()) {
        out << "WARNING: several servers take writes. This command uses the one with the newest "
               "data, at "
            << shared->choice().known().server
            << ". If the backup is on another, stop this one, and run the command again.\n";
    }
    if (auto fits = check_schema(*schema); !fits) return fits;
    const auto session = open_session(options.database);
    if (!session) return std::unexpected(session.error());
    if (!options.dry_run) {
        // The step back was deliberate, so no frontend may undo it.
        if (auto done = cancel_repair(**session); !done) return fail(done.error().message);
    }
    // The search for leases outside the pools may pass over all rows of the other family.
    auto random = system_dice();
    if (!random) return std::unexpected(random.error());
    const Stores stores = store_maker(options.database, random->split(),
                                      {.deadline = seconds(120)})(SessionPurpose::commands());
    RestoredTable table(*stores.leases, **session, *random, options.dry_run);
    if (auto held = hold_pools(table, plan, options.dry_run, out); !held || options.dry_run)
        return held;
    return end_restored_sessions(*stores.accounts, out);
}

}  // namespace

int after_restore(const AdminOptions& options, std::ostream& out, std::ostream& error) {
    if (options.config_file.empty())
        return refuse(error,
                      {"after-restore needs the configuration (--config FILE): it says which "
                       "pools there are and how long a lease can last"});
    const auto plan =
        plan_with_stored_subnets(options, read_whole_file, OtherConfigDatabase::Refuse, out);
    if (!plan) return refuse(error, plan.error());
    if (auto held = hold_all(options, *plan, out); !held)
        return refuse(error, {held.error().message + ". Run the same again to go on"});
    out << (options.dry_run ? "Nothing was changed (--dry-run)."
                            : "Until then, a held address or prefix goes only to its owner. "
                              "Now start the frontends.")
        << std::endl;
    return 0;
}

}  // namespace leasehold
