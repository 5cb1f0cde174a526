#pragma once
// Reads from DNS servers, for the repair. server/dns implements it. Calls block. With a key,
// requests are signed and every answer is verified. GSS-TSIG signs only transfers.

#include <functional>
#include <string>
#include <vector>

#include "base/result.h"
#include "dns/message.h"
#include "domain/dns/dns_settings.h"

namespace leasehold {

class DnsLookup {
  public:
    virtual ~DnsLookup() = default;

    /// Transfers the zone (RFC 5936), and calls `take` for each A, AAAA, PTR and DHCID record, with
    /// names in lower case. The transfer ends early, with an error, if `take` returns false.
    virtual Result<void> transfer(const std::string& zone, const DnsServer& server,
                                  const std::function<bool(DnsRr)>& take) = 0;
    /// The records of this name and type. Empty if there are none.
    virtual Result<std::vector<DnsRr>> query(const std::string& name, DnsType type,
                                             const DnsServer& server) = 0;
};

}  // namespace leasehold
