#include "store/repair/sql_ledger.h"

#include <algorithm>

#include "store/cells.h"
#include "store/repair/repair_statements.h"

namespace leasehold {
namespace {

std::int64_t flag_column(bool value) { return value ? 1 : 0; }

bool touched_a_row(const Answer& answer) { return answer.affected > 0; }

RepairState read_repair_state(const Row& row) {
    const auto number = [&](std::size_t column) { return number_of(row.at(column)); };
    RepairState state{number(3),    {number(4)}, number(5),      number(6),
                      number(7),    {number(8)}, number(9) != 0, number(10) != 0,
                      number(11),   number(12),  number(13),     {},
                      {number(15)}, {number(16)}};
    const std::string missing = string_of(row.at(14));
    for (std::string_view rest = missing; !rest.empty();) {
        const std::size_t end = std::min(rest.find('\n'), rest.size());
        state.missing.emplace_back(rest.substr(0, end));
        rest.remove_prefix(std::min(end + 1, rest.size()));
    }
    return state;
}

RepairMember read_repair_member(const Row& row) {
    const auto number = [&](std::size_t column) { return number_of(row.at(column)); };
    return {number(17),
            string_of(row.at(18)),
            static_cast<RepairStatus>(number(19)),
            number(20),
            number(21),
            number(22),
            {number(23)},
            number(24) != 0};
}

}  // namespace

SessionResult<Ledger> SqlLedger::read() {
    const bool has_timeline = why_no_timeline_.empty();
    auto answer = session_.run(has_timeline ? statements::kLedger : statements::kLedgerBlind, {});
    if (!answer && has_timeline && session_.dialect() == Dialect::Postgres &&
        answer.error().kind == SessionError::Kind::Unusable) {
        // If the statement works without the timeline, the server has refused only that. The second
        // try rules out a passing cause, such as tables that a restore was just creating.
        auto blind = session_.run(statements::kLedgerBlind, {});
        answer = blind ? session_.run(statements::kLedger, {}) : blind;
        if (blind && !answer && answer.error().kind == SessionError::Kind::Unusable) {
            why_no_timeline_ = answer.error().message;
            answer = std::move(blind);
        }
    }
    if (!answer) return std::unexpected(answer.error());
    if (answer->rows.empty()) {
        return std::unexpected(
            SessionError{SessionError::Kind::Unusable, "the table failover_state has no row"});
    }
    const Row& first = answer->rows.front();
    Ledger ledger{{number_of(first.at(0))},
                  number_of(first.at(1)),
                  number_of(first.at(2)) != 0,
                  read_repair_state(first),
                  {}};
    for (const Row& row : answer->rows) {
        if (std::holds_alternative<std::monostate>(row.at(17))) continue;
        ledger.members.push_back(read_repair_member(row));
    }
    return ledger;
}

SessionResult<bool> SqlLedger::write(const Ledger& seen, const Ledger& wanted) {
    return in_transaction(session_, [&] { return write_rows(seen, wanted); });
}

SessionResult<bool> SqlLedger::write_rows(const Ledger& seen, const Ledger& wanted) {
    const RepairState& state = wanted.state;
    std::string missing;
    for (const std::string& reason : state.missing) missing += reason + "\n";
    const auto arguments = scalars_of(
        {seen.state.version, seen.state.epoch, seen.server, state.epoch, state.server,
         state.failovers, state.noticed_at.us, flag_column(state.barrier_ended),
         flag_column(state.lost_writes), state.repaired_by, state.restored, state.conflicts,
         std::string_view(missing), state.missing_at.us, state.pruned_until.us});
    const Statement& update =
        why_no_timeline_.empty() ? statements::kLedgerState : statements::kLedgerStateBlind;
    auto won = session_.run(update, arguments).transform(touched_a_row);
    if (!won.value_or(false)) return won;
    const auto is_in = [](const Ledger& ledger, const RepairMember& member) {
        const RepairMember* found = ledger.find(member.instance);
        return found != nullptr && *found == member;
    };
    for (const RepairMember& old : seen.members) {
        if (is_in(wanted, old)) continue;
        auto deleted =
            session_.run(statements::kMemberDelete, scalars_of({old.instance, old.beats}))
                .transform(touched_a_row);
        if (!deleted.value_or(false)) return deleted;
    }
    for (const RepairMember& row : wanted.members) {
        if (is_in(seen, row)) continue;
        const auto added =
            session_.run(statements::kMemberAdd,
                         scalars_of({row.instance, std::string_view(row.name),
                                     static_cast<std::int64_t>(row.status), row.epoch, row.beats,
                                     row.written, row.seen_at.us, flag_column(row.synchronous)}));
        if (!added) return std::unexpected(added.error());
    }
    return true;
}

SessionResult<bool> SqlLedger::write_beat(const Ledger& seen, const RepairMember& next) {
    const auto arguments = scalars_of({next.instance, next.epoch, seen.server, next.beats,
                                       static_cast<std::int64_t>(next.status), next.written,
                                       next.seen_at.us, flag_column(next.synchronous)});
    const Statement& update =
        why_no_timeline_.empty() ? statements::kMemberBeat : statements::kMemberBeatBlind;
    return session_.run(update, arguments).transform(touched_a_row);
}

}  // namespace leasehold
