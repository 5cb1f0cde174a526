#pragma once
// The driver's client library trusts what it was asked for, not what it got: told to use TLS, it
// answers a server that has none with the password in clear if that is what the server wants to
// see (MySQL 8's default, caching_sha2_password). So connections begin with the strictest setting,
// which such a library keeps, and it is loosened only after the server's greeting, the first thing
// on a connection, has said what the server can.

#include <atomic>

#include "base/bytes.h"
#include "domain/settings/database_settings.h"

namespace leasehold {

/// Watches the connection that this thread makes while the object lives. Unless `wanted` is
/// Disable, the driver must be told to encrypt and to verify the server's name. Only one may exist
/// at a time.
class MySqlGreeting {
  public:
    explicit MySqlGreeting(SslMode wanted);
    ~MySqlGreeting();
    MySqlGreeting(const MySqlGreeting&) = delete;
    MySqlGreeting& operator=(const MySqlGreeting&) = delete;

    /// The connection's descriptor, or -1 until the server has sent something. Thread-safe.
    int descriptor() const { return descriptor_; }
    /// A greeting that comes after this call ends its connection. Thread-safe.
    void expire() { is_expired_ = true; }
    /// For the client library's callback, when the server has sent something.
    void note_socket(int descriptor);

  private:
    std::atomic<int> descriptor_ = -1;
    std::atomic<bool> is_expired_ = false;
};

/// Whether a greeting (the packet without its header) offers TLS. False: neither does one that
/// cannot be read.
bool offers_tls(ByteView greeting);

}  // namespace leasehold
