// tidy: table
#include "store/statements/statements_index.h"

//   @indexed  the columns of `lease_index`    @counted  those of `lease_count`
//   @keyed    has the lease the key that is searched ($8 to $10)?
namespace leasehold::statements {

constexpr std::string_view kState = R"(SELECT @now AS now, s.version, s.turned_at, s.changed_at,
              s.changed_address, s.walked_address, s.complete, c.kind, c.subnet_id, c.pool_id,
              c.assigned, c.declined, c.given, c.reclaimed, c.reclaimed_declined
       FROM lease_index_state s LEFT JOIN lease_count c ON c.version > $1)";

const Statement kIndexState = {"index_state", false,
                               R"(SELECT @now AS now, s.version, s.turned_at, s.changed_at,
              s.changed_address, s.walked_address, s.complete, c.kind, c.subnet_id, c.pool_id,
              c.assigned, c.declined, c.given, c.reclaimed, c.reclaimed_declined
       FROM lease_index_state s LEFT JOIN lease_count c ON c.version > $1::bigint)",
                               kState, kState};

// The upper bound stays outside. With both bounds PostgreSQL would expect few rows, and might sort
// the whole backlog for each page.
constexpr std::string_view kChanges = R"(SELECT * FROM (SELECT @all FROM lease
         WHERE changed_at >= $1 AND (changed_at > $1 OR address > $2)
         ORDER BY changed_at, address LIMIT $4) page
       WHERE changed_at < $3 ORDER BY changed_at, address)";

const Statement kIndexChanges = {"index_changes", false, R"(SELECT * FROM (SELECT @all FROM lease
         WHERE changed_at >= $1::bigint AND (changed_at > $1::bigint OR address > $2::bytea)
         ORDER BY changed_at, address LIMIT $4::bigint) page
       WHERE changed_at < $3::bigint ORDER BY changed_at, address)",
                                 kChanges, kChanges};

constexpr std::string_view kRows = R"(SELECT @indexed FROM lease_index WHERE address IN ($1*)
       UNION ALL SELECT @indexed FROM lease_index WHERE address > $2 AND address <= $3)";

const Statement kIndexRows = {"index_rows", false,
                              R"(SELECT @indexed FROM lease_index WHERE address = ANY($1::bytea[])
       UNION ALL SELECT @indexed FROM lease_index
       WHERE address > $2::bytea AND address <= $3::bytea)",
                              kRows, kRows};

constexpr std::string_view kBound = R"(SELECT address FROM lease_index WHERE address > $1
       ORDER BY address LIMIT 1 OFFSET $2)";

const Statement kIndexBound = {"index_bound", false,
                               R"(SELECT address FROM lease_index WHERE address > $1::bytea
       ORDER BY address LIMIT 1 OFFSET $2::bigint)",
                               kBound, kBound};

constexpr std::string_view kTurn = R"(UPDATE lease_index_state SET version = version + 1,
       turned_at = @now, changed_at = $2, changed_address = $3, walked_address = $4, complete = $5
       WHERE version = $1)";

const Statement kIndexTurn = {"index_turn", true,
                              R"(UPDATE lease_index_state SET version = version + 1,
       turned_at = @now, changed_at = $2::bigint, changed_address = $3::bytea,
       walked_address = $4::bytea, complete = $5::smallint WHERE version = $1::bigint)",
                              kTurn, kTurn};

const Statement kIndexWrite = {
    "index_write", true,
    R"(INSERT INTO lease_index (@indexed)
       SELECT unnest($1::bytea[]), unnest($2::smallint[]), unnest($3::bigint[]),
              unnest($4::bigint[]), unnest($5::smallint[]), unnest($6::integer[]),
              unnest($7::integer[]), unnest($8::integer[])
       ON CONFLICT (address) DO UPDATE SET kind = EXCLUDED.kind, subnet_id = EXCLUDED.subnet_id,
       pool_id = EXCLUDED.pool_id, state = EXCLUDED.state, hwaddr_hash = EXCLUDED.hwaddr_hash,
       client_id_hash = EXCLUDED.client_id_hash, hostname_hash = EXCLUDED.hostname_hash)",
    R"(INSERT INTO lease_index (@indexed) VALUES {($1,$2,$3,$4,$5,$6,$7,$8)}
       ON CONFLICT (address) DO UPDATE SET kind = EXCLUDED.kind, subnet_id = EXCLUDED.subnet_id,
       pool_id = EXCLUDED.pool_id, state = EXCLUDED.state, hwaddr_hash = EXCLUDED.hwaddr_hash,
       client_id_hash = EXCLUDED.client_id_hash, hostname_hash = EXCLUDED.hostname_hash)",
    R"(INSERT INTO lease_index (@indexed) VALUES {($1,$2,$3,$4,$5,$6,$7,$8)}
       ON DUPLICATE KEY UPDATE kind = VALUES(kind), subnet_id = VALUES(subnet_id),
       pool_id = VALUES(pool_id), state = VALUES(state), hwaddr_hash = VALUES(hwaddr_hash),
       client_id_hash = VALUES(client_id_hash), hostname_hash = VALUES(hostname_hash))"};

constexpr std::string_view kDelete = "DELETE FROM lease_index WHERE address IN ($1*)";

const Statement kIndexDelete = {"index_delete", true,
                                "DELETE FROM lease_index WHERE address = ANY($1::bytea[])", kDelete,
                                kDelete};

const Statement kCountAdd = {
    "count_add", true,
    R"(INSERT INTO lease_count AS c (@counted)
       SELECT v.*, $9::bigint
       FROM unnest($1::smallint[], $2::bigint[], $3::bigint[], $4::bigint[], $5::bigint[],
                   $6::bigint[], $7::bigint[], $8::bigint[]) AS v
       ON CONFLICT (kind, subnet_id, pool_id) DO UPDATE SET
       assigned = c.assigned + EXCLUDED.assigned, declined = c.declined + EXCLUDED.declined,
       given = c.given + EXCLUDED.given, reclaimed = c.reclaimed + EXCLUDED.reclaimed,
       reclaimed_declined = c.reclaimed_declined + EXCLUDED.reclaimed_declined,
       version = EXCLUDED.version)",
    R"(INSERT INTO lease_count AS c (@counted) VALUES {($1,$2,$3,$4,$5,$6,$7,$8,$9)}
       ON CONFLICT (kind, subnet_id, pool_id) DO UPDATE SET
       assigned = c.assigned + EXCLUDED.assigned, declined = c.declined + EXCLUDED.declined,
       given = c.given + EXCLUDED.given, reclaimed = c.reclaimed + EXCLUDED.reclaimed,
       reclaimed_declined = c.reclaimed_declined + EXCLUDED.reclaimed_declined,
       version = EXCLUDED.version)",
    R"(INSERT INTO lease_count (@counted) VALUES {($1,$2,$3,$4,$5,$6,$7,$8,$9)}
       ON DUPLICATE KEY UPDATE assigned = assigned + VALUES(assigned),
       declined = declined + VALUES(declined), given = given + VALUES(given),
       reclaimed = reclaimed + VALUES(reclaimed),
       reclaimed_declined = reclaimed_declined + VALUES(reclaimed_declined),
       version = VALUES(version))"};

constexpr std::string_view kErrors = R"(SELECT kind, subnet_id, pool_id,
              CAST(SUM(assigned) AS SIGNED), CAST(SUM(declined) AS SIGNED)
       FROM (SELECT kind, subnet_id, pool_id, SUM(state = 0) AS assigned, SUM(state = 1) AS declined
             FROM lease_index GROUP BY kind, subnet_id, pool_id
             UNION ALL SELECT kind, subnet_id, pool_id, -assigned, -declined FROM lease_count) c
       GROUP BY kind, subnet_id, pool_id HAVING SUM(c.assigned) <> 0 OR SUM(c.declined) <> 0)";

const Statement kCountErrors = {"count_errors", false,
                                R"(SELECT kind, subnet_id, pool_id,
              sum(assigned)::bigint, sum(declined)::bigint
       FROM (SELECT kind, subnet_id, pool_id, (state = 0)::integer AS assigned,
                    (state = 1)::integer AS declined FROM lease_index
             UNION ALL SELECT kind, subnet_id, pool_id, -assigned, -declined FROM lease_count) c
       GROUP BY kind, subnet_id, pool_id HAVING sum(assigned) <> 0 OR sum(declined) <> 0)",
                                kErrors, kErrors};

// Each hash is looked for in all three columns: what another key has by chance is sorted out with
// the lease. STRAIGHT_JOIN, CROSS JOIN: the few addresses that are found come first.
const Statement kFind = {"find", false,
                         // An array: of a join the planner would begin with all leases.
                         R"(SELECT @columns FROM (SELECT @now AS now) d, lease
       WHERE address = ANY(ARRAY(
         SELECT address FROM lease_index WHERE hwaddr_hash = $11::integer
         UNION SELECT address FROM lease_index WHERE client_id_hash = $11::integer
         UNION SELECT address FROM lease_index WHERE hostname_hash = $11::integer
         UNION SELECT address FROM lease WHERE changed_at >= $12::bigint AND @keyed))
       AND @kinds AND address >= $2::bytea AND address > $3::bytea
       AND address <= $4::bytea AND $5::bigint IN (-1, subnet_id) AND $7::smallint IN (-1, state)
       AND @keyed ORDER BY address LIMIT $6::bigint)",
                         R"(SELECT @columns FROM (SELECT @now AS now) d,
       (SELECT lease.* FROM
         (SELECT address AS found FROM lease_index WHERE hwaddr_hash = $11
          UNION SELECT address FROM lease_index WHERE client_id_hash = $11
          UNION SELECT address FROM lease_index WHERE hostname_hash = $11
          UNION SELECT address FROM lease WHERE changed_at >= $12 AND @keyed) h
        CROSS JOIN lease ON address = found
        WHERE @kinds AND address >= $2 AND address > $3 AND address <= $4
        AND $5 IN (-1, subnet_id) AND $7 IN (-1, state) AND @keyed
        ORDER BY address LIMIT $6) page ORDER BY address)",
                         R"(SELECT @columns FROM (SELECT @now AS now) d,
       (SELECT lease.* FROM
         (SELECT address AS found FROM lease_index WHERE hwaddr_hash = $11
          UNION SELECT address FROM lease_index WHERE client_id_hash = $11
          UNION SELECT address FROM lease_index WHERE hostname_hash = $11
          UNION SELECT address FROM lease FORCE INDEX (lease_changed_at)
                WHERE changed_at >= $12 AND @keyed) h
        STRAIGHT_JOIN lease FORCE INDEX (PRIMARY) ON address = found
        WHERE @kinds AND address >= $2 AND address > $3 AND address <= $4
        AND $5 IN (-1, subnet_id) AND $7 IN (-1, state) AND @keyed
        ORDER BY address LIMIT $6) page ORDER BY address)"};

}  // namespace leasehold::statements
