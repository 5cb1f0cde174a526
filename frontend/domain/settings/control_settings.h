#pragma once
// control-sockets: where the frontend accepts commands, and from which users.

#include <cstdint>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "base/ip.h"
#include "base/time.h"
#include "domain/settings/role.h"
#include "domain/settings/sign_on_settings.h"

namespace leasehold {

/// A user of HTTP basic authentication (RFC 7617).
struct ControlClient {
    std::string user, password;
    Role role = Role::Admin;
    bool operator==(const ControlClient&) const = default;
};

/// One of control-sockets. The members from `address` on apply to HTTP and HTTPS only.
struct ControlSocketConfig {
    enum class Type : std::uint8_t { Unix, Http, Https };
    Type type = Type::Unix;
    Role role = Role::Admin;  ///< no user of this socket gets a higher role
    std::string path;         ///< socket-name, for a unix socket
    Ip address = Ip::v4(0x7f000001);
    std::uint16_t port = 8000;
    std::string trust_anchor, cert_file, key_file;
    bool cert_required = true;                                 ///< clients must show a certificate
    std::vector<std::pair<std::string, std::string>> headers;  ///< added to every answer
    std::string realm;
    std::vector<ControlClient> clients;
    bool accounts = false;  ///< it also admits the accounts in the lease database
    std::optional<SignOnSettings> sign_on = std::nullopt;
    Duration session_lifetime = seconds(43'200), session_idle_time = seconds(1800);
    std::vector<Prefix> trusted_proxies = {};  ///< their X-Forwarded-For names the caller
    bool restricted = false;  ///< restrict-commands: accept only the commands of high availability
    /// Other hosts reach it without credentials, and it has no `role`: it answers only monitors.
    bool only_monitoring = false;
    /// The DNS name in this server's own `url`. Once it is resolved, it replaces `address`.
    std::string host = {};
    bool operator==(const ControlSocketConfig&) const = default;

    /// False: it asks nobody to log in.
    bool has_users() const { return accounts || sign_on || !clients.empty(); }
};

}  // namespace leasehold
