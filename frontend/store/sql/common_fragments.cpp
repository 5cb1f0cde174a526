#include "store/sql/common_fragments.h"

#include <algorithm>

#include "base/check.h"
#include "base/text.h"
#include "domain/lease_columns.h"
#include "domain/lease_marks.h"

namespace leasehold {
namespace statements {

// clang-format off
constexpr Fragment kCommonFragments[] = {
    number("assigned", LeaseState::Assigned), number("declined", LeaseState::Declined),
    number("reclaimed", LeaseState::ExpiredReclaimed), number("released", LeaseState::Released),
    number("registered", LeaseState::Registered),
    number("ipv4", LeaseKind::V4), number("ipv6", LeaseKind::Na), number("prefix", LeaseKind::Pd),
    number("infinite", kInfiniteLifetime), number("never", DatabaseTime::never().us),
    number("skew", kSkewMargin.us), number("amendment", kAmendment.us),
    number("deleted_first", kDeletedMark.first()), number("deleted_last", kDeletedMark.last()),
    // The database's clock in microseconds. PostgreSQL's now() stands still at BEGIN, and SQLite
    // 3.40 answers NULL to unixepoch('subsec').
    {"clock", "(extract(epoch FROM statement_timestamp())*1000000)::bigint",
     "(strftime('%s','now')*1000000+substr(strftime('%f','now'),4)*1000)",
     "TIMESTAMPDIFF(MICROSECOND,'1970-01-01',UTC_TIMESTAMP(6))"},
    // How far that clock has jumped ahead. A frontend sets it for its sessions (steady_session.h).
    {"correction",
     "coalesce(nullif(current_setting('leasehold.clock_correction',true),''),'0')::bigint",
     "clock_correction()", "CAST(COALESCE(@Clock_correction,0) AS SIGNED)"},
    {"now", "(@clock-@correction)"},
    {"end_after", "CASE WHEN # = @infinite THEN @never ELSE t.now + # * 1000000 END"},

    // An upsert, and a column of the row that it brings or of the lease that it finds.
    {"on_conflict", "ON CONFLICT (#) DO UPDATE SET", kAsAbove, "ON DUPLICATE KEY UPDATE"},
    {"new", "EXCLUDED.#", kAsAbove, "VALUES(#)"},
    {"old", "l.#", kAsAbove, "#"},
    {"same", "@old(#) = @new(#)"},

    {"columns", "d.now, @all"},
    // In a select list, unnest() yields its values directly. In FROM it would store each array.
    {"claims", "(SELECT @unnested)"},
    // True if a claim changes nothing that the lease index or the DNS keeper must notice. A lease
    // without end counts as unchanged unless its DNS records change, because the history tells its
    // renewals from assignments only by changed_at.
    {"alike", R"((@same(fqdn_forward) AND @same(fqdn_reverse) AND (@same_noticed
        OR @old(valid_lifetime) = @infinite AND @new(valid_lifetime) = @infinite
        AND (@same(hostname) OR @old(fqdn_forward) = 0 AND @old(fqdn_reverse) = 0))))"},
    {"amended", "# - @amendment"},
    // An IPv6 lease begins anew if it had expired or changes its length, because others may have
    // got some of its addresses (overlap.h).
    {"goes_on", R"(@same(state) AND (@old(kind) = @ipv4
        OR @old(expires_at) > @new(changed_at) AND @same(prefix_length)))"},
    // The assignments of a claim. A renewal keeps changed_at, whose index would prevent a HOT
    // update. changed_at comes first, because MySQL assigns from left to right.
    {"take",
     R"(changed_at = CASE WHEN @same(owner) AND @goes_on
        THEN CASE WHEN @alike THEN l.changed_at ELSE @amended(@new(changed_at)) END
        ELSE @new(changed_at) END, @replace(@renewed, expires_at))",
     kAsAbove,
     R"(changed_at = IF(@same(write_id), IF(owner <=> @new(owner) AND @goes_on,
        IF(@alike, changed_at, @amended(@new(changed_at))), @new(changed_at)), changed_at),
        @taken_if_won)"},
    {"bring", "@replace(changed_at, @renewed, expires_at)", kAsAbove,
     "changed_at = IF(@same(write_id), @new(changed_at), changed_at), @taken_if_won"},
    // has_ended() at the given time, or a registration, which gives way too.
    {"ended", R"((@old(state) = @registered
        OR @old(state) = @released AND @old(expires_at) <= @old(changed_at)
           AND (@old(expires_at) <= # OR @old(expires_at) > # + @skew)
        OR @old(state) = @reclaimed
           AND @old(expires_at) > # + @skew + @old(valid_lifetime) * 1000000))"},
    // may_claim(). A client's own prefix is renewed only in the length that it has: after
    // delegated-len has changed, a slow renewal would resize the one that it was given since.
    {"may_claim", R"(CASE WHEN @same(owner) AND (@old(user_context) <> @new(user_context)
                  OR @old(state) = @assigned AND @old(valid_lifetime) > @new(valid_lifetime)
                     AND @old(expires_at) > @new(expires_at))
             AND NOT COALESCE(@old(write_id) IN ($seen*), FALSE) THEN FALSE
        WHEN @ended(@new(changed_at)) THEN TRUE
        WHEN @same(owner) THEN $offers = 0 AND @same(prefix_length)
             OR @old(expires_at) <= @new(changed_at) OR @same(write_id)
        ELSE @old(expires_at) <= @new(changed_at) - $margin END)"},
    // MySQL's upsert fires on any unique key, and so finds the client's row at another address too.
    {"takeable", "@may_claim", kAsAbove, "@same(address) AND @may_claim"},
    {"live", "l.expires_at > @now - $margin AND NOT @ended(@now)"},
    // Live, or expired and not reclaimed yet (sql_overlap.h).
    {"in_way", "(l.state NOT IN (@reclaimed, @released, @registered) OR @live)"},
    // Released, declined or deleted in the last `lately` microseconds, or reclaimed after a write
    // in that time, which may have shortened the lease. 0 selects no row.
    {"ended_lately", R"(($lately > 0 AND l.changed_at > @now - $lately
        AND (l.state = @released OR l.owner IS NULL OR l.state = @reclaimed
             AND l.expires_at > @now - $lately + l.valid_lifetime * 1000000)))"},
    {"in_way_lately", "(@in_way OR @ended_lately)"},

    // For a condition that seems rare, PostgreSQL would read and sort all leases, hence the CASE.
    {"kinds",
     "CASE $kind WHEN -1 THEN TRUE WHEN kind THEN TRUE WHEN 0 THEN kind <> @ipv4 ELSE FALSE END",
     "($kind IN (-1, kind) OR $kind = 0 AND kind <> @ipv4)"},
    // The numbers are those of LeaseKey::By.
    {"keyed", R"(CASE $by WHEN 0 THEN hwaddr = $key WHEN 1 THEN client_id = $key
        WHEN 2 THEN hostname = $name WHEN 3 THEN relay_id = $key WHEN 4 THEN remote_id = $key
        ELSE TRUE END)"},
};
// clang-format on

}  // namespace statements
namespace {

/// A fragment that repeats `pattern` for the lease columns that have all of `with` and none of
/// `without`. "#" stands for a column's name, and "%" for its type.
struct ColumnList {
    std::string_view name, pattern;
    unsigned without = 0, with = 0;
    std::string_view separator = ", ";
};

constexpr ColumnList kColumnLists[] = {
    {"all", "#"},
    {"all_of_l", "l.#"},
    {"nulls", "NULL"},
    {"followed", "#", 0, column::kFollowed},
    {"names", "#", column::kTimed},
    {"claim", "#:%[]", column::kTimed, 0, " "},
    {"unnested", "unnest($#) AS #", column::kTimed},
    {"renewed", "#", column::kKey | column::kTimed},
    {"taken", "#", column::kKey | column::kStamp},
    {"taken_if_won", "# = IF(@same(write_id), @new(#), #)", column::kKey | column::kStamp},
    {"same_noticed", "@same(#)", 0, column::kNoticed, " AND "},
};

template <class Value>
constexpr std::string_view postgres_type() {
    if (std::is_same_v<Value, std::string>) return "text";
    if (kIsOctets<Value>) return "bytea";
    return sizeof(Value) == 1 ? "smallint" : "bigint";
}

}  // namespace

std::span<const statements::Fragment> common_fragments() { return statements::kCommonFragments; }

std::string computed_fragment(std::string_view name, std::string_view argument) {
    // @replace(a, b) gives these columns the values that an upsert brings.
    if (name == "replace") {
        return join(split(argument, ','), ", ", [](std::string_view column) {
            return join(split("# = @new(#)", '#'), trimmed(column));
        });
    }
    const auto* list = std::ranges::find(kColumnLists, name, &ColumnList::name);
    check(list != std::end(kColumnLists), "a statement uses an unknown fragment");
    std::vector<std::string> items;
    for_each_column([&]<class Column>(const Column& column) {
        if (column.has(list->without) || (list->with != 0 && !column.has(list->with))) return;
        const std::string named = join(split(list->pattern, '#'), column.name);
        items.push_back(join(split(named, '%'), postgres_type<typename Column::Value>()));
    });
    return join(items, list->separator);
}

}  // namespace leasehold
