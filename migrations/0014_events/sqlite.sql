-- The subscribers for which every frontend writes events.
CREATE TABLE subscriber (
    family integer NOT NULL,
    name text NOT NULL,
    kinds integer NOT NULL,
    named_at integer NOT NULL,
    PRIMARY KEY (family, name)
) STRICT, WITHOUT ROWID;
