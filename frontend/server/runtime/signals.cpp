#include "server/runtime/signals.h"

#include <poll.h>
#include <pthread.h>
#include <sys/signalfd.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <csignal>
#include <system_error>

namespace leasehold {

namespace {

/// How long the log's threads get to write pending lines after a crash.
constexpr int kLastLinesMs = 100;

/// Pauses the crashing thread while the others run, and then raises the signal again.
void crash(int signal) {
    poll(nullptr, 0, kLastLinesMs);
    raise(signal);
}

/// Process 1 of a container inherits every process whose parent has ended.
bool inherits_orphans() { return getpid() == 1; }

/// The kernel gives orphans to the main thread. __WNOTHREAD leaves the children of the other
/// threads alone, whose exit statuses ChildProcess needs.
void reap_orphans() {
    while (waitpid(-1, nullptr, WNOHANG | __WNOTHREAD) > 0) continue;
}

}  // namespace

Result<Signals> Signals::open() {
    sigset_t ours;
    sigemptyset(&ours);
    for (const int signal : {SIGTERM, SIGINT, SIGHUP}) sigaddset(&ours, signal);
    if (inherits_orphans()) sigaddset(&ours, SIGCHLD);
    // If the reader of a log or socket goes away, let write() fail instead of ending the process.
    signal(SIGPIPE, SIG_IGN);
    struct sigaction last_lines{};
    last_lines.sa_handler = crash;
    last_lines.sa_flags = static_cast<int>(SA_RESETHAND);
    for (const int each : {SIGABRT, SIGSEGV, SIGBUS, SIGFPE, SIGILL}) {
        sigaction(each, &last_lines, nullptr);
    }
    if (pthread_sigmask(SIG_BLOCK, &ours, nullptr) == 0) {
        Descriptor descriptor(signalfd(-1, &ours, SFD_CLOEXEC | SFD_NONBLOCK));
        if (descriptor.number() >= 0) return Signals(std::move(descriptor));
    }
    return fail("cannot listen for signals: " + std::generic_category().message(errno));
}

std::optional<int> Signals::wait(Duration patience, ReloadRequests* requests) const {
    pollfd waiting{descriptor(), POLLIN, 0};
    poll(&waiting, 1, static_cast<int>(std::max<std::int64_t>(0, patience.us / 1000)));
    signalfd_siginfo info{};
    const bool has_come = read(descriptor(), &info, sizeof info) == sizeof info;
    if (inherits_orphans()) reap_orphans();
    if (!has_come || info.ssi_signo == SIGCHLD) return std::nullopt;
    if (requests != nullptr && info.ssi_signo == SIGHUP && info.ssi_code == SI_QUEUE &&
        info.ssi_int == kWantsOutcome && info.ssi_pid != 0) {
        requests->add(static_cast<int>(info.ssi_pid));
    }
    return static_cast<int>(info.ssi_signo);
}

bool asks_to_stop(int signal) { return signal == SIGTERM || signal == SIGINT; }

}  // namespace leasehold
