#include "server/cluster/cluster_service.h"

#include <algorithm>
#include <iterator>
#include <utility>

#include "base/check.h"
#include "base/text.h"
#include "cluster/member_version.h"
#include "config/objects/tags_in_use.h"
#include "control/caller.h"
#include "control/configuration/config_hash.h"
#include "control/controlled_frontend.h"
#include "control/service/health.h"
#include "dbschema/schema_version.h"
#include "domain/settings/process_settings.h"
#include "server/cluster/registered_members.h"
#include "server/database/clock_watch.h"
#include "server/runtime/clock.h"

namespace leasehold {

namespace {

/// The configuration's key overrides those of the database.
std::vector<Bytes> keys_of(const ClusterConfig& config, const std::vector<Bytes>& found) {
    if (config.key.empty()) return found;
    std::vector<Bytes> keys{config.key};
    if (!config.previous_key.empty()) keys.push_back(config.previous_key);
    return keys;
}

std::vector<Endpoint> seeds_of(const ClusterConfig& config) {
    std::vector<Endpoint> seeds;
    for (const ClusterSeed& seed : config.seeds) seeds.push_back({seed.address, seed.port});
    return seeds;
}

std::optional<MemberRevision> member_revision_of(const Configs& configs) {
    if (configs.merged_from == nullptr) return std::nullopt;
    std::string tags;
    for (const auto& [family, tag] : tags_in_use(configs)) {
        if (!tag.empty()) tags += (family == Family::V4 ? "4" : "6") + tag + ",";
    }
    return MemberRevision{tags.empty() ? 0 : name_hash(tags),
                          configs.merged_from->state->revision.number};
}

/// False after a reload or a restore, which may have left other pools in the database.
bool is_later_revision(const Configs& wanted, const Configs& in_use) {
    return wanted.merged_from != nullptr && in_use.merged_from != nullptr &&
           wanted.process == in_use.process &&
           wanted.merged_from->state->revision.number > in_use.merged_from->state->revision.number;
}

}  // namespace

GossipConfig gossip_config_of(const Configs& configs) {
    const ClusterConfig& cluster = configs.process->cluster;
    GossipConfig gossip;
    gossip.timing.period = milliseconds(cluster.heartbeat_delay_ms);
    gossip.timing.max_response_delay = milliseconds(cluster.max_response_delay_ms);
    gossip.relationships.clear();
    for (const Family family : configs.families()) {
        gossip.relationships[family] = relationships_of(*configs.of(family), cluster);
    }
    gossip.weight = static_cast<std::uint16_t>(cluster.weight);
    gossip.hash = std::stoull(config_hash(configs).substr(0, 16), nullptr, 16);
    gossip.subnets = subnet_keys(configs);
    gossip.tags = tags_in_use(configs);
    gossip.revision = member_revision_of(configs);
    return gossip;
}

std::vector<ConfiguredPool> configured_pools(const Configs& configs) {
    std::vector<ConfiguredPool> all;
    for (const Family family : configs.families()) {
        std::ranges::move(configured_pools(*configs.of(family)), std::back_inserter(all));
    }
    return all;
}

ClusterService::ClusterService(ClusterSetup setup, const Log& log)
    : setup_(std::move(setup)),
      log_(log),
      health_(log),
      addresses_(setup_.name,
                 [this] {
                     if (gossip_) gossip_->wake();
                 }),
      config_(setup_.config) {
    publish_alone(setup_.identifiers);
}

/// Publishes a view without other members, which holds until gossip brings one.
void ClusterService::publish_alone(ServerIdentifiers identifiers) {
    identifiers.duids.insert(identifiers.duids.end(), duids_.begin(), duids_.end());
    const auto alone = std::make_shared<const ClusterView>(ClusterView{std::move(identifiers), {}});
    for (const Family family : {Family::V4, Family::V6}) views_.of(family).publish(alone);
}

Result<std::unique_ptr<ClusterService>> ClusterService::make(ClusterSetup setup, Counters& counters,
                                                             const Log& log) {
    if (setup.name.empty() || setup.name.size() > kMemberNameMax || !is_storable_text(setup.name)) {
        return fail("the name of this frontend, \"" + setup.name + "\", is not 1 to " +
                    std::to_string(kMemberNameMax) +
                    " octets of UTF-8: give it one by --name or LEASEHOLD_NAME");
    }
    std::unique_ptr<ClusterService> made(new ClusterService(std::move(setup), log));
    const auto ready = made->setup_.database.type == DatabaseType::Memory ? made->make_duid()
                                                                          : made->open(counters);
    if (!ready) return std::unexpected(ready.error());
    return made;
}

/// Creates the DUID for a database in memory. It lasts as long as the leases do.
Result<void> ClusterService::make_duid() {
    const auto registry = make_registry(setup_.database);
    if (!registry) return std::unexpected(registry.error());
    auto duids = (*registry)->server_duids();
    if (!duids) return std::unexpected(duids.error());
    duids_ = std::move(*duids);
    publish_alone(setup_.identifiers);
    return {};
}

Result<void> ClusterService::open(Counters& counters) {
    if (!config_.address && !setup_.gossip_address) {
        return fail(
            "every interface to serve is missing or has no address by which to gossip: give it one "
            "(service-sockets-max-retries waits for that), or name one in cluster.address");
    }
    const Endpoint listen{config_.address ? *config_.address : *setup_.gossip_address,
                          config_.port};
    GossipNeighbours neighbours{views_, counters, log_, traces_};
    neighbours.serving = [this] { return serving() == Answering::Everybody; };
    neighbours.serves_partly = [this] { return serving() == Answering::Some; };
    neighbours.has_database = [this] { return registration_->answered_lately(); };
    neighbours.joined = [this] { hurry(); };
    neighbours.other_revision = [this] {
        const std::lock_guard lock(mutex_);
        if (other_revision_) other_revision_();
    };
    neighbours.is_disabled = [this](Family family) {
        const std::lock_guard lock(mutex_);
        return is_disabled_ && is_disabled_(family);
    };
    neighbours.health = &health_;
    neighbours.addresses = &addresses_;
    auto gossip = GossipLoop::open(listen, std::move(neighbours), config_.every_address);
    if (!gossip) return std::unexpected(gossip.error());
    auto registry = make_registry(setup_.database);
    if (!registry) return std::unexpected(registry.error());
    gossip_ = std::move(*gossip);
    registration_.emplace(std::move(*registry), own_row(), ReconnectPlan::of(setup_.database),
                          monotonic_now, log_, ReconnectSlot(reconnects_, [this] {
                              if (thread_) thread_->wake();
                          }));
    registration_->replace_pools(setup_.pools);
    if (config_.replaces_dead) registration_->replace_dead();
    return {};
}

FrontendRow ClusterService::own_row() {
    FrontendRow row;
    row.name = setup_.name;
    row.instance = setup_.random.next();
    row.server_identifiers = setup_.identifiers.ours;
    row.gossip_address = gossip_->endpoint().address;
    row.gossip_port = gossip_->endpoint().port;
    row.version = setup_.version;
    return row;
}

/// Fails if a running frontend has this one's name. A row alone may be left over from a crash.
Result<void> ClusterService::ask_for_name() {
    const auto holder = registration_->holder_of_name();
    if (!holder) return std::unexpected(holder.error());
    return *holder ? ask_holder(**holder) : Result<void>();
}

Result<void> ClusterService::ask_holder(const FrontendRow& other) {
    asked_instance_ = other.instance;
    const auto found = registration_->keys();
    const std::vector<Bytes> keys = keys_of(config_, found.value_or(std::vector<Bytes>{}));
    const Endpoint there{other.gossip_address, other.gossip_port};
    if (keys.empty() || other.gossip_port == 0) return {};
    name_taken_ =
        gossip_->answers(setup_.name, there, keys, registration_->clock().at(monotonic_now()));
    if (!name_taken_) return {};
    return fail("another frontend, at " + there.text() + ", has this one's name \"" + setup_.name +
                "\", at " + gossip_->endpoint().text() +
                ", and lives: give each its own by --name or LEASEHOLD_NAME");
}

Result<void> ClusterService::introduce() {
    if (!registration_) return {};
    if (auto free = ask_for_name(); !free) return free;
    auto news = registration_->beat();
    if (!news) return std::unexpected(news.error());
    // If two start together, both find the name free, but the second sees the first's row.
    if (news->replaced && news->replaced->instance != asked_instance_) {
        if (auto free = ask_holder(*news->replaced); !free) return free;
    }
    if (keys_of(config_, news->keys).empty()) {
        registration_->read_keys_again();
        return fail(news->keys_error);
    }
    introduced_ = std::move(*news);
    // Publish the DUIDs before the first message is answered.
    duids_ = introduced_->identifiers.duids;
    publish_alone(setup_.identifiers);
    return {};
}

void ClusterService::start_with(const Configs& configs) {
    if (!registration_) return;
    setup_.gossip = gossip_config_of(configs);
    registration_->replace_pools(configured_pools(configs));
}

void ClusterService::join() {
    if (!registration_) return;
    check(introduced_.has_value(), "introduced before it joins");
    GossipStart start;
    start.self.name = setup_.name;
    start.self.incarnation = static_cast<std::uint64_t>(introduced_->started_at.us);
    start.version = member_version(setup_.version, kSchemaVersion);
    start.config = setup_.gossip;
    start.clock = introduced_->clock.with_correction(clock_correction_of(setup_.database));
    start.keys = keys_of(config_, introduced_->keys);
    keys_.publish(std::make_shared<const std::vector<Bytes>>(start.keys));
    start.identifiers = introduced_->identifiers;
    start.random = setup_.random.split();
    thread_.emplace(
        "registration", [this] { return keep_registered(); }, [this] { registration_->leave(); });
    const std::vector<Endpoint> seeds = seeds_of(config_);
    start.expects_others = !introduced_->peers.empty() || !seeds.empty();
    gossip_->start(std::move(start));
    gossip_->meet(seeds);
    gossip_->meet(introduced_->peers);
    log_.info(LogTopic::Cluster, "LEASEHOLD_CLUSTER_STARTED",
              "\"" + setup_.name + "\" gossips by " + gossip_->endpoint().text() + "; " +
                  counted(introduced_->peers.size(), "other frontend") + " seen lately, " +
                  counted(seeds.size(), "seed"));
    if (!introduced_->peers.empty() || !seeds.empty()) gossip_->wait_joined(kJoinWait);
}

ClusterService::~ClusterService() {
    // The registration and the gossip call each other, so stop one before destroying the other.
    if (thread_) thread_->join();
    gossip_.reset();
}

void ClusterService::serve_while(std::function<Answering()> answering,
                                 std::function<bool(Family)> is_disabled) {
    const std::lock_guard lock(mutex_);
    answering_ = std::move(answering);
    is_disabled_ = std::move(is_disabled);
}

void ClusterService::on_other_revision(std::function<void()> look) {
    const std::lock_guard lock(mutex_);
    other_revision_ = std::move(look);
}

void ClusterService::set_revisions(std::map<std::string, ServedRevision> revisions) {
    const std::lock_guard lock(mutex_);
    revisions_ = std::move(revisions);
}

Answering ClusterService::serving() const {
    const std::lock_guard lock(mutex_);
    if (!answering_ || !registration_->answered_lately()) return Answering::Nobody;
    return answering_();
}

bool ClusterService::may_have_peers() const {
    const std::lock_guard lock(mutex_);
    if (table_.rows.empty()) return registration_.has_value();
    return std::ranges::any_of(table_.rows, [&](const FrontendRow& row) {
        return row.name != setup_.name && row.state != FrontendState::Left;
    });
}

bool ClusterService::database_answers() const {
    return !registration_ || registration_->answered_lately();
}

void ClusterService::hurry() {
    registration_->hurry();
    if (thread_) thread_->wake();
}

Duration ClusterService::keep_registered() {
    std::optional<std::vector<Ip>> addresses;
    std::optional<std::vector<ConfiguredPool>> pools;
    bool rewrites = false;
    {
        const std::lock_guard lock(mutex_);
        addresses = std::exchange(new_addresses_, std::nullopt);
        pools = std::exchange(new_pools_, std::nullopt);
        rewrites = std::exchange(rewrites_pools_, false);
    }
    if (addresses) registration_->replace_identifiers(std::move(*addresses));
    if (pools) registration_->replace_pools(std::move(*pools), !rewrites);
    const Answering answering = serving();
    const bool misses_clients = answering == Answering::Some || misses_subnets_;
    if (const auto news = registration_->tick(answering != Answering::Nobody, misses_clients)) {
        spread(*news);
    }
    set_database_error(registration_->last_error());
    return registration_->wait();
}

void ClusterService::spread(const ClusterNews& news) {
    ClusterConfig config;
    {
        const std::lock_guard lock(mutex_);
        config = config_;
        table_ = news.table;
        table_read_at_ = news.read_at;
    }
    gossip_->set_clock(news.clock.with_correction(clock_correction_of(setup_.database)));
    gossip_->set_identifiers(news.identifiers);
    const std::vector<Bytes> keys = keys_of(config, news.keys);
    if (!keys.empty() && keys != *keys_.current()) {
        keys_.publish(std::make_shared<const std::vector<Bytes>>(keys));
        gossip_->replace_keys(keys);
    }
    if (keys.empty() && !news.keys_error.empty() && no_keys_.happened(monotonic_now())) {
        log_.warn(LogTopic::Cluster, "LEASEHOLD_CLUSTER_NO_KEY",
                  news.keys_error + "; gossip goes on with the key it has");
    }
    gossip_->meet(seeds_of(config));
    gossip_->meet(news.peers);
}

std::optional<Endpoint> ClusterService::endpoint() const {
    return gossip_ ? std::optional(gossip_->endpoint()) : std::nullopt;
}

void ClusterService::serve_by(ServerIdentifiers identifiers) {
    if (!gossip_) return publish_alone(identifiers);
    gossip_->set_own_identifiers(identifiers);
    {
        const std::lock_guard lock(mutex_);
        new_addresses_ = std::move(identifiers.ours);
    }
    hurry();
}

Result<Switch> ClusterService::prepare(const Configs& wanted, const Configs& in_use) {
    if (!gossip_) return Switch{};
    const bool is_later = is_later_revision(wanted, in_use);
    if (is_later && wanted.written == in_use.written) {
        return Switch{[this, revision = member_revision_of(wanted)] {
            setup_.gossip.revision = revision;
            gossip_->reconfigure(setup_.gossip);
        }};
    }
    return Switch{[this, is_later, config = wanted.process->cluster,
                   gossip = gossip_config_of(wanted), pools = configured_pools(wanted)]() mutable {
        setup_.gossip = std::move(gossip);
        gossip_->reconfigure(setup_.gossip);
        {
            const std::lock_guard lock(mutex_);
            config_ = std::move(config);
            new_pools_ = std::move(pools);
            rewrites_pools_ = rewrites_pools_ || !is_later;
        }
        hurry();
    }};
}

void ClusterService::set_database_error(std::string error) {
    const std::lock_guard lock(mutex_);
    database_error_ = std::move(error);
}

std::string ClusterService::database_error() const {
    const std::lock_guard lock(mutex_);
    return without_likely_secrets(database_error_).get<std::string>();
}

void ClusterService::report(FrontendStatus& status) {
    if (std::string cause = database_error(); !status.has_database && !cause.empty())
        status.troubles.push_back(no_session(std::move(cause)));
    status.impair(TroublePart::Split, health_.split());
    if (registration_ && registration_->is_locked_out()) {
        status.impair(TroublePart::Database,
                      "another session has locked the table frontend, so --health will fail. End "
                      "its transaction");
    }
    if (setup_.gossip.relationships.contains(Family::V6) &&
        view(Family::V6).current()->identifiers.duids.empty()) {
        status.impair(TroublePart::Database,
                      "it answers no DHCPv6 client, because the database has no server DUID");
    }
    const std::lock_guard lock(mutex_);
    if (table_.loses_commits.empty()) return;
    status.impair(TroublePart::Database,
                  "a crash of the database would lose leases, because its server has " +
                      table_.loses_commits + ". leasehold-admin check says what to set");
}

void ClusterService::note(const Unanswered& client) {
    if (gossip_) gossip_->note(client);
}

void ClusterService::note(const RelayedMessage& relayed, MonotonicTime arrived) {
    if (gossip_) gossip_->note(relayed, arrived);
}

namespace {

std::unexpected<Error> alone() {
    return fail(
        "a database in memory makes a cluster of one: there is nobody to share clients with");
}

}  // namespace

Result<ClusterStatus> ClusterService::status(Family family) {
    if (!gossip_) return alone();
    auto status = gossip_->status(family);
    if (!status) {
        const std::string cause = database_error();
        return cause.empty() ? status : fail(status.error().message + ": " + cause);
    }
    health_.add_troubles(*status);
    add_shares(*status, *views_.of(family).current());
    const std::lock_guard lock(mutex_);
    add_registered_members(*status, table_, monotonic_now() - table_read_at_);
    for (MemberStatus& each : status->members) {
        const std::optional<MemberRevision>& told = each.member.report.revision;
        if (!told) continue;
        const auto row = revisions_.find(each.member.name);
        ServedRevision served = row == revisions_.end() ? ServedRevision{} : row->second;
        // Gossip is faster than the table, whose refusal may be out of date.
        if (served.number != told->number) served = {told->number, served.tags};
        each.revision = std::move(served);
    }
    return status;
}

Result<HaAnswer> ClusterService::order(Family family, const std::string& server_name,
                                       std::function<HaAnswer(Relationship&, MonotonicTime)> what) {
    if (!gossip_) return alone();
    return gossip_->order(family, server_name, std::move(what));
}

void ClusterService::say_leaving() {
    if (gossip_) gossip_->leave();
}

bool ClusterService::leave_heard() const { return !gossip_ || gossip_->leave_heard(); }

bool ClusterService::stop(Duration patience) {
    serve_while({});  // the callback uses the workers, which have stopped
    health_.on_newer_epoch({});
    return !thread_ || thread_->stop(patience);
}

}  // namespace leasehold
