#pragma once
// The real keeper of one family in a simulated frontend, on a fiber of its own.

#include "dns/dns_world.h"
#include "dns/keeper.h"
#include "dns/keeper_store.h"

namespace leasehold::sim {

struct Surroundings;

class KeeperPart {
  public:
    /// `around.dns` must be set. The references must outlive this object.
    KeeperPart(const Surroundings& around, Process& process, Random random, Family family,
               const std::string& frontend);
    ~KeeperPart();
    KeeperPart(const KeeperPart&) = delete;
    KeeperPart& operator=(const KeeperPart&) = delete;

  private:
    void run(Fiber& fiber);
    /// Ends the current wait after this time, unless it has ended by then.
    void wake_after(Duration delay);
    void note(DnsEvent event, const std::string& text);

    const Surroundings& around_;
    Process& process_;
    std::string name_;
    std::shared_ptr<Fiber> fiber_;
    KeeperStore store_;
    ModelSender sender_;
    DnsKeeper keeper_;
    /// Names that were updated after the duty had ended, and are not yet reported as in doubt.
    std::set<std::string> unreported_;
    std::uint64_t waits_ = 0;
    bool waiting_ = false;
};

}  // namespace leasehold::sim
