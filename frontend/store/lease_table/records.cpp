#include "store/lease_table/records.h"

#include <bit>

#include "domain/events/lease_event.h"
#include "store/cells.h"

namespace leasehold {
namespace {

HistoryEvent event_of_change(const ChangeRow& row) {
    if (row.change->state == LeaseState::Declined) return HistoryEvent::Declined;
    if (row.change->keep_owner || row.writes == nullptr) return HistoryEvent::Released;
    const auto& cause = row.writes->cause;
    if (cause != nullptr && !cause->command.empty()) return HistoryEvent::Removed;
    return row.writes->claims.empty() ? HistoryEvent::Released : HistoryEvent::Moved;
}

}  // namespace

void HistoryRecords::add(const Ip& address, std::uint64_t write_id) {
    rows_.push_back({address, write_id, address.text()});
}

std::vector<Argument> HistoryRecords::arguments(HistoryEvent event,
                                                const std::string& frontend) const {
    std::vector<Argument> arguments(3, Argument::list({}));
    for (const auto& [address, write_id, text] : rows_) {
        add_row(arguments,
                {address.bytes(), std::bit_cast<std::int64_t>(write_id), std::string_view(text)});
    }
    arguments.push_back(Argument::scalar(static_cast<std::int64_t>(event)));
    arguments.push_back(Argument::scalar(std::string_view(frontend)));
    return arguments;
}

std::vector<Argument> record_change_arguments(std::span<const ChangeRow> rows,
                                              std::vector<std::string>& texts,
                                              const std::string& frontend) {
    std::vector<Argument> arguments = change_arguments(rows);
    texts.clear();
    texts.reserve(rows.size());
    Argument events = Argument::list({}), addresses = events, writers = events;
    for (const ChangeRow& row : rows) {
        const HistoryEvent event = event_of_change(row);
        events.values.emplace_back(static_cast<std::int64_t>(event));
        addresses.values.emplace_back(
            std::string_view(texts.emplace_back(row.change->address.text())));
        writers.values.emplace_back(std::string_view(frontend));
    }
    arguments[3] = std::move(events);  // in place of keep_owner
    arguments.push_back(std::move(addresses));
    arguments.push_back(std::move(writers));
    return arguments;
}

}  // namespace leasehold
