#include "store/servers/shared_database.h"

#include <filesystem>
#include <fstream>
#include <optional>
#include <tuple>

#include "config/document/secret_text.h"

namespace leasehold {
namespace {

constexpr std::size_t kPasswordFileMax = 65536;

/// nullopt if there is no such file any more. A pipe could block, and was emptied at the start.
std::optional<std::string> password_in(const std::string& path) {
    std::error_code missing;
    if (path.empty() || !std::filesystem::is_regular_file(path, missing)) return std::nullopt;
    const auto secret = read_secret(path, [](const std::string& name) -> Result<std::string> {
        std::ifstream file(name, std::ios::binary);
        if (!file) return fail("cannot read " + name);
        std::string text(kPasswordFileMax, '\0');
        file.read(text.data(), std::ssize(text));
        text.resize(static_cast<std::size_t>(file.gcount()));
        return text;
    });
    return secret ? std::optional(secret->text) : std::nullopt;
}

std::shared_ptr<SharedDatabase> look_up_shared(const DatabaseConfig& database, bool shares,
                                               const std::string& frontend = "") {
    using Key = std::tuple<DatabaseType, std::string, std::string, std::uint16_t>;
    static std::mutex mutex;
    static std::map<Key, std::weak_ptr<SharedDatabase>> all;
    const Key key{database.type, database.name, database.host, database.port};
    const std::lock_guard lock(mutex);
    if (const auto found = all.find(key); found != all.end()) {
        if (auto shared = found->second.lock()) return shared;
    }
    auto made = std::make_shared<SharedDatabase>(frontend);
    if (shares) all[key] = made;
    return made;
}

}  // namespace

SharedDatabase::Login& SharedDatabase::login_of(const DatabaseConfig& database) {
    const Login first{database.password, database.password, database.password_file};
    return logins_.try_emplace(database.user, first).first->second;
}

std::vector<std::string> SharedDatabase::passwords(const DatabaseConfig& database) {
    std::unique_lock lock(mutex_);
    const Login login = login_of(database);
    lock.unlock();
    std::vector<std::string> all = {login.working};
    const std::string newest = password_in(login.file).value_or(login.configured);
    if (newest != login.working) all.push_back(newest);
    return all;
}

void SharedDatabase::note_login(const DatabaseConfig& database, const std::string& password) {
    const std::lock_guard lock(mutex_);
    login_of(database).working = password;
}

void SharedDatabase::configure(const DatabaseConfig& database) {
    const std::lock_guard lock(mutex_);
    Login& login = login_of(database);
    login.configured = database.password;
    login.file = database.password_file;
}

DatabaseConfig SharedDatabase::named(DatabaseConfig database, std::string_view purpose) const {
    // PostgreSQL keeps 63 bytes, so the frontend's name comes last.
    if (!frontend_.empty())
        database.session_name.append(" ").append(purpose).append(" of ") += frontend_;
    return database;
}

SessionHandle SharedDatabase::share(const DatabaseConfig& named, SessionHandle unused) {
    if (frontend_.empty()) return unused;
    const DatabaseConfig wanted = session_settings(named);
    const std::lock_guard lock(mutex_);
    std::erase_if(sessions_, [](const auto& entry) { return entry.second.expired(); });
    for (const auto& [settings, session] : sessions_) {
        if (auto used = settings == wanted ? session.lock() : nullptr) return used;
    }
    sessions_.emplace_back(wanted, unused);
    return unused;
}

DatabaseConfig session_settings(DatabaseConfig database) {
    database.password = database.password_file = "";
    database.max_reconnect_tries = database.reconnect_wait_ms = std::nullopt;
    database.retry_on_startup.reset();
    database.on_fail.reset();
    return database;
}

std::shared_ptr<SharedDatabase> share_database(const DatabaseConfig& database,
                                               const std::string& frontend) {
    return look_up_shared(database, /*shares=*/true, frontend);
}

std::shared_ptr<SharedDatabase> find_shared_database(const DatabaseConfig& database) {
    return look_up_shared(database, /*shares=*/false);
}

}  // namespace leasehold
