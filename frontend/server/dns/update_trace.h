#pragma once
// Logs the outcomes of DNS updates for the clients of trace-client. One thread uses it.

#include <map>
#include <string>

#include "cluster/client_traces.h"
#include "dns/jobs.h"
#include "server/observer/observer_log.h"
#include "store/dns/dns_store.h"

namespace leasehold {

class UpdateTrace {
  public:
    /// `traces` may be nullptr.
    UpdateTrace(ClientTraces* traces, const Log& log) : traces_(traces), log_(log) {}

    void note(const DnsJob& job);
    /// Logs the noted outcomes whose leases belong to traced clients.
    void flush(DnsStore& store);

  private:
    struct Line {
        Bytes hwaddr;
        std::string text;
    };

    ClientTraces* traces_;
    const Log& log_;
    std::multimap<Ip, Line> lines_;
};

}  // namespace leasehold
