#pragma once
// Runs the scripts whose delivery is local: for the events that this frontend's stores commit, and
// for the exchanges that write nothing. It also checks the files and folders of all entries of
// run_script and legal_log, for the frontend's health.

#include <array>
#include <atomic>
#include <memory>
#include <vector>

#include "domain/events/subscriber_settings.h"
#include "server/runtime/datagram.h"
#include "server/runtime/service.h"
#include "server/runtime/shared_value.h"
#include "server/scripts/script_runner.h"
#include "store/events/event_store.h"

namespace leasehold {

class ScriptService : public Service, public EventListener {
  public:
    /// `log` must outlive this.
    explicit ScriptService(const Log& log);
    ~ScriptService() override;

    Result<Switch> prepare(const Configs& wanted, const Configs& in_use) override;
    void report(FrontendStatus& status) override;
    /// Lets the scripts work on their queues for up to two seconds.
    bool stop(Duration patience) override;

    // Any thread may call these.
    bool listens(Family family) const override;
    void committed(std::span<const LeaseEvent> events) override;
    /// As Observer::ended().
    void ended(const Request& request, const Datagram& datagram, std::span<const Grant> grants,
               const Writes& writes);

  private:
    struct Entry {
        Family family = Family::V4;
        std::shared_ptr<const SubscriberSettings> settings;
        std::shared_ptr<ScriptRunner> runner = nullptr;  ///< only for a local script
    };
    struct State {
        std::vector<Entry> entries;
        Configs configs;
    };
    using CallsFor = std::function<std::vector<ScriptCall>(const Config&)>;

    void switch_to(const std::shared_ptr<const State>& next);
    /// Queues `job` for each local script of the family, with the calls that `calls_for` returns.
    void enqueue(Family family, ScriptJob job, const CallsFor& calls_for,
                 ScriptRunner::Weight weight);

    const Log& log_;
    SharedValue<State> state_{State{}};
    std::array<std::atomic<bool>, 2> listens_{};  ///< DHCPv4, DHCPv6
};

}  // namespace leasehold
