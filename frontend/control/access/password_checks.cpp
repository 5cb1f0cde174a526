#include "control/access/password_checks.h"

#include <algorithm>

namespace leasehold {
namespace {

constexpr std::size_t kHashJobsMax = 32;
/// For one user, so that guesses from many addresses leave room for the other users.
constexpr int kHashJobsOfUserMax = 2;
/// Guesses that look generated are checked during a wait too, and must not keep a core busy.
constexpr Duration kOutOfTurnHashPause = seconds(1);

}  // namespace

const ControlClient* PasswordChecks::check_client(std::span<const ControlClient> clients,
                                                  const Guesser& guesser,
                                                  const std::string& password, MonotonicTime now) {
    const Bytes guess = keyed(password);
    const ControlClient* found = nullptr;
    for (const ControlClient& client : clients) {
        if (client.user == guesser.user && keyed(client.password) == guess) found = &client;
    }
    if (found == nullptr) count_failure(guesser, guess, /*is_real_user=*/true, now);
    return found;
}

std::optional<bool> PasswordChecks::check_account(const Account* account, const Guesser& guesser,
                                                  const std::string& password,
                                                  std::shared_ptr<HashJob>& job,
                                                  MonotonicTime now) {
    const std::string hash = account == nullptr ? "" : account->password_hash;
    if (job != nullptr) return job->hash == hash ? job->is_right : std::optional(false);
    const Bytes guess = keyed(password, hash);
    const Bytes* right = right_.find(hash);
    if (right != nullptr && *right == guess) return true;
    if (right != nullptr || hash.empty()) {
        count_failure(guesser, guess, account != nullptr, now);
        return false;
    }
    if (limiter_.has_just_failed(guesser, guess, now)) return false;
    const MonotonicTime* hashed_at = hashed_at_.find(guesser.user);
    const bool is_out_of_turn = limiter_.wait_of(guesser, now).us > 0;
    if (is_out_of_turn && hashed_at != nullptr && now < *hashed_at + kOutOfTurnHashPause)
        return std::nullopt;
    job = enqueue({guesser, hash, password});
    return std::nullopt;
}

/// A guess that was checked during a wait does not prolong it, or the wait might never end.
void PasswordChecks::count_failure(const Guesser& guesser, const Bytes& guess, bool is_real_user,
                                   MonotonicTime now) {
    if (limiter_.wait_of(guesser, now).us > 0) return;
    limiter_.count_failure(guesser, guess, is_real_user, now);
}

/// A guesser has one job at a time, so parallel guesses are slowed like consecutive ones.
std::shared_ptr<HashJob> PasswordChecks::enqueue(HashJob job) {
    int of_user = 0;
    for (const auto& queued : jobs_) {
        if (queued->guesser == job.guesser) return nullptr;
        if (queued->guesser.user == job.guesser.user) ++of_user;
    }
    if (job.guesser.is_familiar) {
        return jobs_.emplace_front(std::make_shared<HashJob>(std::move(job)));
    }
    if (jobs_.size() >= kHashJobsMax || of_user >= kHashJobsOfUserMax) return nullptr;
    return jobs_.emplace_back(std::make_shared<HashJob>(std::move(job)));
}

void PasswordChecks::finish(const std::shared_ptr<HashJob>& job, bool is_right, MonotonicTime now) {
    const Bytes guess = keyed(job->password, job->hash);
    if (is_right) {
        right_[job->hash] = guess;
    } else {
        count_failure(job->guesser, guess, /*is_real_user=*/true, now);
    }
    hashed_at_[job->guesser.user] = now;
    job->is_right = is_right;
    std::erase(jobs_, job);
}

}  // namespace leasehold
