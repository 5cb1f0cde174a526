#pragma once
// The byte streams to one run of packet-hook: the pipes of a started program, or a connection to a
// unix socket. Reading and writing never block. The thread that opens a link must outlive it.

#include <memory>
#include <optional>
#include <string>

#include "domain/hooks/hook_settings.h"
#include "server/programs/child_process.h"
#include "server/programs/line_reader.h"

namespace leasehold {

class HookLink {
  public:
    static Result<std::unique_ptr<HookLink>> open(const HookSettings& settings);

    // For poll()
    int questions() const { return program_ ? program_->input() : socket_.number(); }
    int answers() const { return program_ ? program_->output() : socket_.number(); }
    int errors() const { return program_ ? program_->errors() : -1; }

    /// The bytes that flush() has not written yet. Append to them.
    std::string& unsent() { return unsent_; }
    /// Writes as much as the hook takes. False: it has closed its input.
    bool flush();
    LineReader& lines() { return lines_; }

    /// Waits briefly for the program to exit, and returns how it did: "exited with status 1".
    std::optional<std::string> exit_text();
    /// Ends the program: first by closing its input, then by SIGTERM, and after 400 ms by SIGKILL.
    void stop();

  private:
    HookLink();

    std::optional<ChildProcess> program_;
    Descriptor socket_{-1};
    std::string unsent_;
    LineReader lines_;
};

}  // namespace leasehold
