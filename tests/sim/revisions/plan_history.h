#pragma once
// The plan of every revision of a run, and which revisions can still cause a write to a lease.

#include <vector>

#include "revisions/site_plan.h"
#include "timeline.h"

namespace leasehold::sim {

class PlanHistory {
  public:
    explicit PlanHistory(const Timeline& timeline) : timeline_(timeline) {}

    void add(const SitePlan& plan) { entries_.push_back({plan}); }
    std::uint64_t newest() const { return entries_.size(); }
    const SitePlan& at(std::uint64_t revision) const { return entries_.at(revision - 1).plan; }

    /// A frontend or one of its batches changes its revision. 0 stands for none.
    void change_use(std::uint64_t before, std::uint64_t after) {
        if (after != 0) ++entries_.at(after - 1).users;
        if (before == 0) return;
        --entries_.at(before - 1).users;
        entries_.at(before - 1).used_until = timeline_.now() + kCommitTravelMax;
    }

    /// True if the predicate holds for a revision that is in use.
    template <class Predicate>
    bool any_in_use(Family family, Predicate holds) const {
        for (const Entry& entry : entries_) {
            const bool is_used = entry.users > 0 || timeline_.now() <= entry.used_until;
            if (is_used && holds(entry.plan.of(family))) return true;
        }
        return false;
    }

  private:
    /// The last commit of a dead frontend may reach a slow database this much later.
    static constexpr Duration kCommitTravelMax = milliseconds(1500);

    struct Entry {
        SitePlan plan;
        unsigned users = 0;
        DatabaseTime used_until = {};
    };

    const Timeline& timeline_;
    std::vector<Entry> entries_;
};

}  // namespace leasehold::sim
