#include "server/runtime/reload_request.h"

#include <cerrno>
#include <csignal>
#include <optional>
#include <string>
#include <utility>

#include "threads/descriptor.h"

namespace leasehold {
namespace {

constexpr int kReceiptSignal = SIGWINCH, kOutcomeSignal = SIGURG;
/// Together less than the 90 s that systemd allows.
constexpr time_t kReceiptSeconds = 5, kOutcomeSeconds = 80;

sigset_t set_of(int signal) {
    sigset_t set;
    sigemptyset(&set);
    sigaddset(&set, signal);
    return set;
}

/// Returns the value that came with the signal.
std::optional<int> await_signal(int signal, int sender, time_t patience_s) {
    const sigset_t set = set_of(signal);
    const timespec patience{patience_s, 0};
    for (siginfo_t info{};;) {
        const bool has_come = sigtimedwait(&set, &info, &patience) == signal;
        if (has_come && info.si_pid == sender) return info.si_value.sival_int;
        if (!has_come && errno != EINTR) return std::nullopt;
    }
}

}  // namespace

Result<ReloadOutcome> request_reload(int process) {
    sigset_t answers = set_of(kReceiptSignal);
    sigaddset(&answers, kOutcomeSignal);
    pthread_sigmask(SIG_BLOCK, &answers, nullptr);
    if (sigqueue(process, SIGHUP, {.sival_int = kWantsOutcome}) != 0) {
        return system_error("cannot send SIGHUP to process " + std::to_string(process));
    }
    if (!await_signal(kReceiptSignal, process, kReceiptSeconds)) return ReloadOutcome::Unknown;
    const std::optional<int> outcome = await_signal(kOutcomeSignal, process, kOutcomeSeconds);
    if (!outcome) return fail("the frontend has not finished the reload in time: see its log");
    if (*outcome != 0) return ReloadOutcome::Done;
    return fail(
        "the frontend has refused the configuration, and keeps the one that it had: "
        "DHCP4_CONFIG_LOAD_FAIL in its log says why");
}

void ReloadRequests::add(int process) {
    if (sigqueue(process, kReceiptSignal, {}) != 0) return;
    const std::lock_guard lock(mutex_);
    waiting_.push_back(process);
}

std::vector<int> ReloadRequests::take() {
    const std::lock_guard lock(mutex_);
    return std::exchange(waiting_, {});
}

void ReloadRequests::answer(const std::vector<int>& processes, bool has_succeeded) {
    for (const int process : processes) {
        sigqueue(process, kOutcomeSignal, {.sival_int = has_succeeded ? 1 : 0});
    }
}

}  // namespace leasehold
