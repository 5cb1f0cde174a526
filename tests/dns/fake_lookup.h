#pragma once
// DNS servers for tests of the repair. All of them have the same records.

#include <map>
#include <set>

#include "codec/domain_name.h"
#include "dns/lookup.h"

namespace leasehold::test {

/// example.org and the reverse zone of 192.0.2.0/24, on one server.
inline DnsSettings example_zones() {
    const std::vector<DnsServer> servers{{Ip::v4(0xc0000235)}};
    DnsSettings settings;
    settings.forward["example.org"] = {"example.org", servers};
    settings.reverse["2.0.192.in-addr.arpa"] = {"2.0.192.in-addr.arpa", servers};
    return settings;
}

class FakeLookup : public DnsLookup {
  public:
    Result<void> transfer(const std::string& zone, const DnsServer& server,
                          const std::function<bool(DnsRr)>& take) override {
        if (times_out(server)) return fail("no answer");
        if (!allows_transfers) return fail("the transfer was refused");
        for (const auto& [name, rr] : records) {
            if (name.ends_with("." + zone) && !take(rr)) return fail("ended early");
        }
        return {};
    }
    Result<std::vector<DnsRr>> query(const std::string& name, DnsType type,
                                     const DnsServer& server) override {
        if (times_out(server)) return fail("no answer");
        ++queries;
        std::vector<DnsRr> found;
        for (auto [at, end] = records.equal_range(name); at != end; ++at) {
            if (at->second.type == type) found.push_back(at->second);
        }
        return found;
    }

    void add_address(const std::string& name, const Ip& address, const Bytes& dhcid) {
        add(name, address.is_v4() ? DnsType::A : DnsType::Aaaa, to_bytes(address.bytes()));
        add(name, DnsType::Dhcid, dhcid);
    }
    void add_pointer(const std::string& owner, const std::string& name, const Bytes& dhcid) {
        Writer data;
        write_domain_name(name, data);
        add(owner, DnsType::Ptr, data.take());
        add(owner, DnsType::Dhcid, dhcid);
    }

    std::multimap<std::string, DnsRr> records;
    bool allows_transfers = true;
    std::set<Ip> dead;
    std::size_t queries = 0, timeouts = 0;

  private:
    void add(const std::string& name, DnsType type, const Bytes& data) {
        if (!data.empty()) records.emplace(name, DnsRr{name, type, DnsClass::In, 600, data});
    }
    bool times_out(const DnsServer& server) {
        timeouts += dead.count(server.address);
        return dead.contains(server.address);
    }
};

}  // namespace leasehold::test
