-- The numbered places of client classes whose leases are limited.
CREATE TABLE IF NOT EXISTS lease_slot (
    class_hash bigint NOT NULL,
    slot smallint NOT NULL,
    address varbinary(16) NOT NULL,
    owner varbinary(266) NOT NULL,
    write_id bigint NOT NULL,
    PRIMARY KEY (class_hash, slot)
) ENGINE=InnoDB;
