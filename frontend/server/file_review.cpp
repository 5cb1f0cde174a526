#include "server/file_review.h"

#include <net/if.h>
#include <unistd.h>
#include <algorithm>
#include <cstdlib>
#include <filesystem>
#include <iostream>
#include <map>

#include "cluster/member.h"
#include "config/objects/merge.h"
#include "config/objects/mistakes.h"
#include "config/written.h"
#include "domain/settings/process_settings.h"
#include "server/folders.h"
#include "store/open/host_tables.h"
#include "store/revisions/address_review.h"
#include "store/revisions/history.h"
#include "store/revisions/sql_config_store.h"
#include "threads/task.h"

namespace leasehold {
namespace {

constexpr Duration kFileReviewWaitMax = seconds(10);
constexpr std::size_t kFileLeaseWarningsMax = 50;

/// These are no errors, because another frontend's host may have the interface.
void add_missing_interfaces(const Configs& configs, std::vector<std::string>& warnings) {
    std::map<std::string, std::vector<std::string>> subnets;  // by interface
    for (const Family family : configs.families()) {
        for (const Subnet& subnet : configs.of(family)->subnets) {
            if (!subnet.interface.empty()) subnets[subnet.interface].push_back(subnet.text());
        }
    }
    for (const auto& [interface, names] : subnets) {
        if (if_nametoindex(interface.c_str()) != 0) continue;
        warnings.push_back("warning: this host has no interface \"" + interface +
                           "\": unless another frontend's has, correct the 'interface' of " +
                           some_names(names));
    }
}

bool has_leases_to_review(const ProcessSettings& process, bool on_this_host) {
    const DatabaseConfig& database = process.lease_database;
    if (database.type == DatabaseType::Memory) return false;
    if (database.type == DatabaseType::Sqlite) {
        std::error_code missing;
        return std::filesystem::file_size(database.name, missing) > 0 && !missing;
    }
    return on_this_host ||
           std::ranges::any_of(process.control_sockets, [](const ControlSocketConfig& socket) {
               return socket.type == ControlSocketConfig::Type::Unix && is_listened_at(socket.path);
           });
}

Result<ConfigObjects> stored_objects(const ProcessSettings& process) {
    if (!process.config_control) return ConfigObjects();
    return make_config_store(process.config_control->database)
        .and_then([](const auto& store) { return read_state(*store, nullptr); })
        .transform([](const StatePtr& state) { return state->objects; });
}

Result<AddressReview> review_leases(const Configs& configs) {
    const ProcessSettings& process = *configs.process;
    const auto stored = stored_objects(process);
    if (!stored) return std::unexpected(stored.error());
    const ConfigObjects of_file = split(configs.written->root()), none;
    AddressChanges changes;
    for (const Family family : configs.families()) {
        const bool follows = configs.of(family)->follows_database;
        changes.push_back(change_to(of_file, follows ? *stored : none, family));
    }
    std::vector<HostTable> tables =
        open_host_tables(process.hosts_databases, SessionPurpose::commands());
    std::vector<HostTable*> hosts;
    hosts.reserve(tables.size());
    for (HostTable& table : tables) hosts.push_back(&table);
    AddressReview review =
        review_addresses(*open_leases(process.lease_database, Random(0), kFileReviewWaitMax), hosts,
                         std::move(changes));
    // A hook or RADIUS may give addresses outside the pools.
    std::erase_if(review.impact.lost, [&](const LostLeases& group) {
        return group.cause == kIsInNoPool && configs.of(group.family)->may_ask_for_verdicts();
    });
    return review;
}

/// Skips the destructors of static objects, which a thread that still reads may use.
void exit_at_once(int code, void* /*unused*/) {
    std::cout.flush();
    _exit(code);
}

}  // namespace

std::vector<std::string> review_file(const Configs& configs, bool on_this_host) {
    std::vector<std::string> warnings = likely_mistakes(configs);
    for (std::string& mistake : warnings) mistake.insert(0, "likely mistake: ");
    if (on_this_host) add_missing_interfaces(configs, warnings);
    if (!has_leases_to_review(*configs.process, on_this_host)) return warnings;
    // A database that hangs must not hold up the check.
    Task<AddressReview> reading("review", [configs] { return review_leases(configs); });
    auto waited = reading.wait(kFileReviewWaitMax);
    if (!waited) on_exit(exit_at_once, nullptr);
    const auto read = std::move(waited).value_or(fail("reading them takes too long"));
    const AddressReview review = read ? *read : AddressReview{.leases_error = read.error().message};
    for (const auto& lines : {review.warnings(), review.impact.warnings(kFileLeaseWarningsMax)}) {
        for (const std::string& line : lines) warnings.push_back("warning: " + line);
    }
    return warnings;
}

}  // namespace leasehold
