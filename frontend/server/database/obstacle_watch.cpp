#include "server/database/obstacle_watch.h"

#include <filesystem>
#include <utility>

#include "control/controlled_frontend.h"
#include "server/runtime/clock.h"

namespace leasehold {

std::shared_ptr<Obstacles> make_obstacles(const Log& log) {
    return std::make_shared<Obstacles>([&log](ObstacleNote note, const std::string& text) {
        switch (note) {
            case ObstacleNote::Locked:
                return log.warn(LogTopic::Database, "LEASEHOLD_DB_HELD_UP", text);
            case ObstacleNote::Unlocked:
                return log.info(LogTopic::Database, "LEASEHOLD_DB_HELD_UP_ENDED", text);
            case ObstacleNote::DiskFull:
                return log.error(LogTopic::Database, "LEASEHOLD_DB_DISK_FULL", text);
            case ObstacleNote::DiskFree:
                return log.info(LogTopic::Database, "LEASEHOLD_DB_DISK_FULL_ENDED", text);
        }
    });
}

ObstacleWatch::ObstacleWatch(std::shared_ptr<const Obstacles> obstacles,
                             const DatabaseConfig& database)
    : obstacles_(std::move(obstacles)),
      log_file_(database.type == DatabaseType::Sqlite ? database.name + "-wal" : ""),
      log_was_short_(monotonic_now()) {}

void ObstacleWatch::report_long_log(FrontendStatus& status) {
    // Twice the size to which a session cuts the log. One large write exceeds it only briefly.
    constexpr std::uintmax_t kLongLog = std::uintmax_t{16} << 20U;
    constexpr Duration kLasting = seconds(3);
    if (log_file_.empty()) return;
    std::error_code missing;
    const std::uintmax_t size = std::filesystem::file_size(log_file_, missing);
    if (missing || size <= kLongLog) log_was_short_ = monotonic_now();
    if (monotonic_now() - log_was_short_ < kLasting) return;
    status.impair(TroublePart::Database,
                  "SQLite's write-ahead log has grown to " + std::to_string(size >> 20U) +
                      " MiB, and will fill the disk: another program keeps a query or transaction "
                      "open on the database. End it, and the log shrinks");
}

void ObstacleWatch::report(FrontendStatus& status) {
    report_long_log(status);
    Trouble trouble = obstacles_->trouble();
    if (trouble.text.empty()) return;
    trouble.part = TroublePart::Database;
    // If the frontend is Down for lack of a session, this is the cause.
    if (!status.has_database) trouble.level = HealthLevel::Down;
    status.troubles.push_back(std::move(trouble));
}

}  // namespace leasehold
