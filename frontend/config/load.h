#pragma once
// Reads a configuration: YAML with Kea's keywords, or Kea's JSON as it is (comments, includes).
// Every error at once, each with file, line and path; nothing is guessed. Reads files, keeps
// nothing.

#include <functional>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "config/document/problem.h"
#include "domain/config.h"

namespace leasehold {

struct LoadedConfig {
    /// What Dhcp4 says, and Dhcp6; nullptr: there is none, or errors. Beside each other both have
    /// the same database, cluster, threads and control sockets.
    std::shared_ptr<const Config> config, config6;
    std::vector<ConfigProblem> errors;
    /// Accepted, but worth a line at the start: keywords without effect, old spellings, and what
    /// means something else here than in Kea (memfile: the embedded store).
    std::vector<ConfigProblem> notes;
};

/// Values of the environment that speak: LEASEHOLD_DB_PASSWORD, LEASEHOLD_DB_PASSWORD_FILE,
/// LEASEHOLD_NAME; HOSTNAME where nothing else names the server; KEA_DHCP_DATA_DIR,
/// KEA_LOG_FILE_DIR, KEA_CONTROL_SOCKET_DIR; PWD, the folder that the program was started from.
using Environment = std::function<std::optional<std::string>(const std::string& name)>;

/// What stands under the name of a file.
enum class FileKind : std::uint8_t {
    Missing,
    Sqlite,     ///< or nothing yet: SQLite may have it
    KeaLeases,  ///< the lines of a Kea with a memfile
    Other,
};

/// Whether the path of a log or control socket exists, and whether this user could create it.
struct OutputPlace {
    enum class Kind : std::uint8_t { Missing, File, Socket, Other };
    Kind kind = Kind::Missing;
    bool writable = true;
};

/// What only the host can tell on which the configuration is to serve. Without it nothing is there,
/// and every address is this host's.
struct HostFacts {
    std::function<FileKind(const std::string& path)> kind_of_file = [](const std::string&) {
        return FileKind::Missing;
    };
    /// By two names, through a link for example.
    std::function<bool(const std::string& one, const std::string& other)> is_same_file =
        [](const std::string& one, const std::string& other) { return one == other; };
    std::function<bool(const Ip& address)> has_address = [](const Ip&) { return true; };
    /// Has the frontend of this name, or at this address, been seen in this lease file lately?
    std::function<bool(const std::string& file, const std::string& name, const Ip& address)>
        is_in_file = [](const std::string&, const std::string&, const Ip&) { return false; };
    /// Those of its interfaces, loopback left out.
    std::function<std::vector<Ip>()> own_addresses = [] { return std::vector<Ip>{}; };
    /// Is there a lease in this file of ours?
    std::function<bool(const std::string& file)> has_leases = [](const std::string&) {
        return true;
    };
    std::function<OutputPlace(const std::string& path)> output_place = [](const std::string&) {
        return OutputPlace{};
    };
    /// Does a program accept connections at this unix socket?
    std::function<bool(const std::string& path)> listens_at = [](const std::string&) {
        return false;
    };
    /// May a log or socket be at this path in the start folder? See config/files.cpp.
    std::function<bool(const std::string& path)> allows_in_start_folder = [](const std::string&) {
        return true;
    };
};

/// What becomes of the sections of Kea's other programs, which read one file together.
enum class OtherSections : std::uint8_t {
    Check,            ///< Dhcp4 and Dhcp6 count, and what is not built is an error
    Skip,             ///< as kea-dhcp4: Dhcp4 counts alone, and each other one is a note
    SkipBesideDhcp6,  ///< the same as kea-dhcp6
};

LoadedConfig load_config(const std::string& file, const ReadFile& read_file,
                         const Environment& environment,
                         OtherSections others = OtherSections::Check, const HostFacts& host = {});

/// The same for a text in memory, with `file` as its name in messages.
LoadedConfig parse_config(std::string_view text, const std::string& file, const ReadFile& read_file,
                          const Environment& environment,
                          OtherSections others = OtherSections::Check, const HostFacts& host = {});

}  // namespace leasehold
