#pragma once
// Leases in memory, and a requester who asks about them: query by query, without sockets.

#include <gtest/gtest.h>

#include "codec/lease_query6.h"
#include "server/queries/query_run.h"
#include "store/memory/memory_lease_store.h"
#include "tests/server/lab6.h"

namespace leasehold {

inline const Ip kRelay4 = ip("192.0.2.254"), kRelay6 = ip("2001:db8:1::9");

struct QueryLab {
    DatabaseTime now = kNow;
    MemoryLeaseStore store{std::make_shared<MemoryDatabase>([this] { return now; }), Random(1)};
    std::shared_ptr<Config> config;
    Arrival arrival;
    std::size_t page_size = 100;
    /// Why the last query was discarded.
    std::optional<EventKind> discarded;

    explicit QueryLab(Config values)
        : config(std::make_shared<Config>(std::move(values))),
          arrival(config->family == Family::V4
                      ? Arrival{kRelay4, kServerPort4, kServer, "eth0", kServer}
                      : Arrival{kRelay6, 1547, ip("2001:db8:1::1"), "eth0", ip("2001:db8:1::1")}) {
        const bool v4 = config->family == Family::V4;
        config->lease_query.requesters = {v4 ? Prefix{kRelay4, 32} : Prefix{kRelay6, 128}};
    }

    /// Its client gets the lease now.
    void give(const Lease& lease) {
        const Writes writes{{}, {{lease}}};
        EXPECT_EQ(store.commit({&writes, 1}).value().front().kind, Outcome::Kind::Applied);
    }

    std::expected<LeaseQuery, Event> read(const Bytes& wire, bool bulk) const {
        return read_lease_query(wire, arrival, bulk, config, {{kServer}, {kServerDuid}});
    }
    /// All messages that answer it.
    std::vector<Bytes> answers(const Bytes& wire, bool bulk) {
        std::vector<Bytes> all;
        auto query = read(wire, bulk);
        discarded = query ? std::nullopt : std::optional(query.error().kind);
        if (!query) return all;
        if (!query->search) return {query->refusal.wire};
        for (QueryRun run(std::move(*query)); !run.over();) {
            const auto page = run.next(store, page_size).value();
            for (const QueryAnswer& one : page) all.push_back(one.wire);
        }
        return all;
    }
    std::vector<Packet4> ask(const Packet4& query, bool bulk = false) {
        std::vector<Packet4> all;
        for (const Bytes& one : answers(encode(query, 1472), bulk)) {
            all.push_back(decode4(one).value());
        }
        return all;
    }
    std::vector<Packet6> ask(const Packet6& query, bool bulk = false) {
        std::vector<Packet6> all;
        for (const Bytes& one : answers(encode(query), bulk)) {
            all.push_back(decode6(one).value());
        }
        return all;
    }
};

}  // namespace leasehold
