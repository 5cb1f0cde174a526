#include "admin/convert_commands.h"

#include <ifaddrs.h>
#include <net/if.h>
#include <netdb.h>
#include <sys/stat.h>

#include <algorithm>
#include <bit>
#include <filesystem>
#include <map>
#include <set>

#include "admin/command/command.h"
#include "admin/command/output_file.h"
#include "admin/command/progress_bar.h"
#include "admin/conversion.h"
#include "admin/convert/output/document.h"
#include "admin/convert/spreadsheet.h"
#include "admin/import/import_command.h"
#include "admin/import/lists/lease_list.h"
#include "admin/import/lists/text_file.h"
#include "base/text.h"
#include "config/document/value.h"
#include "domain/clients/subnet_ends.h"
#include "domain/overlap.h"

namespace leasehold {
namespace {

std::optional<Ip> ip_of_socket_address(const sockaddr* address) {
    const auto from = [](const auto& raw) {
        return Ip::from_bytes({reinterpret_cast<const std::uint8_t*>(&raw), sizeof raw}).value();
    };
    if (address == nullptr) return std::nullopt;
    if (address->sa_family == AF_INET)
        return from(reinterpret_cast<const sockaddr_in*>(address)->sin_addr);
    if (address->sa_family != AF_INET6) return std::nullopt;
    return from(reinterpret_cast<const sockaddr_in6*>(address)->sin6_addr);
}

std::vector<convert::ServerAddress> addresses_of_this_host() {
    std::vector<convert::ServerAddress> addresses;
    ifaddrs* first = nullptr;
    if (getifaddrs(&first) != 0) return addresses;
    for (const ifaddrs* entry = first; entry != nullptr; entry = entry->ifa_next) {
        const auto address = ip_of_socket_address(entry->ifa_addr),
                   mask = ip_of_socket_address(entry->ifa_netmask);
        if (!address || !mask || (entry->ifa_flags & IFF_LOOPBACK) != 0 ||
            address->text().starts_with("fe80:"))
            continue;
        int length = 0;
        for (const std::uint8_t octet : mask->bytes()) length += std::popcount(octet);
        addresses.push_back({std::string(split(entry->ifa_name, ':')[0]), *address,
                             network_around(*address, static_cast<std::uint8_t>(length))});
    }
    freeifaddrs(first);
    return addresses;
}

/// Asks for each name once. It gives up on a resolver that keeps failing, because each failure can
/// take many seconds.
class NameCache {
  public:
    std::vector<Ip> operator()(const std::string& name, Family family) {
        const auto [entry, is_new] = known_.try_emplace({name, family});
        if (!is_new || failures_ == 5) return entry->second;
        addrinfo hints{};
        hints.ai_family = family == Family::V4 ? AF_INET : AF_INET6;
        hints.ai_socktype = SOCK_DGRAM;
        addrinfo* first = nullptr;
        const int result = getaddrinfo(name.c_str(), nullptr, &hints, &first);
        failures_ = result == EAI_AGAIN ? failures_ + 1 : 0;
        if (result != 0) return {};
        for (const addrinfo* found = first; found != nullptr; found = found->ai_next) {
            const auto address = ip_of_socket_address(found->ai_addr);
            if (address && std::ranges::count(entry->second, *address) == 0)
                entry->second.push_back(*address);
        }
        freeaddrinfo(first);
        return entry->second;
    }

  private:
    std::map<std::pair<std::string, Family>, std::vector<Ip>> known_;
    int failures_ = 0;
};

Result<std::vector<std::string>> files_of_folder(const std::string& path) {
    std::error_code error, ignored;
    std::vector<std::string> files;
    for (std::filesystem::directory_iterator at(path, error), end; !error && at != end;
         at.increment(error)) {
        if (at->is_regular_file(ignored)) files.push_back(at->path().string());
    }
    if (error) return fail(error.message());
    std::ranges::sort(files);
    return files;
}

Result<convert::Surroundings> surroundings_of(const AdminOptions& options) {
    const auto read = [](const std::string& path) {
        return read_text_file(path).transform([](TextFile file) { return std::move(file.text); });
    };
    convert::Surroundings around{read, files_of_folder, NameCache()};
    if (options.move.server_addresses.empty()) around.addresses = addresses_of_this_host();
    for (const std::string& text : options.move.server_addresses) {
        const auto network = network_of(text);
        if (!network)
            return fail(
                "--server-address: expected an address with its prefix length, such as "
                "192.0.2.1/24, got " +
                convert::shown(text));
        around.addresses.push_back({"", written_address_of(text).value(), *network});
    }
    return around;
}

Result<void> check_convert_arguments(const AdminOptions& options) {
    const std::string& output = options.output_file;
    if (options.config.operands.empty() || output.empty() || !options.input.empty()) {
        return fail(
            "convert needs the old server's file, and one to write: convert /etc/dhcp/dhcpd.conf "
            "-o leasehold.yaml");
    }
    if (options.family != LeaseFamily::Unsaid)
        return fail("convert takes the families from its files: leave out -4 and -6");
    const auto target = output_target(output);
    if (!target) return std::unexpected(target.error());
    std::error_code missing;
    for (const std::string& input : options.config.operands) {
        if (std::filesystem::equivalent(input, output, missing))
            return fail(output + " is an input: name another file after -o");
    }
    if (target->streams || options.yes || !std::filesystem::exists(output, missing)) return {};
    return fail(output + " exists: add -y to replace it");
}

/// The usable rows of a table of reservations. Reports the others to `sources`.
std::map<Ip, SourceHost> usable_rows(std::span<const convert::SiteHost> hosts,
                                     const SubnetPlan& plan, LeaseFamily family,
                                     convert::Sources& sources) {
    std::set<Ip> in_file;
    for (const Prefix& reserved : plan.reserved()) in_file.insert(reserved.address);
    std::map<Ip, SourceHost> rows;
    for (const convert::SiteHost& host : hosts) {
        const Ip& address = host.addresses.front();
        if (family == (address.is_v4() ? LeaseFamily::V6 : LeaseFamily::V4)) continue;
        const PlannedSubnet* subnet =
            plan.of(address.is_v4() ? LeaseKind::V4 : LeaseKind::Na, address);
        if (subnet == nullptr || in_file.contains(address)) {
            report_row(host.origin,
                       (subnet == nullptr ? "no subnet contains " : "the configuration reserves ") +
                           address.text(),
                       sources);
            continue;
        }
        if (is_unusable_end(subnet->prefix, address)) {
            report_row(host.origin, describe_unusable(address, subnet->prefix), sources);
            continue;
        }
        SourceHost& row = rows[address] =
            host_with_address(subnet->id, host.identifier, address, host.hostname);
        if (!host.name.empty())
            row.columns.back() =
                "{\"comment\": " + json_text(convert::text_node(host.name).text) + "}";
    }
    return rows;
}

}  // namespace

int convert_command(const AdminOptions& options, std::ostream& out, std::ostream& error) {
    auto around =
        check_convert_arguments(options).and_then([&] { return surroundings_of(options); });
    if (!around) return refuse(error, around.error());
    const std::string& output = options.output_file;
    std::ostream& report = output == "/dev/stdout" ? error : out;
    ProgressBar bar(report, output_is_terminal(), 0, "statement");
    around->progress = [&](std::size_t statements) { bar.at(0, statements); };
    const auto result = convert_files(options.config.operands, options.config_file, *around);
    bar.finish();
    if (!result) return refuse(error, result.error());
    std::error_code missing;
    const bool is_private = result->has_secrets && !std::filesystem::exists(output, missing);
    if (is_private) umask(0077);
    if (const auto written = write_output_file(output, result->yaml); !written)
        return refuse(error, written.error());
    report << result->report << "Wrote " << output
           << (is_private ? ", which only you can read, because it may have secrets. " : ". ");
    if (result->gaps == 0) {
        report << "Everything is converted.\n";
        return 0;
    }
    report << "Check the " << counted(result->gaps, "place") << " marked NOT CONVERTED"
           << (result->loads ? ".\n" : ": it does not load yet.\n");
    return 2;
}

int import_reservations(const AdminOptions& options, std::ostream& out, std::ostream& error) {
    if (options.input.empty() || options.config_file.empty()) {
        return refuse(error, {"import reservations needs a table and the configuration with its "
                              "subnets: -i hosts.csv --config leasehold.yaml"});
    }
    const auto plan = import_plan(options, out);
    if (!plan) return refuse(error, plan.error());
    convert::Sources sources(surroundings_of(options).value());
    const auto file = sources.open(options.input);
    if (!file) return refuse(error, file.error());
    const auto rows = usable_rows(read_spreadsheet(*file, sources), *plan, options.family, sources);
    if (!sources.ok()) return refuse(error, {sources.error()});
    out << text_of_findings(sources);
    const int code = import_listed_hosts(rows, "the table", options, out, error);
    if (std::ranges::none_of(sources.findings(), &convert::Finding::is_gap)) return code;
    return refuse(error, {"some rows were not imported: see the lines above"});
}

}  // namespace leasehold
