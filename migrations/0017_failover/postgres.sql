-- The repair after a failover. The table failover_state always has one row.
CREATE TABLE failover_state (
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
    missing text NOT NULL,
    missing_at bigint NOT NULL,
    pruned_until bigint NOT NULL,
    CONSTRAINT failover_state_pkey PRIMARY KEY (id)
);
INSERT INTO failover_state (id, version, began_at, epoch, server, failovers, noticed_at, barrier_ended, lost_writes,
    repaired_by, restored, conflicts, missing, missing_at, pruned_until)
VALUES (1, 0, (extract(epoch FROM statement_timestamp()) * 1000000)::bigint, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0, 0);
CREATE TABLE failover_member (
    instance bigint NOT NULL,
    name text NOT NULL,
    status smallint NOT NULL,
    epoch bigint NOT NULL,
    beats bigint NOT NULL,
    written bigint NOT NULL,
    seen_at bigint NOT NULL,
    synchronous smallint NOT NULL,
    CONSTRAINT failover_member_pkey PRIMARY KEY (instance)
);
