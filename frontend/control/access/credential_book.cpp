#include "control/access/credential_book.h"

#include <algorithm>

#include "store/access/hashing.h"

namespace leasehold {
namespace {

constexpr std::size_t kIssuedWaitingMax = 64, kDigestsWaitingMax = 1024;
/// The time of last use is written this often.
constexpr Duration kUseMarkPeriod = seconds(60);

}  // namespace

CredentialsWritten write_credentials(AccountStore& store, const CredentialWrites& writes) {
    CredentialsWritten written;
    if (!writes.repeated.empty()) written.repeated = store.repeat(writes.repeated);
    if (writes.issued != nullptr) {
        for (const Credential& cookie : writes.issued->cookies) {
            if (written.issued) written.issued = store.add_cookie(cookie);
        }
    } else if (writes.follows_error) {
        // A cookie that expires at once shows whether log-ins would work again.
        written.issued = store.add_cookie(
            {.digest = {0}, .kind = CredentialKind::Browser, .user = "", .lifetime = {1}});
    }
    if (!writes.ended.empty()) written.ended = store.revoke(writes.ended);
    if (writes.issued == nullptr) written.used = store.mark_used(writes.used);
    return written;
}

AccountLookup CredentialBook::find(const std::string& secret, CredentialKind kind,
                                   MonotonicTime began, MonotonicTime now) {
    if (secret.empty() || is_ending(secret)) return {};
    const Bytes digest = secret_digest({secret});
    AccountLookup found = cache_.find(digest, /*fresh=*/false, began, now);
    if (found.state == AccountLookup::State::Waiting) return found;
    found = with_remembered(digest, std::move(found), now);
    if (found.credential && found.credential->kind != kind) return {};
    return found;
}

AccountLookup CredentialBook::with_remembered(const Bytes& digest, AccountLookup found,
                                              MonotonicTime now) {
    if (const auto& stored = found.credential) {
        if (stored->account_id != 0) return found;
        const Duration left = stored->created_at + stored->lifetime - stored->read_at;
        remembered_[digest] = {*stored, now + left, now, /*was_stored=*/true};
        return found;
    }
    const Remembered* own = remembered_.find(digest);
    if (own == nullptr) return found;
    const Duration idle_time = own->cookie.idle_time;
    if (now >= own->ends_at || (idle_time.us > 0 && now >= own->used_at + idle_time) ||
        (own->was_stored && found.state == AccountLookup::State::Known)) {
        remembered_.erase(digest);
        return {};
    }
    return {{.credential = own->cookie}};
}

void CredentialBook::mark_used(const Credential& credential, MonotonicTime now) {
    if (Remembered* own = remembered_.find(credential.digest)) own->used_at = now;
    MonotonicTime& due = next_mark_[credential.digest];
    if (now < due || used_.size() >= kDigestsWaitingMax) return;
    const Duration share_of_idle{credential.idle_time.us / 10};
    due = now + (share_of_idle.us > 0 ? std::min(share_of_idle, kUseMarkPeriod) : kUseMarkPeriod);
    used_.insert(credential.digest);
}

std::shared_ptr<const IssuedCookies> CredentialBook::issue(std::vector<Credential> cookies,
                                                           MonotonicTime now) {
    for (const Credential& cookie : cookies) {
        if (cookie.account_id == 0)
            remembered_[cookie.digest] = {cookie, now + cookie.lifetime, now};
    }
    auto issued = std::make_shared<IssuedCookies>(IssuedCookies{std::move(cookies), now});
    if (issued_.size() < kIssuedWaitingMax) {
        issued_.push_back(issued);
    } else {
        issued->is_stored = false;
    }
    return issued;
}

bool CredentialBook::end_session(const std::string& secret, bool is_verified, MonotonicTime now) {
    const Bytes digest = secret_digest({secret});
    revocations_.add_log_out(digest, is_verified, now);
    remembered_.erase(digest);
    // A session whose insert is still queued would come back after its deletion.
    std::erase_if(issued_, [&](const auto& issued) {
        return std::ranges::count(issued->cookies, digest, &Credential::digest) > 0;
    });
    if (ended_.size() >= kDigestsWaitingMax / (is_verified ? 1 : 2)) return false;
    ended_.insert(digest);
    return true;
}

bool CredentialBook::is_ending(const std::string& secret) const {
    return ended_.contains(secret_digest({secret}));
}

void CredentialBook::note_change(const Revocations& made, MonotonicTime now) {
    revocations_.add(made, now);
    cache_.forget(now);
}

void CredentialBook::note_failovers(std::uint64_t count, MonotonicTime now) {
    if (std::exchange(failovers_, count) != count) repeated_ = revocations_.latest(now);
}

CredentialWrites CredentialBook::begin_write() {
    CredentialWrites writes{.ended = {ended_.begin(), ended_.end()},
                            .follows_error = error_.has_value(),
                            .repeated = repeated_,
                            .failovers = failovers_};
    if (issued_.empty()) {
        writes.used.assign(used_.begin(), used_.end());
        used_.clear();
    } else {
        writes.issued = issued_.front();
        issued_.erase(issued_.begin());
    }
    return writes;
}

void CredentialBook::end_write(const CredentialWrites& writes,
                               const std::optional<CredentialsWritten>& written,
                               MonotonicTime now) {
    if (writes.issued != nullptr) {
        const bool is_stored = written && written->issued;
        writes.issued->is_stored = is_stored;
        for (const Credential& cookie : writes.issued->cookies) {
            if (Remembered* own = remembered_.find(cookie.digest)) own->was_stored = is_stored;
        }
    }
    if (!written || written->ended) {
        for (const Bytes& digest : writes.ended) ended_.erase(digest);
    }
    if ((!written || written->repeated) && writes.failovers == failovers_) repeated_ = {};
    if (writes.issued != nullptr || !writes.ended.empty() || !writes.repeated.empty())
        cache_.forget(now);
    error_.reset();
    if (!written) return;
    for (const Result<void>* part :
         {&written->used, &written->ended, &written->issued, &written->repeated}) {
        if (!*part) error_ = part->error();
    }
}

}  // namespace leasehold
