#include "store/slots/sql_slots.h"

#include <algorithm>
#include <bit>
#include <set>
#include <utility>

#include "store/cells.h"
#include "store/events/sql_outbox.h"
#include "store/lease_table/lease_statements.h"
#include "store/lease_table/write_id.h"
#include "store/slots/slot_restore.h"
#include "store/slots/slot_statements.h"

namespace leasehold {
namespace {

/// Rows or ranges in one statement, far below every database's limit on parameters.
constexpr std::size_t kSlotsAtOnce = 256;
/// Rows that one call of forget() examines.
constexpr std::size_t kSlotsPerPage = 2048;

std::int64_t as_bigint(std::uint64_t number) { return std::bit_cast<std::int64_t>(number); }

LeaseSlot::Key slot_key_in(const Row& row) {
    return {std::bit_cast<std::uint64_t>(number_of(row.at(0))),
            static_cast<std::uint16_t>(number_of(row.at(1)))};
}

struct SlotWrite {
    const LeaseSlot* slot;
    const Lease* lease;
    std::uint64_t write_id;
};

/// Returns the slots that were not written.
SessionResult<std::set<LeaseSlot::Key>> take_slots(Session& session,
                                                   std::vector<SlotWrite> writes) {
    // All writers lock the rows in the same order.
    std::ranges::sort(writes, {}, [](const SlotWrite& write) { return write.slot->key(); });
    std::set<LeaseSlot::Key> lost;
    for (std::size_t first = 0; first < writes.size(); first += kSlotsAtOnce) {
        std::vector<Argument> lists(6, Argument::list({}));
        for (std::size_t i = first; i < std::min(first + kSlotsAtOnce, writes.size()); ++i) {
            const auto& [slot, lease, write_id] = writes[i];
            add_row(lists, {as_bigint(slot->class_hash), std::int64_t{slot->number},
                            lease->address.bytes(), ByteView(lease->owner), as_bigint(write_id),
                            as_bigint(slot->write_id)});
            lost.insert(slot->key());
        }
        const auto written = session.run(statements::kSlotsTake, lists);
        if (!written) return std::unexpected(written.error());
        for (const Row& row : written->rows) lost.erase(slot_key_in(row));
    }
    return lost;
}

}  // namespace

SessionResult<bool> write_slots(Session& session, std::vector<Pending>& batch) {
    std::vector<SlotWrite> writes;
    std::vector<Argument> to_free(2, Argument::list({}));
    for (const Pending& pending : batch) {
        if (pending.outcome->kind != Outcome::Kind::Applied) continue;
        for (const Claim& claim : pending.writes->claims) {
            for (const LeaseSlot& slot : claim.slots) {
                writes.push_back({&slot, &claim.lease, pending.write_id});
            }
            if (!claim.frees_other_slots) continue;
            add_row(to_free, {claim.lease.address.bytes(), as_bigint(pending.write_id)});
        }
    }
    const auto lost = take_slots(session, std::move(writes));
    if (!lost) return std::unexpected(lost.error());
    if (lost->empty()) {
        if (to_free[0].values.empty()) return true;
        return session.run(statements::kSlotsFree, to_free).transform([](const Answer&) {
            return true;
        });
    }
    const auto is_lost = [&](const LeaseSlot& slot) { return lost->contains(slot.key()); };
    std::erase_if(batch, [&](const Pending& pending) {
        const bool has_lost = std::ranges::any_of(pending.writes->claims, [&](const Claim& claim) {
            return std::ranges::any_of(claim.slots, is_lost);
        });
        if (has_lost) *pending.outcome = {Outcome::Kind::Conflict, {}, {}};
        return has_lost;
    });
    return false;
}

SessionResult<bool> write_lost_slots(Session& session, std::span<const Claim> remembered,
                                     Duration skew_margin, Random& random) {
    std::vector<Argument> addresses = {Argument::list({})};
    for (const Claim& claim : remembered) {
        addresses[0].values.emplace_back(claim.lease.address.bytes());
    }
    const auto locked =
        session.run(statements::kLockLeases, addresses).and_then(LockedLeases::from);
    if (!locked) return std::unexpected(locked.error());
    SessionError error;
    const auto run = [&](const Statement& statement, std::span<const Argument> arguments) {
        return session.run(statement, arguments).transform_error([&](const SessionError& failure) {
            error = failure;
            return Error{failure.message};
        });
    };
    SqlSlotReader reader(run, skew_margin);
    auto claims = slots_to_restore(reader, remembered, locked->rows, locked->now);
    if (!claims) return std::unexpected(error);
    const Writes writes{{}, std::move(*claims)};
    Outcome applied;
    std::vector<Pending> batch = {{&writes, new_write_id(random), &applied}};
    return write_slots(session, batch);
}

SqlSlots::SqlSlots(Database& database, Duration skew_margin)
    : database_(database), reader_(std::bind_front(&Database::run, &database), skew_margin) {}

Result<std::vector<Facts>> SqlSlots::add_to(std::span<const Question> questions,
                                            std::vector<Facts> answers) {
    return look_up_.add_slots(reader_, questions, answers).transform([&] {
        return std::move(answers);
    });
}

Result<std::vector<SlotRow>> SqlSlotReader::slots_at(std::span<const Ip> addresses) {
    std::vector<SlotRow> rows;
    for (std::size_t first = 0; first < addresses.size(); first += kSlotsAtOnce) {
        Argument list = Argument::list({});
        for (std::size_t i = first; i < std::min(first + kSlotsAtOnce, addresses.size()); ++i) {
            list.values.emplace_back(addresses[i].bytes());
        }
        const auto done = read(statements::kSlotsAt, {std::move(list)}, rows);
        if (!done) return std::unexpected(done.error());
    }
    return rows;
}

Result<std::vector<SlotRow>> SqlSlotReader::slots_in(std::span<const SlotRange> ranges) {
    std::vector<SlotRow> rows;
    for (std::size_t next = 0; next < ranges.size();) {
        std::vector<Argument> lists(3, Argument::list({}));
        do {
            add_row(lists, {as_bigint(ranges[next].class_hash), std::int64_t{ranges[next].first},
                            std::int64_t{ranges[next].last}});
        } while (++next < ranges.size() &&
                 (lists[0].values.size() < kSlotsAtOnce ||
                  ranges[next].class_hash == ranges[next - 1].class_hash));
        const auto done = read(statements::kSlotsIn, std::move(lists), rows);
        if (!done) return std::unexpected(done.error());
    }
    return rows;
}

Result<void> SqlSlotReader::read(const Statement& statement, std::vector<Argument> arguments,
                                 std::vector<SlotRow>& rows) {
    arguments.insert(arguments.begin(), Argument::scalar(skew_margin_.us));
    return run_(statement, arguments).transform([&](const Answer& answer) {
        rows.reserve(rows.size() + answer.rows.size());
        for (const Row& row : answer.rows) {
            const LeaseSlot::Key key = slot_key_in(row);
            const auto write_id = std::bit_cast<std::uint64_t>(number_of(row.at(2)));
            const Ip address = Ip::from_bytes(bytes_of(row.at(3))).value_or(Ip());
            rows.push_back({{key.first, key.second, write_id, address}, number_of(row.at(4)) != 0});
        }
    });
}

/// A slot that is taken again after it was read has another write_id, and so is not deleted.
Result<std::size_t> SqlSlots::forget() {
    std::vector<SlotRow> page;
    const auto done =
        reader_.read(statements::kSlotsPage,
                     {Argument::scalar(forget_cursor_ ? as_bigint(forget_cursor_->first) : -1),
                      Argument::scalar(std::int64_t{forget_cursor_ ? forget_cursor_->second : 0}),
                      Argument::scalar(std::int64_t{kSlotsPerPage})},
                     page);
    if (!done) return std::unexpected(done.error());
    forget_cursor_.reset();
    if (page.size() == kSlotsPerPage) forget_cursor_ = page.back().slot.key();
    std::erase_if(page, [](const SlotRow& row) { return row.is_taken; });
    std::size_t deleted = 0;
    for (std::size_t first = 0; first < page.size(); first += kSlotsAtOnce) {
        std::vector<Argument> lists(3, Argument::list({}));
        for (std::size_t i = first; i < std::min(first + kSlotsAtOnce, page.size()); ++i) {
            add_row(lists, {as_bigint(page[i].slot.class_hash), std::int64_t{page[i].slot.number},
                            as_bigint(page[i].slot.write_id)});
        }
        const auto answer = database_.run(statements::kSlotsForget, lists);
        if (!answer) return std::unexpected(answer.error());
        deleted += answer->affected;
    }
    return deleted;
}

}  // namespace leasehold
