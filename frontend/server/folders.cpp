#include "server/folders.h"

#include <fcntl.h>
#include <linux/magic.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/un.h>
#include <sys/vfs.h>
#include <unistd.h>

#include <cerrno>
#include <filesystem>
#include <set>
#include <system_error>

#include "domain/settings/process_settings.h"
#include "threads/descriptor.h"

namespace leasehold {

namespace {

namespace fs = std::filesystem;

constexpr mode_t kFolderMode = 0750;
constexpr auto kLeases = "lease-database";

struct Need {
    std::string file;     ///< the file that needs the folder
    std::string keyword;  ///< the keyword that names the file
    fs::path folder() const { return fs::path(file).parent_path(); }
};

std::vector<Need> log_needs(const std::vector<LoggerConfig>& loggers) {
    std::vector<Need> needs;
    for (const LoggerConfig& logger : loggers) {
        for (const LogOutputConfig& to : logger.outputs) {
            if (to.output.starts_with('/')) needs.push_back({to.output, "loggers"});
        }
    }
    return needs;
}

std::vector<Need> all_needs(const ProcessSettings& process) {
    std::vector<Need> needs = log_needs(process.loggers);
    if (process.lease_database.type == DatabaseType::Sqlite) {
        needs.push_back({process.lease_database.name, kLeases});
    }
    if (process.config_control && process.config_control->database.type == DatabaseType::Sqlite) {
        needs.push_back({process.config_control->database.name, "config-databases"});
    }
    for (const ControlSocketConfig& socket : process.control_sockets) {
        if (socket.type == ControlSocketConfig::Type::Unix) {
            needs.push_back({socket.path, "control-sockets"});
        }
    }
    return needs;
}

/// Builds the error for a folder that cannot be "made" or "written" (`doing`), with a remedy.
std::string refusal(const Need& need, std::string_view doing, int error) {
    const std::string remedy =
        error == EROFS
            ? "give the file's name without a folder. systemd lets a service write to few folders: "
              "to add this one, run systemctl edit leasehold, and write below [Service]: "
              "ReadWritePaths=" +
                  need.folder().string()
            : "make it, writable for the user " + std::to_string(geteuid()) +
                  ", or name a file elsewhere";
    return need.keyword + ": the folder " + need.folder().string() + " of " + need.file +
           " cannot be " + std::string(doing) + " (" + std::generic_category().message(error) +
           "): " + remedy;
}

/// Creates the folder and any missing parents.
Result<void> make(const Need& need) {
    fs::path made;
    for (const fs::path& part : need.folder()) {
        made /= part;
        if (mkdir(made.c_str(), kFolderMode) == 0) continue;
        const int error = errno == EEXIST ? ENOTDIR : errno;
        std::error_code ignored;
        if (!fs::is_directory(made, ignored)) return fail(refusal(need, "made", error));
    }
    return {};
}

Result<void> make_all(const std::vector<Need>& needs) {
    for (const Need& need : needs) {
        if (auto done = make(need); !done) return done;
    }
    return {};
}

/// Whether the folder is on procfs or sysfs, where no folder can be created.
bool takes_no_folder(const fs::path& folder) {
    struct statfs found{};
    if (statfs(folder.c_str(), &found) != 0) return false;
    return found.f_type == PROC_SUPER_MAGIC || found.f_type == SYSFS_MAGIC;
}

/// The folder itself if it exists, else the innermost one around it that does.
fs::path nearest_existing(fs::path folder) {
    std::error_code ignored;
    while (!folder.empty() && !fs::exists(folder, ignored) && folder != folder.root_path()) {
        folder = folder.parent_path();
    }
    return folder;
}

bool is_permitted(const fs::path& path, int mode) {
    return faccessat(AT_FDCWD, path.c_str(), mode, AT_EACCESS) == 0;
}

}  // namespace

Result<void> make_log_folders(const ProcessSettings& process) {
    return make_all(log_needs(process.loggers));
}

Result<void> make_folders(const ProcessSettings& process) {
    const std::vector<Need> needs = all_needs(process);
    if (auto done = make_all(needs); !done) return done;
    for (const Need& need : needs) {
        std::error_code ignored;
        // SQLite creates further files in the folder, even if the database exists.
        if (need.keyword != kLeases && fs::exists(need.file, ignored)) continue;
        const fs::path folder = need.folder();
        if (is_permitted(folder, W_OK | X_OK)) continue;
        return fail(refusal(need, "written", errno));
    }
    return {};
}

std::vector<std::string> impossible_folders(const ProcessSettings& process) {
    std::vector<std::string> impossible;
    for (const Need& need : all_needs(process)) {
        const fs::path there = nearest_existing(need.folder());
        std::error_code ignored;
        const bool missing = there != need.folder();
        if (fs::exists(there, ignored) && !fs::is_directory(there, ignored)) {
            impossible.push_back(refusal(need, "made", ENOTDIR));
        } else if (missing && takes_no_folder(there)) {
            impossible.push_back(refusal(need, "made", ENOENT));
        }
    }
    return impossible;
}

OutputPlace output_place_at(const std::string& path) {
    using Kind = OutputPlace::Kind;
    std::error_code ignored;
    const fs::file_status status = fs::status(path, ignored);
    if (fs::is_directory(status)) return {Kind::Other, false};
    if (fs::exists(status) && !fs::is_socket(status)) return {Kind::File, is_permitted(path, W_OK)};
    // A socket is made anew at each start, so its folder decides.
    const fs::path folder = nearest_existing(fs::path(path).parent_path());
    return {fs::is_socket(status) ? Kind::Socket : Kind::Missing,
            fs::is_directory(folder, ignored) && is_permitted(folder, W_OK | X_OK) &&
                !takes_no_folder(folder)};
}

bool is_listened_at(const std::string& path) {
    sockaddr_un address{};
    address.sun_family = AF_UNIX;
    path.copy(address.sun_path, sizeof address.sun_path - 1);
    const Descriptor probe(::socket(AF_UNIX, SOCK_STREAM | SOCK_NONBLOCK | SOCK_CLOEXEC, 0));
    const auto* target = reinterpret_cast<const sockaddr*>(&address);
    // EAGAIN: its backlog is full.
    return connect(probe.number(), target, sizeof address) == 0 || errno == EAGAIN;
}

HostFacts facts_for_command(HostFacts host, const Configs& running) {
    std::set<std::string> in_use;
    for (const Need& need : all_needs(*running.process)) {
        if (need.keyword != kLeases) in_use.insert(need.file);
    }
    for (const Need& need : log_needs(running.process->unused_loggers)) in_use.insert(need.file);
    host.allows_in_start_folder = [in_use](const std::string& path) {
        return in_use.contains(path);
    };
    return host;
}

}  // namespace leasehold
