#include "admin/convert_commands.h"

#include <ifaddrs.h>
#include <net/if.h>
#include <netdb.h>
#include <sys/stat.h>

#include <algorithm>
#include <bit>
#include <filesystem>
#include <ranges>
#include <sstream>

#include "admin/command/command.h"
#include "admin/command/output_file.h"
#include "admin/command/progress_bar.h"
#include "admin/conversion.h"
#include "admin/convert/output/document.h"
#include "admin/convert/spreadsheet.h"
#include "admin/import/host_import.h"
#include "admin/import/import_command.h"
#include "admin/import/lists/lease_list.h"
#include "admin/import/lists/text_file.h"
#include "admin/rehearse/rehearsal_site.h"
#include "base/text.h"
#include "config/document/value.h"
#include "config/objects/mistakes.h"
#include "domain/clients/subnet_ends.h"
#include "domain/config.h"
#include "domain/overlap.h"
#include "domain/settings/process_settings.h"
#include "store/open/session_factory.h"
#include "store/revisions/address_review.h"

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

/// The usable rows of a table of reservations.
struct ReservationTable {
    std::map<Ip, SourceHost> rows;
    std::map<Ip, Reservation> hosts;
};

/// Reports the other rows to `sources`.
ReservationTable usable_rows(std::span<const convert::SiteHost> hosts, const SubnetPlan& plan,
                             LeaseFamily family, convert::Sources& sources) {
    std::set<Ip> in_file;
    for (const Prefix& reserved : plan.reserved()) in_file.insert(reserved.address);
    ReservationTable table;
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
        Reservation& reserved = table.hosts[address];
        reserved.subnet_id = subnet->id;
        reserved.identifier = host.identifier;
        if (address.is_v4()) reserved.address = address;
        if (!address.is_v4()) reserved.prefixes = {{address, 128}};
        SourceHost& row = table.rows[address] =
            host_with_address(subnet->id, host.identifier, address, host.hostname);
        if (!host.name.empty())
            row.columns.back() =
                "{\"comment\": " + json_text(convert::text_node(host.name).text) + "}";
    }
    return table;
}

/// Warns of the likely mistakes and the endangered leases of the rows that the database would take.
/// Returns whether they need a confirmation.
bool review_rows(const ReservationTable& table, const HostTrial& trial,
                 const Result<Configs>& configs, const AdminOptions& options, std::ostream& error) {
    constexpr std::size_t kSubnetsListedMax = 20;
    std::vector<std::string> warnings;
    if (!configs)
        warnings.push_back("likely mistakes could not be checked: " + configs.error().message);
    AddressChanges changes{{Family::V4}, {Family::V6}};
    for (const auto& [address, host] : table.hosts) {
        if (!trial.addresses.contains(address.text())) continue;
        AddressChange& change = changes[address.is_v4() ? 0 : 1];
        change.after.add_reservation(host);
        if (configs && configs->of(change.family) != nullptr)
            warnings.append_range(likely_mistakes(*configs->of(change.family), host));
    }
    const AddressReview review = review_addresses(
        *open_leases(options.database, Random(0), seconds(60)), {}, std::move(changes));
    warnings.append_range(review.warnings());
    warnings.append_range(review.impact.warnings(kSubnetsListedMax));
    for (const std::string& line : warnings)
        error << "WARNING/leasehold-admin: " << printable(line) << "\n";
    return review.needs_confirmation();
}

bool has_hosts_database(const Configs& configs, const DatabaseConfig& database) {
    const auto is_same = [&](const DatabaseConfig& named) {
        std::error_code missing;
        return named.type == database.type &&
               (named.name == database.name ||
                (named.type == DatabaseType::Sqlite &&
                 std::filesystem::equivalent(named.name, database.name, missing)));
    };
    const auto asks = [&](Family family) { return configs.of(family)->asks_hosts_databases; };
    return std::ranges::all_of(configs.families(), asks) &&
           std::ranges::any_of(configs.process->hosts_databases, is_same);
}

int import_reviewed(const ReservationTable& table, const AdminOptions& options, std::ostream& out,
                    std::ostream& error) {
    constexpr auto kSource = "the table";
    const auto trial = open_session(options.database).and_then([&](const auto& session) {
        return try_hosts(table.rows | std::views::values | std::ranges::to<std::vector>(), kSource,
                         *session);
    });
    if (!trial) return refuse(error, trial.error());
    // Unlike the plan of its subnets, the whole file may load only on a frontend's host.
    std::ostringstream remarks;
    const auto configs = load_rehearsed_configs(options, remarks);
    const bool lacks_confirmation =
        review_rows(table, *trial, configs, options, error) && !options.yes;
    if (options.dry_run) {
        out << printable(trial->report.text()) << "Nothing was written (--dry-run)."
            << (lacks_confirmation ? " The import needs --yes.\n" : "\n");
        return trial->report.missing.empty() ? 0 : 1;
    }
    if (lacks_confirmation) {
        return refuse(error, {"nothing was written, because clients could lose their addresses. "
                              "Add --yes if you mean that"});
    }
    const int code = import_listed_hosts(table.rows, kSource, options, out, error);
    if (!configs || !has_hosts_database(*configs, options.database)) say_who_uses_reservations(out);
    return code;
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
    const ReservationTable table =
        usable_rows(read_spreadsheet(*file, sources), *plan, options.family, sources);
    if (!sources.ok()) return refuse(error, {sources.error()});
    out << text_of_findings(sources);
    const int code = import_reviewed(table, options, out, error);
    if (std::ranges::none_of(sources.findings(), &convert::Finding::is_gap)) return code;
    return refuse(error, {"some rows were not imported: see the lines above"});
}

}  // namespace leasehold
