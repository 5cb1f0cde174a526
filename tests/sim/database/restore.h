#pragma once
// What an operator does after the database was lost: put a backup in its place, and run
// `leasehold-admin after-restore`, whose real planner decides what is held.

#include <span>

#include "base/random.h"
#include "counts.h"
#include "domain/configs.h"
#include "store/memory/memory_lease_store.h"

namespace leasehold::sim {

void restore(MemoryDatabase& database, std::span<const Lease> backup, const Configs& configs,
             Random& random, Counts& counts);

}  // namespace leasehold::sim
