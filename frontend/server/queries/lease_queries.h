#pragma once
// Answers lease queries on a thread of its own, because a search may take seconds and no DHCP
// client should wait for it. Every frontend answers the queries that it receives, since all see the
// same leases.

#include <optional>

#include "domain/configs.h"
#include "server/packets/responder.h"
#include "server/queries/bulk_server.h"
#include "server/queries/query_context.h"
#include "server/queries/query_run.h"
#include "server/runtime/service.h"
#include "store/stores.h"

namespace leasehold {

class LeaseQueries final : public Service {
  public:
    /// `send` is called from another thread. The references must outlive this object.
    LeaseQueries(ServedFamily v4, ServedFamily v6, std::function<Stores()> stores, Send send,
                 Counters& counters, const Log& log);
    ~LeaseQueries() override;

    /// Starts no thread until some configuration has requesters.
    Result<Switch> prepare(const Configs& configs, const Configs& in_use) override;
    bool stop(Duration patience) override;
    /// Takes a lease query (is_lease_query). False: no requesters are configured. Thread-safe.
    bool takes(const Datagram& datagram);

  private:
    void answer(LeaseStore& store, QueryRun& run, const Datagram& asked);
    void send(const LeaseQuery& query, const Datagram& asked, const QueryAnswer& answer);

    const ServedFamily v4_, v6_;
    const std::function<Stores()> stores_;
    const Send send_;
    Counters& counters_;
    const Log& log_;
    // These are set before a configuration with requesters is published.
    std::optional<StoreThread> desk_;
    std::optional<QueryContext> context_;
    std::optional<BulkServer> bulk_;
};

}  // namespace leasehold
