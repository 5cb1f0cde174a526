#pragma once
// The statements about `lease_slot` (domain/limits/slot_choice.h).

#include "store/sql/statement.h"

namespace leasehold::statements {
// clang-format off

inline constexpr Fragment kSlotFragments[] = {
    // The last column is 1 if the slot is taken. The first five bytes of an owner are the kind and
    // the subnet, which lease-checks may change.
    {"slot", R"(s.class_hash, s.slot, s.write_id, s.address, coalesce((SELECT 1 FROM lease l
        WHERE l.address = s.address AND l.state = @assigned AND l.expires_at > @now - $margin
        AND substr(l.owner, 6) = substr(s.owner, 6)), 0))"}};

inline constexpr Statement kSlotsAt = {
    {"slots_at", kReads, "margin:bigint addresses:bytea[]", kSlotFragments},
    R"(SELECT @slot FROM lease_slot s WHERE s.address IN ($addresses*))",
    kAsAbove,
    R"(SELECT @slot FROM lease_slot s FORCE INDEX (lease_slot_by_address)
       WHERE s.address IN ($addresses*))"};

/// OFFSET keeps the subquery from being merged into a join.
inline constexpr Statement kSlotsIn = {
    {"slots_in", kReads, "margin:bigint class:bigint[] first:smallint[] "
     "last:smallint[]", kSlotFragments},
    R"(SELECT @slot
       FROM unnest($class, $first, $last) AS v(class_hash, first, last)
       CROSS JOIN LATERAL (SELECT * FROM lease_slot WHERE class_hash = v.class_hash
                           AND slot BETWEEN v.first AND v.last OFFSET 0) s)",
    R"(SELECT @slot FROM (VALUES {($class, $first, $last)}) v
       CROSS JOIN lease_slot s ON s.class_hash = v.column1
       AND s.slot BETWEEN v.column2 AND v.column3)",
    R"(SELECT @slot FROM lease_slot s FORCE INDEX (PRIMARY)
       WHERE FALSE {+ OR s.class_hash = $class AND s.slot BETWEEN $first AND $last})"};

/// MariaDB uses no index to compare rows.
inline constexpr Statement kSlotsPage = {
    {"slots_page", kReads, "margin:bigint class:bigint slot:smallint limit:bigint", kSlotFragments},
    R"(SELECT @slot FROM lease_slot s
       WHERE (s.class_hash, s.slot) > ($class, $slot)
       ORDER BY s.class_hash, s.slot LIMIT $limit)",
    kAsAbove,
    R"(SELECT @slot FROM lease_slot s FORCE INDEX (PRIMARY)
       WHERE s.class_hash > $class OR s.class_hash = $class AND s.slot > $slot
       ORDER BY s.class_hash, s.slot LIMIT $limit)"};

/// The lists are sorted by class and slot. Rows: the slots that were written. An upsert can compare
/// a row only with columns of the new one, hence previous_write_id. A row that has the new write_id
/// already was written by a commit whose answer was lost.
inline constexpr Statement kSlotsTake = {
    {"slots_take", kWrites, "class:bigint[] slot:smallint[] address:bytea[] owner:bytea[] "
     "write_id:bigint[] seen:bigint[]"},
    R"(INSERT INTO lease_slot AS s (class_hash, slot, address, owner, write_id, previous_write_id)
       SELECT * FROM unnest($class..seen)
       ON CONFLICT (class_hash, slot) DO UPDATE SET @replace(address, owner, write_id,
       previous_write_id)
       WHERE s.write_id IN (EXCLUDED.previous_write_id, EXCLUDED.write_id)
       RETURNING s.class_hash, s.slot)",
    R"(INSERT INTO lease_slot AS s (class_hash, slot, address, owner, write_id, previous_write_id)
       VALUES {($class..seen)}
       ON CONFLICT (class_hash, slot) DO UPDATE SET @replace(address, owner, write_id,
       previous_write_id)
       WHERE s.write_id IN (EXCLUDED.previous_write_id, EXCLUDED.write_id)
       RETURNING class_hash, slot)",
    // MySQL evaluates assignments from left to right, so the others follow that of write_id.
    R"(INSERT INTO lease_slot (class_hash, slot, address, owner, write_id, previous_write_id)
       VALUES {($class..seen)}
       ON DUPLICATE KEY UPDATE
       write_id = IF(write_id = VALUES(previous_write_id), VALUES(write_id), write_id),
       address = IF(write_id = VALUES(write_id), VALUES(address), address),
       owner = IF(write_id = VALUES(write_id), VALUES(owner), owner),
       previous_write_id = IF(write_id = VALUES(write_id), VALUES(previous_write_id),
                              previous_write_id))",
    R"(SELECT class_hash, slot FROM lease_slot FORCE INDEX (PRIMARY)
       WHERE FALSE {+ OR class_hash = $class AND slot = $slot AND write_id = $write_id})"};

/// MySQL takes an index hint only in this form of DELETE. A scan would wait for others' rows.
inline constexpr Statement kSlotsFree = {
    {"slots_free", kWrites, "addresses:bytea[] kept_write_ids:bigint[]"},
    R"(DELETE FROM lease_slot WHERE address IN ($addresses*) AND write_id <> ALL($kept_write_ids))",
    R"(DELETE FROM lease_slot WHERE address IN ($addresses*)
       AND write_id NOT IN ($kept_write_ids*))",
    R"(DELETE s FROM lease_slot s FORCE INDEX (lease_slot_by_address)
       WHERE s.address IN ($addresses*) AND s.write_id NOT IN ($kept_write_ids*))"};

inline constexpr Statement kSlotsForget = {
    {"slots_forget", kWrites, "class:bigint[] slot:smallint[] write_id:bigint[]"},
    R"(DELETE FROM lease_slot s
       USING unnest($class, $slot, $write_id) AS v(class_hash, slot, write_id)
       WHERE s.class_hash = v.class_hash AND s.slot = v.slot AND s.write_id = v.write_id)",
    R"(DELETE FROM lease_slot WHERE (class_hash, slot, write_id) IN
       (SELECT column1, column2, column3 FROM (VALUES {($class, $slot, $write_id)})))",
    R"(DELETE s FROM lease_slot s FORCE INDEX (PRIMARY)
       WHERE FALSE {+ OR s.class_hash = $class AND s.slot = $slot AND s.write_id = $write_id})"};

// clang-format on
}  // namespace leasehold::statements
