-- Tasks that one frontend at a time does for the cluster.
CREATE TABLE duty (
    name text NOT NULL,
    frontend text NOT NULL,
    instance integer NOT NULL,
    term integer NOT NULL,
    ends_at integer NOT NULL,
    writes integer NOT NULL,
    PRIMARY KEY (name),
    CONSTRAINT duty_row_check CHECK (length(name) BETWEEN 1 AND 255 AND instance >= 0 AND term >= 1)
) STRICT, WITHOUT ROWID;

-- The names that are in DNS, or may be. Only the holder of the duty writes here.
CREATE TABLE dns_record (
    family integer NOT NULL,
    address blob NOT NULL,
    record_key integer NOT NULL,
    name blob NOT NULL,
    dhcid blob NOT NULL,
    conflict_mode integer NOT NULL,
    forward_state integer NOT NULL,
    reverse_state integer NOT NULL,
    hwaddr blob NOT NULL,
    ttl integer NOT NULL,
    since integer NOT NULL,
    planned_at integer NOT NULL,
    attempted_at integer NOT NULL,
    error text NOT NULL,
    pending_family integer NOT NULL,
    PRIMARY KEY (family, address, record_key),
    CONSTRAINT dns_record_row_check CHECK (
        (family = 4 AND length(address) = 4 OR family = 6 AND length(address) = 16) AND record_key >= 0
        AND conflict_mode BETWEEN 0 AND 3 AND forward_state BETWEEN 0 AND 11 AND reverse_state BETWEEN 0 AND 11
        AND length(name) BETWEEN 1 AND 1020 AND ttl BETWEEN 0 AND 4294967295
        AND pending_family = CASE WHEN forward_state IN (1, 3) OR reverse_state IN (1, 3) THEN family ELSE 0 END)
) STRICT, WITHOUT ROWID;
-- This condition is always true. It keeps statements that do not repeat it on the primary key.
CREATE INDEX dns_record_by_name ON dns_record (name, family, forward_state, since) WHERE name <> x'';
CREATE INDEX dns_record_pending ON dns_record (pending_family, address, record_key) WHERE pending_family <> 0;

-- Requests to send the records of an address again. Any frontend writes here.
CREATE TABLE dns_request (
    family integer NOT NULL,
    address blob NOT NULL,
    record_key integer NOT NULL,
    name blob NOT NULL,
    dhcid blob NOT NULL,
    conflict_mode integer NOT NULL,
    forward_state integer NOT NULL,
    reverse_state integer NOT NULL,
    request_id integer NOT NULL,
    requested_at integer NOT NULL,
    PRIMARY KEY (request_id),
    CONSTRAINT dns_request_row_check CHECK (
        (family = 4 AND length(address) = 4 OR family = 6 AND length(address) = 16) AND record_key >= 0
        AND conflict_mode BETWEEN 0 AND 3 AND forward_state BETWEEN 0 AND 11 AND reverse_state BETWEEN 0 AND 11
        AND length(name) <= 1020 AND request_id >= 0)
) STRICT, WITHOUT ROWID;
CREATE INDEX dns_request_by_age ON dns_request (family, requested_at, request_id);

-- Every record, and every current lease of an address whose host name has no record. A lease's kind is 4 or 6 then,
-- like a record's family.
CREATE VIEW dns_status AS
SELECT family,
       CASE length(bytes) WHEN 4
            THEN (16 * instr('123456789ABCDEF', substr(hex(bytes), 1, 1)) + instr('123456789ABCDEF', substr(hex(bytes), 2, 1)))
               || '.' || (16 * instr('123456789ABCDEF', substr(hex(bytes), 3, 1)) + instr('123456789ABCDEF', substr(hex(bytes), 4, 1)))
               || '.' || (16 * instr('123456789ABCDEF', substr(hex(bytes), 5, 1)) + instr('123456789ABCDEF', substr(hex(bytes), 6, 1)))
               || '.' || (16 * instr('123456789ABCDEF', substr(hex(bytes), 7, 1)) + instr('123456789ABCDEF', substr(hex(bytes), 8, 1)))
            ELSE (WITH RECURSIVE quad(at, digits) AS (
            SELECT 0, ':'
            UNION ALL SELECT at + 1, digits || coalesce(nullif(ltrim(lower(hex(substr(bytes, 2 * at + 1, 2))), '0'), ''), '0') || ':'
                        FROM quad WHERE at < 8),
        zeros(size, run) AS (SELECT 8, ':0:0:0:0:0:0:0:0:' UNION ALL SELECT size - 1, substr(run, 3) FROM zeros WHERE size > 2)
        SELECT CASE WHEN run IS NULL THEN trim(digits, ':')
                ELSE trim(substr(digits, 1, instr(digits, run)), ':') || '::'
                     || trim(substr(digits, instr(digits, run) + length(run)), ':') END
          FROM quad LEFT JOIN zeros ON instr(digits, run) > 0 WHERE at = 8 ORDER BY size DESC LIMIT 1)
       END AS address,
       hostname,
       subnet_id,
       CASE WHEN forward_state IN (2, 4) THEN 'yes' ELSE 'no' END AS in_dns,
       CASE forward_state WHEN 0 THEN CASE WHEN fqdn_forward <> 0 THEN 'waiting' ELSE 'not requested' END
            WHEN 1 THEN 'adding' WHEN 2 THEN 'present' WHEN 3 THEN 'removing' WHEN 4 THEN 'sent'
            WHEN 5 THEN 'superseded' WHEN 6 THEN 'conflict' WHEN 7 THEN 'withheld' WHEN 8 THEN 'no zone'
            WHEN 9 THEN 'invalid' WHEN 10 THEN 'refused' WHEN 11 THEN 'stuck' ELSE 'unknown' END AS forward_status,
       CASE reverse_state WHEN 0 THEN CASE WHEN fqdn_reverse <> 0 THEN 'waiting' ELSE 'not requested' END
            WHEN 1 THEN 'adding' WHEN 2 THEN 'present' WHEN 3 THEN 'removing' WHEN 4 THEN 'sent'
            WHEN 5 THEN 'superseded' WHEN 6 THEN 'conflict' WHEN 7 THEN 'withheld' WHEN 8 THEN 'no zone'
            WHEN 9 THEN 'invalid' WHEN 10 THEN 'refused' WHEN 11 THEN 'stuck' ELSE 'unknown' END AS reverse_status,
       ttl,
       datetime(nullif(attempted_at, 0) / 1000000, 'unixepoch') AS last_attempt,
       CASE WHEN error <> '' THEN error
            WHEN forward_state = 5 THEN 'a newer lease has this name'
            WHEN forward_state = 0 AND fqdn_forward <> 0 OR reverse_state = 0 AND fqdn_reverse <> 0
            THEN 'no frontend has planned the update yet: if this lasts, check that DNS updates are enabled'
            WHEN forward_state = 0 AND fqdn_forward = 0
            THEN 'DNS updates are off for this lease, or the client asked the server not to add its name'
       END AS reason
  FROM (SELECT r.family, r.address AS bytes, coalesce(l.hostname, CAST(r.name AS text)) AS hostname, l.subnet_id,
               l.fqdn_forward, l.fqdn_reverse, r.forward_state, r.reverse_state, r.ttl, r.attempted_at, r.error
          FROM dns_record AS r
          LEFT JOIN lease AS l ON l.address = r.address AND l.kind = r.family AND l.state IN (0, 4)
                              AND CAST(l.hostname AS blob) = r.name
        UNION ALL
        SELECT l.kind, l.address, l.hostname, l.subnet_id, l.fqdn_forward, l.fqdn_reverse, 0, 0, NULL, NULL, NULL
          FROM lease AS l
         WHERE l.kind IN (4, 6) AND l.state IN (0, 4) AND l.hostname <> ''
           AND NOT EXISTS (SELECT 1 FROM dns_record AS r
                            WHERE r.family = l.kind AND r.address = l.address AND r.name = CAST(l.hostname AS blob))) AS named;
