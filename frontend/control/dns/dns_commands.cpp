// The rows of the commands about DNS updates, and Kea's lease4-resend-ddns and lease6-resend-ddns.
#include "control/dns/dns_commands.h"

#include "config/document/section.h"
#include "control/stores/lease_search.h"
#include "control/subnet_rights.h"

namespace leasehold {
namespace {

/// The errors have Kea's texts, which differ from those of its other lease commands.
Result<Ip> address_to_resend(const Json& arguments, Family family) {
    const auto given = arguments.find("ip-address");
    if (given == arguments.end()) return fail("'ip-address' parameter is missing.");
    if (!given->is_string()) return fail("'ip-address' is not a string.");
    const auto text = given->get<std::string>();
    auto address = Ip::from_text(text);
    if (!address) return fail("'" + text + "' is not a valid IP address.");
    if (address->is_v4() != (family == Family::V4)) {
        return fail(numbered("Invalid IPv", family) + " address specified: " + text);
    }
    return address;
}

CommandAnswer resend_ddns(const CommandContext& context) {
    const auto refuse = [](std::string text) {
        return CommandAnswer{CommandResult::Conflict, std::move(text), nullptr};
    };
    const auto address = address_to_resend(context.arguments, context.config.family);
    if (!address) return failed(address.error().message);
    if (!context.config.dhcp_ddns.enable_updates) return refuse("DDNS updating is not enabled");
    DnsStore* store = context.store().stores.dns;
    const auto rows = store->leases_at({&*address, 1});
    if (!rows) return failed(rows.error().message);
    const std::string text = address->text();
    if (rows->empty() || !is_lease(rows->front()) || rows->front().kind == LeaseKind::Pd ||
        !may_see(context.caller, context.served, rows->front())) {
        return {CommandResult::Empty, "No lease found for: " + text, nullptr};
    }
    const Lease& lease = rows->front();
    if (lease.hostname.empty()) {
        return refuse("Lease for: " + text + ", has no hostname, nothing to update");
    }
    if (!lease.fqdn_forward && !lease.fqdn_reverse) {
        return refuse("Neither forward nor reverse updates enabled for lease for: " + text);
    }
    if (context.is_dry_run())
        return dry_run_answer("send the records of " + lease.hostname + " again");
    const DnsRecord request{{*address}, ""};
    if (const auto asked = store->request({&request, 1}); !asked) {
        return failed(asked.error().message);
    }
    return {CommandResult::Done, "NCR generated for: " + text + ", hostname: " + lease.hostname,
            nullptr};
}

constexpr auto kResends = "sends the DNS records of the lease at `ip-address` again";

constexpr CommandRow kDnsCommands[] = {
    {"dns-status", "shows whether a lease's name is in DNS and why not, or else the backlog",
     dns_status, CommandFamily::ByService, Role::ReadOnly, RunsOn::StoreThread,
     takes("hostname ip-address")},
    {"dns-repair", "compares the zones with the leases, and with `apply` mends them", dns_repair,
     CommandFamily::ByService, Role::Operator, RunsOn::StoreThread,
     takes("apply delete-orphans dry-run zone")},
    {"lease4-resend-ddns", kResends, resend_ddns, CommandFamily::V4, Role::Operator,
     RunsOn::StoreThread, takes("dry-run ip-address", kLeaseFields.known)},
    {"lease6-resend-ddns", kResends, resend_ddns, CommandFamily::V6, Role::Operator,
     RunsOn::StoreThread, takes("dry-run ip-address", kLeaseFields.known)},
};

}  // namespace

std::span<const CommandRow> dns_command_rows() { return kDnsCommands; }

}  // namespace leasehold
