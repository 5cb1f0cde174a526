-- The numbered changes of the configuration. The primary key settles races between writers.
CREATE TABLE IF NOT EXISTS config_revision (
    revision bigint NOT NULL,
    write_id bigint NOT NULL,
    made_at bigint NOT NULL,
    author varchar(255) CHARACTER SET utf8mb4 COLLATE utf8mb4_bin NOT NULL,
    remark varchar(4000) CHARACTER SET utf8mb4 COLLATE utf8mb4_bin NOT NULL,
    PRIMARY KEY (revision),
    CONSTRAINT config_revision_row_check CHECK (revision >= 1 AND write_id >= 0)
) ENGINE=InnoDB;

-- The objects that each revision has written. An empty body marks a deleted object.
CREATE TABLE IF NOT EXISTS config_object (
    revision bigint NOT NULL,
    family smallint NOT NULL,
    kind smallint NOT NULL,
    name varbinary(1020) NOT NULL,
    tags mediumtext CHARACTER SET utf8mb4 COLLATE utf8mb4_bin NOT NULL,
    body mediumtext CHARACTER SET utf8mb4 COLLATE utf8mb4_bin NOT NULL,
    PRIMARY KEY (revision, family, kind, name),
    KEY config_object_by_name (name, kind, family, revision),
    CONSTRAINT config_object_row_check CHECK (revision >= 1 AND family IN (4, 6) AND kind BETWEEN 1 AND 255)
) ENGINE=InnoDB;

-- The revision that each frontend serves, and a newer one that it cannot load.
CREATE TABLE IF NOT EXISTS config_use (
    frontend varbinary(255) NOT NULL,
    tag4 varchar(256) CHARACTER SET utf8mb4 COLLATE utf8mb4_bin NOT NULL,
    tag6 varchar(256) CHARACTER SET utf8mb4 COLLATE utf8mb4_bin NOT NULL,
    revision bigint NOT NULL,
    refused bigint NOT NULL,
    error varchar(4000) CHARACTER SET utf8mb4 COLLATE utf8mb4_bin NOT NULL,
    reported_at bigint NOT NULL,
    PRIMARY KEY (frontend)
) ENGINE=InnoDB;
