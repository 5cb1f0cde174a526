#pragma once
// The smallest frontend that takes commands: a configuration and a lease store of its own, reasons
// not to serve, and a clock that stands until it is moved. Several of them can share a
// configuration database in memory.

#include <functional>
#include <string>
#include <vector>

#include "cluster/relationships.h"
#include "config/load.h"
#include "config/objects/merge.h"
#include "config/written.h"
#include "control/requests/requests.h"
#include "control/service_switch.h"
#include "control/statistics/statistic_history.h"
#include "domain/settings/process_settings.h"
#include "store/memory/memory_lease_store.h"
#include "store/revisions/history.h"
#include "store/revisions/memory_config_store.h"
#include "tests/control/kept_trail.h"
#include "tests/dns/fake_lookup.h"
#include "tests/support/borrowed.h"

namespace leasehold::test {

class SmallFrontend : public ControlledFrontend, public StoreTopic, public RevisionTopic {
  public:
    const ProgramVersion& version() const override { return version_; }
    FrontendStatus status() const override {
        FrontendStatus status;
        status.name = "a";
        status.pid = 1234;
        status.uptime = now - MonotonicTime{};
        status.since_reload = now - reloaded_;
        status.workers = 4;
        status.queue_size = 64;
        status.queue_averages = {1.5, 0.25, 0};
        status.disabled_by = service.origins(configs_.families(), now);
        status.events = events;
        status.socket_errors = socket_errors;
        status.sockets_retried = sockets_retried;
        status.dns = dns_backlogs;
        status.failover = failover;
        return status;
    }
    Configs configs() const override {
        // A test may set `hosts` without naming a hosts database in the file.
        if (hosts.empty() || !configs_.process->hosts_databases.empty()) return configs_;
        return with_each_config(configs_,
                                [](Config& config) { config.asks_hosts_databases = true; });
    }
    std::vector<std::pair<std::string, std::uint64_t>> counters() const override { return counted; }
    std::vector<std::pair<std::string_view, const Histogram*>> histograms() const override {
        return {{"pkt4-ack-sent", &waits}};
    }
    std::shared_ptr<const LeaseCounts> lease_counts() const override {
        return std::make_shared<const LeaseCounts>(database->counts(configs_));
    }
    void with_history(const std::function<void(StatisticHistory&)>& use) override {
        history.look(counters(), host_time());
        use(history);
    }
    WallTime host_time() const override {
        return WallTime{1'767'225'600'000'000} + (now - MonotonicTime{});
    }

    Result<void> reload() override {
        const LoadedConfig loaded = parse(file);
        if (!loaded.errors.empty()) return fail(loaded.errors.front().text());
        return take(loaded);
    }
    PreparedReload prepare_reload() override {
        return {preview(), [this] { return reload(); }};
    }
    Result<Configs> preview() const {
        const LoadedConfig loaded = parse(file);
        if (!loaded.errors.empty()) return fail(loaded.errors.front().text());
        if (!configs_.merged_from) return loaded.configs;
        auto merged = merge(*tree_in(loaded.configs),
                            objects_for(configs_.merged_from->state->objects, tags_));
        if (!merged) return std::unexpected(merged.error());
        const LoadedConfig whole = compile(std::move(*merged));
        if (!whole.errors.empty()) return fail(text_of_merged(whole.errors.front()));
        return whole.configs;
    }
    Result<void> use(ConfigTree tree) override {
        return check(tree).and_then(
            [&](const auto&) { return take(compile_config(std::move(tree), context())); });
    }
    Result<std::string> check(ConfigTree tree) const override {
        const LoadedConfig loaded = compile_config(std::move(tree), context());
        if (!loaded.errors.empty()) {
            return fail(loaded.errors.front().path + ": " + loaded.errors.front().message);
        }
        const Config& config = *loaded.configs.of(loaded.configs.main_family());
        for (const InterfaceChoice& one : config.interfaces.choices) {
            if (one.name == "eth9") return fail("this host has no interface \"eth9\"");
        }
        return only_after;
    }
    RevisionTopic* revisions() override { return configs_.merged_from ? this : nullptr; }
    ConfigStore& store() override { return *config_store_; }
    LoadedConfig compile(ConfigTree tree) const override {
        return compile_config(std::move(tree), context());
    }
    Result<void> follow(std::shared_ptr<const ConfigState> state) override {
        return serve(configs_.merged_from->file, std::move(state));
    }
    std::uint64_t random_number() override { return random_.next(); }
    /// Puts these families under config-control with this tag, whatever the file says. The frontend
    /// reads the database at the next pull().
    void use_config_control(std::shared_ptr<ConfigStore> shared, FamilyTags tags) {
        config_store_ = std::move(shared);
        tags_ = std::move(tags);
        configs_ = with_tags(configs_);
    }
    /// Serves the newest revision.
    Result<void> pull() {
        const auto own = configs_.merged_from ? configs_.merged_from->file : tree_in(configs_);
        return read_state(store(), nullptr).and_then([&](const StatePtr& state) {
            return serve(own, state);
        });
    }
    std::vector<std::string> own_folders() const override { return {"/data/"}; }
    std::string interfaces_file(Family) const override { return "/data/interfaces"; }
    std::string config_file() const override { return "test.conf"; }
    Result<std::string> read_file(const std::string& path) const override {
        if (path == config_file()) return file;
        if (path == interfaces_file(Family::V4)) return remembered_interfaces;
        return fail("no file '" + path + "'");
    }
    Result<void> may_write_configuration(const std::string&) const override { return {}; }
    Result<void> write_file(const std::string& path, const std::string& text) override {
        const bool has_interfaces = path == interfaces_file(Family::V4);
        if (path != config_file() && !has_interfaces)
            return fail("cannot write " + path + ": the disk is full");
        (has_interfaces ? remembered_interfaces : file) = text;
        return {};
    }
    Result<std::vector<HostInterface>> interfaces(bool look_again) override {
        if (look_again) ++interface_scans;
        HostInterface one{"eth0", 2, "02:00:00:00:00:01", 1};
        one.in_use = look_again;
        one.addresses = {*Ip::from_text("192.0.2.1"), *Ip::from_text("2001:db8::1")};
        one.networks = {{one.addresses.front(), 24}};
        return std::vector{one};
    }
    std::size_t clear_hook_cache(Family) override {
        ++hook_caches_cleared;
        return 0;
    }
    void shut_down(int exit_value) override { exit_value_ = exit_value; }
    void disable_service(Family family, std::uint32_t origin,
                         std::optional<Duration> period) override {
        service.disable(family, origin, period ? now + *period : MonotonicTime::never());
    }
    void enable_service(Family family, std::uint32_t origin) override {
        service.enable(family, origin);
    }
    std::vector<ClientTrace> traces() override { return traces_.running(now); }
    void trace(const HostIdentifier& client, std::uint16_t for_seconds) override {
        traces_.set(client, for_seconds, host_time(), now);
    }
    Result<ClusterStatus> cluster_of(Family family) override {
        if (relationships.empty()) return fail("this frontend has not joined its cluster yet");
        ClusterStatus status{"a", {}, {}};
        for (const Member& member : members) status.members.push_back({member, seconds(1)});
        for (const Relationship& each : relationships) {
            auto& list = &each == &relationship_of(family) ? status.relationships
                                                           : status.other_relationships;
            list.push_back(status_of(each, status, unanswered, now));
        }
        return status;
    }
    Result<HaAnswer> order(Family family, const std::string& server_name,
                           std::function<HaAnswer(Relationship&, MonotonicTime)> what) override {
        if (relationships.empty()) return fail("this frontend has not joined its cluster yet");
        const HaRelationship* const one[] = {&relationship_of(family).config()};
        const auto meant = which_is_meant(one, server_name);
        if (!meant) return std::unexpected(meant.error());
        HaAnswer answer = what(relationship_of(family), now);
        look();
        return answer;
    }
    bool wait_until(Family family,
                    const std::function<bool(const ClusterStatus&)>& holds) override {
        return holds(*cluster_of(family));
    }
    bool use_store(std::function<void(StoreAccess&)> job) override {
        const auto run = [this, job](LeaseStore& store) {
            Stores with_leases = stores;
            with_leases.leases = test::borrowed(store);
            StoreAccess given{with_leases, *this};
            job(given);
        };
        if (store_thread) return store_thread(run);
        run(leases);
        return true;
    }
    bool wait_for_store(std::function<void(StoreAccess&)> job, Duration) override {
        if (store_hangs) return false;
        job(access);
        return true;
    }
    std::vector<HostTable*> host_tables() override {
        std::vector<HostTable*> tables;
        for (HostTable& table : hosts) tables.push_back(&table);
        return tables;
    }
    Result<std::string> write_leases(const LeaseFile& wanted) override {
        if (!wanted.is_dry_run) ++lease_files_written;
        return wanted.next_lines().transform(
            [&](const std::string&) { return "/data/" + wanted.name; });
    }
    DnsLookup& dns_lookup() override { return dns_servers; }
    std::vector<SharedLine> own_lines(const LineQuery&) override { return {}; }
    /// Switches DNS updates on until the next reload. Without zones they go to kea-dhcp-ddns.
    void enable_dns(const std::optional<DnsSettings>& zones) {
        configs_ = with_each_config(configs_, [](Config& config) {
            config.dhcp_ddns.enable_updates = true;
            for (Subnet& subnet : config.subnets) subnet.ddns.send_updates = true;
        });
        ProcessSettings process = *configs_.process;
        process.dns = zones;
        configs_.process = std::make_shared<const ProcessSettings>(std::move(process));
    }
    void log_command(const std::string& text) const override { logged.push_back(text); }
    AuditSink& audit() const override { return trail; }
    /// A pair of Kea's, of which this frontend is the primary "a". Each family has its own.
    void join_pair() {
        HaRelationship config;
        config.own_name = "a";
        for (const char* name : {"a", "b"}) {
            HaPeer& peer = config.peers.emplace_back();
            peer.name = name;
            peer.role = config.peers.size() == 1 ? HaRole::Primary : HaRole::Secondary;
            members.push_back({name, {Ip::v4(0xc0000200), 7946}, 1, MemberState::Alive, true});
        }
        for (const Family family : configs_.families()) {
            relationships.emplace_back(config, "a", now, family);
        }
        look();
    }
    Relationship& relationship_of(Family family) {
        return relationships.back().family() == family ? relationships.back()
                                                       : relationships.front();
    }
    /// It is dead, and so many of its clients wait.
    void partner_dies(std::size_t waiting) {
        members[1].state = MemberState::Dead;
        unanswered["b"] = {waiting + 2, waiting, 3 * waiting};
        look();
    }
    /// The partner does as it is told.
    void look() {
        for (int round = 0; round < 2; ++round) {
            for (Relationship& each : relationships) each.look(members, unanswered, true, now);
            members[0].report.parts = members[1].report.parts = {};
            for (const Relationship& each : relationships) {
                MemberPart its = members[0].report.parts.emplace_back(each.part());
                its.name = name_hash("b");
                its.state = std::exchange(its.maintains, 0) == 0 ? HaState::LoadBalancing
                                                                 : HaState::InMaintenance;
                members[1].report.parts.push_back(its);
            }
        }
    }

    /// The remaining pieces of the last answer.
    std::string rest_of_answer() {
        std::string text;
        const auto rest = std::exchange(access.rest, nullptr);
        for (std::string piece; rest && !(piece = rest(stores)).empty();) text += piece;
        return text;
    }

    std::optional<int> exit_value() const { return exit_value_; }

    std::size_t lease_files_written = 0, interface_scans = 0, hook_caches_cleared = 0;
    bool store_hangs = false;  ///< for wait_for_store()
    /// What check() says of a configuration without errors.
    std::string only_after;
    /// If it is not empty, follow() fails with this text.
    std::string cannot_follow;
    /// What stands in its configuration's file.
    std::string file = "Dhcp4: {}\n";
    std::string remembered_interfaces;
    /// Of the host, where the configuration does not name this server.
    std::optional<std::string> host_name;
    MonotonicTime now{};
    std::vector<std::pair<std::string, std::uint64_t>> counted{{"pkt4-received", 7},
                                                               {"pkt4-ack-sent", 3}};
    static constexpr std::uint64_t kBounds[] = {1000, 10'000};
    Histogram waits{kBounds};
    ServiceSwitch service;
    StatisticHistory history;
    std::vector<std::string> socket_errors;
    bool sockets_retried = false;
    EventsStatus events;
    FailoverStatus failover;
    std::vector<Member> members;
    std::vector<Relationship> relationships;
    UnansweredCounts unanswered;
    std::shared_ptr<MemoryDatabase> database =
        std::make_shared<MemoryDatabase>([this] { return DatabaseTime{host_time().us}; });
    StoreAccess access{memory_stores(database, Random(1)), *this};
    Stores& stores = access.stores;
    LeaseStore& leases = access.leases;
    Stores report_tables;  ///< keeps stores.reports alive, if a test sets that
    std::vector<HostTable> hosts;
    FakeLookup dns_servers;
    std::map<Family, DnsBacklog> dns_backlogs;
    /// If set, it receives the jobs for the store, which otherwise run at once.
    std::function<bool(std::function<void(LeaseStore&)>)> store_thread;
    mutable std::vector<std::string> logged;
    mutable KeptTrail trail;

  private:
    static Configs with_each_config(Configs configs, const std::function<void(Config&)>& change) {
        for (auto* config : {&configs.v4, &configs.v6}) {
            if (*config == nullptr) continue;
            Config changed = **config;
            change(changed);
            *config = std::make_shared<const Config>(std::move(changed));
        }
        return configs;
    }
    Configs with_tags(const Configs& configs) const {
        return with_each_config(configs, [&](Config& config) {
            config.follows_database = tags_.contains(config.family);
            if (config.follows_database) config.server_tag = tags_.at(config.family);
        });
    }
    static std::shared_ptr<const ConfigTree> tree_in(const Configs& configs) {
        return std::make_shared<const ConfigTree>(configs.written->tree());
    }
    Result<void> serve(std::shared_ptr<const ConfigTree> own, StatePtr state) {
        if (!cannot_follow.empty()) return fail(cannot_follow);
        auto merged = merge(*own, objects_for(state->objects, tags_));
        if (!merged) return std::unexpected(merged.error());
        const LoadedConfig loaded = compile(std::move(*merged));
        if (!loaded.errors.empty()) return fail(text_of_merged(loaded.errors.front()));
        configs_ = with_tags(loaded.configs);
        configs_.merged_from =
            std::make_shared<const MergedFrom>(MergedFrom{std::move(own), std::move(state)});
        return {};
    }
    Result<void> take(const LoadedConfig& loaded) {
        reloaded_ = now;
        if (configs_.merged_from)
            return serve(tree_in(loaded.configs), configs_.merged_from->state);
        configs_ = loaded.configs;
        return {};
    }
    LoadContext context() const {
        return {.environment = [this](const std::string& name) {
            return name == "HOSTNAME" ? host_name : std::nullopt;
        }};
    }
    LoadedConfig parse(const std::string& text) const {
        return parse_config(text, "test.conf", context());
    }

    ProgramVersion version_{"3.0.0", "Leasehold 0.1.0, schema 1, speaks Kea 3.0.0", "compiled by a",
                            "0.1.0"};
    Configs configs_ = parse(file).configs;
    MonotonicTime reloaded_{};
    ClientTraces traces_;
    std::shared_ptr<ConfigStore> config_store_;
    FamilyTags tags_;
    Random random_{2};
    std::optional<int> exit_value_;
};

}  // namespace leasehold::test

namespace leasehold {

// The request handlers for a request given as text. Like the server, they try without the store
// first.

inline std::optional<HttpAnswer> answer_with(RequestHandler handler, ControlRequest request,
                                             ControlledFrontend& frontend, StoreAccess* access) {
    auto answer = handler(request, frontend, nullptr);
    if (answer || access == nullptr) return answer;
    return handler(request, frontend, access);
}

inline std::optional<HttpAnswer> answer_http(std::string_view text, const Caller& caller,
                                             ControlledFrontend& frontend,
                                             StoreAccess* access = nullptr) {
    return answer_with(answer_http, {caller, std::string(text)}, frontend, access);
}

inline std::optional<std::string> answer_unix(std::string_view text, const Caller& caller,
                                              ControlledFrontend& frontend,
                                              StoreAccess* access = nullptr) {
    auto answer = answer_with(answer_unix, {caller, std::string(text)}, frontend, access);
    if (!answer) return std::nullopt;
    return std::move(answer->body);
}

}  // namespace leasehold
