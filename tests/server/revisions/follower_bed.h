#pragma once
// A configuration database in memory, and frontends that follow it.

#include <gtest/gtest.h>

#include "config/written.h"
#include "domain/config.h"
#include "server/revisions/follower.h"
#include "store/revisions/memory_config_store.h"
#include "tests/server/log_file.h"

namespace leasehold::test {

/// A store that can be switched off, and restored from a copy of `data`.
class UnreliableConfigStore final : public ConfigStore {
  public:
    Result<std::vector<Revision>> revisions(std::uint64_t newest, std::size_t limit) override {
        return is_down ? fail(kDown) : data.revisions(newest, limit);
    }
    Result<ConfigObjects> changes(std::uint64_t after, std::uint64_t upto) override {
        return is_down ? fail(kDown) : data.changes(after, upto);
    }
    Result<bool> append(const Revision& base, const Revision& revision,
                        const ConfigObjects& changes) override {
        return is_down ? fail(kDown) : data.append(base, revision, changes);
    }
    Result<void> report(const ConfigUse& use) override {
        return is_down ? fail(kDown) : data.report(use);
    }
    Result<std::vector<ConfigUse>> uses() override { return is_down ? fail(kDown) : data.uses(); }
    Result<bool> forget_oldest(Duration keep) override {
        return is_down ? fail(kDown) : data.forget_oldest(keep);
    }

    /// Appends a revision without checking it, as a frontend with another file might.
    void write(const ConfigObjects& changes) {
        const Revision head = read_head(data).value();
        ASSERT_TRUE(data.append(head, {head.number + 1, ++writes_, {}, "ops", "a reason"}, changes)
                        .value());
    }

    MonotonicTime now{1};
    MemoryConfigStore data{[this] { return DatabaseTime{now.us}; }};
    bool is_down = false;

  private:
    static constexpr char kDown[] = "connection refused";
    std::uint64_t writes_ = 0;
};

inline ObjectPtr stored_object(std::string body, Tags tags = all_servers()) {
    return std::make_shared<const ConfigObject>(ConfigObject{std::move(tags), std::move(body)});
}

/// The subnet 10.0.ID.0/24. `more` is JSON that begins with a comma.
inline ConfigObjects stored_subnet(std::uint32_t id, const std::string& more = "",
                                   Tags tags = all_servers()) {
    const std::string number = std::to_string(id);
    return {
        {subnet_key(Family::V4, id),
         stored_object(R"({"id":)" + number + more + R"(,"subnet":"10.0.)" + number + R"(.0/24"})",
                       std::move(tags))}};
}

/// A file with config-control. `more` is YAML that begins with a comma.
inline std::string following_file(const std::string& more = "", const std::string& control = "") {
    return "Dhcp4: {config-control: {use-lease-database: true" + control + "}" + more + "}\n";
}

struct FollowingFrontend {
    FollowingFrontend(UnreliableConfigStore& its_store, const std::string& file)
        : store(its_store),
          follower(store,
                   {"a", parse_config(file, "test.conf"),
                    [this](ConfigTree tree) {
                        ++compiled;
                        return compile_config(std::move(tree));
                    },
                    [this](const Configs&) { return switch_result; }},
                   log.log()) {}

    void pass(Duration time) {
        store.now = store.now + time;
        follower.tick(store.now);
    }
    std::vector<std::uint32_t> subnet_ids() const {
        std::vector<std::uint32_t> ids;
        ids.reserve(follower.configs().v4->subnets.size());
        for (const Subnet& subnet : follower.configs().v4->subnets) ids.push_back(subnet.id);
        return ids;
    }
    bool said(std::string_view words) const { return log.text().find(words) != std::string::npos; }

    UnreliableConfigStore& store;
    LogFile log;
    unsigned compiled = 0;
    Result<void> switch_result;
    RevisionFollower follower;
};

}  // namespace leasehold::test
