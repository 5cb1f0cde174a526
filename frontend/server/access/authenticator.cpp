#include "server/access/authenticator.h"

#include "server/runtime/clock.h"

namespace leasehold {
namespace {

/// A flood of invented names or tokens causes 50 reads a second at most.
constexpr Duration kAccountReadPause = milliseconds(20);
constexpr Duration kNoAccessWork = LoopThread::kWaitMax;

/// A missing grant lasts, and each try replaces a session that other work shares.
Duration pause_after(const Error& error) {
    return error.kind == Error::Kind::Other ? seconds(10) : milliseconds(500);
}

}  // namespace

std::optional<AccessVerdict> Authenticator::check(AccessAttempt& attempt) {
    const Lock lock(mutex_);
    auto verdict = gatekeeper_.check(attempt, monotonic_now());
    if (gatekeeper_.cache().has_work()) wake(reader_, "accounts", &Authenticator::read);
    if (gatekeeper_.book().has_work()) wake(writer_, "sessions", &Authenticator::write);
    if (gatekeeper_.passwords().next_job()) wake(hasher_, "passwords", &Authenticator::hash);
    return verdict;
}

void Authenticator::wake(LoopThread& thread, const char* name, Step step) {
    if (thread.is_started() || is_stopping_) return thread.wake();
    const auto body = [this, &thread, step] {
        while (!thread.is_stopping()) {
            Duration pause = seconds(1);
            (void)has_memory_for([&] {
                Lock lock(mutex_);
                pause = (this->*step)(lock);
            });
            // New work ends an idle wait, but no pause.
            const MonotonicTime end = monotonic_now() + pause;
            while (thread.wait(end - monotonic_now()) && pause != kNoAccessWork &&
                   !thread.is_stopping() && monotonic_now() < end) {
            }
        }
    };
    const auto started = try_starting_threads([&] { thread.start(name, body); });
    thread_error_ = started ? "" : started.error().message;
}

Duration Authenticator::read(Lock& lock) {
    AccountCache& cache = gatekeeper_.cache();
    if (!cache.has_work()) return kNoAccessWork;
    const auto keys = cache.begin_read(monotonic_now());
    lock.unlock();
    auto records = read_account_records(for_reads_().accounts, keys);
    lock.lock();
    cache.end_read(std::move(records));
    return cache.error() ? pause_after(*cache.error()) : kAccountReadPause;
}

Duration Authenticator::write(Lock& lock) {
    CredentialBook& book = gatekeeper_.book();
    if (!book.has_work()) return kNoAccessWork;
    const CredentialWrites writes = book.begin_write();
    lock.unlock();
    const Stores stores = for_writes_();
    std::optional<CredentialsWritten> written;
    if (stores.accounts != nullptr) written = write_credentials(*stores.accounts, writes);
    lock.lock();
    book.end_write(writes, written, monotonic_now());
    return book.error() ? pause_after(*book.error()) : Duration{};
}

Duration Authenticator::hash(Lock& lock) {
    const auto job = gatekeeper_.passwords().next_job();
    if (job == nullptr) return kNoAccessWork;
    lock.unlock();
    const MonotonicTime began = monotonic_now();
    const bool is_right = verify_password(job->hash, job->password);
    lock.lock();
    gatekeeper_.passwords().finish(job, is_right, monotonic_now());
    // Wrong passwords get half a core at most.
    return is_right ? Duration{} : std::min(monotonic_now() - began, seconds(1));
}

void Authenticator::forget_accounts() {
    const Lock lock(mutex_);
    gatekeeper_.cache().forget(monotonic_now());
}

void Authenticator::report(FrontendStatus& status) {
    const Lock lock(mutex_);
    const auto add = [&](const std::optional<Error>& error, const char* text) {
        if (error && error->kind != Error::Kind::Barred) {
            status.impair(TroublePart::Accounts, text, error->message);
        }
    };
    add(gatekeeper_.cache().error(), "it cannot read accounts, tokens and sessions");
    add(gatekeeper_.book().error(), "it cannot store sessions and the use of tokens");
    if (!thread_error_.empty()) add(Error{thread_error_}, "it cannot check accounts");
}

bool Authenticator::stop(Duration patience) {
    const MonotonicTime deadline = monotonic_now() + patience;
    {
        const Lock lock(mutex_);
        is_stopping_ = true;
    }
    bool have_ended = true;
    for (LoopThread* thread : {&hasher_, &reader_, &writer_}) {
        if (!thread->stop(deadline - monotonic_now())) have_ended = false;
    }
    return have_ended;
}

}  // namespace leasehold
