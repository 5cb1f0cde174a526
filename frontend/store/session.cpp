#include "store/session.h"

#include <utility>

namespace leasehold {

SessionResult<Answer> Session::begin_with(std::span<const BoundStatement> steps) {
    if (auto begun = begin(); !begun) return std::unexpected(begun.error());
    SessionResult<Answer> last;
    for (const BoundStatement& step : steps) {
        last = run(*step.statement, step.arguments);
        if (!last) break;
        if (step.answer != nullptr) *step.answer = std::exchange(*last, {});
    }
    return last;
}

SessionResult<void> Session::commit_with(std::span<const BoundStatement> steps) {
    for (const BoundStatement& step : steps) {
        if (const auto done = run(*step.statement, step.arguments); !done) {
            rollback();
            return std::unexpected(done.error());
        }
    }
    return commit();
}

SessionResult<Answer> Session::run_together(std::span<const BoundStatement> steps) {
    auto last = begin_with(steps);
    if (last) return commit().transform([&] { return std::move(*last); });
    rollback();
    return last;
}

}  // namespace leasehold
