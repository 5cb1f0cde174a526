// Checks that log_rows.h and the sources use the same log ids. The tests read the sources, so they
// run in the root of the repository.
#include <gtest/gtest.h>

#include <algorithm>
#include <filesystem>
#include <fstream>
#include <set>
#include <string>

#include "server/observer/log_ids.h"

namespace leasehold {
namespace {

/// The literals such as "AN_ID" in a folder's sources, except in the tables that describe ids.
std::set<std::string> id_literals_in(const char* folder) {
    std::set<std::string> ids;
    for (const auto& entry : std::filesystem::recursive_directory_iterator(folder)) {
        if (entry.path().extension() != ".cpp" || entry.path().stem() == "event_titles") continue;
        std::ifstream file(entry.path());
        for (std::string text; std::getline(file, text, '"');) {
            const auto other = text.find_first_not_of("ABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_");
            if (other == text.npos && text.find('_') != text.npos) ids.insert(text);
        }
    }
    return ids;
}

TEST(LogRows, AreUniqueAndInUse) {
    auto ids = id_literals_in("frontend");
    for (const LogRow& row : kLogRows) EXPECT_EQ(ids.erase(std::string(row.id)), 1U) << row.id;
}

TEST(LogRows, CoverTheIdsOfTheClusterFloor) {
    const auto ids = id_literals_in("frontend/cluster");
    EXPECT_FALSE(ids.empty());
    for (const std::string& id : ids)
        EXPECT_EQ(std::ranges::count(kLogRows, id, &LogRow::id), 1) << id;
}

TEST(LogRows, GiveDhcpv6ItsOwnIds) {
    EXPECT_EQ(log_id(Family::V4, "DHCP4_LEASE_OFFER").text(), "DHCP4_LEASE_OFFER");
    EXPECT_EQ(log_id(Family::V6, "DHCP4_LEASE_OFFER").text(), "DHCP6_LEASE_ADVERT");
    EXPECT_EQ(log_id(Family::V6, "LEASEHOLD_MUTE").text(), "LEASEHOLD_MUTE");
}

}  // namespace
}  // namespace leasehold
