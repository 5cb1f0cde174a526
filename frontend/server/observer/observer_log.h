#pragma once
// The log, with Kea's loggers, severities, outputs and patterns (Kea's ARM, "Logging"). Each line
// begins with a message id that people and tools search for. Thread-safe. A thread that logs never
// waits for an output (log_output.h).

#include <functional>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "base/result.h"
#include "base/time.h"
#include "codec/family.h"
#include "domain/settings/log_severity.h"
#include "server/observer/log_ids.h"

namespace leasehold {

class Journal;
struct LoggerConfig;  // domain/settings/log_settings.h

/// Selects one of Kea's loggers, such as "kea-dhcp4.leases".
enum class LogTopic : std::size_t {
    Server,
    Packets,
    BadPackets,
    Leases,
    Allocation,
    Database,
    Cluster,
    Dns,
};

/// Debug levels as Kea's messages have them.
inline constexpr unsigned kDebugBasic = 40, kDebugDetail = 50;

/// How long the end of the process waits for outputs.
inline constexpr Duration kLogPatience = milliseconds(250);

class Log {
  public:
    /// Opens every output. A topic uses the logger of its own name, then the root logger, and by
    /// default writes INFO to stdout. `everything` is the flag -d: all severities go to stdout.
    /// `family` is V6 if only DHCPv6 is served; loggers and ids are then kea-dhcp6's. `frontend` is
    /// the name in JSON lines.
    static Result<Log> open(const std::vector<LoggerConfig>& loggers, bool everything,
                            Family family = Family::V4, const std::string& frontend = "");
    /// Opens the outputs again, after a reload or a rotation. An error changes nothing.
    Result<void> reopen(const std::vector<LoggerConfig>& loggers);
    /// The first half of reopen(). Lines go to the old outputs until the result is called.
    Result<std::function<void()>> prepare(const std::vector<LoggerConfig>& loggers);
    Log(Log&&) noexcept;
    /// Waits up to kLogPatience for the remaining lines to be written.
    ~Log();

    /// Waits until what was logged is written. False: an output takes longer. Only for the end of
    /// the process and for tests.
    bool settle(Duration patience = kLogPatience) const;

    /// Asking about DEBUG costs only a relaxed load while no topic has that severity.
    bool wants(LogTopic topic, LogSeverity severity, unsigned debug_level = 0) const;
    /// Writes `id` and `text` as one line, if the topic's severity allows it. `text` may hold
    /// anything: it is escaped and shortened here (base/escape.h).
    void write(LogTopic topic, LogSeverity severity, LogId id, std::string_view text,
               unsigned debug_level = 0) const;

    /// Ignores the topic's severity. It is for clients that are traced.
    void write_anyway(LogTopic topic, LogSeverity severity, LogId id, std::string_view text) const;

    /// The lines for the cluster's log. write() adds the events, whatever the topic's severity.
    Journal& journal() const;

    void info(LogTopic topic, LogId id, std::string_view text) const;
    void warn(LogTopic topic, LogId id, std::string_view text) const;
    void error(LogTopic topic, LogId id, std::string_view text) const;

  private:
    struct Outputs;
    struct State;
    explicit Log(std::unique_ptr<State> state);
    class Opening;
    std::shared_ptr<const Outputs> outputs() const;

    std::unique_ptr<State> state_;
};

}  // namespace leasehold
