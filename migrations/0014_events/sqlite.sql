-- The subscribers for which every frontend writes events.
CREATE TABLE subscriber (
    subscriber_key integer NOT NULL,
    family integer NOT NULL,
    name text NOT NULL,
    kinds integer NOT NULL,
    wants_reply integer NOT NULL,
    kept_for integer NOT NULL,
    named_at integer NOT NULL,
    dropped integer NOT NULL,
    floor_id integer NOT NULL,
    next_floor_id integer NOT NULL,
    next_floor_txid integer NOT NULL,
    PRIMARY KEY (subscriber_key),
    CONSTRAINT subscriber_row_check CHECK (family IN (4, 6) AND kinds BETWEEN 0 AND 4294967295 AND dropped >= 0)
) STRICT, WITHOUT ROWID;

-- The events that wait for their subscribers. Without AUTOINCREMENT, a new event could get the id of a deleted one.
CREATE TABLE lease_event (
    event_id integer NOT NULL PRIMARY KEY AUTOINCREMENT,
    subscriber_key integer NOT NULL,
    made_at integer NOT NULL,
    body blob NOT NULL
) STRICT;
CREATE INDEX lease_event_by_subscriber ON lease_event (subscriber_key, event_id);
