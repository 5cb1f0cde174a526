-- The numbered places of client classes whose leases are limited.
CREATE TABLE lease_slot (
    class_hash bigint NOT NULL,
    slot smallint NOT NULL,
    address bytea NOT NULL,
    owner bytea NOT NULL,
    write_id bigint NOT NULL,
    CONSTRAINT lease_slot_pkey PRIMARY KEY (class_hash, slot)
);
