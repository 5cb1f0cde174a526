// Revisions that a failover has lost.
#include "store/revisions/revision_memory.h"

#include <gtest/gtest.h>

#include "config/document/tree.h"
#include "store/revisions/memory_config_store.h"

namespace leasehold::test {
namespace {

/// A database whose content and server a test can replace.
class MovingConfigStore final : public ConfigStore {
  public:
    Result<std::vector<Revision>> revisions(std::uint64_t newest, std::size_t limit) override {
        return data.revisions(newest, limit);
    }
    Result<ConfigObjects> changes(std::uint64_t after, std::uint64_t upto) override {
        return data.changes(after, upto);
    }
    Result<bool> append(const Revision& base, const Revision& revision,
                        const ConfigObjects& changes) override {
        if (appends_left-- == 0) return fail("connection lost");
        return data.append(base, revision, changes);
    }
    Result<std::optional<DatabaseOrigin>> origin() override { return answering; }
    Result<void> report(const ConfigUse& use) override { return data.report(use); }
    Result<std::vector<ConfigUse>> uses() override { return data.uses(); }
    Result<bool> forget_oldest(Duration keep) override { return data.forget_oldest(keep); }

    MemoryConfigStore data{[] { return DatabaseTime{1}; }};
    DatabaseOrigin answering{1, DatabaseTime{1}};
    int appends_left = -1;
};

struct RememberingFrontend {
    explicit RememberingFrontend(ConfigStore& its_store) : store(its_store), memory(store) {
        EXPECT_TRUE(look());
    }
    bool look() {
        const auto caught_up = memory.catch_up(
            state, read_state(store, state).value(), {{NodeKind::Map}, Origins("file")},
            [](ConfigTree tree) { return compile_config(std::move(tree)); });
        if (caught_up) state = caught_up->state;
        return caught_up.has_value();
    }
    /// The ids of the subnets after another look.
    std::string subnets() {
        EXPECT_TRUE(look());
        std::string ids;
        for (const auto& one : state->objects) ids += one.first.name;
        return ids;
    }

    ConfigStore& store;
    RevisionMemory memory;
    StatePtr state;
};

class LostRevisions : public testing::Test {
  protected:
    LostRevisions() {
        write(1, 1);
        standby_ = store_.data;
    }

    /// The subnet 10.0.NET.0/24. Net 0 deletes it.
    void write(std::uint32_t id, int net) { write({{id, net}}); }
    void write(const std::map<std::uint32_t, int>& nets) {
        ConfigObjects changes;
        for (const auto& [id, net] : nets) {
            const std::string body = R"({"id":)" + std::to_string(id) + R"(,"subnet":"10.0.)" +
                                     std::to_string(net) + R"(.0/24"})";
            changes[subnet_key(Family::V4, id)] =
                net == 0 ? nullptr
                         : std::make_shared<ConfigObject>(ConfigObject{all_servers(), body});
        }
        const Revision base = head();
        ASSERT_TRUE(
            store_.data.append(base, {base.number + 1, ++writes_, {}, "ann", "a reason"}, changes)
                .value());
    }
    void fail_over() {
        store_.data = standby_;
        ++store_.answering.server;
    }
    Revision head() { return read_head(store_).value(); }

    MovingConfigStore store_;
    MemoryConfigStore standby_ = store_.data;
    std::uint64_t writes_ = 0;
};

TEST_F(LostRevisions, AreWrittenOnceByFrontendsThatHaveSeenMoreOrLess) {
    for (const bool slow_one_first : {true, false}) {
        standby_ = store_.data;
        RememberingFrontend slow(store_), quick(store_);
        write(2, 2);
        slow.look();
        write(3, 3);
        write(2, 0);
        quick.look();
        const Revision last = head();
        fail_over();
        if (slow_one_first) {
            EXPECT_EQ(slow.subnets(), "12");
        }
        EXPECT_EQ(quick.subnets(), "13");
        EXPECT_EQ(slow.subnets(), "13");
        EXPECT_TRUE(head().is_same(last));
        EXPECT_EQ(head().author, "ann");
        EXPECT_FALSE(slow.memory.loss() || quick.memory.loss());
        write(3, 0);
    }
}

TEST_F(LostRevisions, AreWrittenAfterAnErrorAndAfterASecondFailover) {
    RememberingFrontend frontend(store_);
    write(2, 2);
    write(3, 3);
    frontend.look();
    fail_over();
    store_.appends_left = 1;
    EXPECT_FALSE(frontend.look());
    EXPECT_EQ(frontend.subnets(), "123");
    fail_over();
    EXPECT_EQ(frontend.subnets(), "123");
    EXPECT_EQ(head().number, 3U);
}

TEST_F(LostRevisions, FollowANewerOneUnlessItHasChangedTheirObjects) {
    RememberingFrontend frontend(store_);
    write(2, 2);
    write(3, 3);
    frontend.look();
    fail_over();
    write(2, 9);
    EXPECT_EQ(frontend.subnets(), "123");
    const ObjectKey second = subnet_key(Family::V4, 2);
    EXPECT_NE(frontend.state->objects.at(second)->body.find("10.0.9.0"), std::string::npos);
    ASSERT_NE(frontend.memory.loss(), nullptr);
    EXPECT_EQ(frontend.memory.loss()->objects.size(), 1U);
    EXPECT_EQ(frontend.memory.loss()->why, "DHCPv4 subnet 2 has changed meanwhile");
    write(2, 2);
    frontend.look();
    EXPECT_EQ(frontend.memory.loss(), nullptr);
}

TEST_F(LostRevisions, AreReportedByALateStarterUntilAnotherWritesThem) {
    RememberingFrontend early(store_);
    write(2, 2);
    early.look();
    RememberingFrontend late(store_);
    fail_over();
    EXPECT_EQ(late.subnets(), "1");
    ASSERT_NE(late.memory.loss(), nullptr);
    EXPECT_TRUE(late.memory.loss()->objects.contains(subnet_key(Family::V4, 2)));
    early.look();
    EXPECT_EQ(late.subnets(), "12");
    EXPECT_EQ(late.memory.loss(), nullptr);
}

TEST_F(LostRevisions, DoNotUndoARevertThatALateStarterHasWrittenFirst) {
    for (const bool saw_revert : {true, false}) {
        standby_ = store_.data;
        RememberingFrontend early(store_);
        write(2, 2);
        early.look();
        RememberingFrontend late(store_);
        write(2, 0);
        late.look();
        if (saw_revert) early.look();
        fail_over();
        EXPECT_EQ(late.subnets(), "1");
        EXPECT_EQ(early.subnets(), "1");
        EXPECT_EQ(late.subnets(), "1");
        EXPECT_EQ(early.memory.loss() == nullptr, saw_revert);
    }
}

TEST_F(LostRevisions, KeepTheChangesThatARevertHasSpared) {
    RememberingFrontend early(store_);
    write({{2, 2}, {3, 3}});
    RememberingFrontend late(store_);
    write(2, 0);
    late.look();
    early.look();
    fail_over();
    EXPECT_EQ(late.subnets(), "1");
    EXPECT_EQ(early.subnets(), "13");
    EXPECT_EQ(late.subnets(), "13");
    EXPECT_FALSE(early.memory.loss() || late.memory.loss());
}

TEST_F(LostRevisions, DoNotOverwriteANewerOneThatCameBeforeTheirPredecessor) {
    RememberingFrontend frontend(store_);
    write(2, 2);
    write(3, 3);
    frontend.look();
    fail_over();
    write(3, 9);
    EXPECT_EQ(frontend.subnets(), "123");
    EXPECT_NE(frontend.state->objects.at(subnet_key(Family::V4, 3))->body.find("10.0.9.0"),
              std::string::npos);
    ASSERT_NE(frontend.memory.loss(), nullptr);
    EXPECT_EQ(frontend.memory.loss()->why, "DHCPv4 subnet 3 has changed meanwhile");
}

TEST_F(LostRevisions, StayLostAfterARestore) {
    RememberingFrontend frontend(store_);
    for (const bool on_new_server : {false, true}) {
        write(2, 2);
        frontend.look();
        store_.data = standby_;
        if (on_new_server) store_.answering = {7, DatabaseTime{2}};
        EXPECT_EQ(frontend.subnets(), "1");
        fail_over();
        EXPECT_EQ(frontend.subnets(), "1");
        EXPECT_EQ(frontend.memory.loss(), nullptr);
    }
}

}  // namespace
}  // namespace leasehold::test
