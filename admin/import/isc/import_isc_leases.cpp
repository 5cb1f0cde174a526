#include "admin/import/isc/import_isc_leases.h"

#include <algorithm>

#include "admin/command/command.h"
#include "admin/import/host_command.h"
#include "admin/import/import_command.h"
#include "admin/import/isc/isc_source.h"
#include "base/text.h"
#include "codec/duid.h"

namespace leasehold {
namespace {

/// A file of the wrong kind has thousands of problems.
constexpr std::size_t kWarningsMax = 200;

void warn(const std::string& file, std::size_t line, const std::string& what, std::ostream& error) {
    error << "WARNING/leasehold-admin: " << file << ":" << line << ": " << printable(what) << "\n";
}

/// "", or how many more there are than are said.
std::string more_than_said(std::size_t count) {
    return count <= kWarningsMax
               ? ""
               : "; " + std::to_string(count - kWarningsMax) + " more are not shown";
}

int bring_hosts(const IscSource& source, const SubnetPlan& plan, const AdminOptions& options,
                std::ostream& out, std::ostream& error) {
    IscHosts hosts(source.hosts(), plan);
    const std::vector<HostRemark>& remarks = hosts.remarks();
    for (std::size_t i = 0; i < std::min(remarks.size(), kWarningsMax); ++i)
        warn(options.input, remarks[i].line, remarks[i].text, error);
    const int code = hosts.size() > 0 ? run_host_import(hosts, options, out, error) : 0;
    if (hosts.without_address() > 0)
        out << counted(hosts.without_address(), "reservation")
            << " without an address: for every subnet where 'reservations-global' is true."
            << std::endl;
    if (remarks.empty()) return code;
    return refuse(error, {"some hosts of the file are not here as they were: see the warnings" +
                          more_than_said(remarks.size())});
}

/// True if some were left out.
bool report_dns_names(const IscSource& source, std::ostream& out) {
    if (const std::size_t count = source.addresses_with(IscDnsName::Imported).size(); count > 0)
        out << "dhcpd has put " << counted(count, "name")
            << " into DNS. Frontends with 'enable-updates' and a section 'DhcpDdns' take over the "
               "records at once, so stop dhcpd before you start them. Their key must be allowed to "
               "update A, AAAA, PTR, DHCID and TXT. Of a failover pair, import both files first."
            << std::endl;
    const std::vector<Ip> unreadable = source.addresses_with(IscDnsName::Unreadable);
    if (unreadable.empty()) return false;
    out << counted(unreadable.size(), "name") << " in DNS cannot be taken over (first "
        << unreadable.front().text()
        << "): expected a domain name in ddns-fwd-name with a valid ddns-txt or ddns-dhcid, or one "
           "in "
           "ddns-client-fqdn. Delete these records; Leasehold adds its own as the clients renew."
        << std::endl;
    return true;
}

}  // namespace

int import_isc_leases(const AdminOptions& options, std::ostream& out, std::ostream& error) {
    if (options.input.empty())
        return refuse(error, {"import isc-leases needs dhcpd's lease file: -i FILE, such as "
                              "/var/lib/dhcp/dhcpd.leases"});
    if (options.config_file.empty())
        return refuse(error, {"import isc-leases needs Leasehold's configuration (--config FILE): "
                              "dhcpd's file does not say which subnet an address belongs to"});
    const auto plan = import_plan(options, out);
    if (!plan) return refuse(error, plan.error());
    auto source = InputFile::open(options.input).and_then([&](InputFile file) {
        return IscSource::open(std::move(file), *plan);
    });
    if (!source) return refuse(error, source.error());
    out << options.input << ": " << source->entries()
        << " entries, addresses: " << source->count().value_or(0)
        << ", hosts: " << source->hosts().size() << std::endl;
    const std::vector<IscProblem>& problems = source->problems();
    for (std::size_t i = 0; i < std::min(problems.size(), kWarningsMax); ++i)
        warn(options.input, static_cast<std::size_t>(problems[i].line), problems[i].what, error);
    if (problems.size() > kWarningsMax) out << counted(problems.size(), "warning") << "\n";
    const int leases = run_import(*source, options, out, error);
    if (!source->server_duid().empty())
        say_who_renews("--duid " + duid_text(source->server_duid()), out);
    // Whatever became of the leases.
    const int code = std::max(leases, bring_hosts(*source, *plan, options, out, error));
    const bool lacks_names = report_dns_names(*source, out);
    return conclude_import(code, lacks_names, out);
}

}  // namespace leasehold
