#pragma once
// Finds the subnets that lie on a link of this host, but whose clients the frontend cannot hear.
// A subnet behind a relay is never one of them.

#include <atomic>
#include <cstdint>
#include <mutex>
#include <set>
#include <span>
#include <string>
#include <vector>

#include "control/controlled_frontend.h"
#include "domain/config.h"
#include "domain/exchange.h"

namespace leasehold {

struct UnheardSubnet {
    enum class Cause : std::uint8_t {
        NotListed,  ///< interfaces-config lacks the interface
        LinkDown,
        NoSuchInterface,
    };
    std::uint32_t id = 0;
    std::string prefix, interface;
    Cause cause = Cause::NotListed;
};

/// HostInterface::in_use says whether the configuration's family is served there.
std::vector<UnheardSubnet> unheard_subnets(const Config& config,
                                           std::span<const HostInterface> interfaces);

/// The unheard subnets of one family. Thread-safe.
class SubnetWatch {
  public:
    void replace(std::vector<UnheardSubnet> subnets);
    /// A subnet for which a relay has brought a request needs no link here. Takes no lock while all
    /// subnets are heard.
    void note(const Request& request);
    /// Says which subnets are not served for this cause, and what to do. Empty if there is none.
    std::string text(UnheardSubnet::Cause cause) const;

  private:
    std::atomic<bool> has_any_ = false;
    mutable std::mutex mutex_;
    std::vector<UnheardSubnet> subnets_;
    std::set<std::uint32_t> relayed_;
};

}  // namespace leasehold
