#pragma once
// A ticket for one DNS server, in a private cache in memory. It adapts MIT Kerberos. One thread
// uses it.

#include <memory>
#include <string>

#include "base/result.h"
#include "domain/dns/gss_settings.h"

namespace leasehold {

struct KerberosTicket {
    std::string cache_name;  ///< for the GSS-API
    std::string client, server;
    Duration lifetime;
    std::shared_ptr<const void> cache;  ///< the cache exists for as long as this does
};

/// With a keytab it logs in anew each time, so that a replaced keytab takes effect. See
/// begin_gss_context() for errors.
Result<KerberosTicket> get_kerberos_ticket(const GssPeers& peers);

}  // namespace leasehold
