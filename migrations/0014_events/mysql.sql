-- The subscribers for which every frontend writes events.
CREATE TABLE IF NOT EXISTS subscriber (
    subscriber_key bigint NOT NULL,
    family smallint NOT NULL,
    name varbinary(255) NOT NULL,
    kinds bigint NOT NULL,
    wants_reply smallint NOT NULL,
    kept_for bigint NOT NULL,
    named_at bigint NOT NULL,
    dropped bigint NOT NULL,
    floor_id bigint NOT NULL,
    next_floor_id bigint NOT NULL,
    next_floor_txid bigint NOT NULL,
    PRIMARY KEY (subscriber_key),
    CONSTRAINT subscriber_row_check CHECK (family IN (4, 6) AND kinds BETWEEN 0 AND 4294967295 AND dropped >= 0)
) ENGINE=InnoDB;

-- The events that wait for their subscribers.
CREATE TABLE IF NOT EXISTS lease_event (
    event_id bigint NOT NULL AUTO_INCREMENT,
    subscriber_key bigint NOT NULL,
    made_at bigint NOT NULL,
    body mediumblob NOT NULL,
    PRIMARY KEY (event_id),
    KEY lease_event_by_subscriber (subscriber_key, event_id)
) ENGINE=InnoDB;
