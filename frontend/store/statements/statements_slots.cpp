// tidy: table
#include "store/statements/statements_slots.h"

namespace leasehold {

// The first five bytes of an owner are the kind and the subnet, which lease-checks may change.
std::string slot_columns(Dialect dialect) {
    const std::string margin = dialect == Dialect::Postgres ? "$1::bigint" : "$1";
    return "s.class_hash, s.slot, s.write_id, s.address, coalesce((SELECT 1 FROM lease l "
           "WHERE l.address = s.address AND l.state = 0 AND l.expires_at > " +
           fill_fragments("@now", dialect) + " - " + margin +
           " AND substr(l.owner, 6) = substr(s.owner, 6)), 0)";
}

namespace statements {

const Statement kSlotsAt = {
    "slots_at", false,
    R"(SELECT @slotcolumns FROM lease_slot s WHERE s.address = ANY($2::bytea[]))",
    R"(SELECT @slotcolumns FROM lease_slot s WHERE s.address IN ($2*))",
    R"(SELECT @slotcolumns FROM lease_slot s FORCE INDEX (lease_slot_by_address)
       WHERE s.address IN ($2*))"};

// OFFSET keeps the subquery from being merged into a join.
const Statement kSlotsIn = {"slots_in", false,
                            R"(SELECT @slotcolumns
       FROM unnest($2::bigint[], $3::smallint[], $4::smallint[]) AS v(class_hash, first, last)
       CROSS JOIN LATERAL (SELECT * FROM lease_slot WHERE class_hash = v.class_hash
                           AND slot BETWEEN v.first AND v.last OFFSET 0) s)",
                            R"(SELECT @slotcolumns FROM (VALUES {($2,$3,$4)}) v
       CROSS JOIN lease_slot s ON s.class_hash = v.column1
       AND s.slot BETWEEN v.column2 AND v.column3)",
                            R"(SELECT @slotcolumns FROM lease_slot s FORCE INDEX (PRIMARY)
       WHERE FALSE {+ OR s.class_hash = $2 AND s.slot BETWEEN $3 AND $4})"};

// MariaDB uses no index to compare rows.
const Statement kSlotsPage = {"slots_page", false,
                              R"(SELECT @slotcolumns FROM lease_slot s
       WHERE (s.class_hash, s.slot) > ($2::bigint, $3::smallint)
       ORDER BY s.class_hash, s.slot LIMIT $4::bigint)",
                              R"(SELECT @slotcolumns FROM lease_slot s
       WHERE (s.class_hash, s.slot) > ($2, $3) ORDER BY s.class_hash, s.slot LIMIT $4)",
                              R"(SELECT @slotcolumns FROM lease_slot s FORCE INDEX (PRIMARY)
       WHERE s.class_hash > $2 OR s.class_hash = $2 AND s.slot > $3
       ORDER BY s.class_hash, s.slot LIMIT $4)"};

// An upsert can compare a row only with columns of the new one, hence previous_write_id. A row that
// has the new write_id already was written by a commit whose answer was lost.
const Statement kSlotsTake = {
    "slots_take", true,
    R"(INSERT INTO lease_slot AS s (class_hash, slot, address, owner, write_id, previous_write_id)
       SELECT * FROM unnest($1::bigint[], $2::smallint[], $3::bytea[], $4::bytea[], $5::bigint[],
                            $6::bigint[])
       ON CONFLICT (class_hash, slot) DO UPDATE SET address = EXCLUDED.address,
       owner = EXCLUDED.owner, write_id = EXCLUDED.write_id,
       previous_write_id = EXCLUDED.previous_write_id
       WHERE s.write_id IN (EXCLUDED.previous_write_id, EXCLUDED.write_id)
       RETURNING s.class_hash, s.slot)",
    R"(INSERT INTO lease_slot AS s (class_hash, slot, address, owner, write_id, previous_write_id)
       VALUES {($1,$2,$3,$4,$5,$6)}
       ON CONFLICT (class_hash, slot) DO UPDATE SET address = EXCLUDED.address,
       owner = EXCLUDED.owner, write_id = EXCLUDED.write_id,
       previous_write_id = EXCLUDED.previous_write_id
       WHERE s.write_id IN (EXCLUDED.previous_write_id, EXCLUDED.write_id)
       RETURNING class_hash, slot)",
    // MySQL evaluates assignments from left to right, so the others follow that of write_id.
    R"(INSERT INTO lease_slot (class_hash, slot, address, owner, write_id, previous_write_id)
       VALUES {($1,$2,$3,$4,$5,$6)}
       ON DUPLICATE KEY UPDATE
       write_id = IF(write_id = VALUES(previous_write_id), VALUES(write_id), write_id),
       address = IF(write_id = VALUES(write_id), VALUES(address), address),
       owner = IF(write_id = VALUES(write_id), VALUES(owner), owner),
       previous_write_id = IF(write_id = VALUES(write_id), VALUES(previous_write_id),
                              previous_write_id))",
    R"(SELECT class_hash, slot FROM lease_slot FORCE INDEX (PRIMARY)
       WHERE FALSE {+ OR class_hash = $1 AND slot = $2 AND write_id = $5})"};

// MySQL takes an index hint only in this form of DELETE. A scan would wait for others' rows.
const Statement kSlotsFree = {
    "slots_free", true,
    R"(DELETE FROM lease_slot WHERE address = ANY($1::bytea[]) AND write_id <> ALL($2::bigint[]))",
    R"(DELETE FROM lease_slot WHERE address IN ($1*) AND write_id NOT IN ($2*))",
    R"(DELETE s FROM lease_slot s FORCE INDEX (lease_slot_by_address)
       WHERE s.address IN ($1*) AND s.write_id NOT IN ($2*))"};

const Statement kSlotsForget = {"slots_forget", true,
                                R"(DELETE FROM lease_slot s
       USING unnest($1::bigint[], $2::smallint[], $3::bigint[]) AS v(class_hash, slot, write_id)
       WHERE s.class_hash = v.class_hash AND s.slot = v.slot AND s.write_id = v.write_id)",
                                R"(DELETE FROM lease_slot WHERE (class_hash, slot, write_id) IN
       (SELECT column1, column2, column3 FROM (VALUES {($1,$2,$3)})))",
                                R"(DELETE s FROM lease_slot s FORCE INDEX (PRIMARY)
       WHERE FALSE {+ OR s.class_hash = $1 AND s.slot = $2 AND s.write_id = $3})"};

}  // namespace statements
}  // namespace leasehold
