#include "control/reports/device_finder.h"

#include <algorithm>

#include "config/document/section.h"
#include "control/reports/report_parts.h"
#include "control/stores/host_search.h"
#include "control/stores/lease_search.h"
#include "control/subnet_rights.h"

namespace leasehold {
namespace {

constexpr std::size_t kFilteredHostsMax = 10'000;

/// The address, and for IPv6 the first address of each prefix that contains it.
std::vector<Ip> possible_rows_for(const Ip& address) {
    std::vector<Ip> rows{address};
    if (address.is_v4()) return rows;
    Bytes octets = to_bytes(address.bytes());
    for (std::size_t bit = 127; bit > 0; --bit) {
        octets[bit / 8] &= static_cast<std::uint8_t>(~(0x80U >> (bit % 8)));
        const Ip shorter = *Ip::from_bytes(octets);
        if (shorter != rows.back()) rows.push_back(shorter);
    }
    return rows;
}

bool is_scanned_for(const Lease& lease, const LeaseScan& scan) {
    if (!scan.name_prefix.empty() && lease.hostname.starts_with(scan.name_prefix)) return true;
    std::vector<Bytes> ids = circuit_ids_of(lease);
    ids.push_back(lease.remote_id);
    return std::ranges::any_of(ids, [&](const Bytes& id) {
        return !id.empty() && (id == scan.relay_text || id == scan.relay_octets);
    });
}

/// The subnets of a limited caller, and none for any other. A search of all subnets would reach its
/// limit with what that caller may not see.
std::vector<const Subnet*> limited_subnets(const CommandContext& context, Family family) {
    std::vector<const Subnet*> own;
    const auto& config = context.served.of(family);
    if (config == nullptr || !context.caller.is_limited()) return own;
    for (const Subnet& subnet : config->subnets) {
        if (may_use(context.caller, *config, subnet)) own.push_back(&subnet);
    }
    return own;
}

}  // namespace

void DeviceFinder::scan_own_subnets(const std::function<bool(const Lease&)>& take) {
    for (const LeaseKind kind : {LeaseKind::V4, LeaseKind::Na, LeaseKind::Pd}) {
        for (const Subnet* subnet : limited_subnets(context_, family_of_kind(kind))) {
            const auto range = leased_range_of(*subnet, kind);
            if (!range || error_ || more_leases_) continue;
            const auto done = for_each_lease(context_.store().leases,
                                             {{&kind, 1}, {kind, subnet->id, range}}, take);
            if (!done) error_ = done.error();
        }
    }
}

void DeviceFinder::add(const Lease& lease) {
    if (!is_lease(lease) || leases_.contains(lease.address)) return;
    if (!may_see(context_.caller, context_.served, lease)) return;
    if (leases_.size() < limit_) {
        leases_.emplace(lease.address, lease);
    } else {
        more_leases_ = true;
    }
}

void DeviceFinder::walk(Family family, const LeaseFilter& filter) {
    if (error_) return;
    const auto done = for_each_lease(context_.store().leases, {kinds_of(family), filter},
                                     [&](const Lease& lease) {
                                         add(lease);
                                         return !more_leases_;
                                     });
    if (!done) error_ = done.error();
}

void DeviceFinder::find_hosts(Family family, HostSearch search) {
    if (error_ || context_.served.of(family) == nullptr) return;
    // An identifier may also have reservations that a limited caller does not see.
    const bool is_filtered = context_.caller.is_limited() && !search.subnet_id;
    search.limit = is_filtered ? kFilteredHostsMax : limit_ + 1;
    for (const bool in_database : {false, true}) {
        auto found = leasehold::find_hosts(host_command(context_, *context_.served.of(family)),
                                           search, {!in_database, in_database});
        if (!found) error_ = found.error();
        for (Json& host : std::move(found).value_or(std::vector<Json>())) {
            host["service"] = numbered("dhcp", family);
            host["operation-target"] = in_database ? "database" : "memory";
            if (std::ranges::count(hosts_, host) > 0) continue;
            if (hosts_.size() == limit_) {
                more_hosts_ = true;
                break;
            }
            hosts_.push_back(std::move(host));
        }
    }
}

void DeviceFinder::find_address(const Ip& address) {
    if (error_) return;
    Question question;
    question.kind = address.is_v4() ? LeaseKind::V4 : LeaseKind::Na;
    question.client = {ClientId::Kind::HardwareAddress, {0}};
    question.candidates = possible_rows_for(address);
    const auto facts = context_.store().leases.look_up({&question, 1});
    if (!facts) {
        error_ = facts.error();
        return;
    }
    for (const Lease& row : facts->front().at_candidates) {
        if (Prefix{row.address, row.prefix_length}.contains(address)) add(row);
    }
    find_hosts(address.is_v4() ? Family::V4 : Family::V6, {.address = address});
}

void DeviceFinder::find_range(const IpRange& range) {
    walk(range.first.is_v4() ? Family::V4 : Family::V6,
         {.subnet_id = std::nullopt, .range = range});
}

void DeviceFinder::find_client(const HostIdentifier& client) {
    find_leases_of(client);
    for (const Family family : {Family::V4, Family::V6}) find_hosts(family, {.identifier = client});
}

void DeviceFinder::find_leases_of(const HostIdentifier& client) {
    using By = LeaseKey::By;
    for (const Family family : {Family::V4, Family::V6}) {
        const auto own_id = family == Family::V4 ? IdentifierType::ClientId : IdentifierType::Duid;
        if (client.type == IdentifierType::HwAddress || client.type == own_id) {
            LeaseFilter filter;
            filter.key = {client.type == own_id ? By::ClientId : By::HwAddress, client.value};
            walk(family, filter);
        }
    }
}

void DeviceFinder::find_reserved_name(const std::string& prefix) {
    for (const Family family : {Family::V4, Family::V6}) {
        HostSearch search{.hostname = prefix, .is_name_prefix = true};
        if (!context_.caller.is_limited()) find_hosts(family, search);
        for (const Subnet* subnet : limited_subnets(context_, family)) {
            search.subnet_id = subnet->id;
            if (!more_hosts_) find_hosts(family, search);
        }
    }
}

void DeviceFinder::scan_leases(LeaseScan scan) {
    // The limit must not hide the device that has exactly this name.
    for (const Family family : {Family::V4, Family::V6}) {
        LeaseFilter filter;
        filter.key = {LeaseKey::By::Hostname, to_bytes(as_bytes(scan.name_prefix))};
        if (!scan.name_prefix.empty()) walk(family, filter);
    }
    if (error_) return;
    LeaseStore& store = context_.store().leases;
    const auto take = [&](const Lease& lease) {
        if (is_scanned_for(lease, scan)) add(lease);
        return !more_leases_;
    };
    if (context_.caller.is_limited()) return scan_own_subnets(take);
    if (ReportStore* reports = context_.store().stores.reports) {
        scan.limit = limit_ + 1;
        const auto rows = reports->scan(scan);
        if (!rows) error_ = rows.error();
        if (rows && (!std::ranges::all_of(*rows, take) || rows->size() == scan.limit)) {
            more_leases_ = true;
        }
        return;
    }
    for (const Family family : {Family::V4, Family::V6}) {
        const auto done = for_each_lease(store, {kinds_of(family)}, take);
        if (!done) error_ = done.error();
    }
}

Result<Json> DeviceFinder::result() const {
    if (error_) return std::unexpected(*error_);
    Json leases = Json::array();
    for (const auto& [address, lease] : leases_) leases.push_back(lease_summary(lease));
    return Json{{"leases", std::move(leases)},
                {"reservations", hosts_},
                {"more", more_leases_ || more_hosts_}};
}

}  // namespace leasehold
