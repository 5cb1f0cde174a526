#include "store/hosts/host_row.h"

#include <gtest/gtest.h>

namespace leasehold {
namespace {

Row row_with(std::string_view column, const std::string& text) {
    Row row;
    for (const std::string_view name : kHostColumns) {
        if (name == "subnet_id") {
            row.emplace_back(std::int64_t{1});
        } else if (name == column) {
            row.emplace_back(text);
        } else {
            row.emplace_back(std::string(name == "identifier_type" ? "hw-address"
                                         : name == "identifier"    ? "020000000001"
                                                                   : ""));
        }
    }
    return row;
}

// The columns count letters, and no message has room for so many bytes: this stopped a frontend.
TEST(HostRow, LeavesOutTextsThatNoMessageHasRoomFor) {
    for (const auto& [column, letters] :
         {std::pair("boot_file_name", 64), std::pair("server_hostname", 32),
          std::pair("hostname", 128)}) {
        std::string text;
        for (int i = 0; i < letters; ++i) text += "\xc3\xa4";
        const auto read = read_host(row_with(column, text), {});
        ASSERT_TRUE(read) << read.error().message;
        const Reservation& host = read->reservation;
        EXPECT_EQ(host.boot_file_name + host.server_hostname + host.hostname, "") << column;
        ASSERT_EQ(read->problems.size(), 1U);
        EXPECT_TRUE(read->problems[0].starts_with(column)) << read->problems[0];
    }
}

}  // namespace
}  // namespace leasehold
