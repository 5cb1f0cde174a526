-- How full each subnet was, and the log lines that all frontends show. No lease depends on either table.
CREATE TABLE IF NOT EXISTS pool_sample (
    kind smallint NOT NULL,
    subnet_id bigint NOT NULL,
    sampled_at bigint NOT NULL,
    used bigint NOT NULL,
    total bigint NOT NULL,
    kept_until bigint NOT NULL,
    PRIMARY KEY (kind, subnet_id, sampled_at),
    KEY pool_sample_by_end (kept_until)
) ENGINE=InnoDB;
CREATE TABLE IF NOT EXISTS cluster_log (
    topic smallint NOT NULL,
    logged_at bigint NOT NULL,
    line_id bigint NOT NULL,
    severity smallint NOT NULL,
    frontend varchar(255) CHARACTER SET utf8mb4 COLLATE utf8mb4_bin NOT NULL,
    message_id varchar(255) CHARACTER SET utf8mb4 COLLATE utf8mb4_bin NOT NULL,
    client varchar(1024) CHARACTER SET utf8mb4 COLLATE utf8mb4_bin NOT NULL,
    hostname varchar(1024) CHARACTER SET utf8mb4 COLLATE utf8mb4_bin NOT NULL,
    message text CHARACTER SET utf8mb4 COLLATE utf8mb4_bin NOT NULL,
    PRIMARY KEY (topic, logged_at, line_id)
) ENGINE=InnoDB;
