#pragma once
// Of log lines that a flood repeats, the first of a second are written, and then one that says how
// many more there were. Bounded in memory. Thread-safe; the caller has the clock.

#include <array>
#include <cstdint>
#include <mutex>
#include <string>
#include <string_view>
#include <vector>

#include "base/time.h"
#include "server/observer/observer_log.h"

namespace leasehold {

/// Of one message id, and of one message id about the same client.
inline constexpr std::uint32_t kLinesMax = 20, kLinesMaxForClient = 5;

/// What lines have in common that count as repeated.
struct LineKind {
    LogTopic topic = LogTopic::Server;
    LogSeverity severity = LogSeverity::Info;
    LogId id;
};

class RepeatedLines {
  public:
    /// Lines that were left out in a second that is over.
    struct LeftOut {
        LineKind kind;
        std::string client;  ///< "": of any
        std::uint32_t count = 0;
    };

    /// Whether this line is to be written. `client`: only lines about the same one count together;
    /// "": all of this kind do.
    bool admit(const LineKind& kind, std::string_view client, MonotonicTime now);
    /// What was left out and has not been told yet. May be asked often: it looks once a second.
    std::vector<LeftOut> take(MonotonicTime now);

  private:
    struct Slot {
        std::size_t hash = 0;
        MonotonicTime start{};  ///< of its second
        std::uint32_t written = 0;
        LeftOut left_out;
    };

    std::mutex mutex_;
    std::array<Slot, 1024> slots_;  ///< by hash: who comes later takes the place
    std::vector<LeftOut> replaced_;
    MonotonicTime next_look_{};
};

}  // namespace leasehold
