#pragma once
// The configuration database of a run, and the checks of its revisions. It keeps its own history of
// plans, by applying each edit to the newest plan at the moment when the database stores it.

#include <map>
#include <string>

#include "oracle.h"
#include "revisions/plan_edit.h"
#include "revisions/promise_limits.h"
#include "store/revisions/history.h"
#include "store/revisions/memory_config_store.h"
#include "world.h"

namespace leasehold::sim {

class RevisionWorld {
  public:
    /// Writes the first revision.
    RevisionWorld(const Scenario& scenario, RevisionBreak broken, Timeline& timeline, Random random,
                  Oracle& oracle, Counts& counts, const PromiseLimits::Tell& tell);

    RevisionBreak broken_part() const { return broken_; }
    PlanHistory& history() { return history_; }
    /// Append only through append().
    ConfigStore& store() { return store_; }
    bool has_own_tag(unsigned frontend) const { return uses_tags_ && frontend % 2 == 1; }
    const LoadedConfig& file_of(unsigned frontend) const;
    /// compile_config(), but only once for equal trees. A frontend that merges other objects than
    /// the rest still gets its own result.
    LoadedConfig compile_shared(ConfigTree tree);

    PlanEdit draw_edit(bool makes_room);
    /// ConfigStore::append(), at the database. The revision's write_id is the number of an edit.
    bool append(const Revision& base, const Revision& revision, const ConfigObjects& changes);
    /// A writer has told its operator that this revision was written.
    void acknowledged(const Revision& revision);

    /// Checks that everything in a reply comes from the revision of its batch.
    void check_reply(const ReplySource& source, const Outgoing& outgoing, const Answer& answer);
    /// Checks that the database has every acknowledged revision, and the objects of all edits.
    void check_database();
    /// Checks that a frontend serves the newest revision, and that `config_use` says so.
    void check_frontend(const std::string& name, const ConfigState& served);

  private:
    void check_stored(const Revision& revision);
    /// Returns the name of an object that differs from the newest plan, or an empty text.
    std::string difference_from_plan(const ConfigObjects& objects) const;

    const RevisionBreak broken_;
    Random random_;
    Oracle& oracle_;
    Counts& counts_;
    const PromiseLimits::Tell tell_;
    const bool uses_tags_;
    MemoryConfigStore store_;
    PlanHistory history_;
    PromiseLimits limits_;
    LoadedConfig file_, own_tag_file_;
    std::map<std::string, LoadedConfig> compiled_;
    std::vector<PlanEdit> edits_;
    std::vector<Revision> acknowledged_;
};

}  // namespace leasehold::sim
