#include "store/duties/sql_duty_store.h"

#include "store/cells.h"
#include "store/duties/duty_statements.h"

namespace leasehold {
namespace {

/// From the answer of kDutyRead. The term is 0 if the duty has no row.
DutyState duty_state(const Answer& answer, const DutyClaim& claim) {
    const Row& row = answer.rows.at(0);
    const auto term = static_cast<std::uint64_t>(number_of(row.at(2)));
    return {{number_of(row.at(0))},
            term > 0 && std::cmp_equal(number_of(row.at(1)), claim.instance),
            term};
}

std::vector<Argument> duty_arguments(const DutyClaim& claim) {
    return scalars_of({claim.duty, static_cast<std::int64_t>(claim.instance)});
}

}  // namespace

SessionResult<bool> has_duty(Session& session, const DutyClaim& claim) {
    return session.run(statements::kDutyRead, scalars_of({claim.duty}))
        .transform([&](const Answer& answer) { return duty_state(answer, claim).held; });
}

SessionResult<bool> fence_duty(Session& session, const DutyClaim& claim) {
    return session.run(statements::kDutyFence, duty_arguments(claim))
        .transform([](const Answer& answer) { return answer.affected > 0; });
}

Result<DutyState> SqlDutyStore::take_duty(const DutyClaim& claim, Duration length) {
    Session& session = database_.session();
    const BoundStatement read{&statements::kDutyRead, scalars_of({claim.duty})};
    const auto write_and_read = [&](const Statement& write) {
        const auto instance = static_cast<std::int64_t>(claim.instance);
        const BoundStatement steps[] = {
            {&write, scalars_of({claim.duty, instance, claim.frontend, length.us})}, read};
        return session.run_together(steps);
    };
    // Every frontend asks each second, so all but the holder read before they write.
    const bool renews = last_holder_ == claim.instance;
    const auto take = [&] {
        auto seen = renews ? write_and_read(statements::kDutyTake)
                           : session.run(*read.statement, read.arguments);
        if (!seen) return seen;
        const DutyState state = duty_state(*seen, claim);
        if (state.term == 0) return write_and_read(statements::kDutyCreate);
        const bool has_ended = number_of(seen->rows.front().at(3)) <= state.now.us;
        return !renews && (state.held || has_ended) ? write_and_read(statements::kDutyTake) : seen;
    };
    return database_.call(take).transform([&](const Answer& answer) {
        const DutyState state = duty_state(answer, claim);
        last_holder_ = state.held ? std::optional(claim.instance) : std::nullopt;
        return state;
    });
}

Result<void> SqlDutyStore::release_duty(const DutyClaim& claim) {
    return database_.run(statements::kDutyRelease, duty_arguments(claim))
        .transform([](const Answer&) {});
}

Result<DutyHolders> SqlDutyStore::holders() {
    return database_.run(statements::kDutyHolders, {}).transform([](const Answer& answer) {
        DutyHolders all{{number_of(answer.rows.at(0).at(0))}};
        for (const Row& row : answer.rows)
            all.frontends[string_of(row.at(1))] = string_of(row.at(2));
        all.frontends.erase("");  // the row that only tells the time
        return all;
    });
}

}  // namespace leasehold
