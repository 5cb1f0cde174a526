#pragma once
// The things that the parts of a keeper share during one tick.

#include "dns/reserved_names.h"
#include "domain/config.h"
#include "domain/dns/dns_settings.h"
#include "store/dns/dns_store.h"
#include "store/stores.h"

namespace leasehold {

struct KeeperContext {
    const Stores& stores;
    DnsStore& records;
    const DutyClaim& claim;
    const Config& config;
    const DnsSettings* zones = nullptr;  ///< nullptr: requests go to kea-dhcp-ddns
    MonotonicTime now;
    DatabaseTime database_now;  ///< an estimate, from the last renewal of the duty
    const ReservedNames& reserved;

    /// A pause between two searches for missed work, which are rarer in an idle cluster.
    Duration relaxed(Duration pause) const { return {pause.us * (stores.is_quiet(now) ? 10 : 1)}; }

    /// Commits the changes, and fails if the duty has passed to another frontend.
    Result<void> write(const DnsChanges& changes) const {
        if (changes.empty()) return {};
        return records.write(claim, changes).and_then([](bool written) -> Result<void> {
            if (!written) return fail("another frontend has taken over the DNS updates");
            return {};
        });
    }
};

}  // namespace leasehold
