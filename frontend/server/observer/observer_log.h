#pragma once
// The log: Kea's loggers, severities, outputs and pattern (reference: Kea's ARM, "Logging"). A line
// begins with its message id, by which people and tools find it. Thread-safe; nobody who logs waits
// for an output (log_output.h).

#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "base/result.h"
#include "base/time.h"
#include "codec/family.h"
#include "domain/config.h"

namespace leasehold {

/// Who speaks: one of Kea's loggers, "kea-dhcp4.leases" or "kea-dhcp6.leases".
enum class LogTopic : std::size_t {
    Server,
    Packets,
    BadPackets,
    Leases,
    Allocation,
    Database,
    Cluster,
};

/// Debug levels as Kea's messages have them.
inline constexpr unsigned kDebugBasic = 40, kDebugDetail = 50;

/// How long the end of the process waits for outputs.
inline constexpr Duration kLogPatience = milliseconds(250);

class Log {
  public:
    /// Opens every output. A topic follows the logger of its own name, and in what that does not
    /// say the one of the whole program, kea-dhcp4, else INFO to stdout. `everything`: all
    /// severities and debug levels, to stdout (the flag -d). `family`: V6 for who serves DHCPv6
    /// alone, whose loggers and ids are those of kea-dhcp6. `frontend`: its name, for JSON. Error:
    /// an output that cannot be opened.
    static Result<Log> open(const std::vector<LoggerConfig>& loggers, bool everything,
                            Family family = Family::V4, std::string frontend = "");
    /// Opens every output anew, as a configuration that is reloaded says, or for files that were
    /// rotated; lines before this go to the old ones. Error: nothing has changed.
    Result<void> reopen(const std::vector<LoggerConfig>& loggers);
    Log(Log&&) noexcept;
    /// Everything is written that can be within kLogPatience.
    ~Log();

    /// Waits until what was logged is written. False: an output takes longer. For who ends the
    /// process, and for tests: everybody else has better things to do.
    bool settle(Duration patience = kLogPatience) const;

    /// While no topic is logged at DEBUG, to ask about that costs a relaxed load.
    bool wants(LogTopic topic, LogSeverity severity, unsigned debug_level = 0) const;
    /// One line: `id`, a blank, `text`; nothing if the topic does not want it. `text` may hold
    /// anything: it is escaped and limited here (base/escape.h).
    void write(LogTopic topic, LogSeverity severity, std::string_view id, std::string_view text,
               unsigned debug_level = 0) const;

    /// The same, whatever the topic wants: for a client that is traced.
    void write_anyway(LogTopic topic, LogSeverity severity, std::string_view id,
                      std::string_view text) const;

    void info(LogTopic topic, std::string_view id, std::string_view text) const;
    void warn(LogTopic topic, std::string_view id, std::string_view text) const;
    void error(LogTopic topic, std::string_view id, std::string_view text) const;

  private:
    struct Outputs;
    struct State;
    explicit Log(std::unique_ptr<State> state);
    class Opening;
    Result<std::shared_ptr<const Outputs>> open_outputs(
        const std::vector<LoggerConfig>& loggers) const;
    std::shared_ptr<const Outputs> outputs() const;

    std::unique_ptr<State> state_;
};

}  // namespace leasehold
