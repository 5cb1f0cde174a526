#pragma once
// The service that asks RADIUS about clients: a broker and a thread for each family. A family has
// no thread until its configuration has the access service.

#include <functional>
#include <vector>

#include "server/radius/radius_broker.h"
#include "server/runtime/service.h"
#include "threads/loop_thread.h"

namespace leasehold {

class RadiusService final : public Service {
  public:
    using Dispatch = std::function<void(std::vector<Datagram>)>;

    /// `dispatch` gets the messages that have their verdicts, on the service's threads. The
    /// references must outlive this.
    RadiusService(Dispatch dispatch, const Log& log, Counters& counters);

    RadiusBroker& broker(Family family) { return of(family).broker; }

    Result<Switch> prepare(const Configs& wanted, const Configs& in_use) override;
    void report(FrontendStatus& status) override;
    bool stop(Duration patience) override;

  private:
    struct OfFamily {
        OfFamily(Family family, const Log& log, Counters& counters);

        HookLog incidents;
        RadiusBroker broker;
        LoopThread thread;
    };

    OfFamily& of(Family family) { return family == Family::V4 ? v4_ : v6_; }
    void run(OfFamily& own);

    const Dispatch dispatch_;
    OfFamily v4_, v6_;
};

}  // namespace leasehold
