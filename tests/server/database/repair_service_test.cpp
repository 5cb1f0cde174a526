#include "server/database/repair_service.h"

#include <gtest/gtest.h>

#include <filesystem>
#include <fstream>
#include <map>
#include <set>

#include "tests/server/log_file.h"
#include "tests/support/scratch_folder.h"

namespace leasehold {
namespace {

/// The files that are left when a frontend starts beside these, given by name and age in hours.
std::set<std::string> left_after_start(const std::map<std::string, int>& files) {
    namespace fs = std::filesystem;
    const test::ScratchFolder folder;
    for (const auto& [name, age] : files) {
        const fs::path path = fs::path(folder.path()) / name;
        std::ofstream(path) << "writes";
        fs::last_write_time(path, fs::file_time_type::clock::now() - std::chrono::hours(age));
    }
    LogFile log;
    DatabaseConfig database;
    database.type = DatabaseType::Postgres;
    const RepairService service(database, "new name", folder.path() + "/", Random(1), log.log());
    std::set<std::string> left;
    for (const auto& entry : fs::directory_iterator(folder.path())) {
        left.insert(entry.path().filename());
    }
    return left;
}

TEST(RepairService, DeletesTheSavedWritesThatNoRepairWaitsFor) {
    EXPECT_EQ(left_after_start({{"recent-writes-a", 23}, {"recent-writes-b", 25}, {"leases", 99}}),
              (std::set<std::string>{"leases", "recent-writes-a"}));
}

TEST(RepairService, KeepsOnlyTheNewestOfManySavedWrites) {
    std::map<std::string, int> files;
    for (int age = 0; age < 10; ++age) files["recent-writes-" + std::to_string(age)] = age;
    const std::set<std::string> left = left_after_start(files);
    EXPECT_EQ(left.size(), 8U);
    EXPECT_EQ(*left.rbegin(), "recent-writes-7");
}

}  // namespace
}  // namespace leasehold
