// dns-status: whether a lease's name is in DNS, and if not, why. It reads only the database.
#include <algorithm>

#include "base/text.h"
#include "config/document/section.h"
#include "control/dns/dns_commands.h"
#include "control/service/ha_status.h"
#include "control/stores/lease_search.h"
#include "dns/dhcid.h"
#include "dns/keeper.h"
#include "dns/plan.h"
#include "domain/clients/dns_name.h"
#include "domain/settings/process_settings.h"

namespace leasehold {
namespace {

/// The most addresses that are shown for one name.
constexpr std::size_t kStatusAddressesMax = 100;

/// By DnsState. A removal that is stuck shows as refused.
constexpr std::string_view kDnsStateWords[] = {
    "not requested", "adding",   "present", "removing", "sent",    "superseded",
    "conflict",      "withheld", "no zone", "invalid",  "refused", "refused"};
static_assert(std::size(kDnsStateWords) == static_cast<std::size_t>(DnsState::Stuck) + 1);

constexpr auto kUpdatesAreOff = "DNS updates are off: set dhcp-ddns/enable-updates";

/// Explains a state for which the keeper has stored no error.
std::string reason_for_state(DnsState state) {
    switch (state) {
        case DnsState::Adding:
        case DnsState::Removing:
            return "the update is under way: if this lasts, see dns-status without arguments";
        case DnsState::Sent:
            return "kea-dhcp-ddns has the request, and confirms nothing: see its log";
        case DnsState::Superseded:
            return "a newer lease has the name: this one gets it back when that one ends";
        case DnsState::Withheld:
            return "the PTR record waits until the forward record can be added";
        case DnsState::NoZone:
            return "DhcpDdns has no zone for the record: add one to forward-ddns or reverse-ddns";
        default:
            return "";
    }
}

bool is_record_of(const Lease& lease, const DnsRecord& record) {
    return wants_dns(lease) &&
           record.id == DnsRecordId{lease.address, record_key(lease.hostname, dhcid_of(lease))};
}

Json record_status(const DnsRecord& record, bool has_lease) {
    const bool is_of_reservation = is_reserved(record);
    std::string reason = record.error;
    if (is_of_reservation && record.forward == DnsState::Superseded) {
        reason = "another reservation or a lease has the same name: rename one of them";
    }
    if (reason.empty()) reason = reason_for_state(record.forward);
    if (reason.empty()) reason = reason_for_state(record.reverse);
    const bool is_leaving =
        record.forward == DnsState::Removing || record.forward == DnsState::Stuck;
    if (is_of_reservation ? is_leaving : !has_lease) {
        reason = std::string(is_of_reservation ? "no reservation" : "no lease") +
                 " has this name any more, so the keeper removes it" +
                 (reason.empty() ? "" : "; " + reason);
    }
    const DnsState main = record.forward != DnsState::Unused ? record.forward : record.reverse;
    // Until DNS confirms a removal, and after a request to kea-dhcp-ddns, nobody knows.
    const bool is_unknown =
        main == DnsState::Sent || main == DnsState::Removing || main == DnsState::Stuck;
    Json json{{"ip-address", record.id.address.text()},
              {"hostname", record.name},
              {"in-dns", is_unknown ? Json() : Json(main == DnsState::Present)},
              {"forward", kDnsStateWords[static_cast<std::size_t>(record.forward)]},
              {"reverse", kDnsStateWords[static_cast<std::size_t>(record.reverse)]},
              {"ttl", record.ttl}};
    if (is_of_reservation) json["reserved"] = true;
    if (record.attempted_at.us != 0) json["last-attempt"] = record.attempted_at.us / 1'000'000;
    if (!reason.empty()) json["reason"] = reason;
    return json;
}

/// Why the keeper will make no record for the lease. Empty if it will.
std::string why_no_record(const Lease& lease, const Config& config) {
    if (lease.kind == LeaseKind::Pd) return "a delegated prefix has no name in DNS";
    if (lease.state != LeaseState::Assigned && lease.state != LeaseState::Registered) {
        return "the lease has ended, or its address was declined";
    }
    if (!config.dhcp_ddns.enable_updates) return kUpdatesAreOff;
    if (!config.ddns_of(lease).send_updates) {
        return "DNS updates are off for this lease in subnet " + std::to_string(lease.subnet_id) +
               ": set ddns-send-updates";
    }
    if (lease.hostname.empty()) {
        return "the lease has no name: reserve a hostname, or set ddns-replace-client-name";
    }
    if (wants_dns(lease)) return "";
    const Subnet* subnet = config.subnet(lease.subnet_id);
    if (subnet != nullptr && needs_reservation(lease.hostname, subnet->hostnames_of(lease))) {
        return "other hosts trust this name, so a client cannot choose it: reserve the hostname";
    }
    if (subnet != nullptr &&
        is_in_other_domain(lease.hostname, subnet->hostnames_of(lease), config)) {
        return "the name is in the domain of another subnet, so a client cannot choose it: reserve "
               "the hostname";
    }
    return "the lease has neither fqdn-fwd nor fqdn-rev: wait for its renewal if updates were off "
           "when it was given, or set ddns-override-no-update if its client asks for none";
}

Json lease_status(const Lease& lease, const Config& config) {
    const std::string why = why_no_record(lease, config);
    const auto word = [&](bool flag) { return flag && why.empty() ? "waiting" : "not requested"; };
    return {{"ip-address", lease.address.text()},
            {"hostname", lease.hostname},
            {"in-dns", false},
            {"forward", word(lease.fqdn_forward)},
            {"reverse", word(lease.fqdn_reverse)},
            {"reason", !why.empty() ? why
                                    : "the keeper has not seen the lease yet: if this lasts, see "
                                      "dns-status without arguments"}};
}

const Config* config_of_address(const Ip& address, const Configs& configs) {
    return configs.of(address.is_v4() ? Family::V4 : Family::V6).get();
}

/// The addresses of the leases and records with this name; those that are in DNS come first.
Result<std::vector<Ip>> addresses_named(const std::string& name, const CommandContext& context) {
    LeaseStore& leases = context.store().leases;
    auto records = context.store().stores.dns->records_named({&name, 1});
    if (!records) return std::unexpected(records.error());
    std::ranges::stable_sort(*records, {}, [](auto& one) { return !is_published(one.forward); });
    std::vector<Ip> addresses;
    const auto add = [&](const Ip& address) {
        if (std::ranges::count(addresses, address) == 0) addresses.push_back(address);
        return addresses.size() <= kStatusAddressesMax;
    };
    for (const DnsRecord& record : *records) {
        if (!add(record.id.address)) return addresses;
    }
    for (const Family family : context.asked.configs.families()) {
        LeaseWalk walk{kinds_of(family)};
        walk.filter.key = LeaseKey{LeaseKey::By::Hostname, to_bytes(as_bytes(name))};
        const auto read = for_each_lease(leases, walk, [&](auto& row) { return add(row.address); });
        if (!read) return std::unexpected(read.error());
    }
    return addresses;
}

/// Shows the leases and records at these addresses. If `name` is set, they must have that name.
CommandAnswer status_at(std::vector<Ip> addresses, const std::string& name,
                        const CommandContext& context) {
    const Configs& configs = context.asked.configs;
    const bool has_more = addresses.size() > kStatusAddressesMax;
    if (has_more) addresses.resize(kStatusAddressesMax);
    std::erase_if(addresses, [&](const Ip& one) { return !config_of_address(one, configs); });
    DnsStore& store = *context.store().stores.dns;
    const auto leases = store.leases_at(addresses);
    if (!leases) return failed(leases.error().message);
    const auto records = store.records_at(addresses);
    if (!records) return failed(records.error().message);
    Json entries = Json::array();
    for (const Ip& address : addresses) {
        const auto lease = std::ranges::find(*leases, address, &Lease::address);
        const bool has_lease = lease != leases->end() && is_lease(*lease);
        bool has_record = false;
        for (const DnsRecord& record : *records) {
            if (record.id.address != address || (!name.empty() && record.name != name)) continue;
            const bool is_own = has_lease && is_record_of(*lease, record);
            const bool stands_in =
                has_lease && lease->hostname == record.name && is_reserved(record);
            has_record = has_record || is_own || stands_in;
            entries.push_back(record_status(record, is_own));
        }
        if (has_lease && !has_record && (name.empty() || lease->hostname == name)) {
            entries.push_back(lease_status(*lease, *config_of_address(address, configs)));
        }
    }
    std::string text = counted(entries.size(), "name") + " found.";
    if (has_more) text += " More leases have this name: ask for them by 'ip-address'.";
    const CommandResult result = entries.empty() ? CommandResult::Empty : CommandResult::Done;
    return {result, std::move(text), {{"names", std::move(entries)}}};
}

CommandAnswer status_of_families(const CommandContext& context) {
    const Configs& configs = context.asked.configs;
    Json all = Json::object();
    for (const Family family : configs.families()) {
        Json& json = all[numbered("dhcp", family)];
        if (!configs.of(family)->dhcp_ddns.enable_updates) {
            json = {{"updates", "off"}};
            continue;
        }
        const auto backlog = context.store().stores.dns->backlog(family, dns_duty(family));
        if (!backlog) return failed(backlog.error().message);
        json = to_json(*backlog);
        json["updates"] = configs.process->dns ? "dns-servers" : "kea-dhcp-ddns";
    }
    return {CommandResult::Done, "", std::move(all)};
}

}  // namespace

CommandAnswer dns_status(const CommandContext& context) {
    Arguments arguments(context.arguments);
    const bool by_address = arguments.has("ip-address"), by_name = arguments.has("hostname");
    const std::string written = arguments.text("ip-address", "");
    const std::string name = hostname_of(arguments.text("hostname", ""));
    const auto address = Ip::from_text(written);
    if (by_address && by_name) arguments.complain("expected 'ip-address' or 'hostname', not both");
    if (by_address && !address) {
        arguments.complain("'ip-address' parameter must be an address, not '" + written + "'");
    }
    if (by_name && name.empty()) arguments.complain("'hostname' parameter is empty");
    if (arguments.wrong()) return *arguments.wrong();
    if (by_address) return status_at({*address}, "", context);
    if (!by_name) return status_of_families(context);
    const auto addresses = addresses_named(name, context);
    return addresses ? status_at(*addresses, name, context) : failed(addresses.error().message);
}

}  // namespace leasehold
