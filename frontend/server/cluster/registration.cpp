#include "server/cluster/registration.h"

#include <algorithm>
#include <utility>

#include "dbschema/schema_version.h"

namespace leasehold {

namespace {

/// The interval for rereading the keys. After that long, every frontend has a new key.
constexpr Duration kKeysRead = seconds(30);
/// A frontend whose last heartbeat is older than this is not sent a Join.
constexpr Duration kPeerSeen = seconds(60);
/// The database counts as unavailable after this long without an answer.
constexpr Duration kAnswerWait = seconds(7);

std::string place_of(const FrontendRow& row) {
    return Endpoint{row.gossip_address, row.gossip_port}.text();
}

}  // namespace

Registration::Registration(std::unique_ptr<FrontendRegistry> registry, FrontendRow own,
                           ReconnectPlan plan, std::function<MonotonicTime()> now, const Log& log,
                           ReconnectSlot slot)
    : registry_(std::move(registry)),
      own_(std::move(own)),
      plan_(plan),
      now_(std::move(now)),
      log_(log),
      slot_(std::move(slot)),
      backoff_(plan.backoff()) {}

Result<std::optional<FrontendRow>> Registration::holder_of_name() {
    const MonotonicTime asked = now_();
    const auto table = registry_->read();
    if (!table) return std::unexpected(table.error());
    clock_.learn(table->now, asked, now_());
    for (const FrontendRow& row : table->rows) {
        if (row.name != own_.name) continue;
        if (row.instance != own_.instance) replaces_dead_ = false;
        if (is_held(row, table->now)) return row;
    }
    return std::nullopt;
}

bool Registration::is_held(const FrontendRow& row, DatabaseTime database_time) const {
    const bool elsewhere =
        row.gossip_address != own_.gossip_address || row.gossip_port != own_.gossip_port;
    return elsewhere && row.instance != own_.instance && row.state != FrontendState::Left &&
           database_time - row.seen_at < kPeerSeen;
}

Result<ClusterNews> Registration::beat() {
    const MonotonicTime asked = now_();
    const auto table = registry_->beat(own_);
    if (!table) return std::unexpected(table.error());
    if (table->schema_wanted > kSchemaVersion) {
        return std::unexpected(tell_outdated(table->schema_wanted));
    }
    const MonotonicTime answered = now_();
    ClusterNews news;
    if (keys_due_ <= answered || duids_.empty()) read_duids();
    if (keys_due_ <= answered) read_keys(news);
    clock_.learn(table->now, asked, answered);
    news.clock = clock_;
    news.table = *table;
    news.read_at = answered;
    for (const FrontendRow& row : table->rows) {
        if (row.name == own_.name) {
            news.started_at = row.started_at;
        } else if (row.state != FrontendState::Left && table->now - row.seen_at < kPeerSeen) {
            news.peers.push_back({row.gossip_address, row.gossip_port});
        }
    }
    news.identifiers = remember(*table);
    // The row was recreated, so the stored pools are missing or belong to another instance.
    if (beaten_ && news.started_at != started_at_) {
        pools_due_ = !pools_.empty();
        stored_pools_.reset();
    }
    // A failover can bring back the row of a process that ended before this one started.
    if (table->replaced && beaten_ && table->replaced->seen_at >= started_at_) {
        tell_conflict(*table->replaced);
    }
    started_at_ = news.started_at;
    if (table->replaced && !beaten_ && is_held(*table->replaced, table->now)) {
        news.replaced = table->replaced;
    }
    tell_settings(table->loses_commits);
    if (table->standbys) tell_standbys(*table->standbys);
    beaten_ = true;
    beat_due_ = now_() + kBeat;
    answered_at_us_ = answered.us;
    is_locked_out_ = false;
    return news;
}

/// Reads the gossip keys. A failure does not fail the heartbeat, because leases need no key, and
/// running gossip keeps the one it has.
void Registration::read_keys(ClusterNews& news) {
    auto keys = registry_->gossip_keys();
    if (keys) {
        news.keys = std::move(*keys);
    } else {
        news.keys_error = keys.error().message;
    }
    keys_due_ = now_() + kKeysRead;
}

/// Reads the server DUIDs, and keeps the old ones on an error. DHCPv4 does not need them.
void Registration::read_duids() {
    auto duids = registry_->server_duids();
    if (duids) duids_ = std::move(*duids);
    const std::string error = duids ? "" : duids.error().message;
    if (std::exchange(duids_error_, error) == error || duids) return;
    log_.warn(LogTopic::Cluster, "LEASEHOLD_NO_SERVER_DUID",
              error + "; DHCPv6 goes on with those that were read before");
}

/// Returns all server identifiers seen within kFrontendRowKept. They are cached, because a frontend
/// that restarts at another address overwrites its row.
ServerIdentifiers Registration::remember(const Registered& table) {
    for (const FrontendRow& row : table.rows) {
        for (const Ip& identifier : row.server_identifiers) {
            DatabaseTime& seen = identifiers_[identifier];
            seen = std::max(seen, row.seen_at);
        }
    }
    for (const Ip& identifier : own_.server_identifiers) identifiers_[identifier] = table.now;
    std::erase_if(identifiers_,
                  [&](const auto& entry) { return table.now - entry.second > kFrontendRowKept; });
    ServerIdentifiers all;
    for (const auto& [identifier, seen] : identifiers_) all.ours.push_back(identifier);
    all.duids = duids_;
    return all;
}

std::optional<ClusterNews> Registration::tick(bool serving, bool misses_clients) {
    FrontendState state = misses_clients ? FrontendState::ServingPartly : FrontendState::Serving;
    if (!serving) state = FrontendState::NotServing;
    // While the database is failing, a change of state does not cause an early retry.
    const bool hurried = hurried_.exchange(false) || (state != own_.state && last_error_.empty());
    const bool called = slot_.take_call();
    if (!hurried && !called && now_() < beat_due_) return std::nullopt;
    own_.state = state;
    auto news = beat();
    if (!news) {
        failed(news.error());
        return std::nullopt;
    }
    if (!std::exchange(last_error_, {}).empty()) {
        log_.info(LogTopic::Database, "LEASEHOLD_REGISTRATION_RESUMED",
                  "the frontend table is kept up again");
        slot_.found(Proof::Writes);
    }
    backoff_.reset();
    if (pools_due_) write_pools();
    if (replaces_dead_) dismiss_predecessor(news->table);
    return std::move(*news);
}

void Registration::dismiss_predecessor(const Registered& table) {
    // A running frontend writes its row three times as often.
    constexpr Duration kSilenceMin = seconds(10);
    replaces_dead_ = false;
    std::vector<FrontendRow> rows = table.rows;
    std::ranges::sort(rows, std::greater(), &FrontendRow::seen_at);
    for (const FrontendRow& row : rows) {
        if (row.state == FrontendState::Left || row.seen_at >= started_at_) continue;
        const auto dismissed =
            table.now - row.seen_at < kSilenceMin ? Result<bool>(false) : registry_->leave(row);
        // If another new frontend has come first, the next heartbeat shows who is left.
        replaces_dead_ = !dismissed.value_or(false);
        if (replaces_dead_) return;
        return log_.info(LogTopic::Cluster, "LEASEHOLD_CLUSTER_REPLACED",
                         "this frontend replaces \"" + row.name + "\", which had crashed");
    }
}

void Registration::write_pools() {
    const auto written = stored_pools_ ? registry_->reconfigure(own_, *stored_pools_, pools_)
                                       : registry_->configure(own_, pools_);
    stored_pools_.reset();  // a failure may have changed some rows
    pools_due_ = !written;
    const std::string error = written ? "" : written.error().message;
    if (std::exchange(pools_error_, error) == error || written) return;
    log_.warn(LogTopic::Database, "LEASEHOLD_POOLS_NOT_WRITTEN",
              error +
                  "; reports count against the pools that the database has, and these are "
                  "written with a later beat");
}

void Registration::failed(const Error& error) {
    is_locked_out_ = registry_->met_lock();
    if (is_locked_out_) {
        answered_at_us_ = now_().us;
        beat_due_ = now_() + seconds(1);
    } else {
        answered_at_us_ = 0;
        beat_due_ = plan_.next_try(slot_, now_(), backoff_.next());
    }
    if (std::exchange(last_error_, error.message) == error.message) return;
    log_.warn(LogTopic::Database, "LEASEHOLD_REGISTRATION_FAILED",
              error.message +
                  "; what is known of the cluster stays as it is, and the table is "
                  "tried again");
}

Error Registration::tell_outdated(int schema_wanted) {
    const std::string what = "the database's schema is too new: this release knows " +
                             std::to_string(kSchemaVersion) + ".0, and frontends must know " +
                             std::to_string(schema_wanted) + ".0; upgrade this frontend";
    if (!outdated_.exchange(true)) {
        log_.write(LogTopic::Database, LogSeverity::Fatal, "LEASEHOLD_SCHEMA_TOO_NEW", what);
    }
    return {what};
}

void Registration::tell_conflict(const FrontendRow& other) {
    if (!conflicts_.happened(now_())) return;
    log_.error(LogTopic::Cluster, "LEASEHOLD_CLUSTER_NAME_CONFLICT",
               "another frontend, at " + place_of(other) + ", registers under this one's name \"" +
                   own_.name + "\", at " + place_of(own_) +
                   ": give each its own by --name or LEASEHOLD_NAME");
}

/// Logs changes of the database's durability settings. Promise P2 depends on them, and they can
/// change while the server runs.
void Registration::tell_settings(const std::string& lose_commits) {
    if (std::exchange(settings_, lose_commits) == lose_commits) return;
    if (lose_commits.empty()) {
        log_.info(LogTopic::Database, "LEASEHOLD_DB_DURABLE",
                  "the database's server keeps every lease through a crash again");
        return;
    }
    log_.warn(LogTopic::Database, "LEASEHOLD_DB_NOT_DURABLE",
              "the database's server has " + lose_commits +
                  ": if it crashes, leases that clients have may be lost, and their addresses "
                  "given to others; leasehold-admin check says what to set");
}

/// Logs changes of the standbys, which come and go. Promise P3 needs a synchronous one.
void Registration::tell_standbys(const Standbys& standbys) {
    const std::string& why = standbys.why_asynchronous;
    if (std::exchange(asynchronous_, why) == why || standbys.count == 0) return;
    const std::string found = "the database has " + describe_standbys(standbys);
    if (why.empty())
        return log_.info(LogTopic::Database, "LEASEHOLD_DB_STANDBY_SYNCHRONOUS", found);
    log_.warn(LogTopic::Database, "LEASEHOLD_DB_STANDBY_ASYNCHRONOUS",
              found +
                  ": a failover loses the last commits, and only frontends that survive it can "
                  "restore their leases; make a standby synchronous (docs/operate/database.md, "
                  "Failover)");
}

Duration Registration::wait() const {
    return std::clamp(beat_due_ - now_(), milliseconds(1), kServingLook);
}

void Registration::replace_identifiers(std::vector<Ip> identifiers) {
    own_.server_identifiers = std::move(identifiers);
    read_keys_again();
    hurry();
}

void Registration::replace_pools(std::vector<ConfiguredPool> pools, bool by_difference) {
    if (!by_difference) {
        stored_pools_.reset();
    } else if (!pools_due_) {
        stored_pools_ = std::move(pools_);
    }
    pools_ = std::move(pools);
    pools_due_ = true;
    hurry();
}

void Registration::leave() {
    own_.state = FrontendState::Left;
    if (const auto left = registry_->leave(own_); !left) {
        log_.warn(LogTopic::Database, "LEASEHOLD_REGISTRATION_FAILED",
                  "could not mark this frontend's row as left: " + left.error().message);
    }
}

bool Registration::answered_lately() const {
    const std::int64_t answered = answered_at_us_;
    return answered != 0 && now_() - MonotonicTime{answered} < kAnswerWait;
}

}  // namespace leasehold
