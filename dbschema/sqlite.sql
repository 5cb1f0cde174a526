-- The schema that all steps of migrations/ together make. Written by a test (dbschema/README.md
-- tells how), never by hand.

CREATE TABLE account (
    name text NOT NULL,
    account_id integer NOT NULL,
    role_id integer NOT NULL,
    password_hash text NOT NULL,
    created_at integer NOT NULL, subnet_limit text, role_set_at integer, limit_set_at integer, password_set_at integer,
    PRIMARY KEY (name)
) STRICT, WITHOUT ROWID;

CREATE TABLE audit_record (
    entry_id integer NOT NULL,
    part integer NOT NULL,
    recorded_at integer NOT NULL,
    user_name text NOT NULL,
    authenticated_by text NOT NULL,
    token_name text NOT NULL,
    address text NOT NULL,
    frontend text NOT NULL,
    action_name text NOT NULL,
    service text NOT NULL,
    arguments text NOT NULL,
    outcome text NOT NULL,
    message text NOT NULL,
    PRIMARY KEY (entry_id, part)
) STRICT, WITHOUT ROWID;

CREATE TABLE audit_setting (
    id integer NOT NULL,
    retention_days integer NOT NULL,
    PRIMARY KEY (id)
) STRICT, WITHOUT ROWID;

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

CREATE TABLE config_object (
    revision integer NOT NULL,
    family integer NOT NULL,
    kind integer NOT NULL,
    name text NOT NULL,
    tags text NOT NULL,
    body text NOT NULL,
    PRIMARY KEY (revision, family, kind, name),
    CONSTRAINT config_object_row_check CHECK (revision >= 1 AND family IN (4, 6) AND kind BETWEEN 1 AND 255)
) STRICT;

CREATE TABLE config_revision (
    revision integer NOT NULL,
    write_id integer NOT NULL,
    made_at integer NOT NULL,
    author text NOT NULL,
    remark text NOT NULL,
    PRIMARY KEY (revision),
    CONSTRAINT config_revision_row_check CHECK (revision >= 1 AND write_id >= 0)
) STRICT, WITHOUT ROWID;

CREATE TABLE config_use (
    frontend text NOT NULL,
    tag4 text NOT NULL,
    tag6 text NOT NULL,
    revision integer NOT NULL,
    refused integer NOT NULL,
    error text NOT NULL,
    reported_at integer NOT NULL,
    PRIMARY KEY (frontend)
) STRICT, WITHOUT ROWID;

CREATE TABLE configured_pool (
    frontend text NOT NULL,
    kind integer NOT NULL,
    subnet_id integer NOT NULL,
    prefix text NOT NULL,
    shared_network text NOT NULL,
    pool_id integer NOT NULL,
    first_address blob NOT NULL,
    last_address blob NOT NULL,
    prefix_length integer NOT NULL,
    addresses integer NOT NULL,
    configured_at integer NOT NULL,
    PRIMARY KEY (frontend, kind, subnet_id, first_address),
    CONSTRAINT configured_pool_row_check CHECK (
        kind IN (4, 6, 7) AND subnet_id BETWEEN 0 AND 4294967295 AND pool_id BETWEEN 0 AND 4294967295
        AND length(first_address) IN (4, 16) AND length(last_address) = length(first_address)
        AND prefix_length BETWEEN 0 AND 128 AND addresses >= 0)
) STRICT, WITHOUT ROWID;

CREATE TABLE credential (
    digest blob NOT NULL,
    kind integer NOT NULL,
    user_name text NOT NULL,
    account_id integer NOT NULL,
    token_name text,
    role_id integer NOT NULL,
    binding blob NOT NULL,
    address text NOT NULL,
    created_at integer NOT NULL,
    used_at integer NOT NULL,
    expires_at integer NOT NULL,
    idle_time integer NOT NULL, subnet_limit text,
    PRIMARY KEY (digest)
) STRICT, WITHOUT ROWID;

CREATE TABLE device (
    device_key blob NOT NULL,
    kind integer NOT NULL,
    subnet_id integer NOT NULL,
    state integer NOT NULL,
    reserved integer NOT NULL,
    used integer NOT NULL,
    since integer NOT NULL,
    prefix_length integer NOT NULL,
    identifier_type integer NOT NULL,
    search_text blob NOT NULL,
    hostname blob NOT NULL,
    hwaddr blob NOT NULL,
    maker blob NOT NULL,
    device_kind blob NOT NULL,
    identifier blob NOT NULL,
    vendor_class blob NOT NULL,
    circuit_id blob NOT NULL,
    remark blob NOT NULL,
    PRIMARY KEY (device_key)
) STRICT, WITHOUT ROWID;

CREATE TABLE device_progress (
    family integer NOT NULL,
    complete_until integer NOT NULL,
    PRIMARY KEY (family)
) STRICT, WITHOUT ROWID;

CREATE TABLE device_sighting (
    device_key blob NOT NULL,
    client_hash integer NOT NULL,
    vendor_class blob NOT NULL,
    PRIMARY KEY (device_key)
) STRICT, WITHOUT ROWID;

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
    pending_family integer NOT NULL, reverse_zone blob NOT NULL DEFAULT x'',
    PRIMARY KEY (family, address, record_key),
    CONSTRAINT dns_record_row_check CHECK (
        (family = 4 AND length(address) = 4 OR family = 6 AND length(address) = 16) AND record_key >= 0
        AND conflict_mode BETWEEN 0 AND 3 AND forward_state BETWEEN 0 AND 11 AND reverse_state BETWEEN 0 AND 11
        AND length(name) BETWEEN 1 AND 1020 AND ttl BETWEEN 0 AND 4294967295
        AND pending_family = CASE WHEN forward_state IN (1, 3) OR reverse_state IN (1, 3) THEN family ELSE 0 END)
) STRICT, WITHOUT ROWID;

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

CREATE TABLE failover_member (
    instance integer NOT NULL,
    name text NOT NULL,
    status integer NOT NULL,
    epoch integer NOT NULL,
    beats integer NOT NULL,
    written integer NOT NULL,
    seen_at integer NOT NULL,
    synchronous integer NOT NULL, mark integer NOT NULL DEFAULT 0,
    PRIMARY KEY (instance)
) STRICT, WITHOUT ROWID;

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
    pruned_until integer NOT NULL, doubt_data_of integer NOT NULL DEFAULT 0, doubt_restored_at integer NOT NULL DEFAULT 0, doubt_earlier integer NOT NULL DEFAULT 0, doubt_lasts integer NOT NULL DEFAULT 0, doubt_lifetimes text NOT NULL DEFAULT '', restore_epoch integer NOT NULL DEFAULT 0, sealed_at integer NOT NULL DEFAULT 0, backup_made_at integer NOT NULL DEFAULT 0, backup_failed_at integer NOT NULL DEFAULT 0, backup_error text NOT NULL DEFAULT '', mark_table integer NOT NULL DEFAULT 0, mark_row integer NOT NULL DEFAULT 0, mark_server integer NOT NULL DEFAULT 0,
    PRIMARY KEY (id)
) STRICT, WITHOUT ROWID;

CREATE TABLE frontend (
    name text NOT NULL,
    instance integer NOT NULL,
    server_identifiers text NOT NULL,
    gossip_address text NOT NULL,
    gossip_port integer NOT NULL,
    version text NOT NULL,
    state integer NOT NULL,
    started_at integer NOT NULL,
    seen_at integer NOT NULL,
    PRIMARY KEY (name),
    CONSTRAINT frontend_row_check CHECK (
        length(CAST(name AS blob)) BETWEEN 1 AND 255 AND length(CAST(server_identifiers AS blob)) <= 65535
        AND gossip_port BETWEEN 0 AND 65535 AND state BETWEEN 0 AND 255)
) STRICT, WITHOUT ROWID;

CREATE TABLE gossip_key (
    key_id integer NOT NULL,
    secret blob NOT NULL,
    created_at integer NOT NULL,
    PRIMARY KEY (key_id),
    CONSTRAINT gossip_key_row_check CHECK (length(secret) BETWEEN 16 AND 64)
) STRICT, WITHOUT ROWID;

CREATE TABLE lease (
    address blob NOT NULL,
    kind integer NOT NULL,
    prefix_length integer NOT NULL,
    subnet_id integer NOT NULL,
    pool_id integer NOT NULL,
    iaid integer NOT NULL,
    owner blob,
    hwaddr blob NOT NULL,
    client_id blob NOT NULL,
    state integer NOT NULL,
    valid_lifetime integer NOT NULL,
    preferred_lifetime integer NOT NULL,
    expires_at integer NOT NULL,
    changed_at integer NOT NULL,
    hostname text NOT NULL,
    fqdn_forward integer NOT NULL,
    fqdn_reverse integer NOT NULL,
    relay_id blob NOT NULL,
    remote_id blob NOT NULL,
    user_context text NOT NULL,
    write_id integer NOT NULL,
    PRIMARY KEY (address),
    CONSTRAINT lease_row_check CHECK (
        length(address) IN (4, 16) AND kind BETWEEN 0 AND 255 AND prefix_length BETWEEN 0 AND 128
        AND subnet_id BETWEEN 0 AND 4294967295 AND pool_id BETWEEN 0 AND 4294967295
        AND iaid BETWEEN 0 AND 4294967295 AND state BETWEEN 0 AND 4
        AND valid_lifetime BETWEEN 0 AND 4294967295 AND preferred_lifetime BETWEEN 0 AND 4294967295)
) STRICT, WITHOUT ROWID;

CREATE TABLE lease_change (
    address text NOT NULL,
    write_id integer NOT NULL,
    changed_at text NOT NULL,
    event integer NOT NULL,
    kind integer NOT NULL,
    prefix_length integer NOT NULL,
    subnet_id integer NOT NULL,
    pool_id integer NOT NULL,
    iaid integer NOT NULL,
    hwaddr text,
    client_id text,
    hostname text NOT NULL,
    state integer NOT NULL,
    valid_lifetime integer NOT NULL,
    expires_at integer NOT NULL,
    relay_id blob NOT NULL,
    remote_id blob NOT NULL,
    frontend text NOT NULL,
    PRIMARY KEY (address, write_id),
    CONSTRAINT lease_change_row_check CHECK (event BETWEEN 1 AND 255 AND kind BETWEEN 0 AND 255)
) STRICT, WITHOUT ROWID;

CREATE TABLE lease_count (
    kind integer NOT NULL,
    subnet_id integer NOT NULL,
    pool_id integer NOT NULL,
    assigned integer NOT NULL,
    declined integer NOT NULL,
    given integer NOT NULL,
    reclaimed integer NOT NULL,
    reclaimed_declined integer NOT NULL,
    version integer NOT NULL,
    PRIMARY KEY (kind, subnet_id, pool_id)
) STRICT, WITHOUT ROWID;

CREATE TABLE lease_event (
    event_id integer NOT NULL PRIMARY KEY AUTOINCREMENT,
    subscriber_key integer NOT NULL,
    made_at integer NOT NULL,
    body blob NOT NULL
) STRICT;

CREATE TABLE lease_index (
    address blob NOT NULL,
    kind integer NOT NULL,
    state integer NOT NULL,
    hwaddr_hash integer NOT NULL,
    client_id_hash integer NOT NULL,
    hostname_hash integer NOT NULL,
    subnet_id integer NOT NULL,
    pool_id integer NOT NULL,
    PRIMARY KEY (address)
) STRICT, WITHOUT ROWID;

CREATE TABLE lease_index_state (
    version integer NOT NULL,
    turned_at integer NOT NULL,
    changed_at integer NOT NULL,
    changed_address blob NOT NULL,
    walked_address blob NOT NULL,
    complete integer NOT NULL,
    PRIMARY KEY (version)
) STRICT, WITHOUT ROWID;

CREATE TABLE lease_slot (
    class_hash integer NOT NULL,
    slot integer NOT NULL,
    address blob NOT NULL,
    owner blob NOT NULL,
    write_id integer NOT NULL,
    previous_write_id integer NOT NULL,
    PRIMARY KEY (class_hash, slot)
) STRICT, WITHOUT ROWID;

CREATE TABLE other_server (
    family integer NOT NULL,
    identifier blob NOT NULL,
    subnet_id integer NOT NULL,
    first_seen integer NOT NULL,
    last_seen integer NOT NULL,
    client blob NOT NULL,
    address blob NOT NULL,
    PRIMARY KEY (family, identifier, subnet_id)
) STRICT, WITHOUT ROWID;

CREATE TABLE pool_sample (
    kind integer NOT NULL,
    subnet_id integer NOT NULL,
    sampled_at integer NOT NULL,
    used integer NOT NULL,
    total integer NOT NULL,
    kept_until integer NOT NULL,
    PRIMARY KEY (kind, subnet_id, sampled_at)
) STRICT, WITHOUT ROWID;

CREATE TABLE recent_change (
    made_at integer NOT NULL,
    change_id integer NOT NULL,
    summary text NOT NULL,
    redo blob NOT NULL,
    PRIMARY KEY (made_at, change_id)
);

CREATE TABLE relay_heard (
    relay text NOT NULL,
    frontend text NOT NULL,
    first_seen integer NOT NULL,
    last_seen integer NOT NULL,
    per_minute integer NOT NULL,
    PRIMARY KEY (relay, frontend)
) STRICT, WITHOUT ROWID;

CREATE TABLE relay_subnet (
    relay text NOT NULL,
    subnet_id integer NOT NULL,
    last_seen integer NOT NULL,
    PRIMARY KEY (relay, subnet_id)
) STRICT, WITHOUT ROWID;

CREATE TABLE reservation (
    subnet_id integer NOT NULL,
    identifier_type text NOT NULL,
    identifier text NOT NULL,
    address text,
    address_unique integer DEFAULT 1,
    hostname text,
    next_server text,
    server_hostname text,
    boot_file_name text,
    client_classes text,
    option_data text,
    user_context text,
    PRIMARY KEY (identifier, identifier_type, subnet_id),
    CONSTRAINT reservation_subnet_id_check CHECK (subnet_id BETWEEN 0 AND 4294967295),
    CONSTRAINT reservation_identifier_type_check CHECK (
        identifier_type IN ('hw-address', 'duid', 'circuit-id', 'client-id', 'flex-id')),
    CONSTRAINT reservation_identifier_check CHECK (
        length(identifier) <= 764 AND identifier NOT GLOB '*[^0-9a-f:]*'
        AND ':' || identifier || ':' NOT GLOB '*::*' AND ':' || identifier || ':' NOT GLOB '*:?:*'
        AND identifier NOT GLOB '*[^:][^:][^:]*'),
    CONSTRAINT reservation_address_check CHECK (
        address NOT GLOB '*[^0-9.]*' AND '.' || address || '.' NOT GLOB '*..*' AND '.' || address NOT GLOB '*.0[0-9]*'
        AND length(address) - length(replace(address, '.', '')) = 3 AND address NOT GLOB '*[0-9][0-9][0-9][0-9]*'
        AND '.' || address || '.' NOT GLOB '*.[3-9][0-9][0-9].*' AND '.' || address || '.' NOT GLOB '*.2[6-9][0-9].*'
        AND '.' || address || '.' NOT GLOB '*.25[6-9].*'),
    CONSTRAINT reservation_address_unique_check CHECK (address_unique = 1),
    CONSTRAINT reservation_next_server_check CHECK (
        next_server NOT GLOB '*[^0-9.]*' AND '.' || next_server || '.' NOT GLOB '*..*' AND '.' || next_server NOT GLOB '*.0[0-9]*'
        AND length(next_server) - length(replace(next_server, '.', '')) = 3 AND next_server NOT GLOB '*[0-9][0-9][0-9][0-9]*'
        AND '.' || next_server || '.' NOT GLOB '*.[3-9][0-9][0-9].*' AND '.' || next_server || '.' NOT GLOB '*.2[6-9][0-9].*'
        AND '.' || next_server || '.' NOT GLOB '*.25[6-9].*'),
    CONSTRAINT reservation_text_check CHECK (
        length(hostname) <= 255 AND length(server_hostname) <= 63 AND length(boot_file_name) <= 127),
    CONSTRAINT reservation_option_data_check CHECK (
        option_data IS NULL OR (json_valid(option_data) AND json_type(option_data) = 'array')),
    CONSTRAINT reservation_user_context_check CHECK (
        user_context IS NULL OR (json_valid(user_context) AND json_type(user_context) = 'object'))
) STRICT, WITHOUT ROWID;

CREATE TABLE reservation_ipv6 (
    subnet_id integer NOT NULL,
    identifier_type text NOT NULL,
    identifier text NOT NULL,
    number integer NOT NULL DEFAULT 1,
    address text,
    prefix_len integer NOT NULL DEFAULT 128,
    address_unique integer DEFAULT 1,
    excluded_prefix text,
    excluded_prefix_len integer,
    hostname text,
    client_classes text,
    option_data text,
    user_context text,
    PRIMARY KEY (identifier, identifier_type, subnet_id, number),
    CONSTRAINT reservation6_subnet_id_check CHECK (subnet_id BETWEEN 0 AND 4294967295),
    CONSTRAINT reservation6_identifier_type_check CHECK (identifier_type IN ('duid', 'hw-address', 'flex-id')),
    CONSTRAINT reservation6_identifier_check CHECK (
        length(identifier) <= 764 AND identifier NOT GLOB '*[^0-9a-f:]*'
        AND ':' || identifier || ':' NOT GLOB '*::*' AND ':' || identifier || ':' NOT GLOB '*:?:*'
        AND identifier NOT GLOB '*[^:][^:][^:]*'),
    CONSTRAINT reservation6_number_check CHECK (
        number BETWEEN 1 AND 999
        AND (number = 1 OR coalesce(hostname, client_classes, option_data, user_context) IS NULL)),
    -- As in RFC 5952: "::" stands for two groups of zeros at least, which are never written out without it.
    CONSTRAINT reservation6_address_check CHECK (
        address NOT GLOB '*[^0-9a-f:]*' AND address NOT GLOB '*[^:][^:][^:][^:][^:]*' AND ':' || address NOT GLOB '*:0[^:]*'
        AND address NOT GLOB '*:::*' AND address NOT GLOB '*::*::*' AND address NOT GLOB ':[^:]*' AND address NOT GLOB '*[^:]:'
        AND CASE WHEN address NOT GLOB '*::*'
                 THEN length(replace(address, ':', '')) = length(address) - 7 AND ':' || address || ':' NOT GLOB '*:0:0:*'
                 WHEN address GLOB '::*' OR address GLOB '*::' THEN length(replace(address, ':', '')) >= length(address) - 7
                 ELSE length(replace(address, ':', '')) >= length(address) - 6 END),
    CONSTRAINT reservation6_prefix_len_check CHECK (prefix_len BETWEEN 1 AND 128),
    CONSTRAINT reservation6_address_unique_check CHECK (address_unique = 1),
    CONSTRAINT reservation6_excluded_prefix_check CHECK (
        (excluded_prefix IS NULL) = (excluded_prefix_len IS NULL)
        AND excluded_prefix NOT GLOB '*[^0-9a-f:]*' AND excluded_prefix GLOB '*:*:*'),
    CONSTRAINT reservation6_excluded_prefix_len_check CHECK (
        excluded_prefix_len > prefix_len AND excluded_prefix_len <= 128),
    CONSTRAINT reservation6_text_check CHECK (length(hostname) <= 255),
    CONSTRAINT reservation6_option_data_check CHECK (
        option_data IS NULL OR (json_valid(option_data) AND json_type(option_data) = 'array')),
    CONSTRAINT reservation6_user_context_check CHECK (
        user_context IS NULL OR (json_valid(user_context) AND json_type(user_context) = 'object'))
) STRICT, WITHOUT ROWID;

CREATE TABLE schema_statement (
    step text NOT NULL,
    statement integer NOT NULL,
    PRIMARY KEY (step, statement)
) STRICT, WITHOUT ROWID;

CREATE TABLE schema_version (
    version integer NOT NULL,
    oldest_compatible integer NOT NULL,
    PRIMARY KEY (version)
) STRICT;

CREATE TABLE server_duid (
    duid_id integer NOT NULL,
    duid blob NOT NULL,
    created_at integer NOT NULL,
    PRIMARY KEY (duid_id),
    CONSTRAINT server_duid_row_check CHECK (length(duid) BETWEEN 3 AND 130)
) STRICT, WITHOUT ROWID;

CREATE TABLE subscriber (
    subscriber_key integer NOT NULL,
    family integer NOT NULL,
    name text NOT NULL,
    kinds integer NOT NULL,
    wants_reply integer NOT NULL,
    kept_for integer NOT NULL,
    named_at integer NOT NULL,
    dropped integer NOT NULL,
    floor_id integer NOT NULL,
    next_floor_id integer NOT NULL,
    next_floor_txid integer NOT NULL,
    PRIMARY KEY (subscriber_key),
    CONSTRAINT subscriber_row_check CHECK (family IN (4, 6) AND kinds BETWEEN 0 AND 4294967295 AND dropped >= 0)
) STRICT, WITHOUT ROWID;

CREATE INDEX audit_record_by_time ON audit_record (recorded_at, entry_id);

CREATE INDEX config_object_by_name ON config_object (name, kind, family, revision);

CREATE UNIQUE INDEX credential_by_account ON credential (account_id, token_name);

CREATE INDEX device_by_subnet ON device (subnet_id);

CREATE INDEX dns_record_by_name ON dns_record (name, family, forward_state, since) WHERE name <> x'';

CREATE INDEX dns_record_pending ON dns_record (pending_family, address, record_key) WHERE pending_family <> 0;

CREATE INDEX dns_request_by_age ON dns_request (family, requested_at, request_id);

CREATE INDEX lease_change_changed_at ON lease_change (changed_at);

CREATE INDEX lease_change_client_id ON lease_change (client_id, changed_at);

CREATE INDEX lease_change_hwaddr ON lease_change (hwaddr, changed_at);

CREATE INDEX lease_changed_at ON lease (changed_at);

CREATE INDEX lease_event_by_subscriber ON lease_event (subscriber_key, event_id);

CREATE INDEX lease_index_client_id ON lease_index (client_id_hash);

CREATE INDEX lease_index_hostname ON lease_index (hostname_hash);

CREATE INDEX lease_index_hwaddr ON lease_index (hwaddr_hash);

CREATE UNIQUE INDEX lease_owner_key ON lease (owner);

CREATE INDEX lease_slot_by_address ON lease_slot (address);

CREATE INDEX pool_sample_by_end ON pool_sample (kept_until);

CREATE UNIQUE INDEX reservation6_address_key ON reservation_ipv6 (address, subnet_id, address_unique);

CREATE INDEX reservation6_by_subnet ON reservation_ipv6 (subnet_id, identifier, identifier_type) WHERE identifier_type <> '';

CREATE UNIQUE INDEX reservation_address_key ON reservation (address, subnet_id, address_unique);

CREATE INDEX reservation_by_subnet ON reservation (subnet_id, identifier, identifier_type) WHERE identifier_type <> '';

CREATE UNIQUE INDEX server_duid_key ON server_duid (duid);

CREATE VIEW audit_expired AS
SELECT recorded_at FROM audit_record
 WHERE recorded_at < strftime('%s', 'now') * 1000000
                     - 86400000000 * (SELECT COALESCE(MAX(retention_days), 90) FROM audit_setting);

CREATE VIEW audit_trail AS
SELECT e.entry_id,
       strftime('%Y-%m-%d %H:%M:%f', e.recorded_at / 1000000.0, 'unixepoch') AS happened,
       e.user_name, e.authenticated_by, e.token_name, e.address, e.frontend, e.action_name, e.service, e.arguments,
       COALESCE(r.outcome, e.outcome) AS outcome,
       COALESCE(r.message, e.message) AS message,
       (SELECT max(MAX(c.part), 1) FROM audit_record c WHERE c.entry_id = e.entry_id) AS occurrences,
       (SELECT strftime('%Y-%m-%d %H:%M:%f', MAX(c.recorded_at) / 1000000.0, 'unixepoch')
          FROM audit_record c WHERE c.entry_id = e.entry_id) AS last_happened
  FROM audit_record e LEFT JOIN audit_record r ON r.entry_id = e.entry_id AND r.part = 1
 WHERE e.part = 0;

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

CREATE VIEW frontend_pool AS
WITH written AS (
    SELECT bytes,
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
           END AS text
      FROM (SELECT first_address AS bytes FROM configured_pool UNION SELECT last_address FROM configured_pool)
)
SELECT p.frontend,
       CASE p.kind WHEN 4 THEN 4 ELSE 6 END AS family,
       CASE p.kind WHEN 4 THEN 'V4' WHEN 6 THEN 'IA_NA' ELSE 'IA_PD' END AS lease_type_name,
       p.subnet_id,
       p.prefix,
       nullif(p.shared_network, '') AS shared_network,
       p.pool_id,
       a.text AS first_address,
       z.text AS last_address,
       p.prefix_length AS prefix_len,
       p.addresses,
       datetime(p.configured_at / 1000000, 'unixepoch') AS configured
  FROM configured_pool AS p JOIN frontend AS f ON f.name = p.frontend
  JOIN written AS a ON a.bytes = p.first_address JOIN written AS z ON z.bytes = p.last_address;

CREATE VIEW frontend_status AS
SELECT name,
       server_identifiers,
       CASE WHEN gossip_address LIKE '%:%' THEN '[' || gossip_address || ']' ELSE gossip_address END
           || ':' || gossip_port AS gossip_endpoint,
       version,
       state,
       CASE state WHEN 1 THEN 'serving' WHEN 2 THEN 'not-serving' WHEN 3 THEN 'left'
                  WHEN 4 THEN 'serving-partly' ELSE 'unknown' END AS state_name,
       datetime(started_at / 1000000, 'unixepoch') AS started,
       datetime(seen_at / 1000000, 'unixepoch') AS last_seen
  FROM frontend;

CREATE VIEW lease4 AS
SELECT (16 * instr('123456789ABCDEF', substr(hex(address), 1, 1)) + instr('123456789ABCDEF', substr(hex(address), 2, 1)))
       || '.' || (16 * instr('123456789ABCDEF', substr(hex(address), 3, 1)) + instr('123456789ABCDEF', substr(hex(address), 4, 1)))
       || '.' || (16 * instr('123456789ABCDEF', substr(hex(address), 5, 1)) + instr('123456789ABCDEF', substr(hex(address), 6, 1)))
       || '.' || (16 * instr('123456789ABCDEF', substr(hex(address), 7, 1)) + instr('123456789ABCDEF', substr(hex(address), 8, 1))) AS address,
       (WITH RECURSIVE pair(at, digits) AS (
            SELECT 1, lower(hex(substr(hwaddr, 1, 1))) WHERE length(hwaddr) > 0
            UNION ALL SELECT at + 1, digits || ':' || lower(hex(substr(hwaddr, at + 1, 1))) FROM pair WHERE at < length(hwaddr))
        SELECT digits FROM pair ORDER BY at DESC LIMIT 1) AS hwaddr,
       (WITH RECURSIVE pair(at, digits) AS (
            SELECT 1, lower(hex(substr(client_id, 1, 1))) WHERE length(client_id) > 0
            UNION ALL SELECT at + 1, digits || ':' || lower(hex(substr(client_id, at + 1, 1))) FROM pair WHERE at < length(client_id))
        SELECT digits FROM pair ORDER BY at DESC LIMIT 1) AS client_id,
       valid_lifetime,
       CASE WHEN expires_at = 9223372036854775807 THEN 'infinity'
            ELSE datetime(expires_at / 1000000, 'unixepoch')
       END AS expire,
       subnet_id,
       fqdn_forward <> 0 AS fqdn_fwd,
       fqdn_reverse <> 0 AS fqdn_rev,
       hostname,
       state,
       nullif(user_context, '') AS user_context,
       (WITH RECURSIVE pair(at, digits) AS (
            SELECT 1, lower(hex(substr(relay_id, 1, 1))) WHERE length(relay_id) > 0
            UNION ALL SELECT at + 1, digits || ':' || lower(hex(substr(relay_id, at + 1, 1))) FROM pair WHERE at < length(relay_id))
        SELECT digits FROM pair ORDER BY at DESC LIMIT 1) AS relay_id,
       (WITH RECURSIVE pair(at, digits) AS (
            SELECT 1, lower(hex(substr(remote_id, 1, 1))) WHERE length(remote_id) > 0
            UNION ALL SELECT at + 1, digits || ':' || lower(hex(substr(remote_id, at + 1, 1))) FROM pair WHERE at < length(remote_id))
        SELECT digits FROM pair ORDER BY at DESC LIMIT 1) AS remote_id,
       pool_id,
       CASE state WHEN 0 THEN 'default' WHEN 1 THEN 'declined' WHEN 2 THEN 'expired-reclaimed'
                  WHEN 3 THEN 'released' WHEN 4 THEN 'registered' ELSE 'unknown' END AS state_name
  FROM lease
 WHERE kind = 4;

CREATE VIEW lease6 AS
SELECT (WITH RECURSIVE quad(at, digits) AS (
            SELECT 0, ':'
            UNION ALL SELECT at + 1, digits || coalesce(nullif(ltrim(lower(hex(substr(address, 2 * at + 1, 2))), '0'), ''), '0') || ':'
                        FROM quad WHERE at < 8),
        zeros(size, run) AS (SELECT 8, ':0:0:0:0:0:0:0:0:' UNION ALL SELECT size - 1, substr(run, 3) FROM zeros WHERE size > 2)
        SELECT CASE WHEN run IS NULL THEN trim(digits, ':')
                    ELSE trim(substr(digits, 1, instr(digits, run)), ':') || '::'
                         || trim(substr(digits, instr(digits, run) + length(run)), ':') END
          FROM quad LEFT JOIN zeros ON instr(digits, run) > 0 WHERE at = 8 ORDER BY size DESC LIMIT 1) AS address,
       (WITH RECURSIVE pair(at, digits) AS (
            SELECT 1, lower(hex(substr(client_id, 1, 1))) WHERE length(client_id) > 0
            UNION ALL SELECT at + 1, digits || ':' || lower(hex(substr(client_id, at + 1, 1))) FROM pair WHERE at < length(client_id))
        SELECT digits FROM pair ORDER BY at DESC LIMIT 1) AS duid,
       valid_lifetime,
       CASE WHEN expires_at = 9223372036854775807 THEN 'infinity'
            ELSE datetime(expires_at / 1000000, 'unixepoch')
       END AS expire,
       subnet_id,
       preferred_lifetime AS pref_lifetime,
       CASE kind WHEN 6 THEN 0 ELSE 2 END AS lease_type,
       iaid,
       prefix_length AS prefix_len,
       fqdn_forward <> 0 AS fqdn_fwd,
       fqdn_reverse <> 0 AS fqdn_rev,
       hostname,
       (WITH RECURSIVE pair(at, digits) AS (
            SELECT 1, lower(hex(substr(hwaddr, 1, 1))) WHERE length(hwaddr) > 0
            UNION ALL SELECT at + 1, digits || ':' || lower(hex(substr(hwaddr, at + 1, 1))) FROM pair WHERE at < length(hwaddr))
        SELECT digits FROM pair ORDER BY at DESC LIMIT 1) AS hwaddr,
       state,
       nullif(user_context, '') AS user_context,
       (WITH RECURSIVE pair(at, digits) AS (
            SELECT 1, lower(hex(substr(relay_id, 1, 1))) WHERE length(relay_id) > 0
            UNION ALL SELECT at + 1, digits || ':' || lower(hex(substr(relay_id, at + 1, 1))) FROM pair WHERE at < length(relay_id))
        SELECT digits FROM pair ORDER BY at DESC LIMIT 1) AS relay_id,
       (WITH RECURSIVE pair(at, digits) AS (
            SELECT 1, lower(hex(substr(remote_id, 1, 1))) WHERE length(remote_id) > 0
            UNION ALL SELECT at + 1, digits || ':' || lower(hex(substr(remote_id, at + 1, 1))) FROM pair WHERE at < length(remote_id))
        SELECT digits FROM pair ORDER BY at DESC LIMIT 1) AS remote_id,
       pool_id,
       CASE state WHEN 0 THEN 'default' WHEN 1 THEN 'declined' WHEN 2 THEN 'expired-reclaimed'
                  WHEN 3 THEN 'released' WHEN 4 THEN 'registered' ELSE 'unknown' END AS state_name,
       CASE kind WHEN 6 THEN 'IA_NA' ELSE 'IA_PD' END AS lease_type_name
  FROM lease
 WHERE kind IN (6, 7);

CREATE VIEW lease_clock AS
SELECT t.reading - coalesce(r.term - r.writes, 0) AS now_us
  FROM (SELECT strftime('%s', 'now') * 1000000 + substr(strftime('%f', 'now'), 4) * 1000 AS reading) AS t
  LEFT JOIN duty AS r ON r.name = 'clock' AND r.term BETWEEN t.reading - 120000000 AND t.reading + 120000000;

CREATE VIEW lease_history AS
SELECT changed_at AS changed,
       event,
       CASE event WHEN 1 THEN 'assigned' WHEN 2 THEN 'renewed' WHEN 3 THEN 'released' WHEN 4 THEN 'declined'
                  WHEN 5 THEN 'moved' WHEN 6 THEN 'expired' WHEN 7 THEN 'removed' ELSE 'unknown' END AS event_name,
       address,
       prefix_length AS prefix_len,
       CASE kind WHEN 4 THEN 3 WHEN 6 THEN 0 WHEN 7 THEN 2 END AS lease_type,
       CASE kind WHEN 4 THEN 'V4' WHEN 6 THEN 'IA_NA' WHEN 7 THEN 'IA_PD' ELSE 'unknown' END AS lease_type_name,
       subnet_id,
       pool_id,
       iaid,
       hwaddr,
       client_id,
       hostname,
       state,
       CASE state WHEN 0 THEN 'default' WHEN 1 THEN 'declined' WHEN 2 THEN 'expired-reclaimed'
                  WHEN 3 THEN 'released' WHEN 4 THEN 'registered' ELSE 'unknown' END AS state_name,
       valid_lifetime,
       CASE WHEN expires_at = 9223372036854775807 THEN 'infinity'
            ELSE datetime(expires_at / 1000000, 'unixepoch')
       END AS expire,
       (WITH RECURSIVE pair(at, digits) AS (
            SELECT 1, lower(hex(substr(relay_id, 1, 1))) WHERE length(relay_id) > 0
            UNION ALL SELECT at + 1, digits || ':' || lower(hex(substr(relay_id, at + 1, 1))) FROM pair WHERE at < length(relay_id))
        SELECT digits FROM pair ORDER BY at DESC LIMIT 1) AS relay_id,
       (WITH RECURSIVE pair(at, digits) AS (
            SELECT 1, lower(hex(substr(remote_id, 1, 1))) WHERE length(remote_id) > 0
            UNION ALL SELECT at + 1, digits || ':' || lower(hex(substr(remote_id, at + 1, 1))) FROM pair WHERE at < length(remote_id))
        SELECT digits FROM pair ORDER BY at DESC LIMIT 1) AS remote_id,
       frontend,
       write_id
  FROM lease_change;

CREATE VIEW leases_expiring AS
SELECT family, lease_type_name, address, prefix_len, hwaddr, client_id, hostname, subnet_id, pool_id, expire,
       strftime('%s', expire) - (SELECT now_us FROM lease_clock) / 1000000 AS seconds_left
  FROM (SELECT 4 AS family, 'V4' AS lease_type_name, address, 32 AS prefix_len, hwaddr, client_id, hostname,
               subnet_id, pool_id, expire, state
          FROM lease4
        UNION ALL
        SELECT 6, lease_type_name, address, prefix_len, hwaddr, duid, hostname, subnet_id, pool_id, expire, state
          FROM lease6) AS lease46
 WHERE state IN (0, 4) AND expire > datetime((SELECT now_us FROM lease_clock) / 1000000, 'unixepoch') AND expire < 'infinity';

CREATE VIEW pool_utilisation AS
WITH written AS (
    SELECT bytes,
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
           END AS text
      FROM (SELECT first_address AS bytes FROM configured_pool UNION SELECT last_address FROM configured_pool)
), claimed AS (
    SELECT p.*, CASE WHEN f.state IN (1, 4) AND f.seen_at > (SELECT now_us FROM lease_clock) - 60000000
                     THEN p.frontend END AS serving,
           rank() OVER (PARTITION BY p.kind, p.subnet_id ORDER BY p.configured_at DESC, p.frontend DESC) AS place
      FROM configured_pool AS p JOIN frontend AS f ON f.name = p.frontend
), configured AS (
    SELECT kind, subnet_id, pool_id,
           max(CASE WHEN place = 1 THEN prefix END) AS prefix,
           max(CASE WHEN place = 1 THEN nullif(shared_network, '') END) AS shared_network,
           count(CASE WHEN place = 1 THEN 1 END) AS pools,
           min(CASE WHEN place = 1 THEN first_address END) AS first_address,
           max(CASE WHEN place = 1 THEN last_address END) AS last_address,
           max(CASE WHEN place = 1 THEN prefix_length END) AS prefix_len,
           -- sum() of what is beyond 2^63 would be an error.
           CASE WHEN sum((CASE WHEN place = 1 THEN addresses END) >> 32) + (sum((CASE WHEN place = 1 THEN addresses END) & 4294967295) >> 32) >= 2147483648 THEN 9223372036854775807
                ELSE (sum((CASE WHEN place = 1 THEN addresses END) >> 32) << 32) + sum((CASE WHEN place = 1 THEN addresses END) & 4294967295) END AS total,
           count(DISTINCT serving) AS frontends
      FROM claimed
     GROUP BY kind, subnet_id, pool_id
    HAVING min(place) = 1
), counted AS (
    SELECT kind, subnet_id, pool_id,
           count(CASE WHEN state IN (0, 4) AND expires_at > (SELECT now_us FROM lease_clock)
                      THEN 1 END) AS assigned,
           count(CASE WHEN state = 1 AND expires_at > (SELECT now_us FROM lease_clock)
                      THEN 1 END) AS declined,
           count(*) AS known
      FROM lease
     GROUP BY kind, subnet_id, pool_id
), pool AS (
    SELECT kind, subnet_id, pool_id, max(prefix) AS prefix, max(shared_network) AS shared_network,
           max(pools) AS pools, max(first_address) AS first_address, max(last_address) AS last_address,
           max(prefix_len) AS prefix_len, max(total) AS total, max(assigned) AS assigned,
           max(declined) AS declined, max(known) - max(assigned) - max(declined) AS remembered,
           max(frontends) AS frontends
      FROM (SELECT kind, subnet_id, pool_id, prefix, shared_network, pools, first_address, last_address,
                   prefix_len, total, 0 AS assigned, 0 AS declined, 0 AS known, frontends
              FROM configured
            UNION ALL
            SELECT kind, subnet_id, pool_id, NULL, NULL, 0, NULL, NULL, NULL, NULL, assigned, declined, known, 0
              FROM counted) AS part
     GROUP BY kind, subnet_id, pool_id
)
SELECT CASE kind WHEN 4 THEN 4 ELSE 6 END AS family,
       CASE kind WHEN 4 THEN 'V4' WHEN 6 THEN 'IA_NA' ELSE 'IA_PD' END AS lease_type_name,
       subnet_id,
       prefix,
       shared_network,
       pool_id,
       pools,
       a.text AS first_address,
       z.text AS last_address,
       prefix_len,
       total,
       assigned,
       declined,
       remembered,
       CASE WHEN total > assigned + declined THEN total - assigned - declined WHEN total >= 0 THEN 0 END AS free,
       (1000 * (assigned + declined) + total / 2) / nullif(total, 0) / 10.0 AS percent,
       frontends
  FROM pool LEFT JOIN written AS a ON a.bytes = first_address LEFT JOIN written AS z ON z.bytes = last_address;

CREATE VIEW relay_status AS
SELECT r.relay,
       CASE WHEN r.relay LIKE '%:%' THEN 6 ELSE 4 END AS family,
       (SELECT group_concat(s.subnet_id, ', ') FROM relay_subnet AS s WHERE s.relay = r.relay) AS subnet_ids,
       (SELECT coalesce(max(h.per_minute), 0) FROM relay_heard AS h
         WHERE h.relay = r.relay AND h.last_seen > (SELECT now_us FROM lease_clock) - 120000000) AS messages_per_minute,
       datetime(r.first_seen / 1000000, 'unixepoch') AS first_message,
       datetime(r.last_seen / 1000000, 'unixepoch') AS last_message,
       (SELECT group_concat(h.frontend, ', ') FROM relay_heard AS h
         WHERE h.relay = r.relay AND h.last_seen > r.last_seen - 120000000) AS frontends
  FROM (SELECT relay, min(first_seen) AS first_seen, max(last_seen) AS last_seen FROM relay_heard GROUP BY relay) AS r;

CREATE VIEW reservation4 AS
SELECT subnet_id,
       identifier_type,
       identifier,
       address,
       hostname,
       client_classes,
       next_server,
       server_hostname,
       boot_file_name,
       option_data,
       user_context
  FROM reservation;

CREATE VIEW reservation6 AS
SELECT subnet_id,
       identifier_type,
       identifier,
       number,
       address,
       prefix_len,
       excluded_prefix,
       excluded_prefix_len,
       hostname,
       client_classes,
       option_data,
       user_context
  FROM reservation_ipv6;

CREATE TRIGGER reservation6_address_insert BEFORE INSERT ON reservation_ipv6
  WHEN ':' || NEW.address || ':' GLOB '*:0::*' OR ':' || NEW.address || ':' GLOB '*::0:*' OR EXISTS (
        SELECT 1
          FROM (SELECT substr('0:0:0:0:0:0:0:0:', 1, 2 * (8 - length(NEW.address) + length(replace(NEW.address, ':', ''))
                                                          + (NEW.address GLOB '::*') + (NEW.address GLOB '*::'))) AS zeros)
         WHERE ':' || NEW.address GLOB '*:' || zeros || '*::*' OR NEW.address || ':' GLOB '*::*:' || zeros || '0:*')
BEGIN
    SELECT RAISE(ABORT, 'CHECK constraint failed: reservation6_address_check: "::" must stand for the whole of the first longest run of zeros');
END;

CREATE TRIGGER reservation6_address_update BEFORE UPDATE OF address ON reservation_ipv6
  WHEN ':' || NEW.address || ':' GLOB '*:0::*' OR ':' || NEW.address || ':' GLOB '*::0:*' OR EXISTS (
        SELECT 1
          FROM (SELECT substr('0:0:0:0:0:0:0:0:', 1, 2 * (8 - length(NEW.address) + length(replace(NEW.address, ':', ''))
                                                          + (NEW.address GLOB '::*') + (NEW.address GLOB '*::'))) AS zeros)
         WHERE ':' || NEW.address GLOB '*:' || zeros || '*::*' OR NEW.address || ':' GLOB '*::*:' || zeros || '0:*')
BEGIN
    SELECT RAISE(ABORT, 'CHECK constraint failed: reservation6_address_check: "::" must stand for the whole of the first longest run of zeros');
END;

CREATE VIEW subnet_utilisation AS
SELECT family, lease_type_name, subnet_id, prefix, shared_network, pools, total, assigned, declined, remembered,
       CASE WHEN total > assigned + declined THEN total - assigned - declined WHEN total >= 0 THEN 0 END AS free,
       (1000 * (assigned + declined) + total / 2) / nullif(total, 0) / 10.0 AS percent,
       frontends
  FROM (SELECT family, lease_type_name, subnet_id, max(prefix) AS prefix, max(shared_network) AS shared_network,
               sum(pools) AS pools,
               CASE WHEN sum(total >> 32) + (sum(total & 4294967295) >> 32) >= 2147483648 THEN 9223372036854775807
                ELSE (sum(total >> 32) << 32) + sum(total & 4294967295) END AS total,
               sum(assigned) AS assigned, sum(declined) AS declined, sum(remembered) AS remembered,
               max(frontends) AS frontends
          FROM pool_utilisation
         GROUP BY family, lease_type_name, subnet_id) AS subnet;
