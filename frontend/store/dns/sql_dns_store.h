#pragma once
// The DnsStore for every SQL database. A request keeps only the fields that DnsRequest says the
// keeper uses. Belongs to one thread.

#include "base/random.h"
#include "store/dns/dns_store.h"
#include "store/sql/database.h"

namespace leasehold {

class SqlDnsStore final : public DnsStore {
  public:
    /// Both must outlive this object. `random` generates the ids of requests.
    SqlDnsStore(Database& database, Random& random) : database_(database), random_(random) {}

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
    std::uint64_t first_request_id();

    Database& database_;
    Random& random_;
};

}  // namespace leasehold
