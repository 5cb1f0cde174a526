#include "server/frontend.h"

#include <poll.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <csignal>
#include <thread>
#include <utility>

#include "base/text.h"
#include "server/observer/log_ids.h"
#include "server/own_identifiers.h"
#include "server/reload.h"
#include "server/runtime/clock.h"

namespace leasehold {

namespace {

/// Looks up from the sockets so often, to see whether the workers gave up.
constexpr Duration kLookAround = seconds(1);
/// So long the first session may take before the service counts as started without one.
constexpr Duration kFirstSession = seconds(2);
/// And so often, to see whether others have heard that it leaves.
constexpr Duration kLeaveLook = milliseconds(20);
/// Leaving takes 5 s at most: for somebody to hear of it, for what was received to be answered, and
/// all together.
constexpr Duration kHandOverMax = milliseconds(1500);
constexpr Duration kDrainMax = seconds(3);
constexpr Duration kLeaveMax = milliseconds(4700);

std::string_view name_of(DatabaseType type) {
    switch (type) {
        case DatabaseType::Sqlite:
            return "SQLite";
        case DatabaseType::Memory:
            return "memory (leases are lost at the end)";
        case DatabaseType::Postgres:
            return "PostgreSQL";
        case DatabaseType::MySql:
            return "MySQL";
    }
    return "unknown";
}

std::string text_of(const DatabaseConfig& database) {
    std::string text(name_of(database.type));
    if (database.type == DatabaseType::Memory) return text;
    text += " " + database.name;
    if (database.type == DatabaseType::Sqlite) return text;
    text += " at " + database.host;
    return database.port == 0 ? text : text + ":" + std::to_string(database.port);
}

/// One for each core, but two at least: while one waits for the database to make a batch durable,
/// another decides. More make smaller batches, and a batch costs more than a row of it.
/// SQLite has one writer at a time, so that more workers than two only wait for each other.
unsigned worker_count(const Config& config) {
    if (config.workers > 0) return config.workers;
    if (config.lease_database.type == DatabaseType::Sqlite) return 2;
    return std::clamp(std::thread::hardware_concurrency(), 2U, 8U);
}

}  // namespace

Result<std::unique_ptr<Frontend>> Frontend::make(FrontendSetup setup, ClusterService& cluster,
                                                 Counters& counters, Log& log) {
    const Config& config = *setup.configs.main();
    auto maker = store_maker(config.lease_database, store_options_of(config, setup.name));
    if (!maker) return tl::unexpected(maker.error());
    std::unique_ptr<Frontend> frontend(
        new Frontend(std::move(setup), std::move(*maker), cluster, counters, log));
    const Configs configs = frontend->setup_.configs;
    if (auto listens = frontend->services_.listen(configs); !listens) {
        return tl::unexpected(listens.error());
    }
    if (auto pings = frontend->start_pinger(configs); !pings) {
        return tl::unexpected(pings.error());
    }
    if (auto queries = frontend->queries_.serve(configs); !queries) {
        return tl::unexpected(queries.error());
    }
    frontend->tell_identifiers();
    return frontend;
}

Frontend::Frontend(FrontendSetup setup, StoreMaker maker, ClusterService& cluster,
                   Counters& counters, Log& log)
    : setup_(std::move(setup)),
      cluster_(cluster),
      counters_(counters),
      log_(log),
      services_(setup_.configs, setup_.server_port, log),
      answer_watch_(log),
      maker_(std::move(maker)),
      observer_(log, counters_, &cluster.traces()),
      plan_(ReconnectPlan::of(setup_.configs.main()->lease_database)),
      hosts_(*setup_.configs.main(), hosts_config(), log_, [this] { gave_up_ = true; }),
      workers_(worker_context(), worker_count(*setup_.configs.main()),
               setup_.configs.main()->lane_size),
      pinger_([this](std::vector<Datagram> done) { dispatch(std::move(done)); }, counters),
      queries_(
          context_of(services_.of(Family::V4)), context_of(services_.of(Family::V6)), open_store(),
          [this](std::span<const Outgoing> all) { send(all); }, counters, log),
      lease_counts_(setup_.control->lease_counts()),
      commands_(std::move(setup_.control)) {
    publish(setup_.configs);
    control_ = &commands_->hand_over(
        {[this] { return services_.configs(); },
         LoopActions{[this] { return reload(); },
                     [this](const std::string& document) { return use(document); },
                     [this](FrontendStatus& status) { tell_status(status); },
                     [this](bool look_again) { return interfaces(look_again); }},
         open_store()});
}

void Frontend::publish(const Configs& configs) {
    for (FamilyService* each : services_.served()) {
        const std::shared_ptr<const Config>& config = configs.of(each->family);
        const bool forgot = each->view.with([&](PoolView& view) {
            // For `serve-during-outage`.
            view.leases().switch_on(config->renewals_in_outage);
            return each->family == Family::V6 && view.serve(config->subnets);
        });
        each->config.publish(config);
        if (forgot && housekeeping_) housekeeping_->fill_again();
    }
}

/// A store that has answered once: whoever gets it may call its session alive.
OpenStore Frontend::open_store() {
    return [this]() -> Result<std::unique_ptr<LeaseStore>> {
        std::unique_ptr<LeaseStore> store;
        {
            const std::lock_guard lock(random_mutex_);
            store = maker_(setup_.random.split());
        }
        Question probe;
        probe.client = {ClientId::Kind::HardwareAddress, {0}};
        const auto answer = store->look_up({&probe, 1});
        if (!answer) return tl::unexpected(answer.error());
        return store;
    };
}

HostsConfig Frontend::hosts_config() {
    return [this](Family family) { return services_.of(family).config.current(); };
}

ServedFamily Frontend::context_of(FamilyService& service) {
    return {service.config, service.view, cluster_.view(service.family)};
}

WorkerContext Frontend::worker_context() {
    return {context_of(services_.of(Family::V4)),
            context_of(services_.of(Family::V6)),
            observer_,
            log_,
            [this](std::span<const Outgoing> all) { send(all); },
            open_store(),
            plan_,
            cluster_.reconnects(),
            [this] { give_up_database(); },
            [this] { return may_serve(); },
            [this](const Unanswered& client) { cluster_.note(client); },
            [this] { return hosts_.make(); },
            [this](const Datagram& discover, const Ip& address, const PingCheck& check) {
                return pinger_.wait(discover, address, check);
            },
            [this](const RelayedMessage& relayed, MonotonicTime arrived) {
                cluster_.note(relayed, arrived);
            }};
}

void Frontend::give_up_database() {
    if (gave_up_.exchange(true)) return;
    const std::string tries = std::to_string(plan_.tries_max.value_or(0));
    if (plan_.tries_max == 0U) {
        return log_.write(LogTopic::Database, LogSeverity::Fatal,
                          "DHCP4_FATAL_DB_RECONNECT_DISABLED",
                          "the database is lost, and max-reconnect-tries or reconnect-wait-time is "
                          "0: ends");
    }
    log_.write(LogTopic::Database, LogSeverity::Fatal, "DHCP4_FATAL_DB_RECONNECT_FAILED",
               "the database is lost, and max-reconnect-tries, " + tries + ", are used up: ends");
}

bool Frontend::may_serve() {
    if (!control_->service_on()) return false;
    if (!plan_.stops_service) return true;
    return workers_.all_connected() && housekeeping_ && housekeeping_->connected();
}

Answering Frontend::answering() {
    if (!workers_.any_connected() || !may_serve()) return Answering::Nobody;
    return answer_watch_.answering(awake_now(), workers_.waiting_since());
}

void Frontend::send(std::span<const Outgoing> all) {
    std::vector<Outgoing> redirected;
    if (setup_.client_port) {
        redirected.assign(all.begin(), all.end());
        for (Outgoing& one : redirected) one.destination_port = *setup_.client_port;
        all = redirected;
    }
    // All are answers of one family.
    const Sockets& sockets = services_.of(family_of(all.front().destination)).sockets;
    for (const Error& error : sockets.send(all)) observer_.send_failed(error);
}

void Frontend::read(Sockets& sockets) {
    // Only once, because a signal may wait. The rest wakes the next poll.
    Received received = sockets.receive();
    if (received.malformed > 0) {
        counters_.add(Counter::FramesMalformed, received.malformed);
        log_.write(LogTopic::Packets, LogSeverity::Debug, "DHCP4_BUFFER_RECEIVE_FAIL",
                   "dropped " + counted(received.malformed, "packet") +
                       " of a raw socket, the last one: " + received.why,
                   kDebugBasic);
    }
    dispatch(std::move(received.datagrams));
}

void Frontend::dispatch(std::vector<Datagram> datagrams) {
    std::vector<Queued> queued;
    queued.reserve(datagrams.size());
    for (Datagram& datagram : datagrams) {
        const Peek seen = peek(datagram.family(), datagram.wire);
        const bool asks = is_lease_query(datagram.family(), seen.type) && may_serve();
        if (asks && queries_.takes(datagram)) continue;
        queued.push_back({std::move(datagram), seen});
    }
    workers_.dispatch(std::move(queued));
}

Result<void> Frontend::start_pinger(const Configs& configs) {
    const auto pings = [](const Subnet& subnet) { return subnet.ping_check.enabled; };
    const bool wanted = configs.v4 != nullptr && std::ranges::any_of(configs.v4->subnets, pings);
    return wanted ? pinger_.start() : Result<void>();
}

void Frontend::tell_identifiers() {
    ServerIdentifiers identifiers =
        own_identifiers(setup_.configs, services_.listeners().state()->addresses4);
    if (identifiers == told_) return;
    told_ = identifiers;
    cluster_.serve_by(std::move(identifiers));
}

void Frontend::keep_listening() {
    const auto before = std::exchange(listening_, services_.listeners().state());
    answer_watch_.turned(awake_now(), listening_->hearing);
    if (listening_ == before) return;
    if (listening_->gave_up) gave_up_ = true;
    // While an interface is missing its addresses are still ours; a new address counts at once.
    if (listening_->hearing.deaf.empty() ||
        std::ranges::includes(listening_->addresses4, told_.ours)) {
        tell_identifiers();
    }
}

void Frontend::tell_manager() {
    const MonotonicTime now = monotonic_now();
    if (now < tell_manager_at_) return;
    const bool mute = answering() == Answering::Nobody;
    // A start takes a moment.
    if (mute && !setup_.manager.told() && now < started_at_ + kFirstSession) return;
    tell_manager_at_ = now + kLookAround;
    setup_.manager.tell(
        (mute ? "answers nobody now, the log says why: " : "") + started_text(services_.served()),
        now);
    if (AnswerWatch::stands_still(workers_.waiting_since(), awake_now())) return;
    setup_.manager.works(now);
}

bool Frontend::wait_and_read(const Signals& signals, Duration patience) {
    Sockets &v4 = services_.of(Family::V4).sockets, &v6 = services_.of(Family::V6).sockets;
    std::array<pollfd, 5> waiting{{{signals.descriptor(), POLLIN, 0},
                                   {control_->descriptor(), POLLIN, 0},
                                   {services_.listeners().descriptor(), POLLIN, 0},
                                   {v4.descriptor(), POLLIN, 0},
                                   {v6.descriptor(), POLLIN, 0}}};
    poll(waiting.data(), waiting.size(), static_cast<int>((patience.us + 999) / 1000));
    if (waiting[2].revents != 0) services_.listeners().clear();
    if (waiting[3].revents != 0) read(v4);
    if (waiting[4].revents != 0) read(v6);
    if (waiting[1].revents != 0) control_->serve();
    keep_listening();
    tell_manager();
    observer_.tick(monotonic_now());
    control_->tick(monotonic_now());
    if (housekeeping_->gave_up()) give_up_database();
    if (cluster_.outdated()) gave_up_ = true;
    const std::optional<int> signal = signals.wait({});
    if (signal && asks_to_stop(*signal)) return false;
    if (signal) (void)reload();  // it tells the log
    return !gave_up_ && !control_->stop_asked();
}

Result<void> Frontend::reload() {
    // Whatever becomes of the rest: files may have been rotated.
    if (const auto reopened = log_.reopen(setup_.configs.main()->loggers); !reopened) {
        log_.error(LogTopic::Server, "DHCP4_CONFIG_LOAD_FAIL", reopened.error().message);
    }
    return take([&] { return read_again(setup_.source, setup_.configs, setup_.given_name, log_); });
}

Result<void> Frontend::use(const std::string& document) {
    return take([&] {
        return read_document(document, setup_.source, setup_.configs, setup_.given_name, log_);
    });
}

Result<void> Frontend::take(const std::function<Result<Configs>()>& read_configs) {
    bool logged = false;
    const auto adopted = within_memory([&] {
        const auto wanted = read_configs();
        logged = !wanted;
        return wanted.and_then([&](const Configs& configs) { return adopt(configs); });
    });
    if (!adopted && !logged) {
        log_.error(LogTopic::Server, "DHCP4_CONFIG_LOAD_FAIL", adopted.error().message);
    }
    if (adopted) {
        tell_started("DHCP4_DYNAMIC_RECONFIGURATION_SUCCESS");
    } else {
        tell_reload_failed(setup_.source, log_);
    }
    return adopted;
}

/// What can fail comes first; what is queued is answered by the configuration of its batch.
Result<void> Frontend::adopt(const Configs& configs) {
    const Config& config = *configs.main();
    ClusterChange change = cluster_.prepare(configs);
    const auto commands = control_->open(config);
    if (!commands) return tl::unexpected(commands.error());
    const auto done = within_memory([&] {
        return services_.listen(configs)
            .and_then([&] { return start_pinger(configs); })
            .and_then([&] { return log_.reopen(config.loggers); })
            .and_then([&] { return queries_.serve(configs); });
    });
    if (!done) (void)services_.listen(setup_.configs);
    if (done) setup_.configs = configs;
    tell_identifiers();
    if (!done) return done;
    cluster_.reconfigure(std::move(change));
    control_->use(*commands);
    publish(configs);
    return {};
}

void Frontend::tell_status(FrontendStatus& status) {
    status.name = setup_.name;
    status.workers = workers_.size();
    status.queue_size = setup_.configs.main()->lane_size;
    status.queue_averages = workers_.queue_averages();
    const std::shared_ptr<const Listening> listening = services_.listeners().state();
    status.socket_errors = listening->errors;
    status.sockets_retried = listening->retries;
    status.answers = answering() != Answering::Nobody;
    status.trouble = answer_watch_.told();
    // Sessions of idle workers are no proof of a database.
    if (!workers_.any_connected() || !cluster_.database_answers()) {
        status.disabled_by.push_back(kOriginDatabase);
    }
}

std::vector<std::string> Frontend::interfaces(bool look_again) {
    if (look_again) {
        services_.listeners().look_again();
        keep_listening();
    }
    std::vector<std::string> names;
    for (const FamilyService* each : services_.served()) {
        for (const ServedInterface& one : each->sockets.served()) {
            names.push_back(one.interface.name);
        }
    }
    return names;
}

std::string Frontend::started_text(std::span<FamilyService* const> services) const {
    std::string sockets;
    std::size_t subnets = 0;
    for (const FamilyService* each : services) {
        sockets += (sockets.empty() ? "" : ", ") + each->sockets.text();
        subnets += each->config.current()->subnets.size();
    }
    return "Leasehold " + setup_.version + " \"" + setup_.name + "\" serves " + sockets + ", " +
           counted(subnets, "subnet") + ", " + text_of(setup_.configs.main()->lease_database);
}

/// A line for each family, as if each had a server of its own.
void Frontend::tell_started(std::string_view id) const {
    for (FamilyService* const& each : services_.served()) {
        log_.info(LogTopic::Server, log_id(each->family, id), started_text({&each, 1}));
    }
}

ExitCode Frontend::run(const Signals& signals) {
    std::vector<ServedFamily> families;
    for (FamilyService* each : services_.served()) families.push_back(context_of(*each));
    // It looks up often enough to need no waking.
    ReconnectSlot slot(cluster_.reconnects(), [] {});
    housekeeping_.emplace(
        ReconnectingStore(open_store(), plan_, "housekeeping", log_, std::move(slot)),
        std::move(families), *lease_counts_, log_);
    workers_.start();
    cluster_.serve_while([this] { return answering(); });
    housekeeping_thread_.emplace([this] {
        housekeeping_->tick(monotonic_now());
        return kHousekeepingTick;
    });
    tell_started("DHCP4_STARTED");
    if (setup_.configs.v6 != nullptr &&
        cluster_.view(Family::V6).current()->identifiers.duids.empty()) {
        log_.error(LogTopic::Server, "LEASEHOLD_NO_SERVER_DUID",
                   "the database has no DUID by which DHCPv6 clients could name this cluster: none "
                   "of them is answered. Run leasehold-admin db-upgrade, or set server-id");
    }
    started_at_ = monotonic_now();
    while (wait_and_read(signals, setup_.manager.told() ? kLookAround : kLeaveLook)) {
    }
    return leave(signals);
}

void Frontend::hand_over(const Signals& signals) {
    const Duration period = milliseconds(setup_.configs.main()->cluster.heartbeat_delay_ms);
    const MonotonicTime deadline = monotonic_now() + std::min(period, kHandOverMax);
    cluster_.say_leaving();
    while (!cluster_.leave_heard() && monotonic_now() < deadline) {
        if (!wait_and_read(signals, kLeaveLook)) return;  // asked a second time
    }
}

ExitCode Frontend::leave(const Signals& signals) {
    log_.info(LogTopic::Server, "DHCP4_SHUTDOWN_REQUEST",
              gave_up_ ? "gives up" : "answering what has been received");
    setup_.manager.tell_stopping();
    const MonotonicTime deadline = monotonic_now() + kLeaveMax;
    hand_over(signals);
    answer_watch_.turned(MonotonicTime::never(), {});  // nothing is read any more, as it should be
    pinger_.stop();
    const bool drained = workers_.stop(kDrainMax);
    // The workers go before the cluster does, which asks them.
    cluster_.serve_while({});
    const bool left = cluster_.end(deadline - monotonic_now());
    const bool swept = housekeeping_thread_->stop(deadline - monotonic_now());
    const bool commanded = control_->end_store(deadline - monotonic_now());
    const bool told = queries_.stop(deadline - monotonic_now());
    observer_.tick(MonotonicTime::never());
    log_.info(LogTopic::Server, "LEASEHOLD_STATISTICS", counters_.text());
    // A command may have asked for any other.
    const auto code =
        gave_up_ ? ExitCode::Failed : static_cast<ExitCode>(control_->stop_asked().value_or(0));
    if (!drained || !left || !swept || !commanded || !told) {
        // A thread waits for a database that does not answer. Nobody was told of what it has not
        // committed (promise P2), so that it may be left behind.
        log_.warn(LogTopic::Server, "DHCP4_SHUTDOWN", "ended while the database did not answer");
        log_.settle();
        _exit(static_cast<int>(code));
    }
    log_.info(LogTopic::Server, "DHCP4_SHUTDOWN", "ended");
    return code;
}

}  // namespace leasehold
