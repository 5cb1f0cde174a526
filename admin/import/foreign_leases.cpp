#include "admin/import/foreign_leases.h"

#include <algorithm>
#include <array>

#include "base/text.h"

namespace leasehold {
namespace {

/// The signs of every form stand at the beginning.
constexpr std::size_t kLinesMax = 20;

/// "lease {", where dhcpd names an address; before it there may be the client's own DUID.
bool of_dhclient(std::string_view line) {
    if (line.starts_with("default-duid ")) return true;
    const std::string_view name = trimmed(line.substr(0, line.find('{')));
    return line.ends_with('{') && (name == "lease" || name == "lease6");
}

bool of_dhcpd(std::string_view line) {
    return (line.starts_with("lease ") && line.ends_with('{')) ||
           line.find("dhcpd.leases(5)") != line.npos;
}

bool of_kea(std::string_view line) { return line.find("valid_lifetime") != line.npos; }

/// "1798700000 02:00:00:00:00:01 192.0.2.10 printer *"; the server's DUID may come first.
bool of_dnsmasq(std::string_view line) {
    if (line.starts_with("duid ")) return true;
    const std::size_t digits = line.find_first_not_of("0123456789");
    return digits != 0 && digits != line.npos && line[digits] == ' ' &&
           std::ranges::count(line, ' ') == 4;
}

/// What Kea's control socket answers, often in a list.
bool of_socket(std::string_view line) { return line.starts_with('{') || line.starts_with('['); }

/// By Export-Csv or Export-DhcpServer.
bool of_windows(std::string_view line) {
    const std::string lower = lower_case(line);
    return lower.find("dhcpserver") != lower.npos ||
           (lower.find("ipaddress") != lower.npos && lower.find("clientid") != lower.npos);
}

struct Form {
    std::string_view import;
    bool (*fits)(std::string_view line);
    std::string_view advice;
};
constexpr std::array kForms = {
    Form{"", of_dhclient,
         "this is a lease file of dhclient, which is a client: the server's is dhcpd.leases, often "
         "in /var/lib/dhcp on the machine that dhcpd runs on"},
    Form{"isc-leases", of_dhcpd,
         "this is a lease file of dhcpd: leasehold-admin import isc-leases"},
    Form{"kea-csv", of_kea, "this is a lease file of Kea: leasehold-admin import kea-csv"},
    Form{"dnsmasq-leases", of_dnsmasq,
         "this is a lease file of dnsmasq: leasehold-admin import dnsmasq-leases"},
    Form{"", of_socket,
         "this is JSON, such as Kea answers to lease4-get-all: take the lease file that its "
         "lease-database names, or its database (import kea-db)"},
    Form{"windows-leases", of_windows,
         "this is a list of Windows DHCP: leasehold-admin import windows-leases"},
};

}  // namespace

std::string foreign_leases(const InputFile& file, std::string_view import) {
    FileLineReader lines(file);
    while (lines.number() < kLinesMax && lines.next().value_or(false)) {
        const std::string_view line = trimmed(lines.text());
        const auto form =
            std::ranges::find_if(kForms, [&](const Form& one) { return one.fits(line); });
        if (form == kForms.end()) continue;
        if (form->import == import) return "";
        return file.path() + ":" + std::to_string(lines.number()) + ": " +
               std::string(form->advice);
    }
    return "";
}

}  // namespace leasehold
