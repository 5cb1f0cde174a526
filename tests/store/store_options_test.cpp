#include "store/store_options.h"

#include <gtest/gtest.h>

#include "store/open/session_factory.h"

namespace leasehold {
namespace {

TEST(StoreOptionsOf, RecordsAsThisFrontendWhereItIsAskedTo) {
    HistoryConfig config;
    EXPECT_EQ(store_options_of(config, "alpha").recorded_as, std::nullopt);
    config.enabled = true;
    EXPECT_EQ(store_options_of(config, "alpha").recorded_as, "alpha");
}

TEST(StoreOptionsOf, NamesTheFrontendAndHasAListOfSubscribers) {
    const StoreOptions options = store_options_of({}, "alpha");
    EXPECT_EQ(options.frontend, "alpha");
    EXPECT_NE(options.subscribers, nullptr);
}

}  // namespace
}  // namespace leasehold
