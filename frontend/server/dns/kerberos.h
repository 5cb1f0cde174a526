#pragma once
// Adapts MIT Kerberos and its GSS-API.

#include <memory>
#include <string>

#include "dns/wire/signer.h"

namespace leasehold {

/// The client's side of a security context (RFC 2743 §1.1.3). One thread establishes it. After that
/// any thread may sign and verify, which never blocks.
class GssContext : public TsigSigner {
  public:
    /// Takes the server's last token, which is empty at first, and returns the next one to send.
    virtual Result<Bytes> advance(ByteView token) = 0;
    virtual bool is_established() const = 0;

    virtual const std::string& client_principal() const = 0;
    /// How long the ticket was valid when it was obtained.
    virtual Duration ticket_lifetime() const = 0;
};

/// Gets a ticket for the server, which blocks for as long as the KDC is silent. An error has the
/// cause and the remedy. Its kind is Refused if the KDC has refused the account or its key.
Result<std::shared_ptr<GssContext>> begin_gss_context(const GssPeers& peers, std::string key_name);

}  // namespace leasehold
