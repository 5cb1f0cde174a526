#include "admin/import/host_command.h"

#include <algorithm>
#include <filesystem>
#include <sstream>

#include "admin/command/command.h"
#include "admin/import/host_import.h"
#include "admin/import/whole_config.h"
#include "base/text.h"
#include "config/objects/mistakes.h"
#include "domain/config.h"
#include "domain/settings/process_settings.h"
#include "store/open/session_factory.h"
#include "store/revisions/address_review.h"

namespace leasehold {
namespace {

struct HostReview {
    HostReport report;
    std::vector<std::string> warnings;
    bool needs_confirmation = false;
};

/// Finds the likely mistakes and the endangered leases of the reservations that would be added.
Result<HostReview> review_host_import(HostSource& source, Session& session,
                                      const Result<Configs>& configs, const AdminOptions& options) {
    constexpr std::size_t kSubnetsListedMax = 20;
    HostReview review;
    AddressChanges changes{{Family::V4}, {Family::V6}};
    auto report = try_hosts(source, session, [&](const Reservation& host) {
        if (!host.address && host.prefixes.empty()) return;
        AddressChange& change = changes[host.address ? 0 : 1];
        change.after.add_reservation(host);
        if (configs && configs->of(change.family) != nullptr)
            review.warnings.append_range(likely_mistakes(*configs->of(change.family), host));
    });
    if (!report) return std::unexpected(report.error());
    review.report = std::move(*report);
    if (review.report.added == 0) return review;
    if (!configs && !options.config_file.empty()) {
        review.warnings.push_back("likely mistakes could not be checked: " +
                                  configs.error().message);
    }
    const AddressReview found = review_addresses(
        *open_leases(options.database, Random(0), seconds(60)), {}, std::move(changes));
    review.warnings.append_range(found.warnings());
    review.warnings.append_range(found.impact.warnings(kSubnetsListedMax));
    review.needs_confirmation = found.needs_confirmation();
    return review;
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

}  // namespace

int run_host_import(HostSource& source, const AdminOptions& options, std::ostream& out,
                    std::ostream& error) {
    const auto session = open_session(options.database);
    if (!session) return refuse(error, session.error());
    // Unlike the plan of its subnets, the whole file may load only on a frontend's host.
    std::ostringstream remarks;
    const auto configs = load_whole_config(options, remarks);
    const auto review = review_host_import(source, **session, configs, options);
    if (!review) return refuse(error, review.error());
    for (const std::string& line : review->warnings)
        error << "WARNING/leasehold-admin: " << printable(line) << "\n";
    const bool lacks_confirmation = review->needs_confirmation && !options.yes;
    if (options.dry_run) {
        out << printable(review->report.text()) << "Nothing was written (--dry-run)."
            << (lacks_confirmation ? " The import needs --yes.\n" : "\n");
        return review->report.missing.empty() ? 0 : 1;
    }
    if (lacks_confirmation) {
        return refuse(error, {"no reservation was written, because clients could lose their "
                              "addresses. Add --yes if you mean that"});
    }
    const auto report = import_hosts(source, **session);
    if (!report) return refuse(error, report.error());
    out << printable(report->text());
    if (report->read > 0 && (!configs || !has_hosts_database(*configs, options.database)))
        out << "Frontends use these reservations only if 'hosts-databases' names this database.\n";
    if (report->missing.empty()) return 0;
    return refuse(error, {"not every reservation is here: see the lines with MISSING. To have " +
                          std::string(source.server()) +
                          "'s, delete what stands in its place and run the same again"});
}

}  // namespace leasehold
