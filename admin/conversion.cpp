#include "admin/conversion.h"

#include <algorithm>

#include "admin/convert/dhcpd/read_dhcpd.h"
#include "admin/convert/dnsmasq/read_dnsmasq.h"
#include "admin/convert/merge.h"
#include "admin/convert/output/document.h"
#include "admin/convert/output/draft.h"
#include "admin/convert/spreadsheet.h"
#include "admin/convert/windows/read_windows.h"
#include "base/text.h"
#include "config/document/section.h"

namespace leasehold::convert {
namespace {

enum class InputKind : std::uint8_t { Dhcpd, Dnsmasq, WindowsXml, Netsh, Spreadsheet };

/// Goes by the first line that only one kind of file can have.
Result<InputKind> kind_of_input(std::string_view text) {
    if (text.starts_with("PK\x03\x04") || text.starts_with("\xd0\xcf"))
        return fail("this is a workbook or an archive: save the table as CSV");
    if (const std::size_t nul = text.find('\0'); nul != text.npos) {
        const auto line = 1 + std::ranges::count(text.substr(0, nul), '\n');
        return fail("expected a text in UTF-8, or in UTF-16 with a byte-order mark, but line " +
                    std::to_string(line) + " has a NUL byte");
    }
    if (trimmed(text).empty()) return fail("the file is empty: copy or export it again");
    if (trimmed(text).starts_with('<')) return InputKind::WindowsXml;
    for (std::string_view rest = text; !rest.empty();) {
        const std::size_t end = std::min(rest.find('\n'), rest.size() - 1) + 1;
        const std::string line =
            lower_case(trimmed(rest.substr(0, std::min<std::size_t>(end, 1000))));
        rest.remove_prefix(end);
        const std::string word = line.substr(0, line.find_first_of(" \t={"));
        if (line.starts_with("dhcp server ")) return InputKind::Netsh;
        if (is_one_of(word, "dhcp-range dhcp-host dhcp-option conf-file conf-dir"))
            return InputKind::Dnsmasq;
        if (is_one_of(word, "binding cltt"))
            return fail(
                "this is a lease file of dhcpd: convert dhcpd.conf, and then use import "
                "isc-leases");
        if (is_one_of(word, "dhcp4: dhcp6:") || line.find("\"dhcp4\"") < 3 ||
            line.find("\"dhcp6\"") < 3) {
            return fail(
                "Leasehold reads this file as it is. To add a spreadsheet to it, give it as "
                "--config");
        }
        if (is_one_of(word,
                      "subnet subnet6 shared-network include option host group class "
                      "authoritative; default-lease-time")) {
            return is_spreadsheet(text) ? InputKind::Spreadsheet : InputKind::Dhcpd;
        }
    }
    if (is_spreadsheet(text)) return InputKind::Spreadsheet;
    return fail(
        "expected a dhcpd.conf, a dnsmasq.conf with a dhcp-range, the output of Export-DhcpServer "
        "or netsh, or a table in which some row has an IP and a hardware address");
}

class Converter {
  public:
    explicit Converter(const Surroundings& around) : sources_(around) {}

    Result<Conversion> run(const std::vector<std::string>& paths, const std::string& base) {
        if (!base.empty()) {
            const auto file = sources_.open(base);
            if (!file) return std::unexpected(file.error());
            root_ = read_own_configuration(*file, sources_);
        }
        for (const std::string& path : paths) {
            const auto file = sources_.open(path);
            if (!file) return std::unexpected(file.error());
            if (sources_.ok()) read(*file, !base.empty());
        }
        for (auto& [family, site] : sites_) {
            if (site.subnets.empty() && family == Family::V4)
                sources_.gap(0, "a file without subnets", "No client gets an answer.",
                             "Convert the file that includes it.");
            if (sources_.ok())
                root_.set(numbered("Dhcp", family), section_of(std::move(site), sources_));
        }
        if (!sources_.ok()) return fail(sources_.error());
        if (root_.empty() && !listed_.empty())
            return fail(
                "a spreadsheet has no subnets: name the configuration that gets its reservations, "
                "with --config");
        if (root_.empty())
            return fail(paths.front() + ": found no range or scope to convert\n" +
                        text_of_findings(sources_));
        add_reservations(root_, listed_, sources_);
        Conversion result;
        result.loads = check_document(root_, sources_);
        result.yaml = text_of_document(root_, sources_);
        if (result.yaml.size() > kSourceSizeMax) {
            result.loads = false;
            sources_.gap(0, "the result " + std::string(kSourceTooLarge), "Leasehold refuses it.",
                         "Keep the hosts in the database, with import reservations.");
        }
        result.report = summary_ + text_of_findings(sources_);
        result.gaps =
            static_cast<std::size_t>(std::ranges::count_if(sources_.findings(), &Finding::is_gap));
        result.has_secrets = result.yaml.find("secret") != std::string::npos ||
                             result.yaml.find("password") != std::string::npos;
        return result;
    }

  private:
    void read(const SourceFile& file, bool has_base) {
        auto kind = kind_of_input(file.text);
        // Debian's file has only comments, and the settings are in a folder beside it.
        if (!kind && file.path.ends_with("dnsmasq.conf")) kind = InputKind::Dnsmasq;
        if (!kind) return sources_.stop(sources_.add(file.index, 1), kind.error().message);
        if (*kind == InputKind::Spreadsheet) {
            std::vector<SiteHost> hosts = read_spreadsheet(file, sources_);
            summary_ += printable(file.path) + ": a table of " +
                        counted(hosts.size(), "reservation") + "\n";
            std::ranges::move(hosts, std::back_inserter(listed_));
        } else if (has_base) {
            sources_.stop(sources_.add(file.index, 1),
                          "only a spreadsheet can be added to --config");
        } else if (*kind == InputKind::Dhcpd) {
            add(read_dhcpd(file, sources_), file.path + ": dhcpd");
        } else if (*kind == InputKind::Dnsmasq) {
            add(read_dnsmasq(file, sources_), file.path + ": dnsmasq");
        } else {
            const auto parse = *kind == InputKind::Netsh ? parse_netsh_dump : parse_windows_export;
            add(read_windows(parse(file, sources_), sources_), file.path + ": Windows");
        }
    }

    void add(std::vector<Site> sites, const std::string& source) {
        for (Site& site : sites) {
            summary_ += printable(source) + ", " + numbered("DHCPv", site.family) + ", " +
                        counted(site.subnets.size(), "subnet") + "\n";
            add_dns(root_, site.dns, sources_);
            if (const Family family = site.family; sites_.contains(family)) {
                merge_sites(sites_.at(family), site, sources_);
            } else {
                sites_.emplace(family, std::move(site));
            }
        }
    }

    Sources sources_;
    ConfigNode root_ = map_node();
    std::map<Family, Site> sites_;
    std::vector<SiteHost> listed_;  ///< from spreadsheets
    std::string summary_;
};

}  // namespace
}  // namespace leasehold::convert

namespace leasehold {

Result<Conversion> convert_files(const std::vector<std::string>& paths, const std::string& base,
                                 const convert::Surroundings& around) {
    return convert::Converter(around).run(paths, base);
}

}  // namespace leasehold
