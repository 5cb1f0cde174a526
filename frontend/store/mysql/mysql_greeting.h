#pragma once
// The driver's client library trusts what it was asked for, not what it got: told to use TLS, it
// answers a server that has none with the password in clear if that is what the server wants to
// see (MySQL 8's default, caching_sha2_password). So connections begin with the strictest setting,
// which such a library keeps, and it is loosened only after the server's greeting, the first thing
// on a connection, has said what the server can.

#include "base/bytes.h"
#include "domain/settings/database_settings.h"

namespace leasehold {

/// For the connection that this thread makes while the object lives; the driver has been told to
/// encrypt and to verify the server's name. There is one at a time in a process.
class MySqlGreeting {
  public:
    explicit MySqlGreeting(SslMode wanted);
    ~MySqlGreeting();
    MySqlGreeting(const MySqlGreeting&) = delete;
    MySqlGreeting& operator=(const MySqlGreeting&) = delete;
};

/// Whether a greeting (the packet without its header) offers TLS. False: neither does one that
/// cannot be read.
bool offers_tls(ByteView greeting);

}  // namespace leasehold
