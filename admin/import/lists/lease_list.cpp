#include "admin/import/lists/lease_list.h"

#include <algorithm>

#include "admin/import/host_command.h"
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
        if (page.empty()) next_ = hosts_.begin();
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
    HostIdentifier identifier{IdentifierType::Duid, client.client_id};
    if (client.address.is_v4()) identifier.type = IdentifierType::ClientId;
    if (client.address.is_v4() && !client.hwaddr.empty())
        identifier = {IdentifierType::HwAddress, client.hwaddr};
    hosts_.try_emplace(client.address,
                       host_with_address(subnet.id, identifier, client.address, client.hostname));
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
    const int host_code = import_listed_hosts(hosts_, server, options, out, error);
    return conclude_import(std::max(code, host_code), has_left_out_, out);
}

SourceHost host_with_address(std::uint32_t subnet_id, const HostIdentifier& identifier,
                             const Ip& address, const std::string& hostname) {
    SourceHost host{{std::to_string(subnet_id), std::string(name_of(identifier.type)),
                     to_hex(identifier.value, ':')}};
    HostTexts& columns = host.columns;
    if (address.is_v4()) {
        columns.insert(columns.end(), {address.text(), some(hostname)});
    } else {
        host.family = Family::V6;
        columns.insert(columns.end(),
                       {"1", address.text(), "128", std::nullopt, std::nullopt, some(hostname)});
    }
    columns.resize(address.is_v4() ? kHostColumns.size() : kHostColumns6.size());
    return host;
}

int import_listed_hosts(const std::map<Ip, SourceHost>& hosts, std::string_view server,
                        const AdminOptions& options, std::ostream& out, std::ostream& error) {
    ListedHosts source(hosts, server);
    return run_host_import(source, options, out, error);
}

}  // namespace leasehold
