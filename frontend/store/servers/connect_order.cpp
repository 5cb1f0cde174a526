#include "store/servers/connect_order.h"

#include <algorithm>

#include "threads/name_lookup.h"

namespace leasehold {
namespace {

using Clock = Session::Deadline::clock;
using Kind = SessionError::Kind;

/// What one of `sharers` gets of the time that is left.
Session::Deadline share_of(Session::Deadline deadline, std::uint32_t timeout_s,
                           std::size_t sharers) {
    const auto now = Clock::now();
    const auto longest = std::chrono::seconds(std::max(timeout_s, 1U));
    if (deadline == Session::Deadline::max()) return now + longest;
    const Clock::duration left = deadline - now;
    return now + std::min<Clock::duration>(left / static_cast<Clock::rep>(sharers), longest);
}

class Failures {
  public:
    void add(const SessionError& error) {
        all_.kind = error.kind;
        all_.message += (all_.message.empty() ? "" : "; ") + error.message;
    }
    std::unexpected<SessionError> take() { return std::unexpected(std::move(all_)); }

  private:
    SessionError all_;
};

}  // namespace

std::string ConnectTarget::text() const {
    if (host.name.starts_with('/') || host.port == 0) return host.name;
    const bool v6 = host.name.find(':') != std::string::npos;
    return (v6 ? "[" + host.name + "]" : host.name) + ":" + std::to_string(host.port);
}

std::string ConnectTarget::key() const {
    return address.empty() || address == host.name ? text() : text() + " (" + address + ")";
}

SessionResult<void> connect_in_order(const DatabaseConfig& database, std::uint16_t default_port,
                                     std::string_view drivers_own,
                                     const Session::Deadline& deadline, const ConnectTry& connect,
                                     const std::string& first) {
    auto hosts = database_hosts(database.host, database.port == 0 ? default_port : database.port);
    if (!hosts) return std::unexpected(SessionError{Kind::Lost, "host: " + hosts.error().message});
    std::stable_partition(hosts->begin(), hosts->end(), [&](const DatabaseHost& host) {
        const std::string text = ConnectTarget{host, ""}.text();
        return first == text || first.starts_with(text + " (");
    });
    Failures failures;
    for (std::size_t i = 0; i < hosts->size(); ++i) {
        const DatabaseHost& host = (*hosts)[i];
        const auto until = share_of(deadline, database.connect_timeout_s, hosts->size() - i);
        Result<HostAddresses> addresses = HostAddresses{""};
        if (!host.name.starts_with('/') && host.name != drivers_own) {
            const auto left = std::chrono::ceil<std::chrono::microseconds>(until - Clock::now());
            addresses = look_up_server(host.name, {left.count()});
        }
        if (!addresses) {
            failures.add({Kind::Lost, "could not translate host name \"" + host.name +
                                          "\": " + addresses.error().message});
            continue;
        }
        std::stable_partition(addresses->begin(), addresses->end(),
                              [&](const std::string& address) {
                                  return ConnectTarget{host, address}.key() == first;
                              });
        for (std::size_t k = 0; k < addresses->size(); ++k) {
            const auto done = connect({host, (*addresses)[k]},
                                      share_of(std::min(until, deadline),
                                               database.connect_timeout_s, addresses->size() - k));
            if (done) return {};
            failures.add(done.error());
        }
    }
    return failures.take();
}

}  // namespace leasehold
