#include "database/sim_store.h"

#include <algorithm>
#include <utility>

#include "store/lease_table/write_id.h"

namespace leasehold::sim {

namespace {

constexpr Duration kReconnect = milliseconds(200);
// A worker that is in doubt for longer gives its clients up (they ask again).
constexpr Duration kDoubtMax = seconds(15);

/// What was refused since it lies in somebody's prefix, where nobody has a lease that begins there.
void count_overlaps(const std::vector<Outcome>& outcomes, const std::vector<Lease>& rows,
                    Counts& counts) {
    for (const Outcome& outcome : outcomes) {
        const bool overlaps = outcome.lost && std::ranges::any_of(rows, [&](const Lease& row) {
                                  const Prefix space{row.address, row.prefix_length};
                                  return row.state == LeaseState::Assigned &&
                                         row.address != *outcome.lost &&
                                         space.contains(*outcome.lost);
                              });
        if (overlaps) counts.add("overlaps refused");
    }
}

}  // namespace

Error SimStore::connection_lost() {
    counts_.add("store errors");
    session_.sleep(kReconnect);
    return fail("the connection to the database was lost").error();
}

Result<std::vector<Facts>> SimStore::look_up(std::span<const Question> questions) {
    return answer_to<std::vector<Facts>>(
        [&database = database_, copy = std::vector(questions.begin(), questions.end())] {
            return database.rows.look_up(copy);
        });
}

/// Runs at the database, whether or not the frontend still lives.
struct SimStore::Transaction {
    SimDatabase& database;
    Timeline& timeline;
    Oracle& oracle;
    Counts& counts;
    std::vector<Writes> batch;
    std::vector<std::uint64_t> write_ids;
    Duration stall;
    bool applied_before = false, waited = false;

    /// Nothing: it waits for a lock, or has stalled. Its repeat finds out what became of it.
    std::optional<std::vector<Outcome>> run() {
        if (database.stalled.block(batch)) {
            if (!std::exchange(waited, true)) counts.add("commits that waited for a lock");
            return std::nullopt;
        }
        if (std::exchange(applied_before, true)) counts.add("repeats applied before");
        std::vector<Writes> allowed = batch;
        for (Writes& writes : allowed) {
            if (database.stalled.lost_to_renewal(writes)) writes = {};
        }
        if (stall > Duration{}) {
            counts.add("commits stalled");
            waited = true;
            database.stalled.begin(database.rows, allowed, write_ids, timeline,
                                   std::exchange(stall, {}),
                                   [&rows = database.rows, &watcher = oracle] {
                                       watcher.database_changed(rows.rows(), rows.now());
                                   });
            return std::nullopt;
        }
        auto outcomes = database.rows.apply(allowed, write_ids);
        for (std::size_t i = 0; i < batch.size(); ++i) {
            const auto lost = database.stalled.lost_to_renewal(batch[i]);
            if (!lost) continue;
            outcomes[i] = {Outcome::Kind::Conflict, {}, {}, lost};
            counts.add("claims lost to a stalled renewal");
        }
        const std::vector<Lease> rows = database.rows.rows();
        oracle.database_changed(rows, database.rows.now());
        count_overlaps(outcomes, rows, counts);
        return outcomes;
    }
};

Result<std::vector<Outcome>> SimStore::commit(std::span<const Writes> batch) {
    const auto transaction =
        std::make_shared<Transaction>(Transaction{database_,
                                                  session_.timeline(),
                                                  oracle_,
                                                  counts_,
                                                  {batch.begin(), batch.end()},
                                                  new_write_ids(session_.random(), batch),
                                                  session_.draw_stall()});
    const DatabaseTime started = session_.now();
    do {
        const Passage passage = pass();
        if (passage == Passage::Barred) break;
        std::optional<std::optional<std::vector<Outcome>>> answer;
        if (passage == Passage::Open) {
            answer = session_.attempt<std::optional<std::vector<Outcome>>>(
                [transaction] { return transaction->run(); });
        }
        if (answer && *answer) return **std::move(answer);
        if (!answer) counts_.add("in-doubt commits");
        session_.sleep(kReconnect);
    } while (session_.now() - started < kDoubtMax);
    counts_.add("store errors");
    return fail("the database did not say whether a commit was applied");
}

Result<Page<Lease>> SimStore::list(const LeaseFilter& filter, const Cursor& cursor) {
    return answer_to<Page<Lease>>(
        [&database = database_, filter, cursor] { return database.rows.list(filter, cursor); });
}

Result<Changes> SimStore::changed_since(const Mark& mark) {
    return answer_to<Changes>(
        [&database = database_, mark] { return database.rows.changed_since(mark); });
}

Result<std::size_t> SimStore::reclaim(Share share, std::size_t max, std::uint32_t hold_seconds) {
    const std::uint64_t write_id = new_write_id(session_.random());
    return answer_to<std::size_t>(
        [&database = database_, &oracle = oracle_, share, max, hold_seconds, write_id] {
            const std::size_t touched = database.rows.reclaim(share, max, hold_seconds, write_id);
            oracle.database_changed(database.rows.rows(), database.rows.now());
            return touched;
        });
}

}  // namespace leasehold::sim
