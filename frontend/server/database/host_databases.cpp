#include "server/database/host_databases.h"

#include <tuple>
#include <utility>

#include "base/check.h"
#include "dbschema/schema_version.h"
#include "server/runtime/clock.h"
#include "store/hosts/host_statements.h"
#include "store/open/session_factory.h"
#include "store/open/startup_session.h"
#include "store/registry/registry_statements.h"
#include "store/servers/shared_database.h"
#include "store/store_options.h"

namespace leasehold {

HostWatch::HostWatch(std::string name, ReconnectPlan plan, const Log& log,
                     std::function<void()> gave_up)
    : name_(std::move(name)),
      plan_(plan),
      log_(log),
      gave_up_(std::move(gave_up)),
      backoff_(plan.backoff()) {}

std::optional<Error> HostWatch::away(MonotonicTime now) {
    const std::lock_guard lock(mutex_);
    if (!why_) return std::nullopt;
    if (now < next_try_) return why_;
    // This caller retries. The others keep getting the error until it succeeds.
    next_try_ = now + backoff_.next();
    return std::nullopt;
}

void HostWatch::answered() {
    const std::lock_guard lock(mutex_);
    if (!why_) return;
    why_.reset();
    backoff_.reset();
    tries_ = 0;
    log_.info(LogTopic::Database, "DHCP4_DB_RECONNECT_SUCCEEDED", name_ + " answers again");
}

Error HostWatch::failed(const Error& error, MonotonicTime now) {
    const Error named{name_ + ": " + error.message};
    const std::lock_guard lock(mutex_);
    const bool news = !why_;
    why_ = named;
    if (news) {
        next_try_ = now + backoff_.next();
        log_.warn(LogTopic::Database, "DHCP4_DB_RECONNECT_LOST_CONNECTION",
                  named.message + "; clients that are looked for there are not answered");
    } else {
        ++tries_;
        log_.warn(LogTopic::Database, "DHCP4_DB_RECONNECT_ATTEMPT_FAILED",
                  "try " + std::to_string(tries_) + ": " + named.message);
    }
    if (plan_.may_exit && plan_.tries_max && tries_ >= *plan_.tries_max) {
        log_.write(LogTopic::Database, LogSeverity::Fatal, "DHCP4_FATAL_DB_RECONNECT_FAILED",
                   name_ + " is lost, and max-reconnect-tries, " +
                       std::to_string(*plan_.tries_max) + ", are used up: ends");
        gave_up_();
    }
    return named;
}

std::optional<Trouble> HostWatch::trouble(MonotonicTime now) {
    const std::lock_guard lock(mutex_);
    if (!why_ || now - next_try_ > seconds(60)) return std::nullopt;
    return Trouble{TroublePart::HostsDatabase, HealthLevel::Impaired,
                   "clients go unanswered, because it cannot read their reservations",
                   why_->message};
}

void HostWatch::tell_row(const std::string& what, MonotonicTime now) {
    const std::lock_guard lock(mutex_);
    const auto times = rows_.happened(now);
    if (!times) return;
    const std::string more =
        *times > 1 ? " (" + std::to_string(*times) + " times since the last line)" : "";
    log_.warn(LogTopic::Database, "LEASEHOLD_HOSTS_DB_ROW", name_ + ": " + what + more);
}

HostDatabases::HostDatabases(std::vector<Database> databases, Clock clock)
    : databases_(std::move(databases)), clock_(std::move(clock)) {}

Result<std::vector<std::vector<Reservation>>> HostDatabases::look_up(
    Family family, std::span<const HostQuestion> questions) {
    std::vector<std::vector<Reservation>> all(questions.size());
    for (Database& database : databases_) {
        ReconnectingStore* const leases = database.leases;
        if (leases != nullptr && !leases->connected()) return fail(leases->why_none());
        if (auto why = database.watch->away(clock_())) return std::unexpected(std::move(*why));
        auto found = database.store->look_up(family, questions);
        const bool is_away = !found && found.error().kind == Error::Kind::Away;
        if (is_away && leases != nullptr && !leases->check_session()) return found;
        if (!found) return std::unexpected(database.watch->failed(found.error(), clock_()));
        database.watch->answered();
        check(found->size() == all.size(), "look_up answers every question");
        for (std::size_t i = 0; i < all.size(); ++i) {
            for (Reservation& host : (*found)[i]) all[i].push_back(std::move(host));
        }
    }
    return all;
}

DatabaseState look_at_hosts_database(const DatabaseConfig& database, Family family) {
    const auto missing = [&](const std::string& what) -> DatabaseState {
        return {DatabaseState::Kind::Unreachable,
                "hosts database \"" + database.name + "\": " + what};
    };
    const auto session = open_startup_session(database);
    if (!session) return missing(session.error().message);
    const auto wanted = (*session)->run(statements::kSchemaWanted, {});
    if (!wanted && !(*session)->connected()) return missing(wanted.error().message);
    if (!wanted || wanted->rows.empty()) {
        return missing((wanted ? "its schema_version is empty" : wanted.error().message) +
                       "; it must be made by leasehold-admin db-init, and this user must be "
                       "allowed to read reservation and schema_version");
    }
    const auto* oldest = std::get_if<std::int64_t>(&wanted->rows.at(0).at(0));
    if (oldest != nullptr && *oldest > kSchemaVersion) {
        return {DatabaseState::Kind::Unfit,
                "hosts database \"" + database.name + "\": its schema is too new, it wants " +
                    std::to_string(*oldest) + ".0 and this release knows " +
                    std::to_string(kSchemaVersion) + ".0; upgrade this frontend"};
    }
    const std::vector<Argument> nothing = {Argument::list({std::string_view()}),
                                           Argument::list({std::int64_t{0}}),
                                           Argument::list({std::string_view("0.0.0.0")})};
    const bool is_v4 = family == Family::V4;
    const auto rows =
        (*session)->run(is_v4 ? statements::kReservations : statements::kReservations6, nothing);
    if (rows) return {};
    if (!(*session)->connected()) return missing(rows.error().message);
    return missing(rows.error().message + "; a schema before " + (is_v4 ? "5" : "7") +
                   ".0 needs leasehold-admin db-upgrade, and this user the right to read " +
                   (is_v4 ? "reservation" : "reservation_ipv6") + " and schema_version");
}

SessionPurpose purpose_of_lookups(SessionPurpose worker, const DatabaseConfig& hosts,
                                  const DatabaseConfig& leases) {
    const auto retries = [](const DatabaseConfig& database) {
        return std::tuple(database.max_reconnect_tries, database.reconnect_wait_ms,
                          database.on_fail);
    };
    if (retries(hosts) != retries({}) && retries(hosts) != retries(leases)) worker.name += " hosts";
    return worker;
}

HostDatabasesMaker::HostDatabasesMaker(const ProcessSettings& process, HostsConfig current,
                                       const Log& log, const std::function<void()>& gave_up)
    : lease_database_(process.lease_database),
      databases_(process.hosts_databases),
      current_(std::move(current)) {
    for (std::size_t i = 0; i < databases_.size(); ++i) {
        const std::string name =
            "hosts-databases[" + std::to_string(i) + "] (" + databases_[i].name + ")";
        watches_.push_back(
            std::make_shared<HostWatch>(name, ReconnectPlan::of(databases_[i]), log, gave_up));
    }
}

void HostDatabasesMaker::report(std::vector<Trouble>& troubles, MonotonicTime now) const {
    for (const auto& watch : watches_) {
        if (auto trouble = watch->trouble(now)) troubles.push_back(std::move(*trouble));
    }
}

std::unique_ptr<HostStore> HostDatabasesMaker::make(const SessionPurpose& worker,
                                                    ReconnectingStore& leases) const {
    if (databases_.empty()) return nullptr;
    std::vector<HostDatabases::Database> made;
    for (std::size_t i = 0; i < databases_.size(); ++i) {
        const SessionPurpose purpose = purpose_of_lookups(worker, databases_[i], lease_database_);
        auto session = session_for(databases_[i], purpose);
        check(session.has_value(), "hosts-databases are of types that take SQL");
        const TellRow tell = [watch = watches_[i]](const std::string& what) {
            watch->tell_row(what, monotonic_now());
        };
        const bool shares = purpose.name == worker.name &&
                            session_settings(databases_[i]) == session_settings(lease_database_);
        made.push_back({std::make_unique<SqlHostStore>(std::move(*session), current_, tell,
                                                       StoreOptions().deadline),
                        watches_[i], shares ? &leases : nullptr});
    }
    return std::make_unique<HostDatabases>(std::move(made), monotonic_now);
}

}  // namespace leasehold
