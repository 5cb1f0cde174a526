-- How full each subnet was, and the log lines that all frontends show. No lease depends on either table.
CREATE TABLE pool_sample (
    kind integer NOT NULL,
    subnet_id integer NOT NULL,
    sampled_at integer NOT NULL,
    used integer NOT NULL,
    total integer NOT NULL,
    kept_until integer NOT NULL,
    PRIMARY KEY (kind, subnet_id, sampled_at)
) STRICT, WITHOUT ROWID;
CREATE INDEX pool_sample_by_end ON pool_sample (kept_until);
CREATE TABLE cluster_log (
    topic integer NOT NULL,
    logged_at integer NOT NULL,
    line_id integer NOT NULL,
    severity integer NOT NULL,
    frontend text NOT NULL,
    message_id text NOT NULL,
    client text NOT NULL,
    hostname text NOT NULL,
    message text NOT NULL,
    PRIMARY KEY (topic, logged_at, line_id)
) STRICT, WITHOUT ROWID;
