#include "revisions/sim_config_store.h"

#include <utility>

namespace leasehold::sim {

std::unexpected<Error> SimConfigStore::connection_lost() {
    ++failures_;
    counts_.add("configuration store errors");
    return fail("the connection to the database was lost");
}

template <class Value>
Result<Value> SimConfigStore::ask(std::function<Result<Value>(RevisionWorld&)> call) {
    auto answer = session_.attempt<Result<Value>>(
        [&world = world_, run = std::move(call)] { return run(world); });
    if (!answer) return connection_lost();
    return *std::move(answer);
}

Result<std::vector<Revision>> SimConfigStore::revisions(std::uint64_t newest, std::size_t limit) {
    return ask<std::vector<Revision>>(
        [=](RevisionWorld& world) { return world.store().revisions(newest, limit); });
}

Result<ConfigObjects> SimConfigStore::changes(std::uint64_t after, std::uint64_t upto) {
    if (skips_revisions_ && after != 0) after = upto - 1;
    return ask<ConfigObjects>(
        [=](RevisionWorld& world) { return world.store().changes(after, upto); });
}

Result<bool> SimConfigStore::append(const Revision& base, const Revision& revision,
                                    const ConfigObjects& changes) {
    const Result<bool> written =
        ask<bool>([=](RevisionWorld& world) { return world.append(base, revision, changes); });
    if (!written || !database_.faults_on || !session_.random().chance(1, 8)) return written;
    if (*written) counts_.add("revisions written in doubt");
    return connection_lost();
}

Result<void> SimConfigStore::report(const ConfigUse& use) {
    return ask<void>([=](RevisionWorld& world) { return world.store().report(use); });
}

Result<std::vector<ConfigUse>> SimConfigStore::uses() {
    return ask<std::vector<ConfigUse>>([](RevisionWorld& world) { return world.store().uses(); });
}

Result<bool> SimConfigStore::forget_oldest(Duration keep) {
    return ask<bool>([=](RevisionWorld& world) { return world.store().forget_oldest(keep); });
}

}  // namespace leasehold::sim
