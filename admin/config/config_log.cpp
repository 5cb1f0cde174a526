// config log

#include <algorithm>
#include <array>
#include <ctime>
#include <limits>

#include "admin/config/change_report.h"
#include "admin/config/config_arguments.h"
#include "admin/config/config_commands.h"

namespace leasehold {
namespace {

using LogTable = std::vector<std::vector<std::string>>;

std::string utc_text(DatabaseTime moment) {
    const std::time_t whole_seconds = moment.us / seconds(1).us;
    std::tm parts{};
    gmtime_r(&whole_seconds, &parts);
    std::array<char, 32> text{};
    return {text.data(), std::strftime(text.data(), text.size(), "%F %T", &parts)};
}

/// Aligns the columns, and escapes every cell.
void print_log_table(LogTable table, std::ostream& out) {
    constexpr std::size_t kWidthMax = 48;
    const auto width_of = [](const std::string& cell) {
        return static_cast<std::size_t>(
            std::ranges::count_if(cell, [](unsigned char byte) { return byte >> 6U != 2; }));
    };
    std::vector<std::size_t> widths(table.front().size());
    for (auto& row : table) {
        for (std::size_t i = 0; i < row.size(); ++i) {
            row[i] = safe_line(row[i]);
            widths[i] = std::max(widths[i], std::min(width_of(row[i]), kWidthMax));
        }
    }
    for (const auto& row : table) {
        std::string line;
        for (std::size_t i = 0; i < row.size(); ++i) {
            line +=
                row[i] + std::string(widths[i] - std::min(widths[i], width_of(row[i])) + 2, ' ');
        }
        out << line.substr(0, line.find_last_not_of(' ') + 1) << "\n";
    }
}

/// The objects before a revision. nullptr: housekeeping has deleted the revision before it.
Result<StatePtr> state_before(ConfigStore& store, std::uint64_t number) {
    const auto earlier = store.revisions(number - 1, 1);
    if (!earlier) return std::unexpected(earlier.error());
    if (number > 1 && earlier->empty()) return nullptr;
    return read_state(store, nullptr, number - 1);
}

/// `revisions` is the newest first. Telling added objects from changed ones needs the state before
/// each revision, so this replays them from the oldest.
Result<LogTable> revisions_table(const AdminOptions& options, ConfigStore& store,
                                 const std::vector<Revision>& revisions) {
    const auto start = state_before(store, revisions.back().number);
    if (!start) return std::unexpected(start.error());
    ConfigObjects objects = *start == nullptr ? ConfigObjects() : (*start)->objects;
    LogTable table(revisions.size() + 1);
    table.front() = {"Revision", "Time (UTC)", "Author", "Objects", "Comment"};
    for (std::size_t row = revisions.size(); row > 0; --row) {
        const Revision& revision = revisions[row - 1];
        const bool has_no_past = *start == nullptr && row == revisions.size();
        const auto changes = store.changes(has_no_past ? 0 : revision.number - 1, revision.number);
        if (!changes) return std::unexpected(changes.error());
        const std::string summary =
            has_no_past ? "the oldest that is kept"
                        : summary_of_changes(objects, of_chosen_families(options, *changes));
        table[row] = {std::to_string(revision.number), utc_text(revision.made_at), revision.author,
                      summary, shown_comment(revision)};
        apply_changes(objects, *changes);
    }
    return table;
}

LogTable frontends_table(const std::vector<ConfigUse>& uses) {
    LogTable table = {
        {"Frontend", "DHCPv4 tag", "DHCPv6 tag", "Serves", "Reported (UTC)", "Problem"}};
    table.reserve(uses.size() + 1);
    const auto or_dash = [](const std::string& tag) { return tag.empty() ? "-" : tag; };
    for (const ConfigUse& use : uses) {
        const std::string problem =
            use.refused == 0
                ? use.error
                : "cannot load revision " + std::to_string(use.refused) + ": " + use.error;
        table.push_back({use.frontend, or_dash(use.tag4), or_dash(use.tag6),
                         std::to_string(use.revision), utc_text(use.reported_at), problem});
    }
    return table;
}

Result<void> list_revisions(const AdminOptions& options, ConfigStore& store, std::ostream& out) {
    const auto revisions =
        store.revisions(std::numeric_limits<std::uint64_t>::max(), options.config.count);
    if (!revisions) return std::unexpected(revisions.error());
    if (revisions->empty()) {
        out << "The database has no revision yet. `leasehold-admin config import` makes one.\n";
    } else {
        auto table = revisions_table(options, store, *revisions);
        if (!table) return std::unexpected(table.error());
        print_log_table(std::move(*table), out);
    }
    const auto uses = store.uses();
    if (!uses) return std::unexpected(uses.error());
    out << "\n";
    if (uses->empty()) {
        out << "No frontend has reported that it reads its configuration from this database.\n";
    } else {
        print_log_table(frontends_table(*uses), out);
    }
    return {};
}

Result<void> show_revision(const AdminOptions& options, ConfigStore& store, std::uint64_t number,
                           std::ostream& out) {
    if (number == 0) return fail("revisions are numbered from 1");
    const auto state = read_state(store, nullptr, number);
    if (!state) return std::unexpected(state.error());
    const auto before = state_before(store, number);
    if (!before) return std::unexpected(before.error());
    const Revision& revision = (*state)->revision;
    out << "Revision " << number << "\nTime:    " << utc_text(revision.made_at)
        << " UTC\nAuthor:  " << safe_line(revision.author)
        << "\nComment: " << safe_line(shown_comment(revision)) << "\n\n";
    if (*before == nullptr) {
        out << "The revisions before it have been deleted. `leasehold-admin config export` still "
               "shows its objects.\n";
        return {};
    }
    const ConfigObjects& old = (*before)->objects;
    const ConfigObjects changes =
        of_chosen_families(options, changes_between(old, (*state)->objects));
    print_changes(old, changes, ChangeDetail::Full, out);
    out << summary_of_changes(old, changes) << ".\n";
    return {};
}

Result<void> log_config(const AdminOptions& options, std::ostream& out) {
    const auto number = revision_operand(options);
    if (!number) return std::unexpected(number.error());
    const auto store = open_config_store(options);
    if (!store) return std::unexpected(store.error());
    return *number ? show_revision(options, **store, **number, out)
                   : list_revisions(options, **store, out);
}

}  // namespace

int config_log(const AdminOptions& options, std::ostream& out, std::ostream& error) {
    return exit_code_of(log_config(options, out), out, error);
}

}  // namespace leasehold
