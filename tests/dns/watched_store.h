#pragma once
// The memory store as a keeper sees it in the tests: it counts calls and rows, checks the limit on
// keys, and can fail a call before or after it has taken effect.

#include <gtest/gtest.h>

#include "store/failover_gate.h"
#include "store/memory/memory_lease_store.h"
#include "tests/support/borrowed.h"

namespace leasehold {

class WatchedStore final : public LeaseStore,
                           public DnsStore,
                           public DutyStore,
                           public FailoverGate {
  public:
    /// The references must outlive this object.
    WatchedStore(MemoryDatabase& database, const Epoch& epoch)
        : database_(database), tables_(database.dns()), epoch_(epoch) {}

    Stores all() {
        return {test::borrowed(*this), this, this, nullptr, nullptr, this, [this](MonotonicTime) {
                    return tells_quiet && is_quiet();
                }};
    }

    std::size_t calls = 0, writes = 0, rows_read = 0;
    std::size_t walked_pages = 0;  ///< of dns_record
    bool down = false, tells_quiet = false;
    bool may_write_records = true;
    std::size_t failing_call = 0;  ///< the number of the call that fails; 0: none does
    bool fails_after_acting = false;
    std::function<void()> before_call = [] {};

  private:
    bool is_quiet() const {
        return database_.changed_since({database_.now(), kQuietAfter}).rows.empty() &&
               tables_.requests(Family::V4, 1)->empty();
    }
    template <class Action>
    auto call(Action action) -> decltype(action()) {
        before_call();
        if (++calls != failing_call && !down) return action();
        if (fails_after_acting && !down) (void)action();
        return fail("the connection to the database was lost");
    }
    template <class Action>
    auto read(std::size_t keys, Action action) -> decltype(action()) {
        EXPECT_LE(keys, kDnsKeysMax);
        auto rows = call(action);
        if (rows) rows_read += rows->size();
        return rows;
    }

    Result<Epoch> current_epoch() override {
        if (down) return fail("the connection to the database was lost");
        return epoch_;
    }
    void pin(Epoch) override {}
    Result<void> watch() override { return {}; }
    std::vector<Share> risky_shares() const override { return {}; }
    void leave() override {}

    Result<std::vector<Facts>> look_up(std::span<const Question>) override {
        return fail("not for keepers");
    }
    Result<std::vector<Outcome>> commit(std::span<const Writes>) override {
        return fail("not for keepers");
    }
    Result<std::size_t> reclaim(Share, std::size_t, std::uint32_t) override {
        return fail("not for keepers");
    }
    Result<Page<Lease>> list(const LeaseFilter& filter, const Cursor& cursor) override {
        return call([&] { return Result<Page<Lease>>(database_.list(filter, cursor)); });
    }
    Result<Changes> changed_since(const Mark& mark) override {
        return call([&] { return Result<Changes>(database_.changed_since(mark)); });
    }
    Result<DutyState> take_duty(const DutyClaim& claim, Duration length) override {
        return call([&] { return database_.duties().take_duty(claim, length); });
    }
    Result<void> release_duty(const DutyClaim& claim) override {
        return call([&] { return database_.duties().release_duty(claim); });
    }
    Result<DutyHolders> holders() override { return fail("not for keepers"); }
    Result<std::vector<Lease>> leases_at(std::span<const Ip> addresses) override {
        return read(addresses.size(), [&] { return tables_.leases_at(addresses); });
    }
    Result<std::vector<DnsRecord>> records_at(std::span<const Ip> addresses) override {
        return read(addresses.size(), [&] { return tables_.records_at(addresses); });
    }
    Result<std::vector<DnsRecord>> records_named(std::span<const std::string> names) override {
        return read(names.size(), [&] { return tables_.records_named(names); });
    }
    Result<std::vector<DnsRecord>> list(Family family, DnsRows which,
                                        const std::optional<DnsRecordId>& after,
                                        std::size_t limit) override {
        if (which == DnsRows::All) ++walked_pages;
        return read(limit, [&] { return tables_.list(family, which, after, limit); });
    }
    Result<DnsBacklog> backlog(Family family, const std::string& duty) override {
        return call([&] { return tables_.backlog(family, duty); });
    }
    Result<bool> write(const DutyClaim& claim, const DnsChanges& changes) override {
        if (!may_write_records) return fail("permission denied");
        ++writes;
        std::set<DnsRecordId> ids(changes.erase.begin(), changes.erase.end());
        for (const DnsRecord& record : changes.put) ids.insert(record.id);
        EXPECT_EQ(ids.size(), changes.put.size() + changes.erase.size());
        return call([&] { return tables_.write(claim, changes); });
    }
    Result<void> request(std::span<const DnsRecord> records) override {
        EXPECT_LE(records.size(), kDnsKeysMax);
        return call([&] { return tables_.request(records); });
    }
    Result<std::vector<DnsRequest>> requests(Family family, std::size_t limit) override {
        return read(limit, [&] { return tables_.requests(family, limit); });
    }

    MemoryDatabase& database_;
    DnsStore& tables_;
    const Epoch& epoch_;
};

}  // namespace leasehold
