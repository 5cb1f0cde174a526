#include "domain/named_list.h"

#include <gtest/gtest.h>

namespace leasehold {
namespace {

TEST(NamedList, KeepsOrderAndFindsNamesAtEverySize) {
    for (const int size : {4, 17, 100}) {
        ClassSet classes;
        for (int i = 0; i < 2 * size; ++i) classes.add(std::to_string(i % size));
        ASSERT_EQ(std::ssize(classes), size);
        classes.erase_if([](const std::string& name) { return name == "0" || name == "2"; });
        classes.add("0");
        EXPECT_FALSE(classes.contains("2"));
        EXPECT_EQ(classes.find("3"), &classes.at(1));
        EXPECT_EQ(classes.find("0"), &classes.at(classes.size() - 1));
    }
}

}  // namespace
}  // namespace leasehold
