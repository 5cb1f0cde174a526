#include "server/database/stored_reservations.h"

#include <algorithm>
#include <utility>

#include "store/hosts/host_row.h"
#include "store/open/host_tables.h"

namespace leasehold {
namespace {

constexpr Duration kStoredPauseMin = seconds(10), kStoredPauseMax = seconds(600);
/// The pause is so many times as long as the reading took, so that large tables are read rarely.
constexpr std::int64_t kStoredPauseFactor = 50;
/// A reservation may have 256 KiB.
constexpr std::size_t kStoredAtOnce = 250;

void add_stored(const HostRows& rows, const Config& config, StoredReservations& all) {
    std::optional<Reservation> whole;
    for (const Row& row : rows) {
        auto host = read_host(row, config.option_schema);
        if (!host) continue;  // the workers report such rows
        if (whole) {
            std::ranges::copy(host->reservation.prefixes, std::back_inserter(whole->prefixes));
        } else {
            whole = std::move(host->reservation);
        }
    }
    if (whole) add_entries_of(*whole, all);
}

}  // namespace

StoredReservationReader::StoredReservationReader(const std::vector<DatabaseConfig>& databases,
                                                 std::vector<ServedFamily> served,
                                                 SharedReservations& out)
    : tables_(open_host_tables(databases, SessionPurpose::queries())),
      served_(std::move(served)),
      out_(out) {}

Duration StoredReservationReader::tick(MonotonicTime now) {
    if (!begun_) begun_ = now;
    if (source_ == tables_.size() * served_.size()) {
        std::ranges::sort(read_);
        const auto before = out_.rows.current();
        if (before == nullptr || *before != read_) {
            out_.rows.publish(std::make_shared<const StoredReservations>(std::move(read_)));
        }
        out_.read_from = *begun_;
        return start_again(now);
    }
    const auto config = served_[source_ % served_.size()].config.current();
    Result<HostPage> page = HostPage{};
    if (config->asks_hosts_databases) {
        HostTable& table = tables_[source_ / served_.size()];
        page = table.page(config->family, {.limit = kStoredAtOnce}, from_);
    }
    if (!page) {
        out_.error.publish(std::make_shared<const std::string>(page.error().message));
        failed_at_ = {source_, from_};
        // The time until a read fails says nothing about the size of the table.
        return std::min(start_again(now), kStoredPauseMin);
    }
    // The rest of a large table may take minutes, in which the error would be out of date.
    if (page->hosts.empty() ? source_ >= failed_at_.first
                            : std::pair(source_, from_) >= failed_at_) {
        out_.error.publish(nullptr);
    }
    for (const HostRows& rows : page->hosts) add_stored(rows, *config, read_);
    from_ = page->next;
    if (page->hosts.empty()) ++source_;
    return {};
}

Duration StoredReservationReader::start_again(MonotonicTime now) {
    const Duration took = now - *std::exchange(begun_, std::nullopt);
    read_ = {};
    source_ = 0;
    from_ = 0;
    return std::clamp(Duration{took.us * kStoredPauseFactor}, kStoredPauseMin, kStoredPauseMax);
}

}  // namespace leasehold
