#pragma once
// Finds the subnets that lie on a link of this host, but whose clients the frontend cannot hear.
// A subnet behind a relay is never one of them. Also finds the links whose clients have no subnet.

#include <atomic>
#include <cstdint>
#include <map>
#include <mutex>
#include <set>
#include <span>
#include <string>
#include <vector>

#include "control/controlled_frontend.h"
#include "domain/config.h"
#include "domain/exchange.h"
#include "store/lease_counts.h"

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

/// The links and subnets that lack a counterpart. Either a prefix is mistyped, or these are uplinks
/// and subnets behind relays; only the traffic tells.
struct Unmatched {
    std::set<std::string> links;                   ///< served, but without a subnet
    std::map<std::uint32_t, std::string> subnets;  ///< prefixes by id; without a link or `relay`
};

Unmatched unmatched_in(const Config& config, std::span<const HostInterface> interfaces);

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

/// The links of one family on which clients ask in vain for a subnet. Thread-safe.
class LinkWatch {
  public:
    void replace(Unmatched unmatched);
    /// Takes a lock only for a client without a subnet.
    void note(const Request& request, std::span<const Grant> grants);
    /// Names those links and the remedy. Empty if there is none, or if there is a sign of relays:
    /// a relayed client here, or a lease in an unmatched subnet.
    std::string text(Family family, const LeaseCounts& counts) const;

  private:
    std::atomic<bool> has_any_ = false, has_relays_ = false;
    mutable std::mutex mutex_;
    Unmatched unmatched_;
    std::set<std::string> asked_on_;
};

}  // namespace leasehold
