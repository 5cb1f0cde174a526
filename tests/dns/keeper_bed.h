#pragma once
// Keepers over the memory store and the model of a DNS server, in virtual time. It starts with one
// keeper for each family. A test fails if a keeper spins.

#include <deque>

#include "dns/failover_check.h"
#include "dns/keeper.h"
#include "tests/dns/model_lookup.h"
#include "tests/dns/model_sender.h"
#include "tests/dns/watched_store.h"

namespace leasehold {

class KeeperBed {
  public:
    struct Frontend {
        Frontend(KeeperBed& bed, Family of);

        Family family;
        WatchedStore store;
        ModelSender sender;
        DnsKeeper keeper;
        std::optional<FailoverCheck> checker;
        bool frozen = false;
    };

    static constexpr std::uint32_t kReservingSubnet = 99;
    static inline const Ip kServer = Ip::v4(0xc6336401), kOtherServer = Ip::v4(0xc6336402);

    /// The zones are example.org, in-addr.arpa and ip6.arpa, all on kServer. The first
    /// 1,000 addresses of each family are a pool.
    KeeperBed();

    Frontend& start(Family family);
    /// Gives `rules` and `zones` to all keepers.
    void reload();
    /// Adds a forward zone to `zones` and to the server.
    void add_zone(const std::string& name, std::vector<DnsServer> servers);
    void run(Duration length = seconds(1));
    /// Runs until no record is pending, but no longer than `limit`. Returns the time that it took.
    Duration drain(Duration limit);

    /// The nth address of a family.
    static Ip address(unsigned number, Family family = Family::V4);
    /// Writes a lease for a client that is identified by its number.
    Lease give(const Ip& at, unsigned client, const std::string& name);
    void change(Lease lease);
    void end(Lease lease, LeaseState state = LeaseState::Released);

    std::string resolve(const std::string& name) const { return server.resolve(name); }
    std::string pointer(const Ip& at) const { return server.resolve(reverse_name(at)); }
    /// The address's only row.
    DnsRecord row(const Ip& at);
    /// True if both DNS and `dns_record` are empty.
    bool is_clean();
    DatabaseTime database_now() const { return DatabaseTime{1'700'000'000'000'000 + now_.us}; }

    DdnsRules rules{.send_updates = true};
    /// Reservations in the subnet kReservingSubnet, which has all addresses of address().
    std::vector<Reservation> reservations;
    bool has_hosts_database = false;
    std::optional<DnsSettings> zones = DnsSettings();  ///< nullopt: use kea-dhcp-ddns
    MemoryDatabase database{[this] { return database_now(); }};
    DnsNetwork network;
    DnsServerModel& server = network.server;
    ModelLookup lookup{network};
    Epoch epoch = 0;     ///< 0: the database has no failovers
    Duration call_time;  ///< how long each call of a store blocks
    std::map<DnsEvent, std::size_t> events;
    std::deque<Frontend> frontends;

  private:
    void tick(Frontend& frontend);
    void configure(Frontend& frontend) const;

    MonotonicTime now_{1'000'000};
    std::multimap<MonotonicTime, std::function<void()>> in_transit_;
    std::uint64_t last_id_ = 0;
};

}  // namespace leasehold
