#pragma once
// The frontend, assembled bottom-up: sockets, workers, housekeeping, and the loop that reads the
// sockets until a signal says to leave.

#include <atomic>
#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>

#include "base/random.h"
#include "server/cluster/cluster_service.h"
#include "server/database/host_databases.h"
#include "server/database/housekeeping.h"
#include "server/family_services.h"
#include "server/frontend_control.h"
#include "server/packets/observer_packets.h"
#include "server/packets/worker.h"
#include "server/queries/lease_queries.h"
#include "server/runtime/service_manager.h"
#include "server/runtime/signals.h"
#include "server/runtime/tick_thread.h"
#include "server/sockets/answer_watch.h"
#include "server/sockets/pinger.h"
#include "server/startup.h"
#include "server/startup_control.h"
#include "store/sql/session_factory.h"

namespace leasehold {

struct FrontendSetup {
    Configs configs;
    ConfigSource source;     ///< read again at SIGHUP
    std::string given_name;  ///< --name
    /// Where clients are heard, of either family; nothing: at the standard ports.
    std::optional<std::uint16_t> server_port;
    /// Where all replies go instead of the port that the rules say: for tests (-P).
    std::optional<std::uint16_t> client_port;
    std::string name;
    std::string version;
    std::unique_ptr<StartupControl> control;  ///< its sockets are open
    Random random{0};
    ServiceManager& manager;
};

class Frontend {
  public:
    /// Opens the sockets and makes the stores. Error: says what could not be had.
    /// What it is given outlives it; `cluster` has joined.
    static Result<std::unique_ptr<Frontend>> make(FrontendSetup setup, ClusterService& cluster,
                                                  Counters& counters, Log& log);
    /// Serves until a signal, then commits and answers what was received, and ends within 5 s.
    ExitCode run(const Signals& signals);

  private:
    Frontend(FrontendSetup setup, StoreMaker maker, ClusterService& cluster, Counters& counters,
             Log& log);

    OpenStore open_store();
    HostsConfig hosts_config();
    ServedFamily context_of(FamilyService& service);
    WorkerContext worker_context();
    /// The database is given up: the tries that the configuration gives are used up.
    void give_up_database();
    /// on-fail stop-retry-exit serves nobody while a session is missing.
    bool may_serve();
    Answering answering();
    void send(std::span<const Outgoing> all);
    void read(Sockets& sockets);
    void dispatch(std::vector<Datagram> datagrams);
    /// Error: the configuration wants pings, and may not have them.
    Result<void> start_pinger(const Configs& configs);
    /// Tells the cluster by what clients name this frontend, if that changed.
    void tell_identifiers();
    void keep_listening();
    /// Once a second at most. A frontend that stands still says nothing, and is started anew.
    void tell_manager();
    /// Reads what comes within `patience`. False: time to leave.
    bool wait_and_read(const Signals& signals, Duration patience);
    /// SIGHUP or config-reload: all of the new configuration, or nothing. Error: why nothing; the
    /// log says so, too.
    Result<void> reload();
    /// config-set.
    Result<void> use(const std::string& document);
    /// The common part of both. `read_configs` logs its own errors.
    Result<void> take(const std::function<Result<Configs>()>& read_configs);
    /// What of status-get this loop knows.
    void tell_status(FrontendStatus& status);
    /// The names of those where clients are heard.
    std::vector<std::string> interfaces(bool look_again);
    Result<void> adopt(const Configs& configs);
    /// From now on everybody answers by these.
    void publish(const Configs& configs);
    std::string started_text(std::span<FamilyService* const> services) const;
    void tell_started(std::string_view id) const;
    /// Answers until somebody knows that this frontend leaves.
    void hand_over(const Signals& signals);
    ExitCode leave(const Signals& signals);

    FrontendSetup setup_;
    ClusterService& cluster_;
    Counters& counters_;
    Log& log_;
    FamilyServices services_;
    std::shared_ptr<const Listening> listening_;  ///< as keep_listening() saw it last
    MonotonicTime started_at_ = MonotonicTime::never(), tell_manager_at_;
    AnswerWatch answer_watch_;
    StoreMaker maker_;
    std::mutex random_mutex_;
    PacketObserver observer_;
    ReconnectPlan plan_;
    ServerIdentifiers told_;             ///< what the cluster knows
    std::atomic<bool> gave_up_ = false;  ///< the database, or the sockets
    HostDatabasesMaker hosts_;
    WorkerGroup workers_;
    Pinger pinger_;
    LeaseQueries queries_;
    std::shared_ptr<SharedValue<LeaseCounts>> lease_counts_;
    std::optional<Housekeeping> housekeeping_;
    std::optional<TickThread> housekeeping_thread_;
    std::unique_ptr<StartupControl> commands_;  ///< ends first: it asks all the others
    FrontendControl* control_ = nullptr;        ///< in `commands_`
};

}  // namespace leasehold
