#pragma once
// A running frontend: it connects the services to each other, and runs the main loop. That loop
// handles signals, reloads, and the commands that change the frontend. Packets never pass through
// it.

#include <atomic>
#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>

#include "base/random.h"
#include "server/cluster/cluster_service.h"
#include "server/cluster/own_health.h"
#include "server/database/host_databases.h"
#include "server/database/housekeeping_service.h"
#include "server/dns/gss_keys.h"
#include "server/hooks/hook_service.h"
#include "server/packets/observer_packets.h"
#include "server/packets/worker.h"
#include "server/queries/lease_queries.h"
#include "server/radius/radius_service.h"
#include "server/revisions/revision_service.h"
#include "server/runtime/service_manager.h"
#include "server/runtime/signals.h"
#include "server/served_families.h"
#include "server/sharing/shared_address_service.h"
#include "server/sharing/work_sharing.h"
#include "server/sockets/answer_watch.h"
#include "server/sockets/pinger.h"
#include "server/startup.h"
#include "server/startup_control.h"
#include "store/open/session_factory.h"

namespace leasehold {

class DeviceService;
class RepairService;
class ScriptService;
class ServerWatch;

struct FrontendSetup {
    ConfigSource source;  ///< read again at SIGHUP
    /// -p: the port to listen on, for both families; nullopt: the standard ports.
    std::optional<std::uint16_t> server_port;
    /// -P, for tests: send every reply to this port.
    std::optional<std::uint16_t> client_port;
    std::string name;
    std::string version;
    std::unique_ptr<StartupControl> control;  ///< its sockets are open
    Random random{0};
    ServiceManager& manager;
    /// Has loaded its first revision, and outlives the frontend. nullptr without config-control.
    RevisionService* revisions = nullptr;
    /// Frontend::make() sets it. The stores share it as their listener.
    std::shared_ptr<ScriptService> scripts = nullptr;
};

class Frontend {
  public:
    /// Opens the sockets. The references must outlive the frontend, and `cluster` must have joined.
    static Result<std::unique_ptr<Frontend>> make(FrontendSetup setup, const Configs& configs,
                                                  ClusterService& cluster, Counters& counters,
                                                  Log& log);
    ~Frontend();
    /// Serves until it is told to stop. Then it answers the messages that it has already received,
    /// and returns within 5 s.
    ExitCode run(const Signals& signals);

  private:
    Frontend(FrontendSetup setup, const Configs& configs, MakeStores maker, ClusterService& cluster,
             Counters& counters, Log& log);
    void add_services();

    // The connections between services. Any thread may call these.
    ServedFamily context_of(Family family);
    std::vector<ServedFamily> served_contexts();
    WorkerContext worker_context();
    /// Ends the process, because the configured tries to reconnect are used up.
    void give_up_database();
    /// False after dhcp-disable, and under on-fail stop-retry-exit while a session is missing.
    bool may_serve(Family family);
    bool may_serve_any();
    Answering answering();
    Fitness fitness(Family family);
    SharingContext sharing_context();
    void send(std::span<const Outgoing> all);
    void send_here(std::span<const Outgoing> all);
    void receive(Received received);
    void dispatch(std::vector<Datagram> datagrams);

    // The main loop.
    /// Waits up to `patience` for an event, and handles it. False: the frontend must stop.
    bool turn(const Signals& signals, Duration patience);
    void follow_interfaces();
    /// Gives the cluster this frontend's server identifiers, if they have changed.
    void announce_identifiers(const Configs& configs);
    /// At most once a second. A frontend that is stuck sends no keep-alive, so systemd restarts it.
    void notify_manager();
    /// Switches all services, or none of them.
    Result<void> switch_to(const Configs& wanted);
    /// Collects the services' reports, and passes their troubles on to the log and to gossip.
    void report(FrontendStatus& status);
    /// Adds the reasons why messages are not heard or not answered.
    void report_answering(FrontendStatus& status);
    /// Adds the subnets on this host's links that the configuration keeps it from hearing.
    void report_unheard_subnets(FrontendStatus& status);
    /// The names of the interfaces that are served.
    std::vector<std::string> interfaces(bool look_again);
    std::string started_text(std::span<FamilyState* const> families) const;
    void log_started(LogId id) const;
    /// Announces the departure, and keeps serving until another frontend has heard of it.
    void hand_over(const Signals& signals);
    ExitCode leave(const Signals& signals);

    // The main loop, or under config-control the config thread.
    Result<void> reload(const LoadedConfig* file);
    /// Switches to the file that `load` returns. `load` logs its own errors.
    Result<void> reconfigure(const std::function<Result<Configs>(const Configs& in_use)>& load,
                             bool is_edit);

    FrontendSetup setup_;
    ClusterService& cluster_;
    Counters& counters_;
    Log& log_;
    ServedFamilies families_;
    std::shared_ptr<const Listening> listening_;  ///< as follow_interfaces() saw it last
    MonotonicTime started_at_ = MonotonicTime::never(), notify_at_;
    ReloadRequests reload_requests_;
    AnswerWatch answer_watch_;
    OwnHealth own_health_{cluster_.health(), counters_, log_};
    MakeStores maker_;
    PacketObserver observer_;
    ReconnectPlan plan_;
    ServerIdentifiers announced_;
    std::atomic<bool> gave_up_ = false;  ///< on the database or on the sockets
    HostDatabasesMaker hosts_;
    /// A share of its own, because commands_ is destroyed first.
    std::shared_ptr<SharedValue<LeaseCounts>> lease_counts_;
    std::unique_ptr<DeviceService> devices_;
    HousekeepingService housekeeping_;
    GssKeys gss_keys_;
    HookService hooks_;
    RadiusService radius_;
    WorkerGroup workers_;
    WorkSharing sharing_;
    SharedAddressService addresses_;
    Pinger pinger_;
    LeaseQueries queries_;
    std::unique_ptr<StartupControl> commands_;
    FrontendControl* control_ = nullptr;  ///< in `commands_`
    RepairService* failover_ = nullptr;   ///< in `services_`
    ServerWatch* servers_ = nullptr;      ///< likewise
    Services services_;
};

}  // namespace leasehold
