#include "store/leases/lease_loader.h"

#include <algorithm>
#include <chrono>
#include <set>
#include <thread>

#include "base/check.h"
#include "domain/overlap.h"
#include "store/lease_store.h"
#include "store/lease_table/block_locks.h"
#include "store/lease_table/lease_row.h"
#include "store/lease_table/lease_statements.h"
#include "store/lease_table/screening.h"
#include "store/lease_table/write_id.h"
#include "store/leases/claim_statements.h"
#include "store/leases/load_plan.h"
#include "store/leases/sql_overlap.h"

namespace leasehold {
namespace {

using Kind = SessionError::Kind;

/// Rounds of look up and write; each is lost only if a frontend, or a lock, was in between.
constexpr unsigned kRoundsMax = 40;
constexpr std::chrono::milliseconds kPause(5);
constexpr std::chrono::milliseconds kReconnectPause(500);
constexpr unsigned kReconnectsMax = 10;
/// Leases inside a prefix that are looked at to tell whose they are.
constexpr std::int64_t kRowsInside = 1000;

void pause(std::chrono::milliseconds length) {
    std::this_thread::sleep_until(Session::Deadline::clock::now() + length);
}

/// One lease on its way.
struct PendingRow {
    const Lease* lease = nullptr;
    LoadOutcome* outcome = nullptr;
    std::uint64_t write_id = 0;
    Lease to_write;
    LoadPlan plan;
    Lease let_go;  ///< as it is to be; its write_id is the one that was seen
    /// Of IPv6, and has not ended: it must not overlap with another client's (domain/overlap.h).
    bool needs_room = false;
    std::set<Ip> own_in_way;  ///< its client's other leases, which may overlap with it
    bool settled = false;
};

using Part = std::span<PendingRow* const>;
using PendingRows = std::vector<PendingRow*>;

/// One call of load(): rounds of look up, plan, write, until every outcome is known.
class Load {
  public:
    Load(Session& session, Duration skew_margin, LoadMode mode, std::uint64_t key)
        : session_(session),
          skew_margin_(skew_margin),
          mode_(mode),
          guard_(session, skew_margin, key) {}

    Result<void> run(Part part);

  private:
    SessionResult<void> round(Part part);
    SessionResult<KnownRows> look_up(Part part);
    SessionResult<void> write(Part part);
    SessionResult<void> write_alone(PendingRow& pending);
    SessionResult<void> settle(Part part, const SessionResult<PendingRows>& written);
    SessionResult<PendingRows> put(Part part);
    SessionResult<PendingRows> put_apart(Part part, std::span<const LoadRow> old = {});
    SessionResult<bool> let_go(std::span<const LoadRow> old);
    SessionResult<PendingRows> keep_apart(const PendingRows& written, PendingRows& overlapping);
    SessionResult<void> look_around(PendingRow& pending, Part part);
    SessionResult<void> write_halves(Part part, const SessionError& error);
    Result<void> reconnect(SessionError error);

    Session& session_;
    Duration skew_margin_;
    LoadMode mode_;
    OverlapGuard guard_;
    unsigned losses_ = 0;
};

std::vector<Claim> claims_for_room(Part part) {
    std::vector<Claim> claims;
    for (const PendingRow* pending : part) {
        if (pending->needs_room) claims.push_back({pending->to_write});
    }
    return claims;
}

/// Those of kLookUp and kList.
SessionResult<void> add_rows(const Answer& answer, KnownRows& known) {
    for (const Row& row : answer.rows) {
        known.now = {number_of(row.front())};
        if (std::holds_alternative<std::monostate>(row.at(1))) continue;
        auto lease = read_lease(row, 1);
        if (!lease) return std::unexpected(SessionError{Kind::Unusable, lease.error().message});
        if (!lease->owner.empty()) known.by_owner.emplace(lease->owner, *lease);
        known.by_address.emplace(lease->address, std::move(*lease));
    }
    return {};
}

Result<void> Load::run(Part part) {
    std::vector<PendingRow*> open(part.begin(), part.end());
    for (unsigned rounds = 0; !open.empty(); ++rounds) {
        if (rounds == kRoundsMax)
            return fail(open.front()->lease->address.text() +
                        ": other writers were faster each time; try again");
        if (rounds > 1) pause(kPause * rounds);
        if (const auto done = round(open); !done) {
            const Kind kind = done.error().kind;
            if (kind == Kind::Unusable || kind == Kind::Refused) return fail(done.error().message);
            if (kind != Kind::Retry) {
                if (auto again = reconnect(done.error()); !again) return again;
            }
        }
        std::erase_if(open, [](const PendingRow* pending) { return pending->settled; });
    }
    return {};
}

Result<void> Load::reconnect(SessionError error) {
    while (++losses_ <= kReconnectsMax) {
        const auto connected = session_.connect();
        if (connected) return {};
        error = connected.error();
        pause(kReconnectPause);
    }
    return fail(error.message);
}

SessionResult<KnownRows> Load::look_up(Part part) {
    std::vector<Scalar> owners, addresses;
    for (const PendingRow* pending : part) {
        if (!pending->lease->owner.empty()) owners.emplace_back(ByteView(pending->lease->owner));
        addresses.emplace_back(pending->lease->address.bytes());
    }
    const std::array arguments = {Argument::list(std::move(owners)),
                                  Argument::list(std::move(addresses))};
    const auto answer = session_.run(statements::kLookUp, arguments);
    if (!answer) return std::unexpected(answer.error());
    KnownRows known;
    known.skew_margin = skew_margin_;
    return add_rows(*answer, known).transform([&] { return std::move(known); });
}

SessionResult<void> Load::round(Part part) {
    const auto known = look_up(part);
    if (!known) return std::unexpected(known.error());
    std::vector<PendingRow*> together, alone;
    for (PendingRow* pending : part) {
        const Lease* row = known->at(pending->lease->address);
        // A write whose answer was lost: only the same again proves that it is durable.
        const bool again = row != nullptr && row->write_id == pending->write_id;
        if (!again) {
            pending->plan = plan_load(*pending->lease, *known, mode_);
        }
        if (pending->plan.done) {
            *pending->outcome = pending->plan.outcome;
            pending->settled = true;
            continue;
        }
        pending->to_write = pending->plan.for_nobody
                                ? held_for_nobody(*pending->lease, known->now, true)
                                : pending->plan.merged.value_or(*pending->lease);
        pending->needs_room =
            pending->to_write.kind != LeaseKind::V4 && pending->to_write.expires_at > known->now;
        if (again) {
            together.push_back(pending);
            continue;
        }
        if (const Lease* old = pending->plan.let_go; old != nullptr)
            pending->let_go = held_for_nobody(*old, known->now, is_as_loaded(*old, known->now));
        (pending->plan.let_go == nullptr ? together : alone).push_back(pending);
    }
    // The plans point into `known`.
    for (PendingRow* pending : alone) pending->plan.let_go = nullptr;
    if (auto done = write(together); !done) return done;
    for (PendingRow* pending : alone) {
        if (auto done = write_alone(*pending); !done) return done;
    }
    return {};
}

/// What is written is settled, the rest stays open. Nothing of it is recorded in lease_change,
/// which tells what frontends did.
SessionResult<void> Load::write(Part part) {
    if (part.empty()) return {};
    const bool apart = std::ranges::any_of(part, &PendingRow::needs_room);
    return settle(part, apart ? put_apart(part) : put(part));
}

/// The old row goes and the new one comes, or neither.
SessionResult<void> Load::write_alone(PendingRow& pending) {
    const std::array<PendingRow*, 1> one = {&pending};
    const std::array old = {LoadRow{&pending.let_go, pending.write_id, pending.let_go.write_id}};
    return settle(one, put_apart(one, old));
}

/// Halves the part after an error that some of it caused.
SessionResult<void> Load::settle(Part part, const SessionResult<PendingRows>& written) {
    if (!written) return write_halves(part, written.error());
    for (PendingRow* pending : *written) {
        *pending->outcome = pending->plan.outcome;
        pending->settled = true;
    }
    return {};
}

/// One statement for all of it; answers those that stand there now.
SessionResult<PendingRows> Load::put(Part part) {
    std::vector<LoadRow> rows;
    for (const PendingRow* pending : part)
        rows.push_back({&pending->to_write, pending->write_id, pending->plan.seen});
    const auto answer = session_.run(statements::kLoad, load_arguments(rows));
    if (!answer) return std::unexpected(answer.error());
    std::set<Bytes> addresses;
    for (const Row& row : answer->rows) addresses.insert(bytes_of(row.front()));
    PendingRows written;
    std::ranges::copy_if(part, std::back_inserter(written), [&](const PendingRow* pending) {
        return addresses.contains(to_bytes(pending->lease->address.bytes()));
    });
    return written;
}

/// The same in a transaction, with the row that is let go for it and a look around. Answers nothing
/// if it was rolled back: the next round knows more.
SessionResult<PendingRows> Load::put_apart(Part part, std::span<const LoadRow> old) {
    const std::vector<Claim> expected = claims_for_room(part);
    if (auto begun = guard_.begin(pointers_to(expected)); !begun) {
        return std::unexpected(begun.error());
    }
    PendingRows overlapping;
    auto written =
        let_go(old)
            .and_then([&](bool gone) -> SessionResult<PendingRows> {
                return gone ? put(part) : PendingRows();
            })
            .and_then([&](const PendingRows& rows) { return keep_apart(rows, overlapping); });
    if (written && !written->empty()) {
        if (auto done = guard_.commit(); !done) return std::unexpected(done.error());
        return written;
    }
    session_.rollback();
    if (!written) return written;
    for (PendingRow* pending : overlapping) {
        if (auto looked = look_around(*pending, part); !looked)
            return std::unexpected(looked.error());
    }
    return written;
}

/// False: somebody has written to one of them since it was seen.
SessionResult<bool> Load::let_go(std::span<const LoadRow> old) {
    if (old.empty()) return true;
    return session_.run(statements::kLoad, load_arguments(old)).transform([&](const Answer& gone) {
        return gone.rows.size() == old.size();
    });
}

/// Answers what was written, or nothing if it must not stay.
SessionResult<PendingRows> Load::keep_apart(const PendingRows& written, PendingRows& overlapping) {
    const std::vector<Claim> claims = claims_for_room(written);
    if (claims.empty()) return written;
    const std::vector<const Claim*> fresh = pointers_to(claims);
    if (!guard_.is_announced(fresh)) return PendingRows();
    AllowedOverlaps allowed;
    for (const PendingRow* pending : written) {
        for (const Ip& own : pending->own_in_way) allowed.emplace(pending->lease->address, own);
    }
    const auto found = guard_.find_overlapping(fresh, allowed);
    if (!found) return std::unexpected(found.error());
    std::ranges::copy_if(written, std::back_inserter(overlapping), [&](const PendingRow* pending) {
        return found->contains(pending->lease->address);
    });
    return found->empty() ? written : PendingRows();
}

/// Whose leases does it overlap with? Those of its own part are its client's (parts_of).
SessionResult<void> Load::look_around(PendingRow& pending, Part part) {
    const Lease& lease = *pending.lease;
    const Prefix space = space_of(lease);
    KnownRows around;
    around.skew_margin = skew_margin_;
    const auto add = [&](const Answer& answer) { return add_rows(answer, around); };
    const std::vector<Prefix> larger = prefixes_around(space);
    std::array outer = {Argument::list({}), Argument::list({})};
    for (const Prefix& each : larger) outer[1].values.emplace_back(each.address.bytes());
    auto looked = session_.run(statements::kLookUp, outer).and_then(add);
    const Ip last = space.last();
    for (const LeaseKind kind : kinds_of(Family::V6)) {
        if (!looked || lease.address == last) break;
        const std::array inner = {Argument::scalar(static_cast<std::int64_t>(kind)),
                                  Argument::scalar(lease.address.bytes()),
                                  Argument::scalar(lease.address.bytes()),
                                  Argument::scalar(last.bytes()),
                                  Argument::scalar(std::int64_t{-1}),
                                  Argument::scalar(kRowsInside)};
        looked = session_.run(statements::kList, inner).and_then(add);
    }
    if (!looked) return looked;
    const auto in_way = rows_in_way(lease, around);
    const auto other = std::ranges::find_if(in_way, [&](const Lease* row) {
        return row->client_id.empty() || row->client_id != lease.client_id;
    });
    if (other != in_way.end()) {
        *pending.outcome = overlaps_with(**other);
        pending.settled = true;
    }
    // It may have an address in its own prefix.
    for (const Lease* own : in_way) pending.own_in_way.insert(own->address);
    const Claim claim{lease};
    for (const PendingRow* beside : part) {
        if (beside != &pending && is_in_way(space_of(*beside->lease), claim)) {
            pending.own_in_way.insert(beside->lease->address);
        }
    }
    return {};
}

SessionResult<void> Load::write_halves(Part part, const SessionError& error) {
    if (error.kind != Kind::Retry && error.kind != Kind::Refused) return std::unexpected(error);
    if (part.size() > 1) {
        const std::size_t half = part.size() / 2;
        return write(part.first(half)).and_then([&] { return write(part.subspan(half)); });
    }
    if (error.kind == Kind::Refused) {
        *part.front()->outcome = {Loaded::Refused, error.message};
        part.front()->settled = true;
    }
    return {};
}

/// Leases of IPv6 that others of a part may overlap with.
class ClientSpaces {
  public:
    /// False: it overlaps with another client's.
    bool take(const Lease& lease) {
        if (lease.kind == LeaseKind::V4) return true;
        const Claim claim{lease};
        const bool overlaps = any_in_way(taken_, claim, [&](const Lease* other) {
            return other->client_id != lease.client_id && is_in_way(space_of(*other), claim);
        });
        if (!overlaps) taken_.emplace(lease.address, &lease);
        return !overlaps;
    }

  private:
    std::map<Ip, const Lease*> taken_;
};

/// Cuts the batch where an address or an owner comes a second time, or two clients' leases overlap:
/// the first must be seen by then.
std::vector<std::vector<PendingRow*>> parts_of(std::vector<PendingRow>& batch) {
    std::vector<std::vector<PendingRow*>> parts(1);
    std::set<Ip> addresses;
    std::set<Bytes> owners;
    ClientSpaces spaces;
    for (PendingRow& pending : batch) {
        if (pending.settled) continue;
        const Lease& lease = *pending.lease;
        if (addresses.contains(lease.address) || owners.contains(lease.owner) ||
            !spaces.take(lease)) {
            parts.emplace_back();
            addresses.clear();
            owners.clear();
            spaces = {};
            spaces.take(lease);
        }
        addresses.insert(lease.address);
        if (!lease.owner.empty()) owners.insert(lease.owner);
        parts.back().push_back(&pending);
    }
    return parts;
}

}  // namespace

LeaseLoader::LeaseLoader(Session& session, Random random, Duration skew_margin)
    : session_(session), random_(random), skew_margin_(skew_margin) {}

Result<std::vector<LoadOutcome>> LeaseLoader::load(std::span<const Lease> leases, LoadMode mode) {
    check(leases.size() <= kLoadMax, "more leases than kLoadMax");
    std::vector<LoadOutcome> outcomes(leases.size());
    std::vector<PendingRow> batch(leases.size());
    for (std::size_t i = 0; i < leases.size(); ++i) {
        batch[i].lease = &leases[i];
        batch[i].outcome = &outcomes[i];
        batch[i].write_id = new_write_id(random_);
        const auto good = check_storable(leases[i]);
        if (good) continue;
        outcomes[i] = {Loaded::Refused, good.error().message};
        batch[i].settled = true;
    }
    Load load(session_, skew_margin_, mode, new_write_id(random_));
    for (std::vector<PendingRow*>& part : parts_of(batch)) {
        std::ranges::sort(part, {},
                          [](const PendingRow* pending) { return pending->lease->address; });
        if (auto done = load.run(part); !done) return std::unexpected(done.error());
    }
    return outcomes;
}

}  // namespace leasehold
