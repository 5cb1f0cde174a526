#pragma once
// Starts and ends the programs that a configuration file names. A program runs without a shell, in
// a process group of its own. It inherits no descriptor, environment variable, blocked signal or
// capability, even from a frontend that runs as root.

#include <sys/types.h>

#include <optional>
#include <string>
#include <vector>

#include "base/result.h"
#include "base/time.h"
#include "threads/descriptor.h"

namespace leasehold {

struct ProgramCall {
    std::vector<std::string> arguments;  ///< the first is the program's path
    /// Entries such as "NAME=value". The program also gets the frontend's PATH, LANG and TZ.
    std::vector<std::string> environment = {};
};

/// Belongs to one thread, which must outlive the program: the kernel kills the program when that
/// thread ends, so that a killed frontend leaves none behind.
class ChildProcess {
  public:
    /// The error says why the program cannot be run, and what to check.
    static Result<ChildProcess> start(const ProgramCall& call);
    ChildProcess(ChildProcess&& other) noexcept;
    ChildProcess& operator=(ChildProcess&&) = delete;
    /// Kills the program and its process group, unless it has ended.
    ~ChildProcess();

    // The frontend's ends of the three standard streams. They do not block.
    int input() const { return input_.number(); }
    int output() const { return output_.number(); }
    int errors() const { return errors_.number(); }
    void close_input() { input_ = Descriptor(-1); }

    struct End {
        bool by_signal = false;
        int number = 0;  ///< the exit status, or the signal

        bool is_success() const { return !by_signal && number == 0; }
        /// "exited with status 3", "was killed by signal 9".
        std::string text() const;
    };
    /// Waits up to `patience` for the program's end. nullopt: it is still running.
    std::optional<End> wait(Duration patience);
    /// Sends SIGTERM to the process group, and SIGKILL after `patience`.
    End stop(Duration patience);
    /// Kills the processes that the program has left behind. Call it right after its end.
    void kill_group() const;

  private:
    ChildProcess(pid_t pid, Descriptor input, Descriptor output, Descriptor errors);

    pid_t pid_;
    std::optional<End> end_;
    Descriptor input_, output_, errors_;
};

}  // namespace leasehold
