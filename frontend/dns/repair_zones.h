#pragma once
// The repair's view of DNS: a copy of each zone that it may transfer, and queries for the others.
// Calls block. A server that fails a query is not asked again, which bounds the waiting.

#include <deque>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <unordered_map>
#include <vector>

#include "dns/lookup.h"
#include "domain/config.h"
#include "domain/dns/dns_record.h"

namespace leasehold {

/// The records of one name.
struct DnsNode {
    std::vector<Ip> addresses = {};
    std::vector<std::string> pointers = {};
    Bytes dhcid = {};
};

struct ZoneReport {
    std::string name;
    bool transferred = false;  ///< otherwise only known names are queried
    std::string error = {};    ///< why it was not transferred, or why a query failed
    bool answers = false;      ///< one of its servers has answered, and has not failed since
};

/// An A, AAAA or PTR record from a copy. The id has only its address.
struct FoundRecord {
    DnsRecord record;
    bool forward = true;
    /// A pointer at the address of another name. It counts as wrong, and not also as an orphan.
    bool is_misplaced = false;
};

class RepairZones {
  public:
    /// Covers the zone named `only`, or all if that is empty. The copies together hold at most
    /// `records_max` records. The references must outlive this object.
    RepairZones(std::vector<std::shared_ptr<const Config>> families, const DnsSettings& settings,
                DnsLookup& lookup, const std::string& only, std::size_t records_max);

    /// Tries one server of one zone. False: there was nothing left to try.
    bool transfer_next();

    DnsPlace place_of(const DnsRecord& record, bool forward) const;
    bool covers(const DnsPlace& place) const { return index_.contains(place.zone); }
    /// The name's records at the time of the transfer. nullptr: the zone has no copy.
    const DnsNode* copy_of(const DnsPlace& place) const;
    /// The name's present records of this type, and its DHCID. nullopt: no server answers.
    std::optional<DnsNode> query(const DnsPlace& place, DnsType type);
    /// Removes names from the copies until it has about `count` records. Empty after the last.
    std::deque<FoundRecord> take_records(std::size_t count);

    /// True once the queries since begin_step() have taken long enough for one step.
    bool step_is_full() const;
    void begin_step() { lookups_ = 0; }

    std::vector<ZoneReport> reports() const;

  private:
    struct Zone {
        const DnsZone* settings = nullptr;
        ZoneReport report;
        std::optional<Ip> classless_first = {};
        std::size_t servers_tried = 0;
        std::size_t query_server = 0;  ///< the servers before this one have failed a query
        std::unordered_map<std::string, DnsNode> nodes = {};
    };

    Result<void> transfer(Zone& zone, const DnsServer& server);

    std::vector<std::shared_ptr<const Config>> families_;
    const DnsSettings& settings_;
    DnsLookup& lookup_;
    std::size_t room_;
    std::vector<Zone> zones_;
    std::map<const DnsZone*, std::size_t> index_;
    std::size_t transferring_ = 0, taking_ = 0;
    std::size_t lookups_ = 0;  ///< in this step

    /// A server that has never answered is given up for all zones after a few failures. One failure
    /// is not enough, because a server may reject only one zone.
    struct ServerHistory {
        bool has_answered = false;
        unsigned failed_transfers = 0, failed_queries = 0;
        std::string error;
    };
    std::map<std::string, ServerHistory> servers_;
};

}  // namespace leasehold
