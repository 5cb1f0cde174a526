-- The numbered changes of the configuration. The primary key settles races between writers.
CREATE TABLE config_revision (
    revision integer NOT NULL,
    write_id integer NOT NULL,
    made_at integer NOT NULL,
    author text NOT NULL,
    remark text NOT NULL,
    PRIMARY KEY (revision),
    CONSTRAINT config_revision_row_check CHECK (revision >= 1 AND write_id >= 0)
) STRICT, WITHOUT ROWID;

-- The objects that each revision has written. An empty body marks a deleted object.
CREATE TABLE config_object (
    revision integer NOT NULL,
    family integer NOT NULL,
    kind integer NOT NULL,
    name text NOT NULL,
    tags text NOT NULL,
    body text NOT NULL,
    PRIMARY KEY (revision, family, kind, name),
    CONSTRAINT config_object_row_check CHECK (revision >= 1 AND family IN (4, 6) AND kind BETWEEN 1 AND 255)
) STRICT;
CREATE INDEX config_object_by_name ON config_object (name, kind, family, revision);

-- The revision that each frontend serves, and a newer one that it cannot load.
CREATE TABLE config_use (
    frontend text NOT NULL,
    tag4 text NOT NULL,
    tag6 text NOT NULL,
    revision integer NOT NULL,
    refused integer NOT NULL,
    error text NOT NULL,
    reported_at integer NOT NULL,
    PRIMARY KEY (frontend)
) STRICT, WITHOUT ROWID;
