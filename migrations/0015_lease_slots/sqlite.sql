-- The numbered places of client classes whose leases are limited.
CREATE TABLE lease_slot (
    class_hash integer NOT NULL,
    slot integer NOT NULL,
    address blob NOT NULL,
    owner blob NOT NULL,
    write_id integer NOT NULL,
    PRIMARY KEY (class_hash, slot)
) STRICT, WITHOUT ROWID;
