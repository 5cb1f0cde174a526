#include "server/database/obstacle_watch.h"

#include <utility>

#include "control/controlled_frontend.h"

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

ObstacleWatch::ObstacleWatch(std::shared_ptr<const Obstacles> obstacles)
    : obstacles_(std::move(obstacles)) {}

void ObstacleWatch::report(FrontendStatus& status) {
    Trouble trouble = obstacles_->trouble();
    if (trouble.text.empty()) return;
    trouble.part = TroublePart::Database;
    // If the frontend is Down for lack of a session, this is the cause.
    if (!status.has_database) trouble.level = HealthLevel::Down;
    status.troubles.push_back(std::move(trouble));
}

}  // namespace leasehold
