#pragma once
// The tables of DNS updates: `dns_record` and `dns_request`. After an error, a write may or may not
// have happened.

#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "base/result.h"
#include "codec/family.h"
#include "domain/dns/dns_record.h"
#include "domain/lease.h"
#include "store/duties/duty_store.h"

namespace leasehold {

/// Everything that one transaction of the keeper writes. No id occurs twice.
struct DnsChanges {
    std::vector<DnsRecord> put = {};  ///< inserted or replaced
    std::vector<DnsRecordId> erase = {};
    std::vector<std::uint64_t> requests_done = {};
    std::vector<DnsRecord> new_requests = {};

    bool empty() const {
        return put.empty() && erase.empty() && requests_done.empty() && new_requests.empty();
    }
};

/// The pending records of one family.
struct DnsBacklog {
    DatabaseTime now;
    std::uint64_t records = 0;
    std::optional<DatabaseTime> oldest = {};  ///< the earliest planned_at among them
    std::string error = {};                   ///< the error of any one of them that has one
    std::string keeper = {};  ///< the frontend that holds the duty; empty if none does
};

enum class DnsRows : std::uint8_t { All, Pending };

/// The most addresses or names in one call.
inline constexpr std::size_t kDnsKeysMax = 1024;
/// See DnsStore::records_named().
inline constexpr std::size_t kNamesakesMax = 16;

class DnsStore {
  public:
    virtual ~DnsStore() = default;

    /// The rows of `lease` at these addresses, in any state and any order.
    virtual Result<std::vector<Lease>> leases_at(std::span<const Ip> addresses) = 0;
    /// The records of these addresses, in any order.
    virtual Result<std::vector<DnsRecord>> records_at(std::span<const Ip> addresses) = 0;
    /// Records of both families with these names, in any order. Thousands of devices may share a
    /// name, so the answer and its cost are bounded. For each name, family and forward state it has
    /// at least the kNamesakesMax records with the latest `since`.
    virtual Result<std::vector<DnsRecord>> records_named(std::span<const std::string> names) = 0;
    /// Up to `limit` records of the family after this id, ascending by id.
    virtual Result<std::vector<DnsRecord>> list(Family family, DnsRows which,
                                                const std::optional<DnsRecordId>& after,
                                                std::size_t limit) = 0;
    virtual Result<DnsBacklog> backlog(Family family, const std::string& duty) = 0;

    /// Writes all changes in one durable transaction, provided that the duty has not passed to
    /// another instance. False: it has, and nothing was written.
    virtual Result<bool> write(const DutyClaim& claim, const DnsChanges& changes) = 0;

    /// Adds a DnsRequest for each record.
    virtual Result<void> request(std::span<const DnsRecord> records) = 0;
    /// Up to `limit` requests of the family, the oldest first.
    virtual Result<std::vector<DnsRequest>> requests(Family family, std::size_t limit) = 0;
};

}  // namespace leasehold
