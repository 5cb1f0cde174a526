-- Tasks that one frontend at a time does for the cluster.
CREATE TABLE IF NOT EXISTS duty (
    name varbinary(255) NOT NULL,
    frontend varbinary(255) NOT NULL,
    instance bigint NOT NULL,
    term bigint NOT NULL,
    ends_at bigint NOT NULL,
    writes bigint NOT NULL,
    PRIMARY KEY (name),
    CONSTRAINT duty_row_check CHECK (length(name) BETWEEN 1 AND 255 AND instance >= 0 AND term >= 1)
) ENGINE=InnoDB;

-- The names that are in DNS, or may be. Only the holder of the duty writes here.
CREATE TABLE IF NOT EXISTS dns_record (
    family smallint NOT NULL,
    address varbinary(16) NOT NULL,
    record_key bigint NOT NULL,
    name varbinary(1020) NOT NULL,
    dhcid varbinary(255) NOT NULL,
    conflict_mode smallint NOT NULL,
    forward_state smallint NOT NULL,
    reverse_state smallint NOT NULL,
    hwaddr varbinary(255) NOT NULL,
    ttl bigint NOT NULL,
    since bigint NOT NULL,
    planned_at bigint NOT NULL,
    attempted_at bigint NOT NULL,
    error varchar(500) CHARACTER SET utf8mb4 COLLATE utf8mb4_bin NOT NULL,
    pending_family smallint NOT NULL,
    PRIMARY KEY (family, address, record_key),
    KEY dns_record_by_name (name, family, forward_state, since),
    KEY dns_record_pending (pending_family, address, record_key),
    CONSTRAINT dns_record_row_check CHECK (
        (family = 4 AND length(address) = 4 OR family = 6 AND length(address) = 16) AND record_key >= 0
        AND conflict_mode BETWEEN 0 AND 3 AND forward_state BETWEEN 0 AND 11 AND reverse_state BETWEEN 0 AND 11
        AND length(name) BETWEEN 1 AND 1020 AND ttl BETWEEN 0 AND 4294967295
        AND pending_family = CASE WHEN forward_state IN (1, 3) OR reverse_state IN (1, 3) THEN family ELSE 0 END)
) ENGINE=InnoDB;

-- Requests to send the records of an address again. Any frontend writes here.
CREATE TABLE IF NOT EXISTS dns_request (
    family smallint NOT NULL,
    address varbinary(16) NOT NULL,
    record_key bigint NOT NULL,
    name varbinary(1020) NOT NULL,
    dhcid varbinary(255) NOT NULL,
    conflict_mode smallint NOT NULL,
    forward_state smallint NOT NULL,
    reverse_state smallint NOT NULL,
    request_id bigint NOT NULL,
    requested_at bigint NOT NULL,
    PRIMARY KEY (request_id),
    KEY dns_request_by_age (family, requested_at, request_id),
    CONSTRAINT dns_request_row_check CHECK (
        (family = 4 AND length(address) = 4 OR family = 6 AND length(address) = 16) AND record_key >= 0
        AND conflict_mode BETWEEN 0 AND 3 AND forward_state BETWEEN 0 AND 11 AND reverse_state BETWEEN 0 AND 11
        AND length(name) <= 1020 AND request_id >= 0)
) ENGINE=InnoDB;

-- Every record, and every current lease of an address whose host name has no record. A lease's kind is 4 or 6 then,
-- like a record's family.
CREATE OR REPLACE VIEW dns_status AS
SELECT family,
       CASE WHEN LENGTH(raw) - LENGTH(REPLACE(raw, _latin1':', _latin1'')) = CASE WHEN raw LIKE _latin1'::%' OR raw LIKE _latin1'%::' THEN 8 ELSE 7 END
            THEN TRIM(BOTH _latin1':' FROM REPLACE(raw, _latin1'::', _latin1':0:')) ELSE raw END AS address,
       hostname,
       subnet_id,
       CASE WHEN forward_state IN (2, 4) THEN _latin1'yes' ELSE _latin1'no' END AS in_dns,
       CASE forward_state WHEN 0 THEN CASE WHEN fqdn_forward <> 0 THEN _latin1'waiting' ELSE _latin1'not requested' END
            WHEN 1 THEN _latin1'adding' WHEN 2 THEN _latin1'present' WHEN 3 THEN _latin1'removing' WHEN 4 THEN _latin1'sent'
            WHEN 5 THEN _latin1'superseded' WHEN 6 THEN _latin1'conflict' WHEN 7 THEN _latin1'withheld' WHEN 8 THEN _latin1'no zone'
            WHEN 9 THEN _latin1'invalid' WHEN 10 THEN _latin1'refused' WHEN 11 THEN _latin1'stuck' ELSE _latin1'unknown' END AS forward_status,
       CASE reverse_state WHEN 0 THEN CASE WHEN fqdn_reverse <> 0 THEN _latin1'waiting' ELSE _latin1'not requested' END
            WHEN 1 THEN _latin1'adding' WHEN 2 THEN _latin1'present' WHEN 3 THEN _latin1'removing' WHEN 4 THEN _latin1'sent'
            WHEN 5 THEN _latin1'superseded' WHEN 6 THEN _latin1'conflict' WHEN 7 THEN _latin1'withheld' WHEN 8 THEN _latin1'no zone'
            WHEN 9 THEN _latin1'invalid' WHEN 10 THEN _latin1'refused' WHEN 11 THEN _latin1'stuck' ELSE _latin1'unknown' END AS reverse_status,
       ttl,
       TIMESTAMPADD(SECOND, NULLIF(attempted_at, 0) DIV 1000000, CAST('1970-01-01 00:00:00' AS DATETIME)) AS last_attempt,
       CASE WHEN error <> '' THEN error
            WHEN forward_state = 5 THEN _latin1'a newer lease has this name'
            WHEN forward_state = 0 AND fqdn_forward <> 0 OR reverse_state = 0 AND fqdn_reverse <> 0
            THEN _latin1'no frontend has planned the update yet: if this lasts, check that DNS updates are enabled'
            WHEN forward_state = 0 AND fqdn_forward = 0
            THEN _latin1'DNS updates are off for this lease, or the client asked the server not to add its name'
       END AS reason
  FROM (SELECT r.family, INET6_NTOA(r.address) AS raw, COALESCE(l.hostname, CONVERT(r.name USING utf8mb4)) AS hostname, l.subnet_id,
               l.fqdn_forward, l.fqdn_reverse, r.forward_state, r.reverse_state, r.ttl, r.attempted_at, r.error
          FROM dns_record AS r
          LEFT JOIN lease AS l ON l.address = r.address AND l.kind = r.family AND l.state IN (0, 4)
                              AND CAST(l.hostname AS BINARY) = r.name
        UNION ALL
        SELECT l.kind, INET6_NTOA(l.address), l.hostname, l.subnet_id, l.fqdn_forward, l.fqdn_reverse, 0, 0, NULL, NULL, NULL
          FROM lease AS l
         WHERE l.kind IN (4, 6) AND l.state IN (0, 4) AND l.hostname <> ''
           AND NOT EXISTS (SELECT 1 FROM dns_record AS r FORCE INDEX (PRIMARY)
                            WHERE r.family = l.kind AND r.address = l.address AND r.name = CAST(l.hostname AS BINARY))) AS named;
