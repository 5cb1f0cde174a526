#pragma once
// Remembers which DNS servers are failing, so that the keeper tries the next one, and sends a
// failing one only an occasional update to see whether it is back.

#include <map>
#include <optional>
#include <set>
#include <string>

#include "dns/events.h"
#include "domain/dns/dns_settings.h"

namespace leasehold {

class TargetHealth {
  public:
    /// `events` must outlive this object.
    explicit TargetHealth(const DnsEvents& events) : events_(events) {}

    /// The first of the zone's servers that works, or is due for a trial. nullptr: there is none.
    /// Choosing a server for a trial postpones its next one.
    const DnsServer* choose(const DnsZone& zone, MonotonicTime now);
    /// True if choose() would return a server.
    bool is_open(const DnsZone& zone, MonotonicTime now) const;
    /// True if some server of the zone has not failed.
    bool works(const DnsZone& zone) const;
    bool works(const DnsZone& zone, const DnsServer& server) const {
        return failure_of(zone, server) == nullptr;
    }
    /// The last error of the zone's first failing server.
    std::string error_of(const DnsZone& zone) const;

    /// The server did not answer. All of its zones fail, unless it has answered for another zone
    /// since this one last timed out. That happens if it forwards this zone to a dead primary.
    void unreachable(const DnsZone& zone, const DnsServer& server, const std::string& error,
                     MonotonicTime now);
    /// The server answered, but takes no updates of this zone.
    void rejected(const DnsZone& zone, const DnsServer& server, const std::string& error,
                  MonotonicTime now);
    /// True: the server had been failing.
    bool succeeded(const DnsZone& zone, const DnsServer& server);

    /// Since when every update has failed; nullopt if the last one did not.
    std::optional<MonotonicTime> failing_since() const { return failing_since_; }
    /// After a reload, which may have corrected a key or an address: every server is due at once.
    void retry_all();

  private:
    struct Failure {
        std::string error;
        MonotonicTime failed_at;
        MonotonicTime trial_ends_at;  ///< zero unless a trial is under way
        bool due_at_once = false;
    };

    static std::string key_of(const DnsZone& zone, const DnsServer& server);
    const Failure* failure_of(const DnsZone& zone, const DnsServer& server) const;
    bool is_usable(const DnsZone& zone, const DnsServer& server, MonotonicTime now) const;
    void fail(const std::string& key, const std::string& error, MonotonicTime now);

    const DnsEvents& events_;
    /// By DnsServer::text() for an unreachable server, and by key_of() for one zone of a server.
    std::map<std::string, Failure> failures_;
    std::set<std::string> silent_;  ///< key_of() each zone that has not succeeded since a timeout
    std::optional<MonotonicTime> failing_since_;
};

}  // namespace leasehold
