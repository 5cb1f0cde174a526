#pragma once
// Takes lease queries in bulk over TCP (RFC 5460, RFC 6926), on a thread of its own. Connections,
// their number and their patience are bounded, and none holds more than a page of leases.

#include <memory>

#include "domain/configs.h"
#include "server/queries/query_context.h"
#include "server/runtime/service.h"

namespace leasehold {

class BulkServer {
  public:
    explicit BulkServer(QueryContext& context);
    ~BulkServer();

    /// Opens the sockets that are new in these configurations. An error changes nothing.
    Result<Switch> prepare(const Configs& configs);
    /// Stops listening, and terminates all connections. Waits for requesters to take the last
    /// message for `patience` at most.
    void terminate(Duration patience);
    /// Ends the thread, and with it what it does. The connections are there until this is gone.
    void end();

  private:
    class Loop;
    QueryContext& context_;
    std::unique_ptr<Loop> loop_;  ///< nullptr: nobody has been listened for yet
};

}  // namespace leasehold
