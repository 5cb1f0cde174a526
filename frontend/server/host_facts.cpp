#include "server/host_facts.h"

#include <ifaddrs.h>

#include <algorithm>
#include <cerrno>
#include <filesystem>
#include <memory>

#include "server/folders.h"
#include "server/sockets/socket_address.h"
#include "store/open/session_factory.h"
#include "store/registry/frontend_registry.h"
#include "store/sqlite/sqlite_file_start.h"

namespace leasehold {

namespace {

constexpr std::string_view kSqliteStart = "SQLite format 3";
constexpr std::string_view kKeaStart = "address,";

bool is_same_file(const std::string& one, const std::string& other) {
    std::error_code missing;
    return std::filesystem::equivalent(one, other, missing);
}

/// Whether a frontend with this name or address has registered in the SQLite file within a day.
bool is_in_file(const std::string& file, const std::string& name, const Ip& address) {
    if (kind_of_file(file) != FileKind::Sqlite) return false;
    DatabaseConfig database;
    database.name = file;
    const auto registry = make_registry(database);
    if (!registry) return false;
    const auto table = (*registry)->read();
    return table && std::ranges::any_of(table->rows, [&](const FrontendRow& row) {
               return row.name == name || row.gossip_address == address ||
                      std::ranges::find(row.server_identifiers, address) !=
                          row.server_identifiers.end();
           });
}

/// An unreadable database is assumed to have leases, because it is not a new file.
bool has_leases(const std::string& file, Family family) {
    if (read_file_start(file, 1).value_or("").empty()) return false;
    DatabaseConfig database;
    database.name = file;
    LeaseFilter filter;
    filter.kind = family == Family::V4 ? LeaseKind::V4 : LeaseKind::Na;
    filter.with_prefixes = family == Family::V6;
    const auto page = open_leases(database, Random(0))->list(filter, {std::nullopt, 1});
    return !page || !page->rows.empty();
}

}  // namespace

FileKind kind_of_file(const std::string& path) {
    std::error_code problem;
    const auto status = std::filesystem::status(path, problem);
    if (status.type() == std::filesystem::file_type::not_found) return FileKind::Missing;
    if (exists(status) && !is_regular_file(status)) return FileKind::Other;
    const std::string start = read_file_start(path, kSqliteStart.size()).value_or("");
    if (start.empty() || start == kSqliteStart) return FileKind::Sqlite;
    return start.starts_with(kKeaStart) ? FileKind::KeaLeases : FileKind::Other;
}

namespace {

/// Lists the host's addresses except loopback. Returns nullopt if the kernel is out of memory.
std::optional<std::vector<Ip>> read_own_addresses() {
    ifaddrs* first = nullptr;
    if (getifaddrs(&first) != 0) return std::nullopt;
    const std::unique_ptr<ifaddrs, void (*)(ifaddrs*)> all(first, freeifaddrs);
    std::vector<Ip> own;
    for (const ifaddrs* entry = first; entry != nullptr; entry = entry->ifa_next) {
        const auto address = ip_of(entry->ifa_addr);
        if (address && !is_loopback(*address)) own.push_back(*address);
    }
    return own;
}

}  // namespace

bool is_own_address(const Ip& address) {
    if (is_loopback(address)) return true;
    const auto own = read_own_addresses();
    return !own || std::ranges::find(*own, address) != own->end();
}

HostFacts host_facts() {
    return {kind_of_file,
            is_same_file,
            is_own_address,
            is_in_file,
            [] { return read_own_addresses().value_or(std::vector<Ip>{}); },
            has_leases,
            output_place_at,
            is_listened_at};
}

}  // namespace leasehold
