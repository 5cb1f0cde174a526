-- The repair after a failover. The table failover_state always has one row.
CREATE TABLE IF NOT EXISTS failover_state (
    id smallint NOT NULL,
    version bigint NOT NULL,
    began_at bigint NOT NULL,
    epoch bigint NOT NULL,
    server bigint NOT NULL,
    failovers bigint NOT NULL,
    noticed_at bigint NOT NULL,
    barrier_ended smallint NOT NULL,
    lost_writes smallint NOT NULL,
    repaired_by bigint NOT NULL,
    restored bigint NOT NULL,
    conflicts bigint NOT NULL,
    missing text CHARACTER SET utf8mb4 COLLATE utf8mb4_bin NOT NULL,
    missing_at bigint NOT NULL,
    pruned_until bigint NOT NULL,
    PRIMARY KEY (id)
) ENGINE=InnoDB;
INSERT INTO failover_state (id, version, began_at, epoch, server, failovers, noticed_at, barrier_ended, lost_writes,
    repaired_by, restored, conflicts, missing, missing_at, pruned_until)
SELECT first.id, 0, TIMESTAMPDIFF(MICROSECOND, '1970-01-01', UTC_TIMESTAMP(6)), 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0, 0
  FROM (SELECT 1 AS id) AS first
 WHERE NOT EXISTS (SELECT 1 FROM failover_state);
CREATE TABLE IF NOT EXISTS failover_member (
    instance bigint NOT NULL,
    name text CHARACTER SET utf8mb4 COLLATE utf8mb4_bin NOT NULL,
    status smallint NOT NULL,
    epoch bigint NOT NULL,
    beats bigint NOT NULL,
    written bigint NOT NULL,
    seen_at bigint NOT NULL,
    synchronous smallint NOT NULL,
    PRIMARY KEY (instance)
) ENGINE=InnoDB;
