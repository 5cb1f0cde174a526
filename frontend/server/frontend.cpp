#include "server/frontend.h"

#include <poll.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <csignal>
#include <utility>

#include "base/text.h"
#include "config/readers.h"
#include "domain/settings/process_settings.h"
#include "server/database/clock_watch.h"
#include "server/database/obstacle_watch.h"
#include "server/database/outbox_watch.h"
#include "server/database/repair_service.h"
#include "server/database/server_watch.h"
#include "server/devices/device_service.h"
#include "server/dns/dns_service.h"
#include "server/events/events_service.h"
#include "server/own_identifiers.h"
#include "server/reload.h"
#include "server/runtime/clock.h"
#include "server/runtime/within_memory.h"
#include "server/scripts/script_service.h"
#include "server/session_count.h"
#include "server/sockets/packet_reader.h"

namespace leasehold {

namespace {

/// The main loop wakes at least this often, to see whether another thread has given up.
constexpr Duration kTurnMax = seconds(1);
/// It wakes this often while it waits for the first session, or for its departure to be heard.
constexpr Duration kQuickTurn = milliseconds(20);
/// After this time without a database session, systemd is told that the frontend has started
/// anyway.
constexpr Duration kFirstSession = seconds(2);
/// Stopping takes less than 5 s in all. This much of it may go into the hand-over.
constexpr Duration kLeaveMax = milliseconds(4700), kHandOverMax = milliseconds(1500);

}  // namespace

Result<std::unique_ptr<Frontend>> Frontend::make(FrontendSetup setup, const Configs& configs,
                                                 ClusterService& cluster, Counters& counters,
                                                 Log& log) {
    StoreOptions options = store_options_of(configs.process->lease_history, setup.name);
    options.listener = setup.scripts = std::make_shared<ScriptService>(log);
    const DatabaseConfig& database = configs.process->lease_database;
    auto failover = std::make_unique<RepairService>(database, setup.name,
                                                    full_name("./", FileUse::Data, environment),
                                                    setup.random.split(), log);
    options.repair = failover->repair();
    options.obstacles = make_obstacles(log);
    MakeStores maker = store_maker(database, setup.random.split(), options);
    std::unique_ptr<Frontend> frontend(
        new Frontend(std::move(setup), configs, std::move(maker), cluster, counters, log));
    frontend->services_.add(std::make_unique<OutboxWatch>(options.subscribers, log));
    frontend->failover_ = failover.get();
    frontend->control_->changes().resume(failover->repair(), failover->take_saved_changes());
    frontend->services_.add(std::move(failover));
    frontend->services_.add(std::make_unique<ObstacleWatch>(options.obstacles, database));
    if (auto ready = frontend->services_.switch_to(configs, {}); !ready) {
        return std::unexpected(ready.error());
    }
    return frontend;
}

Frontend::Frontend(FrontendSetup setup, const Configs& configs, MakeStores maker,
                   ClusterService& cluster, Counters& counters, Log& log)
    : setup_(std::move(setup)),
      cluster_(cluster),
      counters_(counters),
      log_(log),
      families_(
          configs, setup_.server_port, [this] { housekeeping_.fill_again(); }, log),
      answer_watch_(log),
      maker_(std::move(maker)),
      observer_(log, counters_, &cluster.traces()),
      plan_(ReconnectPlan::of(configs.process->lease_database)),
      hosts_(
          *configs.process, [this](Family family) { return families_.of(family).config.current(); },
          log_, [this] { gave_up_ = true; }),
      lease_counts_(setup_.control->lease_counts()),
      devices_(std::make_unique<DeviceService>(
          setup_.name, maker_(SessionPurpose::commands()), served_contexts(),
          [this] { return families_.configs(); }, log)),
      // Housekeeping ticks often enough that its slot needs no function to wake it.
      housekeeping_(
          ReconnectingStore(store_opener(maker_, SessionPurpose::housekeeping()), plan_,
                            "housekeeping", log_, ReconnectSlot(cluster_.reconnects(), [] {})),
          maker_(SessionPurpose::commands()), served_contexts(), *lease_counts_,
          [this] { give_up_database(); }, log_),
      gss_keys_({log, counters},
                [this] { return cluster_.health().has_member_without(TroublePart::Kerberos); }),
      hooks_(
          setup_.name, [this](std::vector<Datagram> done) { dispatch(std::move(done)); }, log,
          counters),
      radius_([this](std::vector<Datagram> done) { dispatch(std::move(done)); }, log, counters),
      workers_(worker_context(), workers_of(*configs.process), configs.process->lane_size),
      sharing_(sharing_context(), counters, log),
      addresses_(
          cluster.addresses(), families_.of(Family::V4).sockets, families_.of(Family::V6).sockets,
          [this](Family of) { return fitness(of); }, log),
      pinger_([this](std::vector<Datagram> done) { dispatch(std::move(done)); }, log, counters),
      queries_(
          context_of(Family::V4), context_of(Family::V6),
          [stores = maker_(SessionPurpose::queries())] { return stores; },
          [this](std::span<const Outgoing> all) { send(all); }, counters, log),
      commands_(std::move(setup_.control)) {
    const auto use = [this](ConfigTree tree) {
        const auto load = [&](const Configs& in_use) {
            return read_sent_tree(std::move(tree), setup_.source, in_use, setup_.source.name, log_);
        };
        return reconfigure(load, /*is_edit=*/true);
    };
    if (setup_.revisions != nullptr) {
        setup_.revisions->switch_by([this](const Configs& wanted) { return switch_to(wanted); });
    }
    control_ = &commands_->hand_over(
        {.configs = [this] { return families_.configs(); },
         .actions = {.reload = [this](const LoadedConfig* file) { return reload(file); },
                     .use = use,
                     .status = [this](FrontendStatus& status) { report(status); },
                     .interfaces = [this](bool look_again) { return interfaces(look_again); },
                     .clear_hook_cache =
                         [this](Family of) {
                             return hooks_.broker(of).clear_cache() +
                                    radius_.broker(of).clear_cache();
                         },
                     .revisions = [this] { return setup_.revisions; }},
         .stores = {maker_(SessionPurpose::commands()), maker_(SessionPurpose::queries()),
                    maker_(SessionPurpose::commands()), maker_(SessionPurpose::search()),
                    &gss_keys_}});
    add_services();
}

Frontend::~Frontend() {
    // If the main loop never ran, a command may still wait for it.
    if (setup_.revisions != nullptr) (void)setup_.revisions->stop({});
}

/// Services stop in the reverse order: first the reader, then the workers, and then the frontend
/// leaves the cluster. `families_` comes late, because undoing it interrupts clients, and because
/// the others must be ready for the rules that it publishes.
void Frontend::add_services() {
    if (setup_.revisions != nullptr) services_.add(*setup_.revisions);
    auto servers = std::make_unique<ServerWatch>(families_.configs().process->lease_database, log_);
    servers_ = servers.get();
    services_.add(std::move(servers));
    services_.add(*setup_.scripts);
    observer_.on_ended([this](const Request& request, const Datagram& datagram,
                              std::span<const Grant> grants, const Writes& writes) {
        setup_.scripts->ended(request, datagram, grants, writes);
        devices_->sightings().note(request, grants);
        devices_->relays().note_subnet(request);
        FamilyState& family = families_.of(datagram.family());
        family.unheard.note(request);
        family.bare_links.note(request, grants);
    });
    services_.add(queries_);
    services_.add(gss_keys_);
    services_.add_running(*control_);
    services_.add(std::make_unique<EventsService>(
        EventsSetup{setup_.name, maker_, log_, counters_,
                    [this](Family family) { return families_.of(family).config.current(); }}));
    services_.add(*devices_);
    auto clock = std::make_unique<ClockWatch>(families_.configs().process->lease_database,
                                              [this] { housekeeping_.fill_again(); });
    housekeeping_.on_reports_tick([this, watch = clock.get()] {
        watch->tick();
        return devices_->tick();
    });
    services_.add(std::move(clock));
    services_.add(housekeeping_);
    services_.add_running(cluster_);
    services_.add(std::make_unique<DnsService>(KeeperSetup{
        setup_.name, maker_, log_, counters_, &gss_keys_, &cluster_.traces(),
        &housekeeping_.stored_reservations(),
        [this] { return cluster_.health().has_member_without(TroublePart::HostsDatabase); }}));
    services_.add(workers_);
    services_.add(pinger_);
    services_.add(hooks_);
    services_.add(radius_);
    services_.add([this](const Configs& wanted, const Configs& in_use) {
        return Switch{[this, wanted] { announce_identifiers(wanted); },
                      [this, in_use] { announce_identifiers(in_use); }};
    });
    services_.add(sharing_);
    services_.add(addresses_);
    services_.add(families_);
    // Preparing the log creates its files, so it comes after everything else that can fail.
    services_.add([this](const Configs& wanted, const Configs& in_use) -> Result<Switch> {
        // main() has opened the log, and a revision does not change it.
        if (in_use.empty() || wanted.process == in_use.process) return Switch{};
        return log_.prepare(wanted.process->loggers).transform([](auto apply) {
            return Switch{std::move(apply)};
        });
    });
    services_.add(std::make_unique<PacketReader>(
        families_.of(Family::V4).sockets, families_.of(Family::V6).sockets, answer_watch_,
        [this](Received received) { receive(std::move(received)); }));
}

void Frontend::announce_identifiers(const Configs& configs) {
    if (configs.empty()) return;  // the start has failed
    ServerIdentifiers identifiers =
        own_identifiers(configs, families_.listeners().state()->addresses4);
    if (identifiers == announced_) return;
    announced_ = identifiers;
    cluster_.serve_by(std::move(identifiers));
}

void Frontend::follow_interfaces() {
    const auto before = std::exchange(listening_, families_.listeners().state());
    if (listening_ == before) return;
    answer_watch_.set_hearing(listening_->hearing);
    if (listening_->gave_up) gave_up_ = true;
    // The addresses of a missing interface remain our identifiers. A new address is one at once.
    if (listening_->hearing.deaf.empty() ||
        std::ranges::includes(own_identifiers(families_.configs(), listening_->addresses4).ours,
                              announced_.ours)) {
        announce_identifiers(families_.configs());
    }
}

void Frontend::notify_manager() {
    const MonotonicTime now = monotonic_now();
    if (now < notify_at_) return;
    const bool mute = answering() == Answering::Nobody;
    if (mute && !setup_.manager.told() && now < started_at_ + kFirstSession) return;
    notify_at_ = now + kTurnMax;
    setup_.manager.tell(
        (mute ? "answers nobody now, the log says why: " : "") + started_text(families_.served()),
        now);
    const bool is_stuck = AnswerWatch::stands_still(workers_.waiting_since(), awake_now()) ||
                          answer_watch_.reader_stands_still(awake_now());
    if (!is_stuck) setup_.manager.works(now);
}

bool Frontend::turn(const Signals& signals, Duration patience) {
    RevisionService* const revisions = setup_.revisions;
    std::array<pollfd, 4> waiting{
        {{signals.descriptor(), POLLIN, 0},
         {control_->descriptor(), POLLIN, 0},
         {families_.listeners().descriptor(), POLLIN, 0},
         {revisions == nullptr ? -1 : revisions->descriptor(), POLLIN, 0}}};
    poll(waiting.data(), waiting.size(), static_cast<int>((patience.us + 999) / 1000));
    if (waiting[2].revents != 0) families_.listeners().clear();
    if (revisions != nullptr && waiting[3].revents != 0) revisions->serve();
    if (waiting[1].revents != 0) control_->serve();
    follow_interfaces();
    notify_manager();
    families_.free_old_rules();
    observer_.tick(monotonic_now());
    control_->tick(monotonic_now());
    if (FrontendStatus status; own_health_.is_due(monotonic_now())) {
        (void)has_memory_for([&] { report(status); });
    }
    if (cluster_.outdated()) gave_up_ = true;
    const std::optional<int> signal = signals.wait({}, &reload_requests_);
    if (signal && asks_to_stop(*signal)) return false;
    if (signal) control_->reload_soon();
    return !gave_up_ && !control_->stop_asked();
}

Result<void> Frontend::reload(const LoadedConfig* file) {
    const std::vector<int> waiting = reload_requests_.take();
    // Log files may have been rotated, so reopen them even if the new configuration is wrong.
    if (const auto reopened = log_.reopen(families_.configs().process->loggers); !reopened) {
        log_.error(LogTopic::Server, "DHCP4_CONFIG_LOAD_FAIL", reopened.error().message);
    }
    const auto load = [&](const Configs& in_use) {
        return read_again(setup_.source, in_use, setup_.source.name, log_, file);
    };
    auto done = reconfigure(load, /*is_edit=*/false);
    ReloadRequests::answer(waiting, done.has_value());
    return done;
}

Result<void> Frontend::switch_to(const Configs& wanted) {
    const Configs in_use = families_.configs();
    if (wanted.written != in_use.written) return services_.switch_to(wanted, in_use);
    // Only the number of the revision is new, which concerns no other service.
    Services concerned;
    concerned.add(cluster_);
    concerned.add(families_);
    return concerned.switch_to(wanted, in_use);
}

Result<void> Frontend::reconfigure(const std::function<Result<Configs>(const Configs&)>& load,
                                   bool is_edit) {
    const Configs in_use = families_.configs();
    bool logged = false;
    const auto done = within_memory([&] {
        const auto wanted = load(in_use);
        logged = !wanted;
        return wanted.and_then([&](const Configs& file) {
            return setup_.revisions == nullptr ? switch_to(file)
                                               : setup_.revisions->replace_file(file, is_edit);
        });
    });
    if (done) {
        log_started("DHCP4_DYNAMIC_RECONFIGURATION_SUCCESS");
        return done;
    }
    if (!logged) log_.error(LogTopic::Server, "DHCP4_CONFIG_LOAD_FAIL", done.error().message);
    log_reload_failed(setup_.source, log_);
    return done;
}

ExitCode Frontend::run(const Signals& signals) {
    follow_interfaces();
    services_.start();
    cluster_.health().on_newer_epoch([this](const MemberEpoch&) { servers_->hurry(); });
    cluster_.serve_while([this] { return answering(); },
                         [this](Family family) { return !may_serve(family) && may_serve_any(); });
    log_started("DHCP4_STARTED");
    if (families_.configs().v6 != nullptr &&
        cluster_.view(Family::V6).current()->identifiers.duids.empty()) {
        log_.error(LogTopic::Server, "LEASEHOLD_NO_SERVER_DUID",
                   "the database has no DUID by which DHCPv6 clients could name this cluster: none "
                   "of them is answered. Run leasehold-admin db-upgrade, or set server-id");
    }
    started_at_ = monotonic_now();
    while (turn(signals, setup_.manager.told() ? kTurnMax : kQuickTurn)) {
    }
    return leave(signals);
}

void Frontend::hand_over(const Signals& signals) {
    const Duration period = milliseconds(families_.configs().process->cluster.heartbeat_delay_ms);
    const MonotonicTime deadline = monotonic_now() + std::min(period, kHandOverMax);
    (void)addresses_.stop(kHandOverMax);
    cluster_.say_leaving();
    while (!cluster_.leave_heard() && monotonic_now() < deadline) {
        if (!turn(signals, kQuickTurn)) return;  // a second signal ends the wait
    }
}

ExitCode Frontend::leave(const Signals& signals) {
    log_.info(LogTopic::Server, "DHCP4_SHUTDOWN_REQUEST",
              gave_up_ ? "gives up" : "answering what has been received");
    setup_.manager.tell_stopping();
    const MonotonicTime deadline = monotonic_now() + kLeaveMax;
    hand_over(signals);
    const bool stopped =
        services_.stop(deadline) && control_->end_changes(deadline - monotonic_now());
    failover_->save(control_->changes().suspend());
    observer_.tick(MonotonicTime::never());
    log_.info(LogTopic::Server, "LEASEHOLD_STATISTICS", counters_.text());
    // The command shutdown may ask for any exit code.
    const auto code =
        gave_up_ ? ExitCode::Failed : static_cast<ExitCode>(control_->stop_asked().value_or(0));
    if (!stopped) {
        // A thread still waits for the database or a KDC. No client has heard of its uncommitted
        // writes (promise P2), so the process can end without it.
        log_.warn(LogTopic::Server, "DHCP4_SHUTDOWN",
                  gss_keys_.is_blocked() ? "ended while a GSS-TSIG key was being negotiated"
                                         : "ended while the database did not answer");
        log_.settle();
        _exit(static_cast<int>(code));
    }
    log_.info(LogTopic::Server, "DHCP4_SHUTDOWN", "ended");
    return code;
}

}  // namespace leasehold
