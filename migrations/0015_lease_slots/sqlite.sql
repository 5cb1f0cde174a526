-- The numbered places of the client classes and subnets whose leases are limited. The primary key settles races.
CREATE TABLE lease_slot (
    class_hash integer NOT NULL,
    slot integer NOT NULL,
    address blob NOT NULL,
    owner blob NOT NULL,
    write_id integer NOT NULL,
    previous_write_id integer NOT NULL,
    PRIMARY KEY (class_hash, slot)
) STRICT, WITHOUT ROWID;
CREATE INDEX lease_slot_by_address ON lease_slot (address);
