#pragma once
// Reads the messages of a zone transfer (RFC 5936 §2.2). With a key, it passes a record on only
// after a signature has covered it.

#include <functional>
#include <string>
#include <utility>
#include <vector>

#include "dns/wire/transaction.h"

namespace leasehold {

class ZoneTransfer {
  public:
    /// `transaction` has the query for kDnsAxfr. For `take`, see DnsLookup::transfer().
    ZoneTransfer(DnsTransaction transaction, std::function<bool(DnsRr)> take)
        : transaction_(std::move(transaction)), take_(std::move(take)) {}

    /// Takes the next message. True: it was the last. An error ends the transfer.
    Result<bool> read(ByteView wire, WallTime now);

  private:
    DnsTransaction transaction_;
    std::function<bool(DnsRr)> take_;
    std::vector<DnsRr> unverified_;
    unsigned soa_count_ = 0;  ///< the zone's SOA is the first record and the last
};

}  // namespace leasehold
