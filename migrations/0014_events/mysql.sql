-- The subscribers for which every frontend writes events.
CREATE TABLE IF NOT EXISTS subscriber (
    family smallint NOT NULL,
    name varbinary(255) NOT NULL,
    kinds bigint NOT NULL,
    named_at bigint NOT NULL,
    PRIMARY KEY (family, name)
) ENGINE=InnoDB;
