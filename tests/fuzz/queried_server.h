#pragma once
// A server with a few leases in memory, for the targets that send it lease queries. Its clock
// stands still and nothing changes its leases, so a query always gets the same answers.

#include <memory>
#include <optional>
#include <vector>

#include "base/check.h"
#include "codec/lease_query6.h"
#include "config/load.h"
#include "server/queries/query_run.h"
#include "store/memory/memory_lease_store.h"

namespace leasehold {

class QueriedServer {
  public:
    static const QueriedServer& of(Family family) {
        static const QueriedServer kV4(Family::V4), kV6(Family::V6);
        return family == Family::V4 ? kV4 : kV6;
    }

    std::unique_ptr<LeaseStore> store() const {
        return std::make_unique<MemoryLeaseStore>(database, Random(1));
    }
    std::expected<LeaseQuery, Event> read(ByteView wire, bool bulk) const {
        return read_lease_query(wire, arrival, bulk, config, identifiers);
    }
    /// All messages that answer the query, when the store is read `page_size` leases at a time.
    std::vector<QueryAnswer> answers(const LeaseQuery& query, std::size_t page_size) const {
        if (!query.search) return {query.refusal};
        const auto leases = store();
        std::vector<QueryAnswer> all;
        QueryRun run(query);
        for (int pages = 0; !run.over(); ++pages) {
            check(pages < 100, "a query comes to an end");
            const auto page = run.next(*leases, page_size);
            check(page.has_value(), "the store in memory answers");
            all.insert(all.end(), page->begin(), page->end());
        }
        return all;
    }

    std::shared_ptr<const Config> config;
    Arrival arrival;  ///< from the only requester that is allowed
    ServerIdentifiers identifiers{{address("192.0.2.1")}, {{0, 3, 0, 1, 2, 0, 0, 0, 0, 0xff}}};
    std::shared_ptr<MemoryDatabase> database =
        std::make_shared<MemoryDatabase>([] { return DatabaseTime{1'800'000'000'000'000}; });

  private:
    static constexpr const char* kConfig4 = R"(Dhcp4: {subnet4: [
        {id: 1, subnet: 192.0.2.0/24, pools: [{pool: 192.0.2.10-192.0.2.20}]}]})";
    static constexpr const char* kConfig6 = R"(Dhcp6: {subnet6: [
        {id: 1, subnet: "2001:db8:1::/64", pools: [{pool: "2001:db8:1::/112"}],
         pd-pools: [{prefix: "2001:db8:8::", prefix-len: 48, delegated-len: 56}]},
        {id: 2, subnet: "2001:db8:2::/64"}]})";

    static Ip address(std::string_view text) { return Ip::from_text(text).value(); }

    explicit QueriedServer(Family family) {
        const bool v4 = family == Family::V4;
        const LoadedConfig loaded = parse_config(v4 ? kConfig4 : kConfig6, "fuzz.conf");
        check(loaded.errors.empty(), loaded.errors.empty() ? "" : loaded.errors.front().text());
        const Ip requester = address(v4 ? "192.0.2.254" : "2001:db8:1::9");
        const Ip own = address(v4 ? "192.0.2.1" : "2001:db8:1::1");
        arrival = {requester, 1547, own, "eth0", own};
        Config values = *loaded.configs.of(family);
        values.lease_query.requesters = {{requester, static_cast<std::uint8_t>(v4 ? 32 : 128)}};
        values.lease_query.page_size = 2;
        config = std::make_shared<const Config>(std::move(values));
        if (v4) {
            give(LeaseKind::V4, "192.0.2.10/32", 1, 1);
            give(LeaseKind::V4, "192.0.2.11/32", 1, 2);
            give(LeaseKind::V4, "192.0.2.12/32", 1, 3);
            give(LeaseKind::V4, "198.51.100.10/32", 2, 1);
        } else {
            give(LeaseKind::Na, "2001:db8:1::10/128", 1, 1);
            give(LeaseKind::Pd, "2001:db8:8:100::/56", 1, 1);
            give(LeaseKind::Na, "2001:db8:1::11/128", 1, 2);
            give(LeaseKind::Na, "2001:db8:2::10/128", 2, 2);
        }
    }

    /// The lease of client 3 has ended.
    void give(LeaseKind kind, std::string_view prefix, std::uint32_t subnet_id,
              std::uint8_t client) const {
        const Prefix space = Prefix::from_text(prefix).value();
        Lease lease;
        lease.kind = kind;
        lease.address = space.address;
        lease.prefix_length = space.length;
        lease.subnet_id = subnet_id;
        lease.hwaddr = {2, 0, 0, 0, 0, client};
        lease.client_id = {0, 3, 0, 1, 2, 0, 0, 0, 0, client};
        lease.owner = owner_key(kind, subnet_id, 0, {ClientId::Kind::Duid, lease.client_id});
        lease.valid_lifetime = client == 3 ? 0 : 1000;
        lease.relay_id = {'r', 'e', 'l', 'a', 'y'};
        lease.remote_id = {'p', 'o', 'r', 't', client};
        if (kind != LeaseKind::V4) {
            const Relay6 relay{0, arrival.source, address("fe80::1"), {}};
            lease.user_context = relay_context({&relay, 1});
        }
        const Writes writes{{}, {{lease}}};
        const auto outcomes = store()->commit({&writes, 1});
        check(outcomes && outcomes->front().kind == Outcome::Kind::Applied, "a lease is given");
    }
};

}  // namespace leasehold
