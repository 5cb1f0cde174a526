#include "admin/import/lists/lease_list.h"

#include <algorithm>

#include "admin/import/import_command.h"
#include "base/text.h"
#include "codec/duid.h"
#include "store/hosts/host_row.h"
#include "store/leases/lease_loader.h"

namespace leasehold {
namespace {

constexpr std::size_t kListProblemsShown = 200;

class ListedLeases final : public LeaseSource {
  public:
    using Leases = std::map<std::pair<LeaseKind, Ip>, Lease>;
    ListedLeases(const Leases& leases, std::size_t problems)
        : leases_(leases), next_(leases.begin()), problems_(problems) {}

    Result<std::uint64_t> count() override { return leases_.size(); }
    std::uint64_t unreadable() const override { return problems_; }
    Result<std::vector<SourceLease>> next_page() override {
        std::vector<SourceLease> page;
        for (; next_ != leases_.end() && page.size() < kLoadMax; ++next_)
            page.push_back({next_->second, "", false});
        if (page.empty()) next_ = leases_.begin();
        return page;
    }

  private:
    const Leases& leases_;
    Leases::const_iterator next_;
    std::size_t problems_;
};

class ListedHosts final : public HostSource {
  public:
    using Hosts = std::map<Ip, SourceHost>;
    ListedHosts(const Hosts& hosts, std::string_view name)
        : hosts_(hosts), next_(hosts.begin()), name_(name) {}

    std::string_view server() const override { return name_; }
    Result<std::vector<SourceHost>> next_page() override {
        std::vector<SourceHost> page;
        for (; next_ != hosts_.end() && page.size() < kLoadMax; ++next_)
            page.push_back(next_->second);
        return page;
    }

  private:
    const Hosts& hosts_;
    Hosts::const_iterator next_;
    std::string_view name_;
};

/// An import prefers the lease that began later, so a listed lease must not seem to have begun
/// after its file was written. Doubling gives the same result when a newer file is imported.
std::uint32_t guessed_lifetime(DatabaseTime end, DatabaseTime written, std::int64_t configured) {
    if (end == DatabaseTime::never()) return kInfiniteLifetime;
    std::int64_t lifetime = std::max<std::int64_t>(configured, 1);
    while (end - seconds(lifetime) > written) lifetime *= 2;
    return static_cast<std::uint32_t>(std::min<std::int64_t>(lifetime, kInfiniteLifetime - 1));
}

}  // namespace

const PlannedSubnet* LeaseList::subnet_of(const Ip& address, std::size_t line) {
    const PlannedSubnet* subnet =
        plan_->of(address.is_v4() ? LeaseKind::V4 : LeaseKind::Na, address);
    if (subnet == nullptr) complain(line, "no subnet of the configuration holds " + address.text());
    return subnet;
}

void LeaseList::add(Lease lease, const PlannedSubnet& subnet, Duration padding) {
    lease.valid_lifetime =
        guessed_lifetime(lease.expires_at, written_, subnet.lifetime_max + padding.us / 1'000'000);
    if (lease.kind != LeaseKind::V4) {
        lease.prefix_length = 128;
        lease.preferred_lifetime = lease.valid_lifetime;
    }
    const auto [known, is_new] = leases_.try_emplace({lease.kind, lease.address}, lease);
    if (is_new) return;
    if (known->second.expires_at < lease.expires_at) std::swap(known->second, lease);
    if (lease.expires_at > written_ && lease.owner != known->second.owner) {
        note_left_out("Two clients have " + lease.address.text() +
                      ": the lease that ends later is imported.");
    }
}

void LeaseList::reserve(const Lease& client, const PlannedSubnet& subnet) {
    SourceHost host;
    const std::string id = std::to_string(subnet.id), address = client.address.text();
    if (client.address.is_v4()) {
        const bool by_hardware = !client.hwaddr.empty();
        host.columns = {id, by_hardware ? "hw-address" : "client-id",
                        to_hex(by_hardware ? client.hwaddr : client.client_id, ':'), address,
                        some(client.hostname)};
        host.columns.resize(kHostColumns.size());
    } else {
        host.family = Family::V6;
        host.columns = {id,           "duid",       to_hex(client.client_id, ':'),
                        "1",          address,      "128",
                        std::nullopt, std::nullopt, some(client.hostname)};
        host.columns.resize(kHostColumns6.size());
    }
    hosts_.try_emplace(client.address, std::move(host));
}

void LeaseList::complain(std::size_t line, std::string what) {
    problems_.push_back({line, std::move(what)});
}

int LeaseList::import(std::string_view server, const AdminOptions& options, std::ostream& out,
                      std::ostream& error) const {
    out << options.input << ": " << counted(leases_.size(), "lease") << ", "
        << counted(hosts_.size(), "reservation") << std::endl;
    for (const std::string& text : notes_) out << text << std::endl;
    for (std::size_t i = 0; i < std::min(problems_.size(), kListProblemsShown); ++i) {
        error << "WARNING/leasehold-admin: " << options.input << ":" << problems_[i].line << ": "
              << printable(problems_[i].what) << "\n";
    }
    ListedLeases leases(leases_, problems_.size());
    const int code = run_import(leases, options, out, error);
    if (!server_duid_.empty()) say_who_renews("--duid " + duid_text(server_duid_), out);
    if (hosts_.empty()) return conclude_import(code, has_left_out_, out);
    ListedHosts hosts(hosts_, server);
    const int host_code = run_host_import(hosts, options, out, error);
    out << "Frontends use these reservations only if 'hosts-databases' names this database."
        << std::endl;
    return conclude_import(std::max(code, host_code), has_left_out_, out);
}

}  // namespace leasehold
