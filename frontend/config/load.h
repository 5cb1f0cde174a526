#pragma once
// Loads a configuration: YAML with Kea's keywords, Kea's JSON with its comments and includes, or a
// tree that a command has edited. Reports all errors at once, each with its file, line and path.
// Keeps no state, so any thread may call it.

#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "base/ip.h"
#include "config/document/problem.h"
#include "domain/configs.h"

namespace leasehold {

struct ConfigTree;

struct LoadedConfig {
    Configs configs;  ///< empty if there are errors
    std::vector<ConfigProblem> errors = {};
    /// Settings that were accepted but deserve a line in the log: keywords without effect, old
    /// spellings, and words that mean something else than in Kea, such as memfile.
    std::vector<ConfigProblem> notes = {};
};

/// Looks up an environment variable. The loader reads LEASEHOLD_DB_PASSWORD,
/// LEASEHOLD_DB_PASSWORD_FILE, LEASEHOLD_NAME, HOSTNAME, KEA_DHCP_DATA_DIR, KEA_LOG_FILE_DIR,
/// KEA_CONTROL_SOCKET_DIR, and PWD for the folder that the program was started in.
using Environment = std::function<std::optional<std::string>(const std::string& name)>;

/// The content of a file that is meant to hold leases.
enum class FileKind : std::uint8_t {
    Missing,
    Sqlite,     ///< an SQLite database, or an empty file that can become one
    KeaLeases,  ///< Kea's memfile
    Other,
};

/// Whether the path of a log or control socket exists, and whether this user could create it.
struct OutputPlace {
    enum class Kind : std::uint8_t { Missing, File, Socket, Other };
    Kind kind = Kind::Missing;
    bool writable = true;
};

/// The loader's questions about the host. By default no file exists, and every address is local.
struct HostFacts {
    std::function<FileKind(const std::string& path)> kind_of_file = [](const std::string&) {
        return FileKind::Missing;
    };
    /// Do two names lead to one file, for example through a link?
    std::function<bool(const std::string& one, const std::string& other)> is_same_file =
        [](const std::string& one, const std::string& other) { return one == other; };
    std::function<bool(const Ip& address)> has_address = [](const Ip&) { return true; };
    /// Has a frontend with this name or address recently registered in this SQLite file?
    std::function<bool(const std::string& file, const std::string& name, const Ip& address)>
        is_in_file = [](const std::string&, const std::string&, const Ip&) { return false; };
    /// The addresses of the host's interfaces, except loopback.
    std::function<std::vector<Ip>()> own_addresses = [] { return std::vector<Ip>{}; };
    /// Does this SQLite file hold any lease of the family?
    std::function<bool(const std::string& file, Family family)> has_leases =
        [](const std::string&, Family) { return true; };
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

/// How to treat a file that several of Kea's programs share.
enum class OtherSections : std::uint8_t {
    Check,            ///< serve Dhcp4 and Dhcp6; a section that is not supported is an error
    Skip,             ///< as kea-dhcp4: serve only Dhcp4, and skip each other section with a note
    SkipBesideDhcp6,  ///< as kea-dhcp6: the same for Dhcp6
};

/// Everything that loading needs from outside. By default there are no files and no variables.
struct LoadContext {
    ReadFile read_file = [](const std::string& path) -> Result<std::string> {
        return fail("no file '" + path + "'");
    };
    Environment environment = [](const std::string&) { return std::optional<std::string>(); };
    OtherSections others = OtherSections::Check;
    HostFacts host = {};
};

LoadedConfig load_config(const std::string& file, const LoadContext& context);
/// Loads a text in memory. Messages call it `file`.
LoadedConfig parse_config(std::string_view text, const std::string& file,
                          const LoadContext& context = {});
/// Loads a tree whose nodes come from JSON values or from a WrittenConfig.
LoadedConfig compile_config(ConfigTree tree, const LoadContext& context = {});

}  // namespace leasehold
