#pragma once
// A model of a primary DNS server that takes updates (RFC 2136), and of a kea-dhcp-ddns in front of
// it. The keeper's tests and the simulator share it. It uses none of the keeper's logic.

#include <map>
#include <set>
#include <string>
#include <vector>

#include "dns/message.h"

namespace leasehold {

class DnsServerModel {
  public:
    struct Rrset {
        std::uint32_t ttl = 0;
        std::set<Bytes> data = {};
        bool operator==(const Rrset&) const = default;
    };
    using Node = std::map<DnsType, Rrset>;

    /// RFC 2136 §3.1 to §3.4.
    DnsCode update(const DnsUpdate& update);
    /// Makes the updates that kea-dhcp-ddns makes for this request.
    void change(const NameChange& change);

    /// Adds a record directly, as an administrator does.
    void put(const std::string& name, DnsType type, Bytes data, std::uint32_t ttl = 3600);
    /// The A, AAAA and PTR records of a name as text, in this order, with spaces between them.
    std::string resolve(const std::string& name) const;
    /// Empty if the name has no records.
    Node node(const std::string& name) const;

    std::set<std::string> zones, refused_zones, refused_names;
    std::set<DnsType> refused_types;     ///< checked before the prerequisites, as BIND does
    std::set<std::string> hidden_zones;  ///< NOTIMP, as Samba answers for a zone that it lacks
    std::set<std::string> failing_names, silent_zones;  ///< SERVFAIL; no answer at all
    std::map<std::string, Node> names;                  ///< no node or RRset is empty

  private:
    DnsCode check(const DnsUpdate& update) const;
    void apply(const DnsRr& change);
    bool change_forward(const NameChange& change);
};

/// The RDATA of a PTR record.
Bytes pointer_data(const std::string& name);

}  // namespace leasehold
