#pragma once
// The state that all sessions of a frontend with one database share: the server that they use, the
// passwords to try, and the sessions themselves. Thread-safe.

#include <map>
#include <memory>
#include <mutex>
#include <string>
#include <vector>

#include "domain/settings/database_settings.h"
#include "store/repair/server_choice.h"
#include "store/sql/database.h"

namespace leasehold {

class SteadyTime;

class SharedDatabase {
  public:
    explicit SharedDatabase(std::string frontend) : frontend_(std::move(frontend)) {}

    ServerChoice& choice() { return choice_; }
    /// nullptr: the sessions take the database's clock as it is.
    const std::shared_ptr<SteadyTime>& time() const { return time_; }
    /// Only before the first session is made.
    void set_time(std::shared_ptr<SteadyTime> time) { time_ = std::move(time); }

    /// The passwords to try for this user, in order: the one that worked last, and then the one
    /// that is in password-file now, or else configured. So either side may get a new password
    /// first.
    std::vector<std::string> passwords(const DatabaseConfig& database);
    void note_login(const DatabaseConfig& database, const std::string& password);
    /// After a reload: takes the password and its file from `database`.
    void configure(const DatabaseConfig& database);

    /// The settings with a session_name such as "leasehold worker 1 of east".
    DatabaseConfig named(DatabaseConfig database, std::string_view purpose) const;
    /// Returns the session with these settings that is in use, or else `unused`.
    SessionHandle share(const DatabaseConfig& named, SessionHandle unused);

  private:
    struct Login {
        std::string working, configured, file;
    };
    Login& login_of(const DatabaseConfig& database);

    const std::string frontend_;
    ServerChoice choice_;
    std::shared_ptr<SteadyTime> time_;
    std::mutex mutex_;
    std::map<std::string, Login> logins_;  ///< by user
    std::vector<std::pair<DatabaseConfig, std::weak_ptr<SharedSession>>> sessions_;
};

/// Clears the settings in which the users of one session may differ.
DatabaseConfig session_settings(DatabaseConfig database);

/// While the result lives, all sessions of this process with the same type, name, host and port
/// share it, whichever component makes them.
std::shared_ptr<SharedDatabase> share_database(const DatabaseConfig& database,
                                               const std::string& frontend = "");
/// The object that share_database() has made, or else a new one for the caller alone.
std::shared_ptr<SharedDatabase> find_shared_database(const DatabaseConfig& database);

}  // namespace leasehold
