-- The numbered changes of the configuration. The primary key settles races between writers.
CREATE TABLE config_revision (
    revision bigint NOT NULL,
    write_id bigint NOT NULL,
    made_at bigint NOT NULL,
    author varchar(255) NOT NULL,
    remark varchar(4000) NOT NULL,
    CONSTRAINT config_revision_pkey PRIMARY KEY (revision),
    CONSTRAINT config_revision_row_check CHECK (revision >= 1 AND write_id >= 0)
);

-- The objects that each revision has written. An empty body marks a deleted object.
CREATE TABLE config_object (
    revision bigint NOT NULL,
    family smallint NOT NULL,
    kind smallint NOT NULL,
    name varchar(1020) NOT NULL,
    tags text NOT NULL,
    body text NOT NULL,
    CONSTRAINT config_object_pkey PRIMARY KEY (revision, family, kind, name),
    CONSTRAINT config_object_row_check CHECK (revision >= 1 AND family IN (4, 6) AND kind BETWEEN 1 AND 255)
);
CREATE INDEX config_object_by_name ON config_object (name, kind, family, revision);

-- The revision that each frontend serves, and a newer one that it cannot load.
CREATE TABLE config_use (
    frontend varchar(255) NOT NULL,
    tag4 varchar(256) NOT NULL,
    tag6 varchar(256) NOT NULL,
    revision bigint NOT NULL,
    refused bigint NOT NULL,
    error varchar(4000) NOT NULL,
    reported_at bigint NOT NULL,
    CONSTRAINT config_use_pkey PRIMARY KEY (frontend)
);
