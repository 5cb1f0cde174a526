#include "server/database/clock_watch.h"

#include <cstdlib>
#include <fstream>
#include <utility>

#include "base/text.h"
#include "control/controlled_frontend.h"
#include "server/runtime/clock.h"
#include "store/open/session_factory.h"
#include "store/servers/shared_database.h"

namespace leasehold {
namespace {

std::string jump_text(Duration jump) {
    const auto length = static_cast<std::size_t>(std::abs(jump.us) / seconds(1).us);
    const std::string direction = jump > Duration{} ? " ahead" : " back";
    constexpr std::pair<std::size_t, const char*> kUnits[] = {
        {86'400, "day"}, {3600, "hour"}, {60, "minute"}};
    for (const auto& [size, name] : kUnits) {
        if (length >= size + size / 2) return counted((length + size / 2) / size, name) + direction;
    }
    return counted(length, "second") + direction;
}

}  // namespace

void steady_the_clock_of(const DatabaseConfig& database) {
    if (database.type == DatabaseType::Memory) return;
    std::string boot_id;
    std::ifstream("/proc/sys/kernel/random/boot_id") >> boot_id;
    find_shared_database(database)->set_time(
        std::make_shared<SteadyTime>(std::move(boot_id), monotonic_now));
}

Duration clock_correction_of(const DatabaseConfig& database) {
    const std::shared_ptr<SteadyTime> time = find_shared_database(database)->time();
    return time ? time->correction().value_or(Duration{}) : Duration{};
}

ClockWatch::ClockWatch(const DatabaseConfig& database, std::function<void()> on_end)
    : time_(find_shared_database(database)->time()), on_end_(std::move(on_end)) {
    if (time_) keeper_.emplace(session_for(database, SessionPurpose::commands()).value(), time_);
}

void ClockWatch::tick() {
    if (!keeper_) return;
    (void)keeper_->tick();  // other services report a database that fails
    const bool is_correcting = time_->correction().value_or(Duration{}) != Duration{};
    if (std::exchange(was_correcting_, is_correcting) && !is_correcting) on_end_();
}

void ClockWatch::report(FrontendStatus& status) {
    const Duration jump = time_ ? time_->correction().value_or(Duration{}) : Duration{};
    if (jump == Duration{}) return;
    status.impair(TroublePart::ClockJump,
                  "the database's clock has jumped " + jump_text(jump) +
                      ". Leases go by the time before the jump, and nothing old is deleted. "
                      "Correct that clock, or if it is right, run leasehold-admin clock confirm");
}

}  // namespace leasehold
