-- The numbered places of the client classes and subnets whose leases are limited. The primary key settles races.
CREATE TABLE IF NOT EXISTS lease_slot (
    class_hash bigint NOT NULL,
    slot smallint NOT NULL,
    address varbinary(16) NOT NULL,
    owner varbinary(300) NOT NULL,
    write_id bigint NOT NULL,
    previous_write_id bigint NOT NULL,
    PRIMARY KEY (class_hash, slot),
    KEY lease_slot_by_address (address)
) ENGINE=InnoDB;
