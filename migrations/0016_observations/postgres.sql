-- How full each subnet was, and the log lines that all frontends show. No lease depends on either table.
CREATE TABLE pool_sample (
    kind smallint NOT NULL,
    subnet_id bigint NOT NULL,
    sampled_at bigint NOT NULL,
    used bigint NOT NULL,
    total bigint NOT NULL,
    kept_until bigint NOT NULL,
    CONSTRAINT pool_sample_pkey PRIMARY KEY (kind, subnet_id, sampled_at)
);
CREATE INDEX pool_sample_by_end ON pool_sample (kept_until);
CREATE TABLE cluster_log (
    topic smallint NOT NULL,
    logged_at bigint NOT NULL,
    line_id bigint NOT NULL,
    severity smallint NOT NULL,
    frontend varchar(255) NOT NULL,
    message_id varchar(255) NOT NULL,
    client varchar(1024) NOT NULL,
    hostname varchar(1024) NOT NULL,
    message text NOT NULL,
    CONSTRAINT cluster_log_pkey PRIMARY KEY (topic, logged_at, line_id)
);
