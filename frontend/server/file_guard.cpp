#include "server/file_guard.h"

#include <sys/stat.h>

#include <algorithm>
#include <charconv>
#include <filesystem>
#include <fstream>
#include <map>
#include <optional>
#include <set>
#include <vector>

#include "base/text.h"
#include "config/document/tree.h"
#include "config/readers.h"
#include "config/written.h"
#include "control/configuration/named_files.h"
#include "domain/settings/process_settings.h"
#include "server/runtime/config_file.h"
#include "server/startup.h"

namespace leasehold {
namespace {

namespace fs = std::filesystem;

/// SQLite keeps these beside a database, and makes and deletes them at will.
constexpr std::string_view kSqliteEndings[] = {"-wal", "-shm", "-journal"};

enum class Purpose : std::uint8_t { Database, Journal, Log, Socket, Input, Configuration };

struct UsedFile {
    std::string path;
    Purpose purpose = Purpose::Input;
    std::string what;            ///< "a log"
    std::uint32_t versions = 0;  ///< of a log: it is rotated to path.1, path.2 …
};

/// The full name, with the links among its folders resolved.
fs::path entry_of(const fs::path& path) {
    std::error_code problem;
    const fs::path full = fs::absolute(path, problem);
    const fs::path folder = fs::weakly_canonical(full.parent_path(), problem);
    return (problem ? full : folder / full.filename()).lexically_normal();
}

/// Where the name leads, even by a link to a file that is missing.
fs::path target_of(const fs::path& path) {
    constexpr int kLinksMax = 40;  // as in Linux
    fs::path target = entry_of(path);
    for (int links = 0; links < kLinksMax; ++links) {
        std::error_code no_link;
        const fs::path next = fs::read_symlink(target, no_link);
        if (no_link) break;
        target = entry_of(target.parent_path() / next);
    }
    return target;
}

/// The same for all names of a file. Empty for devices and pipes, which many may share.
std::string identity_of(const std::string& path) {
    struct stat found{};
    if (stat(path.c_str(), &found) != 0) return target_of(path).string();
    if (S_ISCHR(found.st_mode) || S_ISFIFO(found.st_mode)) return "";
    return std::to_string(found.st_dev) + ":" + std::to_string(found.st_ino);
}

bool is_plain(const fs::path& path) {
    std::error_code ignored;
    return fs::is_regular_file(path, ignored);
}

/// Splits kea.log.3 into kea.log and 3. Nothing: the name ends in no number.
std::optional<std::pair<std::string, std::uint32_t>> version_of(const std::string& path) {
    const std::size_t dot = path.rfind('.');
    if (dot == std::string::npos) return std::nullopt;
    std::uint32_t number = 0;
    const char* const end = path.data() + path.size();
    const auto [stop, problem] = std::from_chars(path.data() + dot + 1, end, number);
    if (problem != std::errc{} || stop != end || number == 0) return std::nullopt;
    return std::pair(path.substr(0, dot), number);
}

class UsedFiles {
  public:
    const std::vector<UsedFile>& all() const { return all_; }

    void add(UsedFile file) {
        by_identity_.emplace(identity_of(file.path), all_.size());
        if (file.versions > 0) {
            std::uint32_t& versions = rotated_[entry_of(file.path).string()];
            versions = std::max(versions, file.versions);
        }
        all_.push_back(std::move(file));
    }

    /// The use of this file other than `but`; empty: there is none.
    std::string use_of(const std::string& path, Purpose but) const {
        const std::string identity = identity_of(path);
        if (identity.empty()) return "";
        const auto [first, last] = by_identity_.equal_range(identity);
        for (auto one = first; one != last; ++one) {
            if (all_[one->second].purpose != but) return all_[one->second].what;
        }
        return but == Purpose::Log ? "" : rotation_at(path);
    }

    /// Empty: no log is rotated to this name.
    std::string rotation_at(const std::string& path) const {
        for (const fs::path& name : {entry_of(path), target_of(path)}) {
            const auto version = version_of(name.string());
            const auto log = version ? rotated_.find(version->first) : rotated_.end();
            if (log != rotated_.end() && version->second <= log->second) {
                return "where the log " + log->first + " is rotated to";
            }
        }
        return "";
    }

    void add_databases(const Configs& configs) {
        std::vector<DatabaseConfig> databases = configs.process->hosts_databases;
        databases.push_back(configs.process->lease_database);
        if (const auto& control = configs.process->config_control) {
            databases.push_back(control->database);
        }
        for (const DatabaseConfig& database : databases) {
            if (database.type != DatabaseType::Sqlite) continue;
            add({database.name, Purpose::Database, "a database of this frontend"});
            for (const std::string_view ending : kSqliteEndings) {
                add({target_of(database.name).string() + std::string(ending), Purpose::Journal,
                     "a part of the database " + database.name});
            }
        }
    }

    void add_outputs(const Configs& configs) {
        for (const LoggerConfig& logger : configs.process->loggers) {
            for (const LogOutputConfig& to : logger.outputs) {
                if (!to.output.starts_with('/') && !to.output.starts_with("./")) continue;
                add({to.output, Purpose::Log, "a log",
                     to.size_max == 0 ? 0 : std::max(to.versions_max, 1U)});
            }
        }
        for (const ControlSocketConfig& socket : configs.process->control_sockets) {
            if (!socket.path.empty()) add({socket.path, Purpose::Socket, "a control socket"});
        }
    }

    /// Keys, certificates, password files and programs.
    void add_inputs(const Configs& configs) {
        for (const NamedFile& file : named_files(configs.written->root())) {
            const bool is_input =
                file.use == NamedFile::Use::Read || file.use == NamedFile::Use::Program;
            if (!is_input || file.keyword == "directory") continue;
            add({file.path(), Purpose::Input, "a '" + file.keyword + "' of the configuration"});
        }
        for (const std::string& path : configs.written->dns_files()) {
            add({path, Purpose::Input, "the 'config-file' of dhcp-ddns, or a file that it names"});
        }
        if (const auto path = environment("LEASEHOLD_DB_PASSWORD_FILE")) {
            add({*path, Purpose::Input, "the file of LEASEHOLD_DB_PASSWORD_FILE"});
        }
    }

    /// The file as it is now, which the next reload reads.
    void add_configuration(const std::string& file) {
        add({file, Purpose::Configuration, "the configuration file"});
        const ReadFile include = [this](const std::string& path) -> Result<std::string> {
            add({path, Purpose::Input, "a file that the configuration includes"});
            return read_plain(path).value_or("");
        };
        ConfigProblems ignored(file);
        if (const auto text = read_plain(file)) (void)read_source(*text, file, include, ignored);
    }

    /// Opens neither a pipe, which would block, nor a database.
    Result<std::string> read_plain(const std::string& path) const {
        if (!is_plain(path) || is_of_database(path)) return fail("cannot read " + path);
        return read_file(path);
    }

    bool is_of_database(const std::string& path, bool journals_only = false) const {
        const auto [first, last] = by_identity_.equal_range(identity_of(path));
        return std::any_of(first, last, [&](const auto& one) {
            const Purpose purpose = all_[one.second].purpose;
            return purpose == Purpose::Journal || (purpose == Purpose::Database && !journals_only);
        });
    }

  private:
    std::vector<UsedFile> all_;
    std::multimap<std::string, std::size_t> by_identity_;
    std::map<std::string, std::uint32_t> rotated_;  ///< logs, and how many versions each keeps
};

UsedFiles files_of(const Configs& configs, const std::string& config_file) {
    UsedFiles files;
    files.add_databases(configs);
    files.add_outputs(configs);
    files.add_inputs(configs);
    files.add_configuration(config_file);
    return files;
}

Result<void> check_no_double_use(const UsedFiles& files) {
    for (const UsedFile& file : files.all()) {
        // Files that are only read may be the same.
        const std::string other = file.purpose >= Purpose::Input
                                      ? files.rotation_at(file.path)
                                      : files.use_of(file.path, file.purpose);
        if (other.empty()) continue;
        return fail(file.path + " is " + file.what + ", and also " + other +
                    ": give each its own file");
    }
    return {};
}

/// Is the name, or that of a folder that would be made for it, one that SQLite needs for any
/// database, such as another frontend's?
Result<void> check_no_journal(const std::string& path) {
    for (fs::path at = target_of(path); at.has_relative_path(); at = at.parent_path()) {
        const std::string name = at.string();
        for (const std::string_view ending : kSqliteEndings) {
            if (!name.ends_with(ending)) continue;
            const std::string database = name.substr(0, name.size() - ending.size());
            if (!is_plain(database)) continue;
            return fail((name + " may become a part of the database ").append(database));
        }
    }
    return {};
}

/// Missing and empty files pass. A log is text; either its name says what it is, or its first line
/// has an id such as DHCP4_STARTED.
bool may_be_log(const fs::path& path) {
    if (!is_plain(path)) return true;
    std::string start(4096, '\0');
    std::ifstream file(path, std::ios::binary);
    file.read(start.data(), std::ssize(start));
    start.resize(static_cast<std::size_t>(file.gcount()));
    if (start.find('\0') != std::string::npos || start.starts_with("-----BEGIN ")) return false;
    if (start.empty() || target_of(path).filename().string().find(".log") != std::string::npos) {
        return true;
    }
    const std::string line = start.substr(0, start.find('\n'));
    const auto is_of_id = [](char c) { return (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9'); };
    for (std::size_t at = line.find('_', 1); at < line.size(); at = line.find('_', at + 1)) {
        if (is_of_id(line[at - 1]) && is_of_id(line[at + 1])) return true;
    }
    return false;
}

/// The log, and the files that its rotation would rename or replace.
Result<void> check_new_log(const UsedFile& log, const UsedFiles& files) {
    const fs::path entry = entry_of(log.path);
    std::vector<fs::path> written{entry};
    std::error_code problem;
    for (fs::directory_iterator one(entry.parent_path(), problem), end; !problem && one != end;
         one.increment(problem)) {
        const auto version = version_of(one->path().string());
        if (version && version->first == entry.string() && version->second <= log.versions) {
            written.push_back(one->path());
        }
    }
    for (const fs::path& path : written) {
        if (!files.is_of_database(path.string()) && may_be_log(path)) continue;
        return fail("the log " + log.path + " would overwrite " + path.string() +
                    ", which is no log");
    }
    return {};
}

Result<void> check_free(const std::string& path, const UsedFiles& files) {
    if (const std::string use = files.use_of(path, Purpose::Configuration); !use.empty()) {
        return fail(path + " is " + use);
    }
    std::error_code ignored;
    if (fs::exists(fs::symlink_status(path, ignored)) && !is_plain(path)) {
        return fail(path + " is neither a regular file nor a link to one");
    }
    return check_no_journal(path);
}

/// Missing and empty files pass.
Result<void> check_is_configuration(const std::string& path, const UsedFiles& files) {
    if (!is_plain(path)) return {};
    const auto text = files.read_plain(path);
    if (!text) return std::unexpected(text.error());
    if (trimmed(*text).empty()) return {};
    ConfigProblems ignored(path);
    const ReadFile include = [&](const std::string& name) { return files.read_plain(name); };
    const auto source = read_source(*text, path, include, ignored);
    const auto root = source ? read_tree(*source, ignored) : std::nullopt;
    if (root && (root->find("Dhcp4") != nullptr || root->find("Dhcp6") != nullptr)) return {};
    return fail(path + " holds something else than a configuration");
}

}  // namespace

Result<void> check_own_files(const Configs& configs, const std::string& config_file) {
    return check_no_double_use(files_of(configs, config_file));
}

Result<void> check_files_to_read(const ConfigNode& root, const Configs& running) {
    UsedFiles live;
    live.add_databases(running);
    if (live.all().empty()) return {};
    for (const NamedFile& file : named_files(root)) {
        if (file.use == NamedFile::Use::Output || file.use == NamedFile::Use::Kerberos) continue;
        // SQLite itself looks at a database, which is safe for the main file only.
        const bool by_sqlite = file.use == NamedFile::Use::Database;
        if (live.is_of_database(file.path(), by_sqlite) ||
            (by_sqlite && live.is_of_database(full_name(file.name, FileUse::Data, environment),
                                              /*journals_only=*/true))) {
            return fail("'" + file.keyword + "': " + file.path() +
                        " belongs to a database of this frontend: name another file");
        }
    }
    return {};
}

ReadFile reader_for_command(const Configs& running) {
    UsedFiles live;
    live.add_databases(running);
    return [live = std::move(live)](const std::string& path) -> Result<std::string> {
        if (!live.is_of_database(path)) return read_file(path);
        return fail(path + " belongs to a database of this frontend: name another file");
    };
}

Result<void> check_files_to_write(const Configs& wanted, const Configs& running,
                                  const std::string& config_file) {
    if (wanted.empty()) return {};
    UsedFiles files = files_of(wanted, config_file);
    files.add_databases(running);
    files.add_inputs(running);
    if (auto single = check_no_double_use(files); !single) return single;
    UsedFiles before;
    before.add_outputs(running);
    std::set<std::pair<std::string, std::uint32_t>> checked;
    for (const UsedFile& file : before.all()) checked.emplace(file.path, file.versions);
    for (const UsedFile& file : files.all()) {
        const bool is_log = file.purpose == Purpose::Log;
        if (!is_log && file.purpose != Purpose::Socket) continue;
        if (!checked.emplace(file.path, file.versions).second) continue;
        auto free = check_no_journal(file.path);
        if (free && is_log) free = check_new_log(file, files);
        if (!free) return fail(free.error().message + ": name another file");
    }
    return {};
}

Result<void> check_configuration_target(const std::string& path, const Configs& running,
                                        const std::string& config_file) {
    const UsedFiles files = files_of(running, config_file);
    // The own file and its backup are configurations, whatever an editor has left in them.
    const bool is_own = target_of(path) == target_of(config_file);
    std::vector<std::string> replaced{path};
    if (is_plain(path)) replaced.push_back(target_of(path).string() + "~");
    for (const std::string& name : replaced) {
        auto free = check_free(name, files);
        if (free && !is_own) free = check_is_configuration(name, files);
        if (!free) return free;
    }
    return {};
}

}  // namespace leasehold
