#pragma once
// The tables of DNS updates, and the duties that fence them, for a MemoryDatabase. Thread-safe.

#include <map>
#include <mutex>
#include <set>
#include <tuple>

#include "store/dns/dns_store.h"

namespace leasehold {

class MemoryDatabase;

class MemoryDnsStore final : public DnsStore, public DutyStore {
  public:
    /// `leases` gives the leases and the clock, and must outlive this object.
    explicit MemoryDnsStore(const MemoryDatabase& leases) : leases_(leases) {}

    Result<DutyState> take_duty(const DutyClaim& claim, Duration length) override;
    Result<void> release_duty(const DutyClaim& claim) override;
    Result<DutyHolders> holders() override;
    Result<std::vector<Lease>> leases_at(std::span<const Ip> addresses) override;
    Result<std::vector<DnsRecord>> records_at(std::span<const Ip> addresses) override;
    Result<std::vector<DnsRecord>> records_named(std::span<const std::string> names) override;
    Result<std::vector<DnsRecord>> list(Family family, DnsRows which,
                                        const std::optional<DnsRecordId>& after,
                                        std::size_t limit) override;
    Result<DnsBacklog> backlog(Family family, const std::string& duty) override;
    Result<bool> write(const DutyClaim& claim, const DnsChanges& changes) override;
    Result<void> request(std::span<const DnsRecord> records) override;
    Result<std::vector<DnsRequest>> requests(Family family, std::size_t limit) override;

  private:
    struct Duty {
        DutyClaim holder;
        DatabaseTime ends_at;
        std::uint64_t term = 0;
    };
    /// Records of one name, family and forward state, the newest first.
    using Namesakes = std::set<std::pair<DatabaseTime, DnsRecordId>, std::greater<>>;
    using NameKey = std::tuple<std::string, bool, DnsState>;

    void erase(const DnsRecordId& id);

    const MemoryDatabase& leases_;
    std::mutex mutex_;
    std::map<std::string, Duty> duties_;
    std::map<DnsRecordId, DnsRecord> records_;
    std::set<DnsRecordId> pending_;
    std::map<NameKey, Namesakes> by_name_;
    std::map<std::uint64_t, DnsRecord> requests_;
    std::uint64_t last_request_ = 0;
};

}  // namespace leasehold
