#pragma once
// Supervises a long-running program that reads and writes lines: its streams, its standard error,
// its end, and the pause before its next run. A run may also be a connection to a unix socket.
// Reading and writing never block. One thread uses and destroys it (see ChildProcess).

#include <poll.h>

#include <array>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "base/backoff.h"
#include "server/programs/child_process.h"
#include "server/programs/error_output.h"

namespace leasehold {

class LineProgram {
  public:
    struct Rules {
        std::size_t line_size_max = 0;
        /// How long the program gets to end after its input is closed, and then after SIGTERM.
        Duration exit_patience, term_patience;
        Duration restart_pause_max;
        bool kills_leftovers = false;  ///< the processes that outlive the program
    };
    LineProgram(const Rules& rules, ErrorOutput errors)
        : rules_(rules), errors_(std::move(errors)) {}
    ~LineProgram() { stop(); }

    Result<void> start(const std::vector<std::string>& arguments);
    Result<void> connect(const std::string& socket_path);
    bool runs() const { return process_ || socket_.number() >= 0; }

    /// For poll(): its output, its input if bytes are unsent, and its standard error.
    std::array<pollfd, 3> streams() const;
    /// The bytes that flush() has not written yet. Append to them.
    std::string& unsent() { return unsent_; }
    /// Writes as much as the program takes. False: it has closed its input.
    bool flush();
    /// Adds its output to lines(). False: there was none.
    bool read() { return lines_.read(output()); }
    LineReader& lines() { return lines_; }
    /// See ErrorOutput::read().
    void read_errors();
    const ErrorOutput& errors() const { return errors_; }

    /// Always false for a connection.
    bool exits_within(Duration patience) { return process_ && process_->wait(patience); }
    /// Ends the run. Returns how the program ended, with the last line of its standard error.
    std::string stop();
    /// Sets restart_at(), and returns the pause until then. It doubles until note_success().
    Duration schedule_restart();
    MonotonicTime restart_at() const { return restart_at_; }
    void note_success() { backoff_.reset(); }

    static constexpr Duration kFirstPause = milliseconds(100);

  private:
    int input() const { return process_ ? process_->input() : socket_.number(); }
    int output() const { return process_ ? process_->output() : socket_.number(); }

    const Rules rules_;
    ErrorOutput errors_;
    std::optional<ChildProcess> process_;
    Descriptor socket_{-1};
    std::string unsent_;
    LineReader lines_{rules_.line_size_max};
    Backoff backoff_{kFirstPause, rules_.restart_pause_max};
    MonotonicTime restart_at_;
};

}  // namespace leasehold
