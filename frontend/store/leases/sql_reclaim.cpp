#include "store/leases/sql_reclaim.h"

#include <bit>

#include "store/events/change_events.h"
#include "store/lease_store.h"
#include "store/lease_table/history_statements.h"
#include "store/lease_table/lease_statements.h"

namespace leasehold {

SqlReclaim::SqlReclaim(Session& session, const StoreOptions& options, SqlOutbox& outbox,
                       std::span<const Ip> addresses)
    : session_(session),
      options_(options),
      outbox_(outbox),
      addresses_(addresses.begin(), addresses.end()),
      address_list_(Argument::list({})) {
    for (const Ip& address : addresses_) address_list_.values.emplace_back(address.bytes());
}

SessionResult<std::size_t> SqlReclaim::run(const Statement& statement,
                                           std::span<const Argument> arguments) {
    return session_.run(statement, arguments).transform([](const Answer& answer) {
        return answer.affected;
    });
}

SessionResult<void> SqlReclaim::record(HistoryEvent event, std::uint64_t write_id) {
    HistoryRecords records;
    for (const Ip& address : addresses_) records.add(address, write_id);
    return session_.run(statements::kRecord, records.arguments(event, *options_.recorded_as))
        .transform([](const Answer&) {});
}

SessionResult<std::size_t> SqlReclaim::remove(std::uint32_t hold_seconds, std::uint64_t write_id) {
    std::vector<Argument> arguments = {address_list_, Argument::scalar(options_.skew_margin.us),
                                       Argument::scalar(seconds(hold_seconds).us),
                                       Argument::scalar(kMarkKept.us)};
    if (!options_.recorded_as) return run(statements::kReclaimDelete, arguments);
    // The history is copied from the rows, so tag them with the write_id, record them, and only
    // then delete them.
    const Argument id = Argument::scalar(std::bit_cast<std::int64_t>(write_id));
    arguments.push_back(id);
    return outbox_.in_transaction([&]() -> SessionResult<std::size_t> {
        const auto chosen = run(statements::kReclaimChoose, arguments);
        if (!chosen || *chosen == 0) return chosen;
        return record(HistoryEvent::Removed, write_id).and_then([&] {
            return run(statements::kReclaimChosen, std::vector<Argument>{address_list_, id});
        });
    });
}

SessionResult<std::size_t> SqlReclaim::mark(std::uint64_t write_id) {
    const std::vector<Argument> arguments = {
        address_list_, Argument::scalar(options_.skew_margin.us),
        Argument::scalar(std::bit_cast<std::int64_t>(write_id))};
    const bool makes_events = outbox_.wants(kLapseKinds, addresses_);
    if (!options_.recorded_as && !makes_events) return run(statements::kReclaimMark, arguments);
    return outbox_.in_transaction([&]() -> SessionResult<std::size_t> {
        const auto marked = makes_events
                                ? outbox_.reclaim(addresses_, options_.skew_margin, write_id)
                                : run(statements::kReclaimMark, arguments);
        if (!marked || *marked == 0 || !options_.recorded_as) return marked;
        return record(HistoryEvent::Expired, write_id).transform([&] { return *marked; });
    });
}

}  // namespace leasehold
