-- The repair after a failover. The table failover_state always has one row.
CREATE TABLE failover_state (
    id integer NOT NULL,
    version integer NOT NULL,
    began_at integer NOT NULL,
    epoch integer NOT NULL,
    server integer NOT NULL,
    failovers integer NOT NULL,
    noticed_at integer NOT NULL,
    barrier_ended integer NOT NULL,
    lost_writes integer NOT NULL,
    repaired_by integer NOT NULL,
    restored integer NOT NULL,
    conflicts integer NOT NULL,
    missing text NOT NULL,
    missing_at integer NOT NULL,
    pruned_until integer NOT NULL,
    PRIMARY KEY (id)
) STRICT, WITHOUT ROWID;
INSERT INTO failover_state (id, version, began_at, epoch, server, failovers, noticed_at, barrier_ended, lost_writes,
    repaired_by, restored, conflicts, missing, missing_at, pruned_until)
VALUES (1, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0, 0);
CREATE TABLE failover_member (
    instance integer NOT NULL,
    name text NOT NULL,
    status integer NOT NULL,
    epoch integer NOT NULL,
    beats integer NOT NULL,
    written integer NOT NULL,
    seen_at integer NOT NULL,
    synchronous integer NOT NULL,
    PRIMARY KEY (instance)
) STRICT, WITHOUT ROWID;
