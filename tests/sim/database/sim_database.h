#pragma once
// The one database of a run: leases, the `frontend` table, what is wrong with it at the moment, and
// whether faults may still happen.

#include <functional>
#include <map>
#include <set>
#include <string>

#include "database/stalled_commits.h"
#include "process.h"
#include "store/frontend_registry.h"
#include "store/memory/memory_lease_store.h"
#include "store/repair/ledger.h"

namespace leasehold::sim {

struct SimDatabase {
    MemoryDatabase rows;
    StalledCommits stalled;
    std::map<std::string, FrontendRow> frontends{};
    bool down = false;
    std::set<const Process*> cut_off{};  ///< whom it does not hear
    bool slow = false;
    bool faults_on = true;
    Duration ahead{};  ///< of virtual time
    // For the scenario `failover`.
    unsigned primary = 0;  ///< counts the failovers, each of which breaks all connections
    Ledger ledger{{}, 1, false, {}, {}};
    std::function<void()> ledger_changed{};
    std::function<void(const RepairMember&)> note_beat{};
};

}  // namespace leasehold::sim
