// The parts of a run that only the scenario `revisions` has.

#include "world_state.h"

namespace leasehold::sim {

/// One to three frontends begin to write within a few milliseconds, so that they race.
void World::start_writers() {
    if (!database_.faults_on) return make_room();
    const std::uint64_t first = random_.below(nodes_.size());
    const std::uint64_t writers = 1 + random_.below(1 + random_.below(3));
    for (std::uint64_t i = 0; i < writers; ++i) {
        const Duration delay{static_cast<std::int64_t>(random_.below(4000))};
        timeline_.after(delay, [this, number = (first + i) % nodes_.size()] {
            if (nodes_[number]) nodes_[number]->revisions().write(revisions_->draw_edit(false));
        });
    }
    const Duration until_calm = kRunStart + kFaultsLast - timeline_.now();
    timeline_.after(std::min(up_to(24), until_calm), [this] { start_writers(); });
}

/// The last revision may leave too few addresses for all clients. Then the operator adds some.
void World::make_room() {
    const PlanHistory& history = revisions_->history();
    const SitePlan& plan = history.at(history.newest());
    for (const auto& node : nodes_) {
        if (!node || (plan.v4.has_room() && plan.v6.has_room())) continue;
        node->revisions().write(revisions_->draw_edit(true));
        break;
    }
    timeline_.after(seconds(1), [this] { make_room(); });
}

void World::check_revisions() {
    revisions_->check_database();
    for (unsigned i = 0; i < nodes_.size(); ++i) {
        if (!nodes_[i]) return oracle_.broken(name_of_node(i) + " has not started again");
        nodes_[i]->revisions().check_newest();
    }
}

}  // namespace leasehold::sim
