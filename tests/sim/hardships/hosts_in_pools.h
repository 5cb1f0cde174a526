#pragma once
// Checks promise P12. The pools begin at their subnets' first address, which no client can use.
// They also hold the relay and a server that the configuration names, neither of which answers
// pings, and devices with hand-set IPv4 addresses, which do. Half of those devices leave during the
// run.

#include <functional>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "base/random.h"
#include "counts.h"
#include "domain/configs.h"
#include "language.h"
#include "process.h"
#include "server/sockets/ping_table.h"

namespace leasehold::sim {

/// Changes the first subnet of a family as described above, the way the loader would compile it.
void put_hosts_in_pool(Subnet& subnet);

class HostsInPools {
  public:
    HostsInPools(const Configs& configs, Timeline& timeline, Random random, Counts& counts);

    bool answers_ping(const Ip& address) const;
    /// Says how the answer breaks the promise, if it does.
    std::optional<std::string> check(const Answer& answer) const;
    /// The rows as they would be if each host had a lease, and no address were set aside for a
    /// host that has left. The watch of promise P8 goes by these.
    std::vector<Lease> in_truth(std::vector<Lease> rows) const;

  private:
    Counts& counts_;
    std::set<Ip> silent_, hand_set_, left_;
};

/// A frontend's pinger, on the real PingTable.
class PingPart {
  public:
    PingPart(const HostsInPools& hosts, Process& process, std::function<void(Datagram)> go_on);

    bool wait(const Datagram& discover, const PingOrder& order);

  private:
    bool send(const Ip& address);
    void hand_back();

    const HostsInPools& hosts_;
    Process& process_;
    std::function<void(Datagram)> go_on_;
    PingTable table_;
};

}  // namespace leasehold::sim
