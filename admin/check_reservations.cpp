#include "admin/check_reservations.h"

#include <algorithm>
#include <map>

#include "admin/import/import_command.h"
#include "admin/import/kea/kea_tables.h"
#include "admin/migrate/check_statements.h"
#include "base/text.h"
#include "store/cells.h"
#include "store/hosts/host_row.h"
#include "store/hosts/host_table.h"
#include "store/open/session_factory.h"

namespace leasehold {
namespace {

constexpr std::size_t kRowsNamedMax = 20;

class ReservationCheck {
  public:
    Result<void> read_configuration(const std::string& file);
    Result<void> read_published_subnets(Session& session);
    Result<void> check_table(HostTable& table, Family family);
    std::vector<CheckLine> lines() const;

  private:
    void check_row(const Row& row, Family family);
    std::string problem_of_subnet(const Reservation& host, Family family) const;
    void name(const std::string& problem);

    /// Frontends may disagree on a subnet's prefix while a change is rolled out.
    std::map<std::pair<Family, std::uint32_t>, std::vector<Prefix>> subnets_;
    Configs configs_;
    const OptionSchema standard4_{{}, nullptr, Family::V4}, standard6_{{}, nullptr, Family::V6};
    std::size_t rows_ = 0, problems_ = 0;
    std::vector<CheckLine> named_;
};

Result<void> ReservationCheck::read_configuration(const std::string& file) {
    const LoadedConfig loaded = load_config(file, {read_whole_file});
    if (!loaded.errors.empty()) return fail(loaded.errors.front().text());
    configs_ = loaded.configs;
    for (const Config* config : {configs_.v4.get(), configs_.v6.get()}) {
        if (config == nullptr) continue;
        for (const Subnet& subnet : config->subnets)
            subnets_[{config->family, subnet.id}].push_back(subnet.prefix);
    }
    return {};
}

Result<void> ReservationCheck::read_published_subnets(Session& session) {
    const auto found = session.run_raw(kPublishedSubnets);
    if (!found) return fail(found.error().message);
    for (const Row& row : found->rows) {
        const auto prefix = Prefix::from_text(text_of(row.at(1)));
        if (!prefix) continue;
        const Family family = prefix->address.is_v4() ? Family::V4 : Family::V6;
        subnets_[{family, static_cast<std::uint32_t>(number_of(row.at(0)))}].push_back(*prefix);
    }
    return {};
}

std::string ReservationCheck::problem_of_subnet(const Reservation& host, Family family) const {
    if (host.subnet_id == kGlobalReservations) return "";
    const auto found = subnets_.find({family, host.subnet_id});
    if (found == subnets_.end()) {
        // Frontends publish only the subnets that have a pool.
        const bool knows_all =
            configs_.of(family) != nullptr && !configs_.of(family)->follows_database;
        return knows_all ? "the configuration has no subnet with this id" : "";
    }
    const auto fits = [&](const Prefix& prefix) { return misplacement(host, prefix).empty(); };
    return std::ranges::any_of(found->second, fits) ? "" : misplacement(host, found->second[0]);
}

void ReservationCheck::check_row(const Row& row, Family family) {
    ++rows_;
    const Config* config = configs_.of(family).get();
    const OptionSchema& standard = family == Family::V4 ? standard4_ : standard6_;
    auto host = read_host(row, config != nullptr ? config->option_schema : standard,
                          /*with_options=*/config != nullptr);
    if (!host) return name(host.error().message);
    host->problems.push_back(problem_of_subnet(host->reservation, family));
    for (const std::string& problem : host->problems) {
        if (!problem.empty()) name(describe_host_row(host->reservation) + ": " + problem);
    }
}

void ReservationCheck::name(const std::string& problem) {
    if (++problems_ <= kRowsNamedMax)
        named_.push_back({"reservations", false, printable(problem), ""});
}

Result<void> ReservationCheck::check_table(HostTable& table, Family family) {
    for (std::uint64_t from = 0;;) {
        const auto page = table.page(family, {}, from);
        if (!page) return std::unexpected(page.error());
        if (page->hosts.empty()) return {};
        for (const HostRows& rows : page->hosts) {
            for (const Row& row : rows) check_row(row, family);
        }
        from = page->next;
    }
}

std::vector<CheckLine> ReservationCheck::lines() const {
    if (problems_ == 0) return {{"reservations", true, counted(rows_, "row"), ""}};
    std::vector<CheckLine> all = named_;
    all.back().remedy = "correct or delete these rows";
    if (problems_ > all.size())
        all.back().remedy += "; then check names the next of " + counted(problems_, "problem");
    return all;
}

}  // namespace

std::vector<CheckLine> check_reservations(const AdminOptions& options) {
    const auto failed = [](const Error& error) -> std::vector<CheckLine> {
        return {{"reservations", false, printable(error.message), ""}};
    };
    auto session = open_session(options.database);
    if (!session) return failed(session.error());
    ReservationCheck reservations;
    Result<void> done = options.config_file.empty()
                            ? reservations.read_published_subnets(**session)
                            : reservations.read_configuration(options.config_file);
    HostTable table(std::move(*session), true);
    for (const Family family : {Family::V4, Family::V6}) {
        if (done) done = reservations.check_table(table, family);
    }
    return done ? reservations.lines() : failed(done.error());
}

}  // namespace leasehold
