#pragma once
// The service that runs packet-hook: an adviser for each family.

#include <cstddef>
#include <string>

#include "server/hooks/adviser.h"
#include "server/runtime/service.h"

namespace leasehold {

class HookService final : public Service {
  public:
    /// The arguments are those of Adviser.
    HookService(const std::string& frontend, const Adviser::Dispatch& dispatch, const Log& log,
                Counters& counters)
        : v4_(Family::V4, frontend, dispatch, log, counters),
          v6_(Family::V6, frontend, dispatch, log, counters) {}

    HookBroker& broker(Family family) { return of(family).broker(); }

    /// Refuses a new program that cannot be executed, so that a typing error does not replace a
    /// working hook. A socket need not exist yet.
    Result<Switch> prepare(const Configs& wanted, const Configs& in_use) override;
    void report(FrontendStatus& status) override;
    bool stop(Duration patience) override;

  private:
    Adviser& of(Family family) { return family == Family::V4 ? v4_ : v6_; }

    Adviser v4_, v6_;
};

}  // namespace leasehold
