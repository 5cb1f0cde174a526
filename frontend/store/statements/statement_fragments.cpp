#include <algorithm>
#include <bit>

#include "base/check.h"
#include "domain/lease.h"
#include "store/statements/statements_events.h"
#include "store/statements/statements_repair.h"
#include "store/statements/statements_slots.h"

namespace leasehold {
namespace {

/// PostgreSQL's now() stands still at BEGIN; SQLite 3.40 answers NULL to unixepoch('subsec').
std::string_view now_of(Dialect dialect) {
    switch (dialect) {
        case Dialect::Postgres:
            return "(extract(epoch FROM statement_timestamp())*1000000)::bigint";
        case Dialect::Sqlite:
            return "(strftime('%s','now')*1000000+substr(strftime('%f','now'),4)*1000)";
        case Dialect::MySql:
            return "TIMESTAMPDIFF(MICROSECOND,'1970-01-01',UTC_TIMESTAMP(6))";
    }
    return {};
}

template <class Print>
std::string joined(std::size_t first, std::size_t last, Print print) {
    std::string text;
    for (std::size_t i = first; i < last; ++i) {
        if (i > first) text += ", ";
        text += print(i);
    }
    return text;
}

std::string name_of(std::size_t column) { return std::string(kLeaseColumns[column]); }

/// changed_at before owner and state, which may decide about it.
std::string assign(Dialect dialect, const std::string& changed_at) {
    const std::size_t all = kLeaseColumns.size() - 1;
    if (dialect == Dialect::MySql) {
        const auto follow = [](const std::string& name) {
            return name + " = IF(write_id = VALUES(write_id), VALUES(" + name + "), " + name + ")";
        };
        std::string text = "changed_at = " + changed_at;
        for (std::size_t column = 1; column < all; ++column) {
            const std::string name = name_of(column);
            if (name == "write_id") continue;  // it was the first
            text += ", " + follow(name);
        }
        return text;
    }
    return "changed_at = " + changed_at + ", " + joined(1, all, [](std::size_t column) {
               return name_of(column) + " = EXCLUDED." + name_of(column);
           });
}

/// True if a claim changes nothing that the lease index or the DNS keeper must notice. A lease
/// without end counts as unchanged unless its DNS records change, because the history tells its
/// renewals from assignments only by changed_at (statements_history.cpp).
std::string alike(const std::string& before, const std::string& after, const std::string& end) {
    const auto both = [&](std::string_view name, std::string_view relation) {
        std::string text = before;
        return text.append(name).append(relation).append(after).append(name).append(end);
    };
    const auto same = [&](std::initializer_list<std::string_view> names) {
        std::string text;
        for (const std::string_view name : names) {
            text.append(text.empty() ? "" : " AND ").append(both(name, " = "));
        }
        return text;
    };
    const std::string infinite = " = " + std::to_string(kInfiniteLifetime);
    const std::string endless = both("valid_lifetime", infinite + " AND ") + infinite;
    const std::string not_in_dns = before + "fqdn_forward = 0 AND " + before + "fqdn_reverse = 0";
    return "(" + same({"fqdn_forward", "fqdn_reverse"}) + " AND (" +
           same({"hwaddr", "client_id", "hostname", "pool_id", "valid_lifetime"}) + " OR " +
           endless + " AND (" + same({"hostname"}) + " OR " + not_in_dns + ")))";
}

std::string alike(Dialect dialect) {
    return dialect == Dialect::MySql ? alike("", "VALUES(", ")") : alike("l.", "v.", "");
}

/// changed_at moves only with owner or state: a renewal stays a HOT update, which its index would
/// prevent. Without that index changed_since() reads the whole table every few seconds. A lease of
/// IPv6 begins anew, too, if it had expired or takes other addresses: then others may have got some
/// of them (overlap.h). Where only @alike changed it moves, too, but to a microsecond before the
/// lease was renewed: so nobody takes that for a new one.
std::string take(Dialect dialect) {
    if (dialect == Dialect::MySql)
        return assign(dialect,
                      "IF(write_id = VALUES(write_id), IF(owner <=> VALUES(owner) AND "
                      "state = VALUES(state) AND (kind = 4 OR expires_at > VALUES(changed_at) AND "
                      "prefix_length = VALUES(prefix_length)), IF(" +
                          alike(dialect) +
                          ", changed_at, VALUES(changed_at) - 1), VALUES(changed_at)), "
                          "changed_at)");
    return assign(dialect,
                  "CASE WHEN l.owner = EXCLUDED.owner AND l.state = EXCLUDED.state AND "
                  "(l.kind = 4 OR l.expires_at > EXCLUDED.changed_at AND "
                  "l.prefix_length = EXCLUDED.prefix_length) THEN CASE WHEN " +
                      alike("l.", "EXCLUDED.", "") +
                      " THEN l.changed_at ELSE EXCLUDED.changed_at - 1 END "
                      "ELSE EXCLUDED.changed_at END");
}

std::string bring(Dialect dialect) {
    if (dialect == Dialect::MySql)
        return assign(dialect, "IF(write_id = VALUES(write_id), VALUES(changed_at), changed_at)");
    return assign(dialect, "EXCLUDED.changed_at");
}

/// has_ended() of a row, or it is a registration, which gives way too (may_claim).
std::string ended(const std::string& row, const std::string& now) {
    const std::string far = now + " + " + std::to_string(kSkewMargin.us);
    return "(" + row + "state = 4 OR " + row + "state = 3 AND " + row + "expires_at <= " + row +
           "changed_at AND (" + row + "expires_at <= " + now + " OR " + row + "expires_at > " +
           far + ") OR " + row + "state = 2 AND " + row + "expires_at > " + far + " + " + row +
           "valid_lifetime * 1000000)";
}

/// The conditions of a claim on the row that it found.
std::string takeable(Dialect dialect) {
    const bool mysql = dialect == Dialect::MySql;
    const auto found = [&](const std::string& name) { return mysql ? name : "l." + name; };
    const auto brought = [&](const std::string& name) {
        return mysql ? "VALUES(" + name + ")" : "EXCLUDED." + name;
    };
    const auto same = [&](const std::string& name) { return found(name) + " = " + brought(name); };
    const std::string number = dialect == Dialect::Postgres ? "::bigint" : "";
    const std::string expired = found("expires_at") + " <= " + brought("changed_at");
    std::string text = mysql ? same("address") + " AND CASE" : "CASE";
    const std::string seen = dialect == Dialect::Postgres ? " = ANY($22::bigint[])" : " IN ($22*)";
    text += " WHEN " + same("owner") + " AND " + found("user_context") + " <> " +
            brought("user_context") + " AND NOT COALESCE(" + found("write_id") + seen +
            ", FALSE) THEN FALSE";
    text += " WHEN " + ended(found(""), brought("changed_at")) + " THEN TRUE";
    text += " WHEN " + same("owner") + " THEN $21" + number + " = 0 AND " + same("prefix_length") +
            " OR " + expired + " OR " + same("write_id");
    return text + " ELSE " + expired + " - $20" + number + " END";
}

/// `margin`: the parameter that has the skew margin.
std::string live(Dialect dialect, std::string margin) {
    const std::string now(now_of(dialect));
    if (dialect == Dialect::Postgres) margin += "::bigint";
    return "l.expires_at > " + now + " - " + margin + " AND NOT " + ended("l.", now);
}

std::string in_way(Dialect dialect, const std::string& margin) {
    return "(l.state NOT IN (2, 3, 4) OR " + live(dialect, margin) + ")";
}

std::string host_columns(std::span<const std::string_view> columns, Dialect dialect) {
    return joined(0, columns.size(), [&](std::size_t column) {
        const std::string name(columns[column]);
        const bool address =
            name == "address" || name == "next_server" || name == "excluded_prefix";
        return address && dialect == Dialect::Postgres ? "host(" + name + ")" : name;
    });
}

/// The end of the statements that find hosts. `indexed`: their own condition, which an index
/// serves. `key`: the order of that index.
std::string hosts_where(const std::string& indexed, Dialect dialect,
                        const std::string& key = "identifier, identifier_type, subnet_id") {
    const std::string order = " ORDER BY " + key + " LIMIT $3";
    // CASE: PostgreSQL would take `$1 IN (-1, subnet_id)` for a condition that hardly any row
    // meets, and sort the rest of the table for each page.
    if (dialect == Dialect::Postgres) {
        return "WHERE CASE WHEN $1::bigint = -1 THEN TRUE ELSE subnet_id = $1::bigint END AND "
               "CASE WHEN $2::text = '' THEN TRUE ELSE lower(hostname) LIKE $2::text ESCAPE '!' "
               "END "
               "AND " +
               indexed + order + "::bigint";
    }
    return "WHERE $1 IN (-1, subnet_id) AND ($2 = '' OR lower(hostname) LIKE $2 ESCAPE '!') AND " +
           indexed + order;
}

std::string hosts_named(Dialect dialect) {
    if (dialect == Dialect::Postgres) {
        return hosts_where(
            "(identifier = $4::text AND identifier_type = $5::text AND $6::text IN ('', "
            "host(address)) OR $4::text = '' AND address = nullif($6::text, '')::inet)",
            dialect);
    }
    return hosts_where(
        "($4 <> '' AND identifier = $4 AND identifier_type = $5 AND $6 IN ('', address) OR $4 = '' "
        "AND address = $6)",
        dialect);
}

std::string hosts_behind(Dialect dialect) {
    const std::string key = "(identifier, identifier_type, subnet_id)";
    if (dialect == Dialect::Postgres) {
        return hosts_where(key + " > ($5::text, $6::text, $4::bigint)", dialect) +
               " OFFSET $7::bigint";
    }
    // MariaDB uses no index to compare rows.
    return hosts_where("identifier >= $5 AND " + key + " > ($5, $6, $4)", dialect) + " OFFSET $7";
}

/// The index by subnet is partial, so that only statements which repeat its condition use it.
std::string hosts_of_subnet(Dialect dialect) {
    const std::string key = "subnet_id, identifier, identifier_type";
    // Only SQLite gets `subnet_id = $1`. PostgreSQL would expect few rows and sort them all, and
    // MariaDB would begin each page at the subnet's first row.
    if (dialect == Dialect::Postgres) {
        return hosts_where("identifier_type <> '' AND (" + key +
                               ") > ($4::bigint, $5::text, $6::text) AND subnet_id <= $1::bigint",
                           dialect, key) +
               " OFFSET $7::bigint";
    }
    const std::string subnet =
        dialect == Dialect::MySql ? "subnet_id >= $1 AND subnet_id <= $1" : "subnet_id = $1";
    return hosts_where(subnet +
                           " AND identifier >= $5 AND identifier_type <> '' AND "
                           "(identifier, identifier_type) > ($5, $6)",
                       dialect, key) +
           " OFFSET $7";
}

/// Joins the keys `found` with all rows of their clients, in that order of tables.
std::string rows_of_hosts(Dialect dialect) {
    const std::string same =
        "identifier = found_identifier AND identifier_type = found_type AND subnet_id = "
        "found_subnet";
    const std::string order = " ORDER BY identifier, identifier_type, subnet_id, number";
    if (dialect == Dialect::Postgres) {
        // OFFSET keeps the subquery from being merged into a join.
        return "CROSS JOIN LATERAL (SELECT * FROM reservation_ipv6 WHERE " + same + " OFFSET 0) r" +
               order;
    }
    return (dialect == Dialect::MySql ? "STRAIGHT_JOIN reservation_ipv6 FORCE INDEX (PRIMARY) ON "
                                      : "CROSS JOIN reservation_ipv6 ON ") +
           same + order;
}

std::string kinds(Dialect dialect) {
    // A CASE: of a condition that seems rare the planner would read and sort all leases.
    if (dialect == Dialect::Postgres) {
        return "CASE $1::smallint WHEN -1 THEN TRUE WHEN kind THEN TRUE WHEN 0 THEN kind <> 4 "
               "ELSE FALSE END";
    }
    return "($1 IN (-1, kind) OR $1 = 0 AND kind <> 4)";
}

std::string keyed(Dialect dialect) {
    if (dialect == Dialect::Postgres) {
        return "CASE $8::smallint WHEN 0 THEN hwaddr = $9::bytea WHEN 1 THEN client_id = $9::bytea "
               "WHEN 2 THEN hostname = $10::text WHEN 3 THEN relay_id = $9::bytea "
               "WHEN 4 THEN remote_id = $9::bytea ELSE TRUE END";
    }
    return "CASE $8 WHEN 0 THEN hwaddr = $9 WHEN 1 THEN client_id = $9 WHEN 2 THEN hostname = $10 "
           "WHEN 3 THEN relay_id = $9 WHEN 4 THEN remote_id = $9 ELSE TRUE END";
}

/// The parameter of a claim column, as a typed array of PostgreSQL.
std::string array_of(std::size_t column) {
    const auto is_in = [&](std::initializer_list<std::string_view> names) {
        return std::ranges::count(names, kLeaseColumns[column]) > 0;
    };
    const char* type = "bigint";
    if (is_in({"hostname", "user_context"})) type = "text";
    if (is_in({"address", "owner", "hwaddr", "client_id", "relay_id", "remote_id"})) type = "bytea";
    if (is_in({"kind", "prefix_length", "state", "fqdn_forward", "fqdn_reverse"}))
        type = "smallint";
    return "$" + std::to_string(column + 1) + "::" + type + "[]";
}

/// In a select list, unnest() yields its values directly. In FROM it would first store each array.
std::string claims_table() {
    const auto unnested = [](std::size_t column) {
        return "unnest(" + array_of(column) + ") AS " + name_of(column);
    };
    return "(SELECT " + joined(0, kClaimColumns, unnested) + ")";
}

std::string fragment(std::string_view name, Dialect dialect) {
    if (name == "now") return std::string(now_of(dialect));
    if (name == "columns") return "d.now, " + joined(0, kLeaseColumns.size(), name_of);
    if (name == "all") return joined(0, kLeaseColumns.size(), name_of);
    if (name == "allofl") {
        return joined(0, kLeaseColumns.size(), [](std::size_t at) { return "l." + name_of(at); });
    }
    if (name == "server") return server_fragment(dialect);
    if (name == "synchronous") return synchronous_fragment(dialect);
    if (name == "nulls")
        return joined(0, kLeaseColumns.size(), [](std::size_t) { return std::string("NULL"); });
    if (name == "names") return joined(0, kClaimColumns, name_of);
    if (name == "take") return take(dialect);
    if (name == "takeable") return takeable(dialect);
    if (name == "alike") return alike(dialect);
    if (name == "hostsnamed") return hosts_named(dialect);
    if (name == "hostsbehind") return hosts_behind(dialect);
    if (name == "hostsofsubnet") return hosts_of_subnet(dialect);
    if (name == "hostkeys") {
        return "DISTINCT subnet_id AS found_subnet, identifier AS found_identifier, "
               "identifier_type AS found_type";
    }
    if (name == "rowsofhosts") return rows_of_hosts(dialect);
    if (name == "slotcolumns") return slot_columns(dialect);
    if (name == "kinds") return kinds(dialect);
    if (name == "keyed") return keyed(dialect);
    if (name == "indexed") {
        return "address, kind, subnet_id, pool_id, state, hwaddr_hash, client_id_hash, "
               "hostname_hash";
    }
    if (name == "counted") {
        return "kind, subnet_id, pool_id, assigned, declined, given, reclaimed, "
               "reclaimed_declined, version";
    }
    if (name == "live") return live(dialect, "$4");
    if (name == "inway") return in_way(dialect, "$4");
    if (name == "inwayofclaim") return in_way(dialect, "$20");
    if (name == "values") {
        std::string text = "expires_at = VALUES(expires_at)";
        for (std::size_t column = 1; column + 1 < kClaimColumns; ++column) {
            text += ", " + name_of(column) + " = VALUES(" + name_of(column) + ")";
        }
        return text;
    }
    if (name == "brought") {
        return joined(1, kClaimColumns, [](std::size_t column) {
            return name_of(column) + " = v." + name_of(column);
        });
    }
    if (name == "eventpage") return event_page_fragment(dialect);
    if (name == "bring") return bring(dialect);
    if (name == "arrays") return joined(0, kClaimColumns, array_of);
    if (name == "claims") return claims_table();
    if (name == "host") return host_columns(kHostColumns, dialect);
    if (name == "hostsix") return host_columns(kHostColumns6, dialect);
    if (name.starts_with("dns")) return dns_fragment(name);
    return history_fragment(name, dialect);
}

bool is_lower(char c) { return c >= 'a' && c <= 'z'; }
bool is_digit(char c) { return c >= '0' && c <= '9'; }

/// Reads "$12" at `at` and moves it behind; the number counts from 0.
std::size_t read_parameter(std::string_view text, std::size_t& at) {
    std::size_t number = 0;
    for (++at; at < text.size() && is_digit(text[at]); ++at) {
        number = number * 10 + static_cast<std::size_t>(text[at] - '0');
    }
    check(number > 0, "a statement has a $ without a number");
    return number - 1;
}

class Expansion {
  public:
    explicit Expansion(std::span<const Argument> arguments) : arguments_(arguments) {}

    /// `element` is which one of the lists' elements "$1" means.
    void append(std::string_view text, std::size_t element) {
        for (std::size_t at = 0; at < text.size();) {
            if (text[at] == '{') {
                const std::size_t end = text.find('}', at);
                repeat(text.substr(at + 1, end - at - 1));
                at = end + 1;
            } else if (text[at] == '\'') {
                const std::size_t end = text.find('\'', at + 1);
                out_.sql += text.substr(at, end - at + 1);
                at = end + 1;
            } else if (text[at] == '$') {
                const std::size_t argument = read_parameter(text, at);
                check(argument < arguments_.size(), "a statement wants more parameters");
                if (at < text.size() && text[at] == '*') {
                    ++at;
                    append_list(argument);
                } else {
                    append_one(argument, arguments_[argument].is_list ? element : 0);
                }
            } else {
                out_.sql += text[at++];
            }
        }
    }
    Expanded take() { return std::move(out_); }

  private:
    void append_one(std::size_t argument, std::size_t element) {
        out_.sql += '?';
        out_.places.push_back({argument, element});
    }
    void append_list(std::size_t argument) {
        const std::size_t size = arguments_[argument].values.size();
        if (size == 0) {
            out_.sql += "NULL";
            return;
        }
        for (std::size_t i = 0; i < std::bit_ceil(size); ++i) {
            if (i > 0) out_.sql += ',';
            append_one(argument, std::min(i, size - 1));
        }
    }
    void repeat(std::string_view text) {
        const bool commas = !text.starts_with('+');
        if (!commas) text.remove_prefix(1);
        std::size_t start = text.find('$');
        const Argument& first = arguments_[read_parameter(text, start)];
        for (std::size_t i = 0; i < first.values.size(); ++i) {
            if (i > 0 && commas) out_.sql += ',';
            append(text, i);
        }
    }

    std::span<const Argument> arguments_;
    Expanded out_;
};

}  // namespace

std::string fill_fragments(std::string_view text, Dialect dialect) {
    std::string filled;
    for (std::size_t at = 0; at < text.size();) {
        if (text[at] != '@') {
            filled += text[at++];
            continue;
        }
        std::size_t end = at + 1;
        while (end < text.size() && is_lower(text[end])) ++end;
        filled += fragment(text.substr(at + 1, end - at - 1), dialect);
        at = end;
    }
    return filled;
}

std::string Statement::text(Dialect dialect) const {
    switch (dialect) {
        case Dialect::Postgres:
            return fill_fragments(postgres, dialect);
        case Dialect::Sqlite:
            return fill_fragments(sqlite, dialect);
        case Dialect::MySql:
            return fill_fragments(mysql, dialect);
    }
    return {};
}

Expanded expand(std::string_view text, std::span<const Argument> arguments) {
    Expansion expansion(arguments);
    expansion.append(text, 0);
    return expansion.take();
}

}  // namespace leasehold
