#include "database/sim_registry.h"

#include <algorithm>

namespace leasehold::sim {

namespace {

Registered all_of(SimDatabase& database) {
    Registered all;
    all.now = database.rows.now();
    for (const auto& [name, row] : database.frontends) all.rows.push_back(row);
    return all;
}

std::unexpected<Error> lost() { return fail("the connection to the database was lost"); }

}  // namespace

Result<Registered> SimRegistry::beat(const FrontendRow& own) {
    session_.reconnect();
    const auto answer = session_.attempt<Registered>([&database = database_, own] {
        FrontendRow& row = database.frontends[own.name];
        const bool another = row.instance != own.instance;
        const std::optional<FrontendRow> before =
            another && !row.name.empty() ? std::optional(row) : std::nullopt;
        const DatabaseTime now = database.rows.now();
        // As in the statement: forward, whatever the clock does.
        const DatabaseTime next = std::max(now, row.started_at + seconds(1));
        const DatabaseTime started_at = another ? next : row.started_at;
        row = own;
        row.started_at = started_at;
        row.seen_at = now;
        Registered all = all_of(database);
        all.replaced = before;
        return all;
    });
    if (!answer) return lost();
    return *answer;
}

Result<Registered> SimRegistry::read() {
    session_.reconnect();
    const auto answer =
        session_.attempt<Registered>([&database = database_] { return all_of(database); });
    if (!answer) return lost();
    return *answer;
}

Result<bool> SimRegistry::leave(const FrontendRow& own) {
    session_.reconnect();
    const auto answer = session_.attempt<bool>([&database = database_, own] {
        FrontendRow& row = database.frontends[own.name];
        return row.instance == own.instance &&
               std::exchange(row.state, FrontendState::Left) != FrontendState::Left;
    });
    if (!answer) return lost();
    return *answer;
}

Result<std::vector<Bytes>> SimRegistry::gossip_keys() {
    return std::vector<Bytes>{Bytes(32, 0x5a)};
}

Result<std::vector<Bytes>> SimRegistry::server_duids() {
    return std::vector<Bytes>{Bytes(18, 0x04)};
}

}  // namespace leasehold::sim
