#include "control/access/account_cache.h"

#include <algorithm>

namespace leasehold {
namespace {

constexpr std::size_t kWantedKeysMax = 256;

}  // namespace

Result<AccountRecords> read_account_records(AccountStore* store, const std::set<AccountKey>& keys) {
    AccountRecords records;
    std::vector<std::string> names;
    std::vector<Bytes> digests;
    for (const AccountKey& key : keys) {
        records.try_emplace(key);
        if (const auto* name = std::get_if<std::string>(&key)) names.push_back(*name);
        if (const auto* digest = std::get_if<Bytes>(&key)) digests.push_back(*digest);
    }
    if (store == nullptr) return records;

    const auto credentials = store->valid_credentials(digests);
    if (!credentials) return std::unexpected(credentials.error());
    for (const Credential& credential : *credentials) names.push_back(credential.user);
    const auto accounts = store->accounts_named(names);
    if (!accounts) return std::unexpected(accounts.error());

    for (const Account& account : *accounts) records[account.name].account = account;
    for (const Credential& credential : *credentials) {
        AccountRecord& record = records[credential.digest];
        record.credential = credential;
        const auto owner = std::ranges::find(*accounts, credential.account_id, &Account::id);
        if (owner != accounts->end()) record.account = *owner;
    }
    return records;
}

AccountLookup AccountCache::find(const AccountKey& key, bool fresh, MonotonicTime began,
                                 MonotonicTime now) {
    using enum AccountLookup::State;
    const Entry* entry = entries_.find(key);
    if (entry != nullptr && entry->read_at > forgotten_at_ &&
        now < entry->read_at + kAccountAgeMax) {
        const bool exists = entry->record.account || entry->record.credential;
        if (entry->read_at >= began || (exists && !fresh)) return {entry->record, Known};
    }
    if (error_ || now > reading_since_ + kAccountWaitMax) return {{}, Failed};
    if (wanted_.size() < kWantedKeysMax) wanted_.insert(key);
    return {{}, Waiting};
}

std::set<AccountKey> AccountCache::begin_read(MonotonicTime now) {
    reading_since_ = now;
    return std::exchange(wanted_, {});
}

void AccountCache::end_read(Result<AccountRecords> records) {
    const MonotonicTime read_at = std::exchange(reading_since_, MonotonicTime::never());
    error_ = records ? std::nullopt : std::optional(records.error());
    if (!records) return;
    for (auto& [key, record] : *records) {
        entries_[key] = {std::move(record), read_at};
        wanted_.erase(key);
    }
}

}  // namespace leasehold
