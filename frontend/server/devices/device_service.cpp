#include "server/devices/device_service.h"

#include <algorithm>

#include "base/hash.h"
#include "config/document/section.h"
#include "control/controlled_frontend.h"
#include "domain/settings/process_settings.h"
#include "server/runtime/clock.h"
#include "store/open/host_tables.h"

namespace leasehold {

namespace {

constexpr Duration kFollowPeriod = seconds(2), kServersPeriod = seconds(5),
                   kRoundPause = seconds(10);
/// Without clients or changes, all work waits for a common beat, and rounds are this much rarer.
constexpr Duration kIdlePeriod = milliseconds(6500), kIdleRoundPause = seconds(30);
/// The longest pause, which is short enough to keep the duty.
constexpr Duration kDevicePauseMax = seconds(6);
/// Above this many exchanges a second, the service works for only one part in kRestFactor.
constexpr std::int64_t kBusyRate = 200, kRestFactor = 50;

/// Health shows a task that has failed this often in a row, which takes 10 to 15 s.
constexpr unsigned kListFailuresForTrouble = 3;

Duration rest_after(Duration work) { return {work.us * kRestFactor}; }

/// Frontends that serve different families each need a duty. The instance follows from the name, so
/// that a restarted frontend goes on at once; two indexers at a time would only repeat each other.
DutyClaim device_duty(const std::string& frontend, const Configs& configs) {
    std::string name = "devices";
    for (const Family family : configs.families()) name = numbered(name, family);
    return {name, frontend, hash64(as_bytes(frontend), HashSeed::Name) >> 1U};
}

}  // namespace

DeviceService::DeviceService(const std::string& frontend, Stores stores,
                             std::vector<ServedFamily> served, std::function<Configs()> configs,
                             const Log& log)
    : stores_(std::move(stores)),
      served_(std::move(served)),
      configs_(std::move(configs)),
      log_(log),
      relays_(frontend),
      servers_([this](const OtherServer& server) { return is_own(server); }, log),
      duty_(device_duty(frontend, configs_()), kDutyLength) {}

void DeviceService::report(FrontendStatus& status) {
    if (const auto counts = unexpected_.current()) status.unexpected_servers = *counts;
    status.relay_messages = std::bind_front(&RelayList::totals, &relays_);
    // Without a session nothing is tried, and the part `database` tells why.
    if (!status.has_database) return;
    for (const Task* task : {&listing_, &recording_}) {
        if (const auto error = task->lasting_error.current())
            status.impair(TroublePart::Devices, "it cannot " + task->name, error->message);
    }
}

bool DeviceService::is_own(const OtherServer& server) const {
    const Ip address = Ip::from_bytes(server.identifier).value_or(Ip());
    return std::ranges::any_of(served_, [&](const ServedFamily& family) {
        const auto cluster = family.cluster.current();
        if (server.family == Family::V6)
            return std::ranges::count(cluster->identifiers.duids, server.identifier) > 0;
        return cluster->identifiers.contains(address) || sightings_.has_answered_as(address);
    });
}

void DeviceService::log_error(const std::string& task, const Error& error) {
    if (error.kind == Error::Kind::Barred || monotonic_now() < log_due_[task]) return;
    log_due_[task] = monotonic_now() + seconds(600);
    log_.warn(LogTopic::Database, "LEASEHOLD_DEVICES_NOT_WRITTEN",
              "cannot " + task + ": " + error.message + ". Leases do not depend on that");
}

void DeviceService::note_outcome(Task& task, const Result<void>& done) {
    if (done || done.error().kind == Error::Kind::Barred) {
        task.failures = 0;
        return task.lasting_error.publish(nullptr);
    }
    log_error(task.name, done.error());
    if (++task.failures >= kListFailuresForTrouble)
        task.lasting_error.publish(std::make_shared<const Error>(done.error()));
}

void DeviceService::watch_servers(const Configs& configs) {
    auto counts = servers_.update(*stores_.other_servers, configs, sightings_.take_servers());
    servers_due_ = monotonic_now() + kServersPeriod;
    note_outcome(recording_, counts.transform([](const auto&) {}));
    // No metric is better than a false 0.
    unexpected_.publish(
        counts ? std::make_shared<const OtherServerWatch::Counts>(std::move(*counts)) : nullptr);
}

Duration DeviceService::tick() {
    const MonotonicTime begun = monotonic_now();
    if (begun < due_) return due_ - begun;
    Result<void> done = fail("this frontend has too little memory");
    const bool had_memory = has_memory_for([&] {
        const Configs configs = configs_();
        if (has_news(configs, begun)) active_until_ = begun + kFollowPeriod + kFollowPeriod;
        done = is_idle() && begun < idle_due_ ? Result<void>() : keep_lists(configs);
    });
    if (!had_memory) work_.clear();

    const MonotonicTime now = monotonic_now();
    Duration pause =
        std::ranges::any_of(work_, &FamilyWork::is_in_hurry) ? now - begun : seconds(1);
    if (begun < busy_until_) pause = std::max(pause, rest_after(now - begun));
    note_outcome(listing_, done);
    due_ = now + (done ? std::min(pause, kDevicePauseMax) : kDevicePauseMax);
    return due_ - now;
}

bool DeviceService::is_idle() const { return monotonic_now() >= active_until_; }

bool DeviceService::has_news(const Configs& configs, MonotonicTime now) {
    std::int64_t exchanges = 0;
    if (const Duration passed = now - counted_at_; passed >= milliseconds(250)) {
        counted_at_ = now;
        exchanges = static_cast<std::int64_t>(sightings_.take_exchanges());
        if (exchanges * seconds(1).us / passed.us > kBusyRate) busy_until_ = now + kFollowPeriod;
    }
    for (FamilyWork& work : work_) work.indexer.read_configuration(configs);
    return exchanges > 0 || listing_.failures > 0 || sightings_.has_vendor_classes() ||
           std::ranges::any_of(work_, &FamilyWork::is_in_hurry) ||
           (!work_.empty() && !stores_.is_quiet(now));
}

Result<void> DeviceService::keep_lists(const Configs& configs) {
    idle_due_ = monotonic_now() + kIdlePeriod;
    if (monotonic_now() >= servers_due_) watch_servers(configs);
    if (const auto listed = relays_.write(*stores_.relays, monotonic_now()); !listed)
        log_error("update the list of relays", listed.error());
    if (unwritten_.empty()) unwritten_ = sightings_.take_vendor_classes(kDeviceChangesAtOnce);
    auto done = stores_.devices->add_sightings(unwritten_);
    if (done) unwritten_.clear();
    if (monotonic_now() >= forget_due_) {
        sightings_.forget_vendor_classes();
        forget_due_ = monotonic_now() + seconds(3600);
    }
    if (done) done = keep_duty(configs);
    for (FamilyWork& work : work_) {
        if (done) done = index(work, configs);
    }
    return done;
}

Result<void> DeviceService::keep_duty(const Configs& configs) {
    // Nobody waits for this duty, so it is asked for less often than others.
    if (monotonic_now() < duty_.due() + seconds(1)) return {};
    const auto renewal = duty_.keep(*stores_.duties, monotonic_now());
    if (!renewal) return std::unexpected(renewal.error());
    if (renewal->is_unbroken && !work_.empty()) return {};
    work_.clear();
    host_tables_.clear();
    makers_ = duty_.is_held() ? Makers::installed() : Makers();
    if (!duty_.is_held()) return {};
    host_tables_ = open_host_tables(configs.process->hosts_databases, SessionPurpose::queries());
    for (const Family family : configs.families())
        work_.push_back({family, {family, stores_, makers_}});
    return {};
}

/// A hosts database that is away does not keep new leases from the list.
void DeviceService::read_hosts(FamilyWork& work, const Configs& configs) {
    const MonotonicTime begun = monotonic_now();
    const std::size_t tables =
        configs.of(work.family)->asks_hosts_databases ? host_tables_.size() : 0;
    const auto is_read = work.indexer.read_hosts(std::span(host_tables_).first(tables));
    work.hosts_took = work.hosts_took + (monotonic_now() - begun);
    if (!is_read) log_error("list the reservations of a hosts database", is_read.error());
    if (is_read.value_or(true))
        work.hosts_due =
            begun + std::max(kRoundPause, rest_after(std::exchange(work.hosts_took, {})));
}

Result<void> DeviceService::index(FamilyWork& work, const Configs& configs) {
    DeviceIndexer& indexer = work.indexer;
    const MonotonicTime now = monotonic_now();
    indexer.read_configuration(configs);
    if (now >= work.hosts_due) read_hosts(work, configs);
    const bool walks =
        indexer.is_behind() ||
        now >= work.walk_due + (is_idle() && !indexer.is_in_round() ? kIdleRoundPause : Duration{});
    if (indexer.has_backlog() || (now >= work.follow_due && (walks || !is_idle()))) {
        const auto keeps_up = indexer.follow();
        if (!keeps_up) return std::unexpected(keeps_up.error());
        if (!*keeps_up) busy_until_ = now + kFollowPeriod;
        work.follow_due = now + kFollowPeriod;
    }
    if (!walks) return {};
    const MonotonicTime begun = monotonic_now();
    return indexer.walk().transform([&](bool ends_round) {
        work.walk_due = now + std::max(ends_round ? kRoundPause : kFollowPeriod,
                                       rest_after(monotonic_now() - begun));
    });
}

}  // namespace leasehold
