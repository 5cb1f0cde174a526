#include "server/control/lease_file_writer.h"

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <cerrno>
#include <cstdio>
#include <cstdlib>
#include <filesystem>
#include <system_error>
#include <utility>
#include <vector>

#include "config/readers.h"
#include "domain/settings/process_settings.h"
#include "threads/descriptor.h"

namespace leasehold {
namespace {

/// The file reveals which client has which address, so only the owner and the group may read it.
constexpr mode_t kLeaseFileMode = 0640;
/// Kea's data folder, unless KEA_DHCP_DATA_DIR names another.
constexpr auto kKeasDataFolder = "/var/lib/kea";
/// The suffixes of SQLite's files, and those that would make the next start mistake the database
/// for Kea's lease file.
constexpr const char* kDatabaseEndings[] = {"",   "-journal", "-shm",      "-wal",
                                            ".1", ".2",       ".completed"};

bool is_one_file(const std::filesystem::path& one, const std::filesystem::path& other) {
    std::error_code missing;
    return std::filesystem::equivalent(one, other, missing);
}

Result<std::filesystem::path> lease_file_path(const std::string& name,
                                              const Environment& environment) {
    const std::filesystem::path given(name), last = given.filename();
    if (last.empty() || last == "." || last == ".." || name.find('\0') != name.npos) {
        return fail("'filename' parameter is invalid: expected the name of a file");
    }
    const std::filesystem::path own = full_name(last, FileUse::Data, environment);
    if (!given.has_parent_path() || given.parent_path() == own.parent_path()) return own;
    const bool is_moved = !environment("KEA_DHCP_DATA_DIR").value_or("").empty();
    if (!is_moved && given.parent_path() == kKeasDataFolder) return given;
    return fail("'filename' parameter is invalid: the file must be in " +
                own.parent_path().string() + ", which KEA_DHCP_DATA_DIR can change");
}

/// Whether the path is reserved for an SQLite database, even if it does not exist yet or is a link.
bool belongs_to_database(const std::filesystem::path& path, const ProcessSettings& process) {
    std::vector<DatabaseConfig> databases = process.hosts_databases;
    databases.push_back(process.lease_database);
    if (process.config_control) databases.push_back(process.config_control->database);
    for (const DatabaseConfig& database : databases) {
        if (database.type != DatabaseType::Sqlite) continue;
        // SQLite keeps its other files beside the target of a link.
        std::error_code missing;
        for (const std::string& name :
             {database.name, std::filesystem::canonical(database.name, missing).string()}) {
            for (const char* ending : kDatabaseEndings) {
                const std::filesystem::path its = name + ending;
                const bool same_name = its.filename() == path.filename() &&
                                       is_one_file(its.parent_path(), path.parent_path());
                if (same_name || is_one_file(its, path)) return true;
            }
        }
    }
    return false;
}

/// Returns the mode for the new file, or an error if the existing file must not be replaced.
Result<mode_t> check_old_file(const std::string& path, const LeaseFile& file,
                              const ProcessSettings& process) {
    const std::string remedy = ": choose another 'filename'";
    // Check before opening: closing an SQLite file would release this process's locks on it.
    if (belongs_to_database(path, process)) return fail(path + " belongs to a database" + remedy);
    struct stat old{};
    if (lstat(path.c_str(), &old) != 0) {
        if (errno == ENOENT) return kLeaseFileMode;
        return system_error("cannot write " + path);
    }
    // The first two columns identify the family, and are the same in every version of Kea.
    const std::string start = file.header.substr(0, file.header.find(',', sizeof "address") + 1);
    std::string found(start.size(), ' ');
    if (S_ISREG(old.st_mode)) {
        const Descriptor opened(open(path.c_str(), O_RDONLY | O_NOFOLLOW | O_NONBLOCK | O_CLOEXEC));
        if (opened.number() < 0 || read(opened.number(), found.data(), found.size()) < 0) {
            return system_error("cannot read " + path);
        }
    }
    if (found != start) return fail(path + " exists, and is no lease file of this family" + remedy);
    return old.st_mode & 0777;
}

/// A file that is removed again unless it gets its final name.
class UnfinishedFile {
  public:
    explicit UnfinishedFile(std::string path)
        : path_(std::move(path)),
          name_(path_ + ".XXXXXX"),
          file_(mkostemp(name_.data(), O_CLOEXEC)),
          exists_(file_.number() >= 0) {}
    ~UnfinishedFile() {
        if (exists_) unlink(name_.c_str());
    }

    // When one of these returns false, errno has the reason.
    bool exists() const { return exists_; }
    bool append(std::string_view text) {
        while (!text.empty()) {
            const ssize_t written = write(file_.number(), text.data(), text.size());
            if (written < 0 && errno != EINTR) return false;
            if (written > 0) text.remove_prefix(static_cast<std::size_t>(written));
        }
        return true;
    }
    bool finish(mode_t mode) {
        if (fchmod(file_.number(), mode) != 0 || fsync(file_.number()) != 0) return false;
        if (std::rename(name_.c_str(), path_.c_str()) != 0) return false;
        exists_ = false;
        const std::string folder = std::filesystem::path(path_).parent_path();
        const Descriptor opened(open(folder.c_str(), O_RDONLY | O_DIRECTORY | O_CLOEXEC));
        if (opened.number() >= 0) (void)fsync(opened.number());
        return true;
    }

  private:
    std::string path_, name_;
    Descriptor file_;
    bool exists_;
};

}  // namespace

Result<std::string> replace_lease_file(const LeaseFile& file, const ProcessSettings& process,
                                       const Environment& environment) {
    const auto found = lease_file_path(file.name, environment);
    if (!found) return std::unexpected(found.error());
    const std::string path = *found, what = "cannot write " + path;
    const auto mode = check_old_file(path, file, process);
    if (!mode) return std::unexpected(mode.error());
    if (file.is_dry_run) {
        const std::string folder = std::filesystem::path(path).parent_path();
        if (access(folder.c_str(), W_OK) != 0) return system_error(what);
        return path;
    }
    UnfinishedFile next(path);
    if (!next.exists() || !next.append(file.header + "\n")) return system_error(what);
    for (;;) {
        const auto lines = file.next_lines();
        if (!lines) return std::unexpected(lines.error());
        if (lines->empty()) break;
        if (!next.append(*lines)) return system_error(what);
    }
    if (!next.finish(*mode)) return system_error(what);
    return path;
}

}  // namespace leasehold
