#pragma once
// The link on which simulated frontends hold their shared addresses: their kernels, which let an
// address expire and answer probes for it, and the relay's cache of neighbours.

#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "cluster/sharing/address_holders.h"
#include "codec/family.h"
#include "counts.h"
#include "timeline.h"

namespace leasehold::sim {

class SharedLink {
  public:
    SharedLink(const Timeline& timeline, Counts& counts);

    const std::vector<Ip>& addresses() const { return addresses_; }
    const Ip& address_of(Family family) const { return addresses_[family == Family::V4 ? 0 : 1]; }

    /// Returns the host that answers a probe.
    std::optional<std::string> act(const std::string& frontend, const AddressAction& action);
    /// These frontends and the others no longer see each other. The relay still reaches all.
    void cut_off(std::set<std::string> island) { island_ = std::move(island); }

    std::vector<std::string> holders(const Ip& address) const;
    /// Who gets what the relay sends to the address: the last one that has announced it.
    std::optional<std::string> receiver(const Ip& address) const;

  private:
    const Timeline& timeline_;
    Counts& counts_;
    std::vector<Ip> addresses_;
    std::map<Ip, std::map<std::string, DatabaseTime>> expires_;
    std::map<Ip, std::string> cached_;
    std::set<std::string> island_;
};

}  // namespace leasehold::sim
