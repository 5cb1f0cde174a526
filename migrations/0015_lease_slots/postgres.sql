-- The numbered places of the client classes and subnets whose leases are limited. The primary key settles races.
CREATE TABLE lease_slot (
    class_hash bigint NOT NULL,
    slot smallint NOT NULL,
    address bytea NOT NULL,
    owner bytea NOT NULL,
    write_id bigint NOT NULL,
    previous_write_id bigint NOT NULL,
    CONSTRAINT lease_slot_pkey PRIMARY KEY (class_hash, slot)
) WITH (fillfactor = 70);
CREATE INDEX lease_slot_by_address ON lease_slot (address);
