#pragma once
// The updates that are under way. A job adds or removes one record, in one or more exchanges, and
// tries the servers of its zone in turn. It never touches the database.

#include <deque>
#include <map>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "dns/sender.h"
#include "dns/steps.h"
#include "dns/target_health.h"

namespace leasehold {

struct DnsJob {
    /// Alias: the name that is updated has a CNAME record.
    enum class Outcome : std::uint8_t { Done, Conflict, Alias, Refused, Failed };

    DnsRecord record;  ///< as it was when the job began
    bool adds = true;
    /// Only a request to kea-dhcp-ddns can have both.
    bool forward = false, reverse = false;
    DnsZone zone;       ///< a copy, because a reload may come before the job ends
    std::string owner;  ///< the name that is updated
    Duration timeout = {};
    std::optional<DhcpDdnsClient> through_kea = {};
    DhcpdName dhcpd = {};  ///< see first_step()
    /// The address of another marked record that may have the name. Cleared if it does not.
    std::optional<Ip> displaced = {};
    /// For a removal: the row that takes the record over. Cleared if the handover fails.
    std::optional<DnsRecord> heir = {};

    bool was_sent = false;
    bool is_confirmed = false;  ///< a server has added or removed the record
    Outcome outcome = Outcome::Failed;
    std::string error = {};
    std::string route = {};  ///< for traces: " at 192.0.2.53 port 53, with GSS-TSIG"

    /// An update that met a conflict has changed nothing. Its DHCID must not be taken for the one
    /// in DNS, because the record's next job may have borrowed another.
    bool may_have_changed_dns() const {
        return was_sent && outcome != Outcome::Conflict && outcome != Outcome::Alias;
    }
};

class DnsJobs {
  public:
    /// The references must outlive this object.
    DnsJobs(DnsSender& sender, TargetHealth& health) : sender_(sender), health_(health) {}

    /// True if a job, running or finished, has the record's address, or a name that it needs. Only
    /// forward updates reserve the name, so the PTRs of clients that share one go in parallel.
    bool is_busy(const DnsRecord& record) const {
        return addresses_.contains(record.id.address) ||
               (is_pending(record.forward) && names_.contains(record.name));
    }
    /// How many more jobs the zone's first server may get. Each server has its own limit, so that a
    /// slow one takes no room from the others.
    std::size_t room(const DnsZone& zone) const;
    /// See DnsSender::awaits_key().
    bool awaits_key(const DnsZone& zone) const { return sender_.awaits_key(zone.servers.front()); }

    /// Reserves the job's name and address. It is sent by the next send_waiting().
    void add(DnsJob job);
    void send_waiting(MonotonicTime now);
    void take(const DnsReply& reply, MonotonicTime now);

    std::size_t running() const { return jobs_.size(); }
    const std::vector<DnsJob>& finished() const { return finished_; }
    /// Hands out the finished jobs, and frees their names and addresses.
    std::vector<DnsJob> take_finished();
    /// Ends all jobs. Returns those that may have changed DNS.
    std::vector<DnsJob> abandon();
    /// Drops the jobs that were added since the last send_waiting().
    void drop_new();
    /// True once after a failing server has come back.
    bool take_recovery() { return std::exchange(recovered_, false); }
    /// A zone with GSS-TSIG whose server has refused several names and changed none; or empty. Any
    /// principal of the realm can sign, so one without rights looks like that.
    std::string refusing_zone() const;
    void forget_refusals() { refusals_.clear(); }

  private:
    /// Updates that change nothing. They find out whether a server refuses all names, or only one.
    enum class Probe : std::uint8_t { None, Empty, Neighbour, BelowApex };
    struct Running {
        DnsJob job;
        UpdateStep step;
        const DnsServer* server = nullptr;  ///< in job.zone; nullptr while the job waits
        unsigned exchanges = 0;
        std::size_t servers_tried = 0;
        Probe probe = Probe::None;   ///< the one that is under way
        Probe passed = Probe::None;  ///< the one that has succeeded before
    };
    /// The jobs of all zones that have the same first server.
    struct Lane {
        std::deque<std::uint64_t> waiting;
        std::size_t sent = 0;
    };

    struct Refusals {
        std::set<std::string> refused;  ///< a few of the names
        bool has_changed = false;
    };

    Lane& lane_of(const DnsJob& job) { return lanes_[job.zone.servers.front().text()]; }
    void send(std::uint64_t id, Running& running);
    /// Sends the next probe after a refusal with this code. False: there is none.
    bool send_probe(std::uint64_t id, Running& running, DnsCode code);
    void try_next_server(std::uint64_t id, Running& running, MonotonicTime now);
    void advance(std::uint64_t id, Running& running, DnsCode code, MonotonicTime now);
    void finish(std::uint64_t id, DnsJob::Outcome outcome, std::string error = "");
    void note_refusals(const DnsJob& job);
    void release(const DnsJob& job);

    DnsSender& sender_;
    TargetHealth& health_;
    std::map<std::uint64_t, Running> jobs_;
    std::map<std::string, Lane> lanes_;
    std::vector<DnsJob> finished_;
    std::set<std::string> names_;
    std::set<Ip> addresses_;
    std::map<std::string, Refusals> refusals_;  ///< by zone
    std::uint64_t next_id_ = 0, first_new_ = 0;
    bool recovered_ = false;
};

}  // namespace leasehold
