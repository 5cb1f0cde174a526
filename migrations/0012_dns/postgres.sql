-- Tasks that one frontend at a time does for the cluster.
CREATE TABLE duty (
    name varchar(255) NOT NULL,
    frontend varchar(255) NOT NULL,
    instance bigint NOT NULL,
    term bigint NOT NULL,
    ends_at bigint NOT NULL,
    writes bigint NOT NULL,
    CONSTRAINT duty_pkey PRIMARY KEY (name),
    CONSTRAINT duty_row_check CHECK (length(name) BETWEEN 1 AND 255 AND instance >= 0 AND term >= 1)
);

-- The names that are in DNS, or may be. Only the holder of the duty writes here.
CREATE TABLE dns_record (
    family smallint NOT NULL,
    address bytea NOT NULL,
    record_key bigint NOT NULL,
    name bytea NOT NULL,
    dhcid bytea NOT NULL,
    conflict_mode smallint NOT NULL,
    forward_state smallint NOT NULL,
    reverse_state smallint NOT NULL,
    hwaddr bytea NOT NULL,
    ttl bigint NOT NULL,
    since bigint NOT NULL,
    planned_at bigint NOT NULL,
    attempted_at bigint NOT NULL,
    error varchar(500) NOT NULL,
    pending_family smallint NOT NULL,
    CONSTRAINT dns_record_pkey PRIMARY KEY (family, address, record_key),
    CONSTRAINT dns_record_row_check CHECK (
        (family = 4 AND length(address) = 4 OR family = 6 AND length(address) = 16) AND record_key >= 0
        AND conflict_mode BETWEEN 0 AND 3 AND forward_state BETWEEN 0 AND 11 AND reverse_state BETWEEN 0 AND 11
        AND length(name) BETWEEN 1 AND 1020 AND ttl BETWEEN 0 AND 4294967295
        AND pending_family = CASE WHEN forward_state IN (1, 3) OR reverse_state IN (1, 3) THEN family ELSE 0 END)
);
-- This condition is always true. It keeps statements that do not repeat it on the primary key.
CREATE INDEX dns_record_by_name ON dns_record (name, family, forward_state, since) WHERE name <> '';
CREATE INDEX dns_record_pending ON dns_record (pending_family, address, record_key) WHERE pending_family <> 0;

-- Requests to send the records of an address again. Any frontend writes here.
CREATE TABLE dns_request (
    family smallint NOT NULL,
    address bytea NOT NULL,
    record_key bigint NOT NULL,
    name bytea NOT NULL,
    dhcid bytea NOT NULL,
    conflict_mode smallint NOT NULL,
    forward_state smallint NOT NULL,
    reverse_state smallint NOT NULL,
    request_id bigint NOT NULL,
    requested_at bigint NOT NULL,
    CONSTRAINT dns_request_pkey PRIMARY KEY (request_id),
    CONSTRAINT dns_request_row_check CHECK (
        (family = 4 AND length(address) = 4 OR family = 6 AND length(address) = 16) AND record_key >= 0
        AND conflict_mode BETWEEN 0 AND 3 AND forward_state BETWEEN 0 AND 11 AND reverse_state BETWEEN 0 AND 11
        AND length(name) <= 1020 AND request_id >= 0)
);
CREATE INDEX dns_request_by_age ON dns_request (family, requested_at, request_id);

-- Every record, and every current lease of an address whose host name has no record. A lease's kind is 4 or 6 then,
-- like a record's family.
CREATE VIEW dns_status AS
SELECT family::integer AS family,
       CASE family WHEN 4
            THEN concat_ws('.', get_byte(bytes, 0), get_byte(bytes, 1), get_byte(bytes, 2), get_byte(bytes, 3))
            ELSE rtrim(regexp_replace(encode(bytes, 'hex'), '....', '\&:', 'g'), ':')
       END::inet AS address,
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
       timestamptz '1970-01-01 00:00:00+00' + (nullif(attempted_at, 0) / 1000000) * interval '1 second' AS last_attempt,
       CASE WHEN error <> '' THEN error
            WHEN forward_state = 5 THEN 'a newer lease has this name'
            WHEN forward_state = 0 AND fqdn_forward <> 0 OR reverse_state = 0 AND fqdn_reverse <> 0
            THEN 'no frontend has planned the update yet: if this lasts, check that DNS updates are enabled'
            WHEN forward_state = 0 AND fqdn_forward = 0
            THEN 'DNS updates are off for this lease, or the client asked the server not to add its name'
       END AS reason
  FROM (SELECT r.family, r.address AS bytes, coalesce(l.hostname, encode(r.name, 'escape')) AS hostname, l.subnet_id,
               l.fqdn_forward, l.fqdn_reverse, r.forward_state, r.reverse_state, r.ttl, r.attempted_at, r.error
          FROM dns_record AS r
          LEFT JOIN lease AS l ON l.address = r.address AND l.kind = r.family AND l.state IN (0, 4)
                              AND convert_to(l.hostname, 'UTF8') = r.name
        UNION ALL
        SELECT l.kind, l.address, l.hostname, l.subnet_id, l.fqdn_forward, l.fqdn_reverse, 0, 0, NULL, NULL, NULL
          FROM lease AS l
         WHERE l.kind IN (4, 6) AND l.state IN (0, 4) AND l.hostname <> ''
           AND NOT EXISTS (SELECT 1 FROM dns_record AS r
                            WHERE r.family = l.kind AND r.address = l.address AND r.name = convert_to(l.hostname, 'UTF8'))) AS named;
