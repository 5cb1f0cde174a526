#include "control/reports/device_finder.h"

#include <algorithm>

#include "config/document/section.h"
#include "control/reports/report_parts.h"
#include "control/stores/host_search.h"
#include "control/stores/lease_search.h"

namespace leasehold {
namespace {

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

}  // namespace

void DeviceFinder::add(const Lease& lease) {
    if (!is_lease(lease) || leases_.contains(lease.address)) return;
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
    search.limit = limit_ + 1;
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
        find_hosts(family, {.hostname = prefix, .is_name_prefix = true});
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
    if (error_) return tl::unexpected(*error_);
    Json leases = Json::array();
    for (const auto& [address, lease] : leases_) leases.push_back(lease_summary(lease));
    return Json{{"leases", std::move(leases)},
                {"reservations", hosts_},
                {"more", more_leases_ || more_hosts_}};
}

}  // namespace leasehold
