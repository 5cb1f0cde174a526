#include "server/database/pool_refresh.h"

#include <algorithm>

#include "server/runtime/family_names.h"

namespace leasehold {

namespace {

/// The row as the store has left it (the database's clock has moved on a little: only a hint).
Lease after(Lease row, const Change& change, DatabaseTime now) {
    row.state = change.state;
    row.changed_at = now;
    if (!change.keep_owner) row.owner.clear();
    row.expires_at = change.hold_seconds > 0 ? now + seconds(change.hold_seconds)
                                             : std::min(row.expires_at, now);
    return row;
}

/// Tells the view of one page; `next` is the first that the pool gives and that is not yet
/// accounted for. Returns how many stand free.
std::size_t learn_page(PoolView& view, const Page<Lease>& page, const Pool& pool, Ip& next) {
    std::size_t free = 0;
    const std::uint8_t length = pool.length();
    const Ip last = pool.at(pool.size() - 1);
    const auto mark_free_before = [&](const Ip& end) {
        for (; next < end && free < kRefreshFreeEnough; next = next.plus_prefixes(1, length)) {
            view.mark_free(next);
            ++free;
        }
    };
    for (const Lease& row : page.rows) {
        mark_free_before(row.address);
        view.learn(row);
        if (may_claim(row, {}, view.now(), kSkewMargin)) ++free;
        next = pool.at(row.address.prefixes_from(pool.range.first, length) + 1);
    }
    if (page.last) {
        mark_free_before(last);
        if (next == last && free < kRefreshFreeEnough) {
            view.mark_free(next);
            ++free;
        }
    }
    return free;
}

}  // namespace

void learn(PoolView& view, const Question& question, const Facts& facts) {
    view.observe(facts.now);
    for (const Lease& row : facts.mine) view.learn(row);
    for (const Lease& row : facts.at_candidates) view.learn(row);
    for (const Ip& candidate : question.candidates) {
        if (facts.at(candidate) == nullptr) view.mark_free(candidate);
    }
}

void learn(PoolView& view, std::span<const Grant> grants, const Writes& writes,
           const Outcome& applied) {
    for (const Change& change : writes.changes) {
        for (const Grant& grant : grants) {
            const Facts& facts = grant.facts;
            const auto own = std::ranges::find(facts.mine, change.address, &Lease::address);
            const Lease* seen = own != facts.mine.end() ? &*own : facts.at(change.address);
            if (seen == nullptr) continue;
            view.learn(after(*seen, change, facts.now));
            break;
        }
    }
    for (const Lease& row : applied.claimed) view.learn(row);
    view.declines().learn(writes, view.now());
}

namespace {

/// One search, as far as it has come.
struct Search {
    std::size_t free = 0, rows = 0;
    Ip next;  ///< the first address not yet accounted for

    bool over() const { return free >= kRefreshFreeEnough || rows >= kRefreshRowsMax; }
};

/// From `first` on.
Result<void> search_pool(LeaseStore& store, const Pool& pool, LeaseKind kind, const Ip& first,
                         SharedPoolView& view, Search& search) {
    const LeaseFilter filter{kind, std::nullopt, IpRange{first, pool.range.last}};
    Cursor cursor;
    search.next = first;
    for (bool last = false; !last && !search.over();) {
        const Result<Page<Lease>> page = store.list(filter, cursor);
        if (!page) return tl::unexpected(page.error());
        search.free += view.with(
            [&](PoolView& shared) { return learn_page(shared, *page, pool, search.next); });
        search.rows += page->rows.size();
        last = page->last || page->rows.empty();
        if (!last) cursor.after = page->rows.back().address;
    }
    return {};
}

}  // namespace

Result<Mark> learn_changes(LeaseStore& store, std::span<SharedPoolView* const> views, Mark mark) {
    for (bool last = false; !last;) {
        const auto changes = store.changed_since(mark);
        if (!changes) return tl::unexpected(changes.error());
        last = changes->last;
        mark = changes->next;
        for (SharedPoolView* view : views) {
            view->with([&](PoolView& v) {
                if (last) {
                    v.observe(mark.seen);
                    v.search_times().saw_changes(mark.seen);
                }
                for (const Lease& row : changes->rows) {
                    if (family_of(row.address) == view->family()) v.learn(row);
                }
            });
        }
    }
    return mark;
}

Result<void> look_at_changes(LeaseStore& store, SharedPoolView& view) {
    constexpr Duration kOverlap{200'000};
    const DatabaseTime seen =
        view.with([](PoolView& v) { return v.search_times().changes_seen(); });
    SharedPoolView* const views[] = {&view};
    return learn_changes(store, views, {seen, kOverlap}).map([](const Mark&) {});
}

Result<void> refresh_pools(LeaseStore& store, const Subnet& subnet, SharedPoolView& view,
                           LeaseKind kind) {
    const Ip start =
        view.with([&](PoolView& v) { return v.search_times().refresh_start(subnet.id, kind); });
    Search search;
    // From where the last search ended, then around; the pool that holds `start` is whole again.
    for (const bool around : {false, true}) {
        for (const Pool& pool : subnet.pools_of(kind)) {
            if (search.over() || (around ? start <= pool.range.first : pool.range.last < start)) {
                continue;
            }
            // Of what is not counted nothing is remembered.
            if (!view.with([&](PoolView& v) { return v.counts(pool); })) continue;
            const Ip first = around ? pool.range.first : std::max(pool.range.first, start);
            const auto read = search_pool(store, pool, kind, first, view, search);
            if (!read) return read;
        }
    }
    view.with([&](PoolView& v) {
        v.search_times().start_refresh_at(subnet.id, search.over() ? search.next : Ip(), kind);
    });
    return {};
}

}  // namespace leasehold
