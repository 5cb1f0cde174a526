#pragma once
// A ConfigStore in memory, for tests and the simulator. A copy is a backup. Not thread-safe.

#include <functional>
#include <map>

#include "store/revisions/config_store.h"

namespace leasehold {

class MemoryConfigStore final : public ConfigStore {
  public:
    explicit MemoryConfigStore(std::function<DatabaseTime()> now) : now_(std::move(now)) {}

    Result<std::vector<Revision>> revisions(std::uint64_t newest, std::size_t limit) override;
    Result<ConfigObjects> changes(std::uint64_t after, std::uint64_t upto) override;
    Result<bool> append(const Revision& base, const Revision& revision,
                        const ConfigObjects& changes) override;
    Result<void> report(const ConfigUse& use) override;
    Result<std::vector<ConfigUse>> uses() override;
    Result<bool> forget_oldest(Duration keep) override;

  private:
    std::function<DatabaseTime()> now_;
    /// Each revision with its changes. The oldest one has all objects.
    std::map<std::uint64_t, ConfigState> revisions_;
    std::map<std::string, ConfigUse> uses_;
};

}  // namespace leasehold
