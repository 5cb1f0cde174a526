#pragma once
// Gives events to a long-running program, one line of JSON at a time. The program answers each
// line before it gets the next:
//
//   answer = "ok" | "reject" [" " reason] | "retry" [" " reason]
//
// It starts with the first event, and again after it has ended. The thread that delivers must also
// destroy the receiver (see ChildProcess).

#include <memory>

#include "domain/events/receiver_settings.h"
#include "events/receiver.h"
#include "server/observer/observer_log.h"

namespace leasehold {

/// `log` gets the program's standard error, and must outlive the receiver.
std::unique_ptr<Receiver> make_program_receiver(ProgramSettings settings, const Log& log);

}  // namespace leasehold
