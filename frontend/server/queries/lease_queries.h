#pragma once
// Answers lease queries, beside the workers: a search may take seconds, and no client waits for it.
// Every frontend answers what it hears, since all see the same leases. Belongs to the thread that
// reads the sockets.

#include <optional>

#include "domain/configs.h"
#include "server/packets/responder.h"
#include "server/queries/bulk_server.h"
#include "server/queries/query_context.h"
#include "server/queries/query_run.h"

namespace leasehold {

class LeaseQueries {
  public:
    /// `send` is called from another thread. What is given outlives this.
    LeaseQueries(ServedFamily v4, ServedFamily v6, OpenStore open, Send send, Counters& counters,
                 const Log& log);
    ~LeaseQueries();

    /// Answers queries as the configurations say, from now on, and listens for those in bulk.
    /// Error: it cannot listen, and nothing has changed. Without requesters it costs nothing.
    Result<void> serve(const Configs& configs);
    /// A lease query (is_lease_query). False: nobody may ask any.
    bool takes(const Datagram& datagram);
    /// False: the database keeps one waiting for longer.
    bool stop(Duration patience);

  private:
    void answer(LeaseStore& store, QueryRun& run, const Datagram& asked);
    void send(const LeaseQuery& query, const Datagram& asked, const QueryAnswer& answer);

    const ServedFamily v4_, v6_;
    const OpenStore open_;
    const Send send_;
    Counters& counters_;
    const Log& log_;
    // Nothing: nobody may ask yet.
    std::optional<StoreThread> desk_;
    std::optional<QueryContext> context_;
    std::optional<BulkServer> bulk_;
};

}  // namespace leasehold
