#pragma once
// A keeper's session with the simulated database. A failed write may or may not have happened.

#include "database/sim_store.h"
#include "store/dns/dns_store.h"
#include "tests/support/borrowed.h"

namespace leasehold::sim {

class KeeperStore final : public SimStore, public DnsStore, public DutyStore {
  public:
    KeeperStore(SimDatabase& database, SimSession session, Oracle& oracle, Counts& counts)
        : SimStore(database, std::move(session), oracle, counts), tables_(database.rows.dns()) {}

    Stores all() { return {test::borrowed(*this), this, this}; }
    using SimStore::list;

    Result<DutyState> take_duty(const DutyClaim& claim, Duration length) override {
        return call(&DutyStore::take_duty, claim, length);
    }
    Result<void> release_duty(const DutyClaim& claim) override {
        return call(&DutyStore::release_duty, claim);
    }
    Result<DutyHolders> holders() override { return fail("not for keepers"); }
    Result<std::vector<Lease>> leases_at(std::span<const Ip> addresses) override {
        return call(&DnsStore::leases_at, copy(addresses));
    }
    Result<std::vector<DnsRecord>> records_at(std::span<const Ip> addresses) override {
        return call(&DnsStore::records_at, copy(addresses));
    }
    Result<std::vector<DnsRecord>> records_named(std::span<const std::string> names) override {
        return call(&DnsStore::records_named, copy(names));
    }
    Result<std::vector<DnsRecord>> list(Family family, DnsRows which,
                                        const std::optional<DnsRecordId>& after,
                                        std::size_t limit) override {
        return call(&DnsStore::list, family, which, after, limit);
    }
    Result<DnsBacklog> backlog(Family family, const std::string& duty) override {
        return call(&DnsStore::backlog, family, duty);
    }
    Result<bool> write(const DutyClaim& claim, const DnsChanges& changes) override {
        return call(&DnsStore::write, claim, changes);
    }
    Result<void> request(std::span<const DnsRecord> records) override {
        return call(&DnsStore::request, copy(records)).transform([this] { on_request(); });
    }
    Result<std::vector<DnsRequest>> requests(Family family, std::size_t limit) override {
        return call(&DnsStore::requests, family, limit);
    }

    std::function<void()> on_request = [] {};  ///< called after a successful request()

  private:
    template <class T>
    static std::vector<T> copy(std::span<const T> items) {
        return {items.begin(), items.end()};
    }

    /// The arguments are copied, because the call may reach the database after its caller died.
    template <class T, class Store, class... Parameters, class... Arguments>
    Result<T> call(Result<T> (Store::*method)(Parameters...), const Arguments&... arguments) {
        auto answer = answer_to<Result<T>>([&tables = tables_, method, arguments...] {
            return (dynamic_cast<Store&>(tables).*method)(arguments...);
        });
        if (!answer) return std::unexpected(answer.error());
        return *std::move(answer);
    }

    DnsStore& tables_;
};

}  // namespace leasehold::sim
