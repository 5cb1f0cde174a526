#include "server/revisions/revision_service.h"

#include <utility>

#include "domain/settings/process_settings.h"
#include "server/runtime/clock.h"
#include "server/runtime/within_memory.h"
#include "store/revisions/sql_config_store.h"

namespace leasehold {

Result<std::unique_ptr<RevisionService>> RevisionService::make(FollowerSetup setup, Random random,
                                                               ClusterService& cluster,
                                                               const Log& log) {
    const DatabaseConfig database = setup.file.configs.process->config_control.value().database;
    auto own_store = make_config_store(database, SessionPurpose::queries());
    auto command_store = make_config_store(database);
    if (!own_store) return std::unexpected(own_store.error());
    if (!command_store) return std::unexpected(command_store.error());
    return std::unique_ptr<RevisionService>(new RevisionService(
        std::move(setup), std::move(*own_store), std::move(*command_store), random, cluster, log));
}

RevisionService::RevisionService(FollowerSetup setup, std::unique_ptr<ConfigStore> own_store,
                                 std::unique_ptr<ConfigStore> command_store, Random random,
                                 ClusterService& cluster, const Log& log)
    : own_store_(std::move(own_store)),
      command_store_(std::move(command_store)),
      random_(random),
      cluster_(cluster),
      follower_(*own_store_, switching_on_main_loop(std::move(setup)), log) {}

RevisionService::~RevisionService() {
    cluster_.on_other_revision({});
    calls_.end();
}

FollowerSetup RevisionService::switching_on_main_loop(FollowerSetup setup) {
    setup.switch_to = [this](const Configs& wanted) {
        Result<void> done = fail("this frontend is leaving", Error::Kind::Stopping);
        calls_.call([&] { done = switch_to_(wanted); });
        return done;
    };
    return setup;
}

Result<Configs> RevisionService::load_first() {
    const std::lock_guard lock(mutex_);
    return within_memory([&] { return follower_.start(); }).transform([&] {
        publish();
        return follower_.configs();
    });
}

void RevisionService::switch_by(std::function<Result<void>(const Configs&)> switch_to) {
    switch_to_ = std::move(switch_to);
}

void RevisionService::start() {
    thread_.emplace("follower", [this] { return tick(); });
    is_running_ = true;
    cluster_.on_other_revision([this] {
        heard_of_change_ = true;
        thread_->wake();
    });
}

Duration RevisionService::tick() {
    const std::lock_guard lock(mutex_);
    Duration wait = kUsesRead;
    // After a lack of memory the next tick tries again.
    (void)has_memory_for([&] {
        if (heard_of_change_.exchange(false)) follower_.hear_of_change();
        wait = follower_.tick(monotonic_now());
        publish();
    });
    return wait;
}

void RevisionService::publish() {
    snapshot_.publish(std::make_shared<const Snapshot>(
        Snapshot{follower_.served(), follower_.refusals(), follower_.read_error(),
                 follower_.unserved_subnets()}));
    cluster_.set_revisions(follower_.cluster());
}

void RevisionService::report(FrontendStatus& status) {
    const std::shared_ptr<const Snapshot> snapshot = snapshot_.current();
    status.revision = snapshot->served;
    status.revisions_refused = snapshot->refusals;
    status.config_database_error = snapshot->read_error;
    status.impair(TroublePart::Subnets, snapshot->unserved_subnets);
}

bool RevisionService::stop(Duration patience) {
    calls_.end();
    return !thread_ || thread_->stop(patience);
}

Result<void> RevisionService::with_follower(const std::function<Result<void>()>& work) {
    const std::lock_guard lock(mutex_);
    Result<void> done = work();
    publish();
    if (is_running_) thread_->wake();  // to write config_use
    return done;
}

Result<void> RevisionService::replace_file(const Configs& file, bool file_is_edited) {
    return with_follower([&] { return follower_.replace_file(file, file_is_edited); });
}

Result<void> RevisionService::follow(std::shared_ptr<const ConfigState> state) {
    return with_follower([&] { return follower_.follow(state); });
}

}  // namespace leasehold
