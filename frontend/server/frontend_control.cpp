#include "server/frontend_control.h"

#include <unistd.h>

#include <algorithm>
#include <future>
#include <utility>

#include "base/text.h"
#include "config/document/section.h"
#include "config/objects/merge.h"
#include "config/readers.h"
#include "config/remembered_interfaces.h"
#include "control/configuration/change_review.h"
#include "domain/settings/process_settings.h"
#include "server/file_guard.h"
#include "server/host_facts.h"
#include "server/reload.h"
#include "server/revisions/with_revision.h"
#include "server/runtime/clock.h"
#include "server/runtime/config_file.h"
#include "server/sockets/host_interfaces.h"
#include "server/sockets/socket_address.h"
#include "threads/name_lookup.h"

namespace leasehold {

namespace {

constexpr Duration kClusterWaitMax = seconds(3);

/// Debian lists a host's own name under 127.0.1.1, which no partner can reach.
Result<Ip> own_address_of(const std::string& name) {
    const auto texts = look_up_name(name);
    if (!texts) return fail("the name cannot be resolved (" + texts.error().message + ")");
    Result<Ip> own = fail("the name has no address of this host");
    for (const std::string& text : *texts) {
        const auto address = Ip::from_text(text.substr(0, text.find('%')));
        if (!address || !is_own_address(*address)) continue;
        if (!is_loopback(*address)) return *address;
        if (!own) own = address;
    }
    return own;
}

/// The global counters. It omits those of subnets, which may be many.
std::vector<std::pair<std::string, std::uint64_t>> values_of(const Counters& counters) {
    // Kea has one statistic for all dropped packets. Those left to another server do not count.
    constexpr Counter kDropped[] = {
        Counter::ParseFailed, Counter::AdminFiltered, Counter::RfcViolation,    Counter::NotForUs,
        Counter::Duplicate,   Counter::QueueFull,     Counter::ProcessingFailed};
    std::vector<std::pair<std::string, std::uint64_t>> all;
    for (const Counter counter : counters.listed()) {
        all.emplace_back(name_of(counter), counters.value(counter));
    }
    for (const Family family : counters.families()) {
        std::uint64_t dropped = 0;
        for (const Counter counter : kDropped) {
            dropped += counters.value(counter_of(family, counter));
        }
        all.emplace_back(numbered("pkt", family) + "-receive-drop", dropped);
    }
    return all;
}

}  // namespace

FrontendControl::FrontendControl(ProgramVersion version, ConfigSource source, std::string name,
                                 std::function<Configs()> configs, ClusterService& cluster,
                                 const Counters& counters, const Log& log, LoopActions actions,
                                 const std::function<ControlStores()>& stores,
                                 const SharedValue<LeaseCounts>& counts)
    : version_(std::move(version)),
      source_(std::move(source)),
      configs_(std::move(configs)),
      cluster_(cluster),
      counters_(counters),
      log_(log),
      actions_(std::move(actions)),
      lease_counts_(counts),
      started_(monotonic_now()),
      configured_(started_),
      names_(own_address_of, log),
      stores_(std::move(name), configs_, stores, counts, log),
      server_(std::in_place, static_cast<ControlledFrontend&>(*this), stores_.authenticator(),
              log) {}

Result<std::shared_ptr<ControlServer::Opened>> FrontendControl::open(
    const ProcessSettings& process) {
    return server_->open(names_.resolved(process.control_sockets));
}

Result<Switch> FrontendControl::prepare(const Configs& wanted, const Configs& in_use) {
    // A revision changes no socket, and must not close HTTPS connections.
    if (wanted.process == in_use.process) return Switch{[this] { configured_ = monotonic_now(); }};
    return open(*wanted.process).transform([this](const auto& opened) {
        return Switch{[this, opened] {
            server_->use(opened);
            configured_ = monotonic_now();
        }};
    });
}

bool FrontendControl::service_on(Family family) const {
    const std::lock_guard lock(service_mutex_);
    return service_.on(family, monotonic_now());
}

DisabledBy FrontendControl::disabled_by() const {
    const std::vector<Family> served = configs_().families();
    const std::lock_guard lock(service_mutex_);
    return service_.origins(served, monotonic_now());
}

void FrontendControl::report(FrontendStatus& status) {
    status.disabled_by = disabled_by();
    stores_.authenticator().watch_providers(configs_().process->control_sockets);
    stores_.authenticator().report(status);
    stores_.audit().report(status);
}

bool FrontendControl::end_changes(Duration patience) {
    calls_.end();
    const auto idle = std::make_shared<std::promise<void>>();
    const std::future<void> done = idle->get_future();
    server_->post_change([idle] { idle->set_value(); });
    const auto wait = std::chrono::microseconds(std::max(patience, milliseconds(100)).us);
    return done.wait_for(wait) == std::future_status::ready;
}

void FrontendControl::end_work() {
    calls_.end();
    stores_.join();
}

FrontendStatus FrontendControl::status() const {
    FrontendStatus status;
    const MonotonicTime now = monotonic_now();
    status.pid = getpid();
    status.uptime = now - started_;
    status.disabled_by = disabled_by();
    calls_.call([&] {
        status.since_reload = now - configured_;
        actions_.status(status);
    });
    return status;
}

std::vector<std::pair<std::string, std::uint64_t>> FrontendControl::counters() const {
    auto all = values_of(counters_);
    for (const auto& [where, value] : counters_.by_subnet()) {
        const auto& [subnet_id, counter] = where;
        all.emplace_back(
            "subnet[" + std::to_string(subnet_id) + "]." + std::string(name_of(counter)), value);
    }
    return all;
}

std::vector<std::pair<std::string_view, const Histogram*>> FrontendControl::histograms() const {
    std::vector<std::pair<std::string_view, const Histogram*>> all;
    for (const auto& [counter, histogram] : counters_.histograms()) {
        all.emplace_back(name_of(counter), &histogram);
    }
    return all;
}

void FrontendControl::with_history(const std::function<void(StatisticHistory&)>& use) {
    const auto counted = values_of(counters_);
    const std::lock_guard lock(history_mutex_);
    history_.look(counted, wall_now());
    use(history_);
}

void FrontendControl::open_named_sockets(MonotonicTime now) {
    const std::shared_ptr<const ProcessSettings> process = configs_().process;
    if (!names_.tick(process->control_sockets, now)) return;
    const auto opened = open(*process);
    if (opened) return server_->use(*opened);
    for (const ControlSocketConfig& socket : process->control_sockets) {
        if (!socket.host.empty()) names_.give_up(socket.host, opened.error().message, now);
    }
}

void FrontendControl::tick(MonotonicTime now) {
    open_named_sockets(now);
    stores_.audit().tick();
    if (now < next_sample_) return;
    next_sample_ = now + kSamplePeriod;
    with_history([](StatisticHistory&) {});
}

WallTime FrontendControl::host_time() const { return wall_now(); }

Result<void> FrontendControl::reconfigure(const std::function<Result<void>()>& action) {
    if (configs_().process->config_control) return action();
    Result<void> done = fail("this frontend is leaving");
    calls_.call([&] { done = action(); });
    return done;
}

Result<void> FrontendControl::reload() {
    return reconfigure([this] { return actions_.reload(nullptr); });
}

PreparedReload FrontendControl::prepare_reload() {
    const auto file = std::make_shared<const LoadedConfig>(load(source_));
    return {preview(*file),
            [this, file] { return reconfigure([&] { return actions_.reload(file.get()); }); }};
}

Result<Configs> FrontendControl::preview(const LoadedConfig& file) const {
    const Configs running = configs_();
    if (file.configs.empty()) return fail(join(file.errors, "; ", &ConfigProblem::text));
    if (const auto fixed = needs_restart(running, file.configs); !fixed.empty())
        return fail("only a restart can change " + join(fixed, ", "));
    if (running.merged_from == nullptr) return file.configs;
    return with_revision(without_revision(file.configs, /*file_is_edited=*/false),
                         running.merged_from->state, compiler_for(source_, file.configs))
        .transform([](const LoadedConfig& merged) { return merged.configs; });
}

void FrontendControl::reload_soon() {
    if (reload_is_queued_.exchange(true)) return;
    server_->post_change([this] {
        reload_is_queued_ = false;
        (void)has_memory_for([this] {
            const Configs before = configs_();
            if (!reload()) return;  // it logs its errors
            // A signal cannot carry a confirmation, and the next start would use the file anyway.
            ChangeReview review(*this, /*dry_run=*/false, LeaseProtection::Confirmed);
            review.check_switch(before);
            const std::string text = review.added_to({CommandResult::Done, "", nullptr}).text;
            if (text.empty()) return;
            log_.warn(LogTopic::Server, "LEASEHOLD_CONFIG_TAKES_LEASES", "reloaded. " + text);
        });
    });
}

bool FrontendControl::wait_for_store(std::function<void(StoreAccess&)> job, Duration patience) {
    const auto ended = std::make_shared<std::promise<void>>();
    const std::future<void> done = ended->get_future();
    const bool is_queued = stores_.post([ended, work = std::move(job)](StoreAccess& access) {
        work(access);
        ended->set_value();
    });
    return is_queued && done.wait_for(to_chrono(patience)) == std::future_status::ready;
}

Result<void> FrontendControl::use(ConfigTree tree) {
    if (auto safe = check_files_to_read(tree.root, configs_()); !safe) return safe;
    return reconfigure([&] { return actions_.use(std::move(tree)); });
}

Result<std::string> FrontendControl::check(ConfigTree tree) const {
    const Configs running = configs_();
    return check_files_to_read(tree.root, running).and_then([&] {
        return test_sent_tree(std::move(tree), source_, running);
    });
}

LoadedConfig FrontendControl::compile(ConfigTree tree) const {
    return compiler_for(source_, configs_())(std::move(tree));
}

std::vector<std::string> FrontendControl::own_folders() const {
    std::vector<std::string> folders;
    for (const FileUse kind : {FileUse::Data, FileUse::Log, FileUse::ControlSocket}) {
        folders.push_back(full_name("./", kind, environment));
    }
    return folders;
}

std::string FrontendControl::interfaces_file(Family family) const {
    return remembered_interfaces_file(family, environment);
}

Result<std::string> FrontendControl::read_file(const std::string& path) const {
    return leasehold::read_file(path);
}

Result<void> FrontendControl::may_write_configuration(const std::string& path) const {
    return check_configuration_target(path, configs_(), source_.file);
}

Result<void> FrontendControl::write_file(const std::string& path, const std::string& text) {
    return replace_file(path, text);
}

Result<std::vector<HostInterface>> FrontendControl::interfaces(bool look_again) {
    std::vector<std::string> served;
    calls_.call([&] { served = actions_.interfaces(look_again); });
    auto all = host_interfaces();
    if (!all) return all;
    for (HostInterface& one : *all) one.in_use = std::ranges::count(served, one.name) > 0;
    return all;
}

std::size_t FrontendControl::clear_hook_cache(Family family) {
    std::size_t removed = 0;
    calls_.call([&] { removed = actions_.clear_hook_cache(family); });
    return removed;
}

void FrontendControl::shut_down(int exit_value) {
    calls_.call([&] { stop_ = exit_value; });
}

void FrontendControl::disable_service(Family family, std::uint32_t origin,
                                      std::optional<Duration> period) {
    const std::string how_long =
        period ? "for " + std::to_string(period->us / 1'000'000) + " s" : "until it is enabled";
    log_.warn(LogTopic::Server, "DHCP4_COMMAND_RECEIVED",
              "dhcp-disable: origin " + std::to_string(origin) + numbered(" stops DHCPv", family) +
                  " on this frontend " + how_long + "; others answer its clients");
    const std::lock_guard lock(service_mutex_);
    service_.disable(family, origin, period ? monotonic_now() + *period : MonotonicTime::never());
}

std::vector<ClientTrace> FrontendControl::traces() {
    return cluster_.traces().running(monotonic_now());
}

void FrontendControl::trace(const HostIdentifier& client, std::uint16_t seconds) {
    cluster_.traces().set(client, seconds, wall_now(), monotonic_now());
}

Result<HaAnswer> FrontendControl::order(
    Family family, const std::string& server_name,
    std::function<HaAnswer(Relationship&, MonotonicTime)> what) {
    return cluster_.order(family, server_name, std::move(what));
}

bool FrontendControl::wait_until(Family family,
                                 const std::function<bool(const ClusterStatus&)>& holds) {
    for (const MonotonicTime end = monotonic_now() + kClusterWaitMax; monotonic_now() < end;) {
        const auto status = cluster_.status(family);
        if (!status) return false;
        if (holds(*status)) return true;
        cluster_.wait_for_news();
    }
    return false;
}

void FrontendControl::log_command(const std::string& text) const {
    log_.info(LogTopic::Server, "DHCP4_COMMAND_RECEIVED", text);
}

void FrontendControl::enable_service(Family family, std::uint32_t origin) {
    const std::lock_guard lock(service_mutex_);
    service_.enable(family, origin);
}

}  // namespace leasehold
