// Resolves file names that have no folder. Each kind of file has a standard folder, as in Kea since
// 2.7.9. The first release used the folder that it was started from. A log or socket stays there if
// it is in use there, or if this user cannot write to the standard folder.

#include "config/readers.h"
#include "domain/settings/control_settings.h"
#include "domain/settings/log_settings.h"

namespace leasehold {
namespace {

struct Folder {
    const char* variable;  ///< Kea's environment variable that overrides the folder
    const char* standard;
};

/// In the order of FileUse. Kea's own leases are in /var/lib/kea, which stays Kea's.
constexpr Folder kFolders[] = {
    {"KEA_DHCP_DATA_DIR", "/var/lib/leasehold"},
    {"KEA_LOG_FILE_DIR", "/var/log/kea"},
    {"KEA_CONTROL_SOCKET_DIR", "/run/kea"},
};

bool is_file(const std::string& output) {
    return !output.empty() && output != "stdout" && output != "stderr" &&
           !output.starts_with("syslog");
}

/// The two places that a relative name of a log or socket can mean.
class TwoPlaces {
  public:
    TwoPlaces(const std::string& name, FileUse use, const Environment& environment,
              const HostFacts& host)
        : use_(use), standard_(full_name(name, use, environment)) {
        const auto start = environment("PWD");
        if (standard_ == name || !start || start->empty()) return;
        const std::string relative = name.starts_with("./") ? name.substr(2) : name;
        older_ = *start + (start->ends_with('/') ? "" : "/") + relative;
        if (is_too_long(older_)) older_ = "./" + relative;
        at_standard_ = host.output_place(standard_);
        if (is_too_long(standard_)) at_standard_.writable = false;
        // If the operator chose the folder, an error about it helps more than a fallback.
        folder_is_chosen_ = !environment(variable()).value_or("").empty();
        if (older_ == standard_ || !host.allows_in_start_folder(older_)) return;
        at_older_ = host.output_place(older_);
    }

    const std::string& older() const { return older_; }
    bool is_in_standard_folder() const { return at_standard_.writable && is_ours(at_standard_); }
    bool is_in_start_folder() const { return is_ours(at_older_); }

    /// Whether the file is in the start folder needlessly, as only the first release did it.
    bool is_from_first_release() const { return is_in_start_folder() && at_standard_.writable; }
    bool folder_is_chosen() const { return folder_is_chosen_; }

    /// Returns the path to use. `was_older`: the last run had the file in the start folder.
    std::string choose(bool was_older, const Section& dhcp, std::string_view key) const {
        const bool older_is_free = at_older_.kind == Kind::Missing || is_ours(at_older_);
        if (is_in_standard_folder() || !at_older_.writable || !older_is_free) return standard_;
        std::string why;
        if (!at_standard_.writable && (was_older || !folder_is_chosen_)) {
            why = "because " + standard_ + " cannot be made or written";
        } else if (was_older) {
            why = "as an earlier release did, and not " + standard_;
        } else {
            return standard_;
        }
        dhcp.problems().note_once("place of " + older_, dhcp.origin(key), dhcp.path(key),
                                  "uses " + older_ + " in the start folder, " + why +
                                      ": to choose, write the whole path");
        return older_;
    }

  private:
    using Kind = OutputPlace::Kind;

    const char* variable() const { return kFolders[static_cast<std::size_t>(use_)].variable; }
    bool is_ours(const OutputPlace& place) const {
        return place.kind == (use_ == FileUse::Log ? Kind::File : Kind::Socket);
    }
    bool is_too_long(const std::string& path) const {
        return use_ == FileUse::ControlSocket && path.size() > kSocketPathMax;
    }

    FileUse use_;
    std::string standard_, older_;
    OutputPlace at_standard_, at_older_{Kind::Missing, /*writable=*/false};
    bool folder_is_chosen_ = false;
};

}  // namespace

std::string full_name(const std::string& name, FileUse use, const Environment& environment) {
    if (name.empty() || name.starts_with('/')) return name;
    const Folder& folder = kFolders[static_cast<std::size_t>(use)];
    std::string path = environment(folder.variable).value_or("");
    if (path.empty()) path = folder.standard;
    if (!path.ends_with('/')) path += '/';
    return path + (name.starts_with("./") ? name.substr(2) : name);
}

void place_logs(const Section& dhcp, const Environment& environment, const HostFacts& host,
                std::vector<LoggerConfig>& loggers, LogsFound& found) {
    for (LoggerConfig& logger : loggers) {
        for (LogOutputConfig& to : logger.outputs) {
            if (!is_file(to.output)) continue;
            const TwoPlaces places(to.output, FileUse::Log, environment, host);
            if (places.is_in_standard_folder()) found.in_standard_folder = true;
            if (places.is_from_first_release()) found.in_start_folder = true;
            to.output = places.choose(places.is_in_start_folder(), dhcp, "loggers");
        }
    }
}

void place_sockets(const Section& dhcp, const Environment& environment, const HostFacts& host,
                   const LogsFound& logs, std::vector<ControlSocketConfig>& sockets) {
    for (ControlSocketConfig& socket : sockets) {
        const std::size_t given = socket.path.size();
        const TwoPlaces places(socket.path, FileUse::ControlSocket, environment, host);
        // A frontend removes its socket when it stops, and leaves it behind when it is killed. So
        // unless the socket is live, the logs are the better evidence.
        const bool follows_logs = logs.in_start_folder && !places.folder_is_chosen();
        const bool was_older = logs.in_standard_folder
                                   ? places.is_in_start_folder() && host.listens_at(places.older())
                                   : places.is_in_start_folder() || follows_logs;
        socket.path = places.choose(
            was_older, dhcp, dhcp.has("control-socket") ? "control-socket" : "control-sockets");
        if (given <= kSocketPathMax && socket.path.size() > kSocketPathMax) {
            dhcp.error("control-sockets", "'" + socket.path + "' is longer than " +
                                              std::to_string(kSocketPathMax) +
                                              " octets: choose a shorter socket-name");
        }
    }
}

}  // namespace leasehold
