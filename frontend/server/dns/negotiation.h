#pragma once
// Negotiates one GSS-TSIG key with a DNS server (RFC 3645 §3.1). It blocks, and has no state.

#include <string>

#include "server/dns/kerberos.h"
#include "server/dns/login_gate.h"

namespace leasehold {

struct GssKey {
    SharedSigner signer;
    std::string client_principal;
    MonotonicTime expires;
};

/// See begin_gss_context() for errors.
Result<GssKey> negotiate_gss_key(const GssServer& server, LoginGate& gate);
/// The part that follows the ticket: the exchange of tokens with the DNS server.
Result<GssKey> establish_gss_key(const std::shared_ptr<GssContext>& context,
                                 const GssServer& server);

}  // namespace leasehold
