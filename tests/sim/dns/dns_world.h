#pragma once
// The DNS side of a run: the server and its faults, the names that clients choose, and the oracle
// that compares zones with leases. The oracle uses none of the keeper's logic.

#include <memory>
#include <optional>

#include "counts.h"
#include "store/memory/memory_lease_store.h"
#include "tests/dns/model_sender.h"
#include "timeline.h"

namespace leasehold::sim {

class DnsWorld {
  public:
    using Tell = std::function<void(const std::string&)>;

    DnsWorld(Timeline& timeline, Random random, ConflictMode mode, Counts& counts, Tell teller);

    /// One of a few names, so that clients often share one.
    std::string draw_name();
    /// Call it once a second while faults last.
    void trouble();
    void stop_faults();
    /// The first difference between zones, leases and the keeper's tables; nullopt: they agree.
    std::optional<std::string> disagreement(MemoryDatabase& database) const;
    std::size_t excused_names() const { return unreported.size() + network.changed_late.size(); }

    const Tell tell;
    const std::shared_ptr<const DnsSettings> settings;
    DnsNetwork network;
    /// Names that a keeper updated after its duty, and did not report before it died.
    std::set<std::string> unreported;

  private:
    bool is_excused(const std::string& name) const;
    /// `askers` are the live leases that ask for the name.
    std::string fault_of_name(const std::string& name, const std::vector<Lease>& askers) const;
    std::string fault_of_pointer(const Lease& lease) const;
    bool publishes(const Lease& lease) const;

    Timeline& timeline_;
    ConflictMode mode_;
    Counts& counts_;
    std::map<std::string, DnsServerModel::Node> static_;
};

}  // namespace leasehold::sim
