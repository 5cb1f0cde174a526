// The descriptions of the commands' arguments.
#include <gtest/gtest.h>

#include <set>

#include "control/requests/command_table.h"

namespace leasehold {
namespace {

TEST(ArgumentRows, DescribeEveryArgumentAndNothingElse) {
    std::set<const ArgumentRow*> used;
    for (const CommandRow& command : commands()) {
        const auto rows = describe_arguments(command.name, command.arguments);
        ASSERT_TRUE(rows) << command.name << ": " << rows.error().message;
        used.insert(rows->begin(), rows->end());
    }
    for (const ArgumentRow& row : argument_rows()) {
        EXPECT_TRUE(used.contains(&row)) << row.name << " " << row.commands;
        EXPECT_TRUE(row.meaning.ends_with('.')) << row.name;
    }
}

TEST(ArgumentRows, GiveOneNameAMeaningForEachCommand) {
    EXPECT_EQ(describe_arguments("config-log", takes("from")).value()[0]->type,
              ArgumentType::Integer);
    EXPECT_EQ(describe_arguments("pool-leases", takes("from")).value()[0]->type,
              ArgumentType::String);
    EXPECT_FALSE(describe_arguments("new-command", takes("from")));
}

}  // namespace
}  // namespace leasehold
