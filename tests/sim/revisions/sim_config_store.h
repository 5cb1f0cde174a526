#pragma once
// A frontend's session with the configuration database. It has the delays, outages and lost answers
// of a SimSession, and loses further answers to commits.

#include "database/sim_session.h"
#include "revisions/revision_world.h"

namespace leasehold::sim {

class SimConfigStore final : public ConfigStore {
  public:
    /// `skips_revisions` is `--break revision-read`: a reader that is several revisions behind gets
    /// only the changes of the last.
    SimConfigStore(RevisionWorld& world, const SimDatabase& database, SimSession session,
                   Counts& counts, bool skips_revisions)
        : world_(world),
          database_(database),
          session_(std::move(session)),
          counts_(counts),
          skips_revisions_(skips_revisions) {}

    Result<std::vector<Revision>> revisions(std::uint64_t newest, std::size_t limit) override;
    Result<ConfigObjects> changes(std::uint64_t after, std::uint64_t upto) override;
    Result<bool> append(const Revision& base, const Revision& revision,
                        const ConfigObjects& changes) override;
    Result<void> report(const ConfigUse& use) override;
    Result<std::vector<ConfigUse>> uses() override;
    Result<bool> forget_oldest(Duration keep) override;

    /// How many calls have failed so far.
    std::uint64_t failures() const { return failures_; }

  private:
    /// `call` runs at the database, perhaps after this frontend has died.
    template <class Value>
    Result<Value> ask(std::function<Result<Value>(RevisionWorld&)> call);
    std::unexpected<Error> connection_lost();

    RevisionWorld& world_;
    const SimDatabase& database_;
    SimSession session_;
    Counts& counts_;
    const bool skips_revisions_;
    std::uint64_t failures_ = 0;
};

}  // namespace leasehold::sim
