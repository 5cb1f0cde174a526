-- The schema that all steps of migrations/ together make. Written by a test (dbschema/README.md
-- tells how), never by hand.

CREATE TABLE account (
    name character varying(255) NOT NULL,
    account_id bigint NOT NULL,
    role_id smallint NOT NULL,
    password_hash character varying(255) NOT NULL,
    created_at bigint NOT NULL,
    subnet_limit text,
    role_set_at bigint,
    limit_set_at bigint,
    password_set_at bigint,
    CONSTRAINT account_pkey PRIMARY KEY (name)
);

CREATE TABLE audit_record (
    entry_id bigint NOT NULL,
    part bigint NOT NULL,
    recorded_at bigint NOT NULL,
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
    CONSTRAINT audit_record_pkey PRIMARY KEY (entry_id, part)
);

CREATE TABLE audit_setting (
    id smallint NOT NULL,
    retention_days bigint NOT NULL,
    CONSTRAINT audit_setting_pkey PRIMARY KEY (id)
);

CREATE TABLE cluster_log (
    topic smallint NOT NULL,
    logged_at bigint NOT NULL,
    line_id bigint NOT NULL,
    severity smallint NOT NULL,
    frontend character varying(255) NOT NULL,
    message_id character varying(255) NOT NULL,
    client character varying(1024) NOT NULL,
    hostname character varying(1024) NOT NULL,
    message text NOT NULL,
    CONSTRAINT cluster_log_pkey PRIMARY KEY (topic, logged_at, line_id)
);

CREATE TABLE config_object (
    revision bigint NOT NULL,
    family smallint NOT NULL,
    kind smallint NOT NULL,
    name character varying(1020) NOT NULL,
    tags text NOT NULL,
    body text NOT NULL,
    CONSTRAINT config_object_row_check CHECK (((revision >= 1) AND (family = ANY (ARRAY[4, 6])) AND ((kind >= 1) AND (kind <= 255)))),
    CONSTRAINT config_object_pkey PRIMARY KEY (revision, family, kind, name)
);

CREATE TABLE config_revision (
    revision bigint NOT NULL,
    write_id bigint NOT NULL,
    made_at bigint NOT NULL,
    author character varying(255) NOT NULL,
    remark character varying(4000) NOT NULL,
    CONSTRAINT config_revision_row_check CHECK (((revision >= 1) AND (write_id >= 0))),
    CONSTRAINT config_revision_pkey PRIMARY KEY (revision)
);

CREATE TABLE config_use (
    frontend character varying(255) NOT NULL,
    tag4 character varying(256) NOT NULL,
    tag6 character varying(256) NOT NULL,
    revision bigint NOT NULL,
    refused bigint NOT NULL,
    error character varying(4000) NOT NULL,
    reported_at bigint NOT NULL,
    CONSTRAINT config_use_pkey PRIMARY KEY (frontend)
);

CREATE TABLE configured_pool (
    frontend character varying(255) NOT NULL,
    kind smallint NOT NULL,
    subnet_id bigint NOT NULL,
    prefix character varying(64) NOT NULL,
    shared_network character varying(255) NOT NULL,
    pool_id bigint NOT NULL,
    first_address bytea NOT NULL,
    last_address bytea NOT NULL,
    prefix_length smallint NOT NULL,
    addresses bigint NOT NULL,
    configured_at bigint NOT NULL,
    CONSTRAINT configured_pool_row_check CHECK (((kind = ANY (ARRAY[4, 6, 7])) AND ((subnet_id >= 0) AND (subnet_id <= '4294967295'::bigint)) AND ((pool_id >= 0) AND (pool_id <= '4294967295'::bigint)) AND (length(first_address) = ANY (ARRAY[4, 16])) AND (length(last_address) = length(first_address)) AND ((prefix_length >= 0) AND (prefix_length <= 128)) AND (addresses >= 0))),
    CONSTRAINT configured_pool_pkey PRIMARY KEY (frontend, kind, subnet_id, first_address)
);

CREATE TABLE credential (
    digest bytea NOT NULL,
    kind smallint NOT NULL,
    user_name text NOT NULL,
    account_id bigint NOT NULL,
    token_name character varying(255),
    role_id smallint NOT NULL,
    binding bytea NOT NULL,
    address character varying(255) NOT NULL,
    created_at bigint NOT NULL,
    used_at bigint NOT NULL,
    expires_at bigint NOT NULL,
    idle_time bigint NOT NULL,
    subnet_limit text,
    CONSTRAINT credential_pkey PRIMARY KEY (digest)
);

CREATE TABLE device (
    device_key bytea NOT NULL,
    kind smallint NOT NULL,
    subnet_id bigint NOT NULL,
    state smallint NOT NULL,
    reserved smallint NOT NULL,
    used smallint NOT NULL,
    since bigint NOT NULL,
    prefix_length smallint NOT NULL,
    identifier_type smallint NOT NULL,
    search_text bytea NOT NULL,
    hostname bytea NOT NULL,
    hwaddr bytea NOT NULL,
    maker bytea NOT NULL,
    device_kind bytea NOT NULL,
    identifier bytea NOT NULL,
    vendor_class bytea NOT NULL,
    circuit_id bytea NOT NULL,
    remark bytea NOT NULL,
    CONSTRAINT device_pkey PRIMARY KEY (device_key)
);

CREATE TABLE device_progress (
    family smallint NOT NULL,
    complete_until bigint NOT NULL,
    CONSTRAINT device_progress_pkey PRIMARY KEY (family)
);

CREATE TABLE device_sighting (
    device_key bytea NOT NULL,
    client_hash bigint NOT NULL,
    vendor_class bytea NOT NULL,
    CONSTRAINT device_sighting_pkey PRIMARY KEY (device_key)
);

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
    error character varying(500) NOT NULL,
    pending_family smallint NOT NULL,
    reverse_zone bytea NOT NULL,
    CONSTRAINT dns_record_row_check CHECK (((((family = 4) AND (length(address) = 4)) OR ((family = 6) AND (length(address) = 16))) AND (record_key >= 0) AND ((conflict_mode >= 0) AND (conflict_mode <= 3)) AND ((forward_state >= 0) AND (forward_state <= 11)) AND ((reverse_state >= 0) AND (reverse_state <= 11)) AND ((length(name) >= 1) AND (length(name) <= 1020)) AND ((ttl >= 0) AND (ttl <= '4294967295'::bigint)) AND (pending_family =
CASE
    WHEN ((forward_state = ANY (ARRAY[1, 3])) OR (reverse_state = ANY (ARRAY[1, 3]))) THEN (family)::integer
    ELSE 0
END))),
    CONSTRAINT dns_record_pkey PRIMARY KEY (family, address, record_key)
);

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
    CONSTRAINT dns_request_row_check CHECK (((((family = 4) AND (length(address) = 4)) OR ((family = 6) AND (length(address) = 16))) AND (record_key >= 0) AND ((conflict_mode >= 0) AND (conflict_mode <= 3)) AND ((forward_state >= 0) AND (forward_state <= 11)) AND ((reverse_state >= 0) AND (reverse_state <= 11)) AND (length(name) <= 1020) AND (request_id >= 0))),
    CONSTRAINT dns_request_pkey PRIMARY KEY (request_id)
);

CREATE TABLE duty (
    name character varying(255) NOT NULL,
    frontend character varying(255) NOT NULL,
    instance bigint NOT NULL,
    term bigint NOT NULL,
    ends_at bigint NOT NULL,
    writes bigint NOT NULL,
    CONSTRAINT duty_row_check CHECK ((((length((name)::text) >= 1) AND (length((name)::text) <= 255)) AND (instance >= 0) AND (term >= 1))),
    CONSTRAINT duty_pkey PRIMARY KEY (name)
);

CREATE TABLE failover_member (
    instance bigint NOT NULL,
    name text NOT NULL,
    status smallint NOT NULL,
    epoch bigint NOT NULL,
    beats bigint NOT NULL,
    written bigint NOT NULL,
    seen_at bigint NOT NULL,
    synchronous smallint NOT NULL,
    mark bigint NOT NULL,
    CONSTRAINT failover_member_pkey PRIMARY KEY (instance)
);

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
    doubt_data_of bigint NOT NULL,
    doubt_restored_at bigint NOT NULL,
    doubt_earlier bigint NOT NULL,
    doubt_lasts bigint NOT NULL,
    doubt_lifetimes text NOT NULL,
    restore_epoch bigint NOT NULL,
    sealed_at bigint NOT NULL,
    backup_made_at bigint NOT NULL,
    backup_failed_at bigint NOT NULL,
    backup_error text NOT NULL,
    mark_table bigint NOT NULL,
    mark_row bigint NOT NULL,
    mark_server bigint NOT NULL,
    CONSTRAINT failover_state_pkey PRIMARY KEY (id)
);

CREATE TABLE frontend (
    name character varying(255) NOT NULL,
    instance bigint NOT NULL,
    server_identifiers text NOT NULL,
    gossip_address character varying(45) NOT NULL,
    gossip_port integer NOT NULL,
    version character varying(255) NOT NULL,
    state smallint NOT NULL,
    started_at bigint NOT NULL,
    seen_at bigint NOT NULL,
    CONSTRAINT frontend_row_check CHECK ((((octet_length((name)::text) >= 1) AND (octet_length((name)::text) <= 255)) AND (octet_length(server_identifiers) <= 65535) AND ((gossip_port >= 0) AND (gossip_port <= 65535)) AND ((state >= 0) AND (state <= 255)))),
    CONSTRAINT frontend_pkey PRIMARY KEY (name)
);

CREATE TABLE gossip_key (
    key_id bigint NOT NULL,
    secret bytea NOT NULL,
    created_at bigint NOT NULL,
    CONSTRAINT gossip_key_row_check CHECK (((length(secret) >= 16) AND (length(secret) <= 64))),
    CONSTRAINT gossip_key_pkey PRIMARY KEY (key_id)
);

CREATE TABLE lease (
    address bytea NOT NULL,
    kind smallint NOT NULL,
    prefix_length smallint NOT NULL,
    subnet_id bigint NOT NULL,
    pool_id bigint NOT NULL,
    iaid bigint NOT NULL,
    owner bytea,
    hwaddr bytea NOT NULL,
    client_id bytea NOT NULL,
    state smallint NOT NULL,
    valid_lifetime bigint NOT NULL,
    preferred_lifetime bigint NOT NULL,
    expires_at bigint NOT NULL,
    changed_at bigint NOT NULL,
    hostname character varying(255) NOT NULL,
    fqdn_forward smallint NOT NULL,
    fqdn_reverse smallint NOT NULL,
    relay_id bytea NOT NULL,
    remote_id bytea NOT NULL,
    user_context text NOT NULL,
    write_id bigint NOT NULL,
    CONSTRAINT lease_row_check CHECK (((length(address) = ANY (ARRAY[4, 16])) AND ((kind >= 0) AND (kind <= 255)) AND ((prefix_length >= 0) AND (prefix_length <= 128)) AND ((subnet_id >= 0) AND (subnet_id <= '4294967295'::bigint)) AND ((pool_id >= 0) AND (pool_id <= '4294967295'::bigint)) AND ((iaid >= 0) AND (iaid <= '4294967295'::bigint)) AND ((state >= 0) AND (state <= 4)) AND ((valid_lifetime >= 0) AND (valid_lifetime <= '4294967295'::bigint)) AND ((preferred_lifetime >= 0) AND (preferred_lifetime <= '4294967295'::bigint)))),
    CONSTRAINT lease_pkey PRIMARY KEY (address),
    CONSTRAINT lease_owner_key UNIQUE (owner)
) WITH (fillfactor=70);

CREATE TABLE lease_change (
    address inet NOT NULL,
    write_id bigint NOT NULL,
    changed_at timestamp with time zone NOT NULL,
    event smallint NOT NULL,
    kind smallint NOT NULL,
    prefix_length smallint NOT NULL,
    subnet_id bigint NOT NULL,
    pool_id bigint NOT NULL,
    iaid bigint NOT NULL,
    hwaddr character varying(59),
    client_id character varying(764),
    hostname character varying(255) NOT NULL,
    state smallint NOT NULL,
    valid_lifetime bigint NOT NULL,
    expires_at bigint NOT NULL,
    relay_id bytea NOT NULL,
    remote_id bytea NOT NULL,
    frontend character varying(255) NOT NULL,
    CONSTRAINT lease_change_row_check CHECK ((((event >= 1) AND (event <= 255)) AND ((kind >= 0) AND (kind <= 255)))),
    CONSTRAINT lease_change_pkey PRIMARY KEY (address, write_id)
);

CREATE TABLE lease_count (
    kind smallint NOT NULL,
    subnet_id bigint NOT NULL,
    pool_id bigint NOT NULL,
    assigned bigint NOT NULL,
    declined bigint NOT NULL,
    given bigint NOT NULL,
    reclaimed bigint NOT NULL,
    reclaimed_declined bigint NOT NULL,
    version bigint NOT NULL,
    CONSTRAINT lease_count_pkey PRIMARY KEY (kind, subnet_id, pool_id)
);

CREATE TABLE lease_event (
    event_id bigint NOT NULL GENERATED BY DEFAULT AS IDENTITY,
    subscriber_key bigint NOT NULL,
    made_at bigint NOT NULL,
    body bytea NOT NULL,
    CONSTRAINT lease_event_pkey PRIMARY KEY (event_id)
) WITH (vacuum_truncate=false);

CREATE TABLE lease_index (
    address bytea NOT NULL,
    kind smallint NOT NULL,
    state smallint NOT NULL,
    hwaddr_hash integer NOT NULL,
    client_id_hash integer NOT NULL,
    hostname_hash integer NOT NULL,
    subnet_id bigint NOT NULL,
    pool_id bigint NOT NULL,
    CONSTRAINT lease_index_pkey PRIMARY KEY (address)
);

CREATE TABLE lease_index_state (
    version bigint NOT NULL,
    turned_at bigint NOT NULL,
    changed_at bigint NOT NULL,
    changed_address bytea NOT NULL,
    walked_address bytea NOT NULL,
    complete smallint NOT NULL,
    CONSTRAINT lease_index_state_pkey PRIMARY KEY (version)
);

CREATE TABLE lease_slot (
    class_hash bigint NOT NULL,
    slot smallint NOT NULL,
    address bytea NOT NULL,
    owner bytea NOT NULL,
    write_id bigint NOT NULL,
    previous_write_id bigint NOT NULL,
    CONSTRAINT lease_slot_pkey PRIMARY KEY (class_hash, slot)
) WITH (fillfactor=70);

CREATE TABLE other_server (
    family smallint NOT NULL,
    identifier bytea NOT NULL,
    subnet_id bigint NOT NULL,
    first_seen bigint NOT NULL,
    last_seen bigint NOT NULL,
    client bytea NOT NULL,
    address bytea NOT NULL,
    CONSTRAINT other_server_pkey PRIMARY KEY (family, identifier, subnet_id)
);

CREATE TABLE pool_sample (
    kind smallint NOT NULL,
    subnet_id bigint NOT NULL,
    sampled_at bigint NOT NULL,
    used bigint NOT NULL,
    total bigint NOT NULL,
    kept_until bigint NOT NULL,
    CONSTRAINT pool_sample_pkey PRIMARY KEY (kind, subnet_id, sampled_at)
);

CREATE TABLE recent_change (
    made_at bigint NOT NULL,
    change_id bigint NOT NULL,
    summary text NOT NULL,
    redo bytea NOT NULL,
    CONSTRAINT recent_change_pkey PRIMARY KEY (made_at, change_id)
);

CREATE TABLE relay_heard (
    relay character varying(45) NOT NULL,
    frontend character varying(255) NOT NULL,
    first_seen bigint NOT NULL,
    last_seen bigint NOT NULL,
    per_minute bigint NOT NULL,
    CONSTRAINT relay_heard_pkey PRIMARY KEY (relay, frontend)
);

CREATE TABLE relay_subnet (
    relay character varying(45) NOT NULL,
    subnet_id bigint NOT NULL,
    last_seen bigint NOT NULL,
    CONSTRAINT relay_subnet_pkey PRIMARY KEY (relay, subnet_id)
);

CREATE TABLE reservation (
    subnet_id bigint NOT NULL,
    identifier_type character varying(10) NOT NULL,
    identifier character varying(764) NOT NULL,
    address inet,
    address_unique smallint,
    hostname character varying(255),
    next_server inet,
    server_hostname character varying(63),
    boot_file_name character varying(127),
    client_classes text,
    option_data text,
    user_context text,
    CONSTRAINT reservation_address_check CHECK (((family(address) = 4) AND (masklen(address) = 32))),
    CONSTRAINT reservation_address_unique_check CHECK ((address_unique = 1)),
    CONSTRAINT reservation_identifier_check CHECK (((identifier)::text ~ '^[0-9a-f]{2}(:[0-9a-f]{2})*$'::text)),
    CONSTRAINT reservation_identifier_type_check CHECK (((identifier_type)::text = ANY ((ARRAY['hw-address'::character varying, 'duid'::character varying, 'circuit-id'::character varying, 'client-id'::character varying, 'flex-id'::character varying])::text[]))),
    CONSTRAINT reservation_next_server_check CHECK (((family(next_server) = 4) AND (masklen(next_server) = 32))),
    CONSTRAINT reservation_option_data_check CHECK ((json_typeof((option_data)::json) = 'array'::text)),
    CONSTRAINT reservation_subnet_id_check CHECK (((subnet_id >= 0) AND (subnet_id <= '4294967295'::bigint))),
    CONSTRAINT reservation_user_context_check CHECK ((json_typeof((user_context)::json) = 'object'::text)),
    CONSTRAINT reservation_identifier_key PRIMARY KEY (identifier, identifier_type, subnet_id),
    CONSTRAINT reservation_address_key UNIQUE (address, subnet_id, address_unique)
);

CREATE TABLE reservation_ipv6 (
    subnet_id bigint NOT NULL,
    identifier_type character varying(10) NOT NULL,
    identifier character varying(764) NOT NULL,
    number smallint NOT NULL,
    address inet,
    prefix_len smallint NOT NULL,
    address_unique smallint,
    excluded_prefix inet,
    excluded_prefix_len smallint,
    hostname character varying(255),
    client_classes text,
    option_data text,
    user_context text,
    CONSTRAINT reservation6_address_check CHECK (((family(address) = 6) AND (masklen(address) = 128))),
    CONSTRAINT reservation6_address_unique_check CHECK ((address_unique = 1)),
    CONSTRAINT reservation6_excluded_prefix_check CHECK ((((excluded_prefix IS NULL) = (excluded_prefix_len IS NULL)) AND (family(excluded_prefix) = 6) AND (masklen(excluded_prefix) = 128))),
    CONSTRAINT reservation6_excluded_prefix_len_check CHECK (((excluded_prefix_len > prefix_len) AND (excluded_prefix_len <= 128))),
    CONSTRAINT reservation6_identifier_check CHECK (((identifier)::text ~ '^[0-9a-f]{2}(:[0-9a-f]{2})*$'::text)),
    CONSTRAINT reservation6_identifier_type_check CHECK (((identifier_type)::text = ANY ((ARRAY['duid'::character varying, 'hw-address'::character varying, 'flex-id'::character varying])::text[]))),
    CONSTRAINT reservation6_number_check CHECK ((((number >= 1) AND (number <= 999)) AND ((number = 1) OR (COALESCE(hostname, (client_classes)::character varying, (option_data)::character varying, (user_context)::character varying) IS NULL)))),
    CONSTRAINT reservation6_option_data_check CHECK ((json_typeof((option_data)::json) = 'array'::text)),
    CONSTRAINT reservation6_prefix_len_check CHECK (((prefix_len >= 1) AND (prefix_len <= 128))),
    CONSTRAINT reservation6_subnet_id_check CHECK (((subnet_id >= 0) AND (subnet_id <= '4294967295'::bigint))),
    CONSTRAINT reservation6_user_context_check CHECK ((json_typeof((user_context)::json) = 'object'::text)),
    CONSTRAINT reservation6_identifier_key PRIMARY KEY (identifier, identifier_type, subnet_id, number),
    CONSTRAINT reservation6_address_key UNIQUE (address, subnet_id, address_unique)
);

CREATE TABLE schema_statement (
    step character varying(64) NOT NULL,
    statement integer NOT NULL,
    CONSTRAINT schema_statement_pkey PRIMARY KEY (step, statement)
);

CREATE TABLE schema_version (
    version integer NOT NULL,
    oldest_compatible integer NOT NULL,
    CONSTRAINT schema_version_pkey PRIMARY KEY (version)
);

CREATE TABLE server_duid (
    duid_id bigint NOT NULL,
    duid bytea NOT NULL,
    created_at bigint NOT NULL,
    CONSTRAINT server_duid_row_check CHECK (((length(duid) >= 3) AND (length(duid) <= 130))),
    CONSTRAINT server_duid_pkey PRIMARY KEY (duid_id),
    CONSTRAINT server_duid_key UNIQUE (duid)
);

CREATE TABLE subscriber (
    subscriber_key bigint NOT NULL,
    family smallint NOT NULL,
    name character varying(255) NOT NULL,
    kinds bigint NOT NULL,
    wants_reply smallint NOT NULL,
    kept_for bigint NOT NULL,
    named_at bigint NOT NULL,
    dropped bigint NOT NULL,
    floor_id bigint NOT NULL,
    next_floor_id bigint NOT NULL,
    next_floor_txid bigint NOT NULL,
    CONSTRAINT subscriber_row_check CHECK (((family = ANY (ARRAY[4, 6])) AND ((kinds >= 0) AND (kinds <= '4294967295'::bigint)) AND (dropped >= 0))),
    CONSTRAINT subscriber_pkey PRIMARY KEY (subscriber_key)
);

CREATE INDEX audit_record_by_time ON leasehold.audit_record USING btree (recorded_at, entry_id);

CREATE INDEX config_object_by_name ON leasehold.config_object USING btree (name, kind, family, revision);

CREATE UNIQUE INDEX credential_by_account ON leasehold.credential USING btree (account_id, token_name);

CREATE INDEX device_by_subnet ON leasehold.device USING btree (subnet_id);

CREATE INDEX dns_record_by_name ON leasehold.dns_record USING btree (name, family, forward_state, since) WHERE (name <> '\x'::bytea);

CREATE INDEX dns_record_pending ON leasehold.dns_record USING btree (pending_family, address, record_key) WHERE (pending_family <> 0);

CREATE INDEX dns_request_by_age ON leasehold.dns_request USING btree (family, requested_at, request_id);

CREATE INDEX lease_change_changed_at ON leasehold.lease_change USING btree (changed_at);

CREATE INDEX lease_change_client_id ON leasehold.lease_change USING btree (client_id, changed_at);

CREATE INDEX lease_change_hwaddr ON leasehold.lease_change USING btree (hwaddr, changed_at);

CREATE INDEX lease_changed_at ON leasehold.lease USING btree (changed_at);

CREATE INDEX lease_event_by_subscriber ON leasehold.lease_event USING btree (subscriber_key, event_id);

CREATE INDEX lease_index_client_id ON leasehold.lease_index USING btree (client_id_hash);

CREATE INDEX lease_index_hostname ON leasehold.lease_index USING btree (hostname_hash);

CREATE INDEX lease_index_hwaddr ON leasehold.lease_index USING btree (hwaddr_hash);

CREATE INDEX lease_long_prefixes ON leasehold.lease USING btree (address) WHERE ((kind = 7) AND (prefix_length > 64));

CREATE INDEX lease_slot_by_address ON leasehold.lease_slot USING btree (address);

CREATE INDEX pool_sample_by_end ON leasehold.pool_sample USING btree (kept_until);

CREATE INDEX reservation6_by_subnet ON leasehold.reservation_ipv6 USING btree (subnet_id, identifier, identifier_type) WHERE ((identifier_type)::text <> ''::text);

CREATE INDEX reservation_by_subnet ON leasehold.reservation USING btree (subnet_id, identifier, identifier_type) WHERE ((identifier_type)::text <> ''::text);

CREATE VIEW audit_expired AS
 SELECT audit_record.recorded_at
   FROM audit_record
  WHERE audit_record.recorded_at < ((EXTRACT(epoch FROM statement_timestamp()) * 1000000::numeric)::bigint - '86400000000'::bigint * (( SELECT COALESCE(max(audit_setting.retention_days), 90::bigint) AS "coalesce"
           FROM audit_setting)));

CREATE VIEW audit_trail AS
 SELECT e.entry_id,
    to_timestamp((e.recorded_at::numeric / 1000000.0)::double precision) AS happened,
    e.user_name,
    e.authenticated_by,
    e.token_name,
    e.address,
    e.frontend,
    e.action_name,
    e.service,
    e.arguments,
    COALESCE(r.outcome, e.outcome) AS outcome,
    COALESCE(r.message, e.message) AS message,
    ( SELECT GREATEST(max(c.part), 1::bigint) AS "greatest"
           FROM audit_record c
          WHERE c.entry_id = e.entry_id) AS occurrences,
    ( SELECT to_timestamp((max(c.recorded_at)::numeric / 1000000.0)::double precision) AS to_timestamp
           FROM audit_record c
          WHERE c.entry_id = e.entry_id) AS last_happened
   FROM audit_record e
     LEFT JOIN audit_record r ON r.entry_id = e.entry_id AND r.part = 1
  WHERE e.part = 0;

CREATE VIEW dns_status AS
 SELECT named.family::integer AS family,
        CASE named.family
            WHEN 4 THEN concat_ws('.'::text, get_byte(named.bytes, 0), get_byte(named.bytes, 1), get_byte(named.bytes, 2), get_byte(named.bytes, 3))
            ELSE rtrim(regexp_replace(encode(named.bytes, 'hex'::text), '....'::text, '\&:'::text, 'g'::text), ':'::text)
        END::inet AS address,
    named.hostname,
    named.subnet_id,
        CASE
            WHEN named.forward_state = ANY (ARRAY[2, 4]) THEN 'yes'::text
            ELSE 'no'::text
        END AS in_dns,
        CASE named.forward_state
            WHEN 0 THEN
            CASE
                WHEN named.fqdn_forward <> 0 THEN 'waiting'::text
                ELSE 'not requested'::text
            END
            WHEN 1 THEN 'adding'::text
            WHEN 2 THEN 'present'::text
            WHEN 3 THEN 'removing'::text
            WHEN 4 THEN 'sent'::text
            WHEN 5 THEN 'superseded'::text
            WHEN 6 THEN 'conflict'::text
            WHEN 7 THEN 'withheld'::text
            WHEN 8 THEN 'no zone'::text
            WHEN 9 THEN 'invalid'::text
            WHEN 10 THEN 'refused'::text
            WHEN 11 THEN 'stuck'::text
            ELSE 'unknown'::text
        END AS forward_status,
        CASE named.reverse_state
            WHEN 0 THEN
            CASE
                WHEN named.fqdn_reverse <> 0 THEN 'waiting'::text
                ELSE 'not requested'::text
            END
            WHEN 1 THEN 'adding'::text
            WHEN 2 THEN 'present'::text
            WHEN 3 THEN 'removing'::text
            WHEN 4 THEN 'sent'::text
            WHEN 5 THEN 'superseded'::text
            WHEN 6 THEN 'conflict'::text
            WHEN 7 THEN 'withheld'::text
            WHEN 8 THEN 'no zone'::text
            WHEN 9 THEN 'invalid'::text
            WHEN 10 THEN 'refused'::text
            WHEN 11 THEN 'stuck'::text
            ELSE 'unknown'::text
        END AS reverse_status,
    named.ttl,
    '1970-01-01 00:00:00+00'::timestamp with time zone + (NULLIF(named.attempted_at, 0) / 1000000)::double precision * '00:00:01'::interval AS last_attempt,
        CASE
            WHEN named.error::text <> ''::text THEN named.error
            WHEN named.forward_state = 5 THEN 'a newer lease has this name'::character varying
            WHEN named.forward_state = 0 AND named.fqdn_forward <> 0 OR named.reverse_state = 0 AND named.fqdn_reverse <> 0 THEN 'no frontend has planned the update yet: if this lasts, check that DNS updates are enabled'::character varying
            WHEN named.forward_state = 0 AND named.fqdn_forward = 0 THEN 'DNS updates are off for this lease, or the client asked the server not to add its name'::character varying
            ELSE NULL::character varying
        END AS reason
   FROM ( SELECT r.family,
            r.address AS bytes,
            COALESCE(l.hostname, encode(r.name, 'escape'::text)::character varying) AS hostname,
            l.subnet_id,
            l.fqdn_forward,
            l.fqdn_reverse,
            r.forward_state,
            r.reverse_state,
            r.ttl,
            r.attempted_at,
            r.error
           FROM dns_record r
             LEFT JOIN lease l ON l.address = r.address AND l.kind = r.family AND (l.state = ANY (ARRAY[0, 4])) AND convert_to(l.hostname::text, 'UTF8'::name) = r.name
        UNION ALL
         SELECT l.kind,
            l.address,
            l.hostname,
            l.subnet_id,
            l.fqdn_forward,
            l.fqdn_reverse,
            0,
            0,
            NULL::bigint,
            NULL::bigint,
            NULL::character varying
           FROM lease l
          WHERE (l.kind = ANY (ARRAY[4, 6])) AND (l.state = ANY (ARRAY[0, 4])) AND l.hostname::text <> ''::text AND NOT (EXISTS ( SELECT 1
                   FROM dns_record r
                  WHERE r.family = l.kind AND r.address = l.address AND r.name = convert_to(l.hostname::text, 'UTF8'::name)))) named;

CREATE VIEW frontend_pool AS
 SELECT p.frontend,
        CASE p.kind
            WHEN 4 THEN 4
            ELSE 6
        END AS family,
        CASE p.kind
            WHEN 4 THEN 'V4'::text
            WHEN 6 THEN 'IA_NA'::text
            ELSE 'IA_PD'::text
        END AS lease_type_name,
    p.subnet_id,
    p.prefix,
    NULLIF(p.shared_network::text, ''::text) AS shared_network,
    p.pool_id,
        CASE length(p.first_address)
            WHEN 4 THEN concat_ws('.'::text, get_byte(p.first_address, 0), get_byte(p.first_address, 1), get_byte(p.first_address, 2), get_byte(p.first_address, 3))
            ELSE rtrim(regexp_replace(encode(p.first_address, 'hex'::text), '....'::text, '\&:'::text, 'g'::text), ':'::text)
        END::inet AS first_address,
        CASE length(p.last_address)
            WHEN 4 THEN concat_ws('.'::text, get_byte(p.last_address, 0), get_byte(p.last_address, 1), get_byte(p.last_address, 2), get_byte(p.last_address, 3))
            ELSE rtrim(regexp_replace(encode(p.last_address, 'hex'::text), '....'::text, '\&:'::text, 'g'::text), ':'::text)
        END::inet AS last_address,
    p.prefix_length AS prefix_len,
    p.addresses,
    '1970-01-01 00:00:00+00'::timestamp with time zone + (p.configured_at / 1000000)::double precision * '00:00:01'::interval AS configured
   FROM configured_pool p
     JOIN frontend f ON f.name::text = p.frontend::text;

CREATE VIEW frontend_status AS
 SELECT frontend.name,
    frontend.server_identifiers,
    (
        CASE
            WHEN frontend.gossip_address::text ~~ '%:%'::text THEN (('['::text || frontend.gossip_address::text) || ']'::text)::character varying
            ELSE frontend.gossip_address
        END::text || ':'::text) || frontend.gossip_port AS gossip_endpoint,
    frontend.version,
    frontend.state,
        CASE frontend.state
            WHEN 1 THEN 'serving'::text
            WHEN 2 THEN 'not-serving'::text
            WHEN 3 THEN 'left'::text
            WHEN 4 THEN 'serving-partly'::text
            ELSE 'unknown'::text
        END AS state_name,
    '1970-01-01 00:00:00+00'::timestamp with time zone + (frontend.started_at / 1000000)::double precision * '00:00:01'::interval AS started,
    '1970-01-01 00:00:00+00'::timestamp with time zone + (frontend.seen_at / 1000000)::double precision * '00:00:01'::interval AS last_seen
   FROM frontend;

CREATE VIEW lease4 AS
 SELECT concat_ws('.'::text, get_byte(lease.address, 0), get_byte(lease.address, 1), get_byte(lease.address, 2), get_byte(lease.address, 3))::inet AS address,
        CASE length(lease.hwaddr)
            WHEN 6 THEN concat_ws(':'::text, encode(substr(lease.hwaddr, 1, 1), 'hex'::text), encode(substr(lease.hwaddr, 2, 1), 'hex'::text), encode(substr(lease.hwaddr, 3, 1), 'hex'::text), encode(substr(lease.hwaddr, 4, 1), 'hex'::text), encode(substr(lease.hwaddr, 5, 1), 'hex'::text), encode(substr(lease.hwaddr, 6, 1), 'hex'::text))
            ELSE rtrim(regexp_replace(encode(NULLIF(lease.hwaddr, '\x'::bytea), 'hex'::text), '..'::text, '\&:'::text, 'g'::text), ':'::text)
        END AS hwaddr,
    rtrim(regexp_replace(encode(NULLIF(lease.client_id, '\x'::bytea), 'hex'::text), '..'::text, '\&:'::text, 'g'::text), ':'::text) AS client_id,
    lease.valid_lifetime,
        CASE
            WHEN lease.expires_at = '9223372036854775807'::bigint THEN 'infinity'::timestamp with time zone
            ELSE '1970-01-01 00:00:00+00'::timestamp with time zone + (lease.expires_at / 1000000)::double precision * '00:00:01'::interval + (lease.expires_at % 1000000::bigint)::double precision * '00:00:00.000001'::interval
        END AS expire,
    lease.subnet_id,
    lease.fqdn_forward <> 0 AS fqdn_fwd,
    lease.fqdn_reverse <> 0 AS fqdn_rev,
    lease.hostname,
    lease.state,
    NULLIF(lease.user_context, ''::text) AS user_context,
    rtrim(regexp_replace(encode(NULLIF(lease.relay_id, '\x'::bytea), 'hex'::text), '..'::text, '\&:'::text, 'g'::text), ':'::text) AS relay_id,
    rtrim(regexp_replace(encode(NULLIF(lease.remote_id, '\x'::bytea), 'hex'::text), '..'::text, '\&:'::text, 'g'::text), ':'::text) AS remote_id,
    lease.pool_id,
        CASE lease.state
            WHEN 0 THEN 'default'::text
            WHEN 1 THEN 'declined'::text
            WHEN 2 THEN 'expired-reclaimed'::text
            WHEN 3 THEN 'released'::text
            WHEN 4 THEN 'registered'::text
            ELSE 'unknown'::text
        END AS state_name
   FROM lease
  WHERE lease.kind = 4;

CREATE VIEW lease6 AS
 SELECT concat_ws(':'::text, encode(substr(lease.address, 1, 2), 'hex'::text), encode(substr(lease.address, 3, 2), 'hex'::text), encode(substr(lease.address, 5, 2), 'hex'::text), encode(substr(lease.address, 7, 2), 'hex'::text), encode(substr(lease.address, 9, 2), 'hex'::text), encode(substr(lease.address, 11, 2), 'hex'::text), encode(substr(lease.address, 13, 2), 'hex'::text), encode(substr(lease.address, 15, 2), 'hex'::text))::inet AS address,
    rtrim(regexp_replace(encode(NULLIF(lease.client_id, '\x'::bytea), 'hex'::text), '..'::text, '\&:'::text, 'g'::text), ':'::text) AS duid,
    lease.valid_lifetime,
        CASE
            WHEN lease.expires_at = '9223372036854775807'::bigint THEN 'infinity'::timestamp with time zone
            ELSE '1970-01-01 00:00:00+00'::timestamp with time zone + (lease.expires_at / 1000000)::double precision * '00:00:01'::interval + (lease.expires_at % 1000000::bigint)::double precision * '00:00:00.000001'::interval
        END AS expire,
    lease.subnet_id,
    lease.preferred_lifetime AS pref_lifetime,
        CASE lease.kind
            WHEN 6 THEN 0
            ELSE 2
        END AS lease_type,
    lease.iaid,
    lease.prefix_length AS prefix_len,
    lease.fqdn_forward <> 0 AS fqdn_fwd,
    lease.fqdn_reverse <> 0 AS fqdn_rev,
    lease.hostname,
        CASE length(lease.hwaddr)
            WHEN 6 THEN concat_ws(':'::text, encode(substr(lease.hwaddr, 1, 1), 'hex'::text), encode(substr(lease.hwaddr, 2, 1), 'hex'::text), encode(substr(lease.hwaddr, 3, 1), 'hex'::text), encode(substr(lease.hwaddr, 4, 1), 'hex'::text), encode(substr(lease.hwaddr, 5, 1), 'hex'::text), encode(substr(lease.hwaddr, 6, 1), 'hex'::text))
            ELSE rtrim(regexp_replace(encode(NULLIF(lease.hwaddr, '\x'::bytea), 'hex'::text), '..'::text, '\&:'::text, 'g'::text), ':'::text)
        END AS hwaddr,
    lease.state,
    NULLIF(lease.user_context, ''::text) AS user_context,
    rtrim(regexp_replace(encode(NULLIF(lease.relay_id, '\x'::bytea), 'hex'::text), '..'::text, '\&:'::text, 'g'::text), ':'::text) AS relay_id,
    rtrim(regexp_replace(encode(NULLIF(lease.remote_id, '\x'::bytea), 'hex'::text), '..'::text, '\&:'::text, 'g'::text), ':'::text) AS remote_id,
    lease.pool_id,
        CASE lease.state
            WHEN 0 THEN 'default'::text
            WHEN 1 THEN 'declined'::text
            WHEN 2 THEN 'expired-reclaimed'::text
            WHEN 3 THEN 'released'::text
            WHEN 4 THEN 'registered'::text
            ELSE 'unknown'::text
        END AS state_name,
        CASE lease.kind
            WHEN 6 THEN 'IA_NA'::text
            ELSE 'IA_PD'::text
        END AS lease_type_name
   FROM lease
  WHERE lease.kind = ANY (ARRAY[6, 7]);

CREATE VIEW lease_clock AS
 SELECT t.reading - COALESCE(r.term - r.writes, 0::bigint) AS now_us
   FROM ( SELECT (EXTRACT(epoch FROM statement_timestamp()) * 1000000::numeric)::bigint AS reading) t
     LEFT JOIN duty r ON r.name::text = 'clock'::text AND r.term >= (t.reading - 120000000) AND r.term <= (t.reading + 120000000);

CREATE VIEW lease_history AS
 SELECT lease_change.changed_at AS changed,
    lease_change.event,
        CASE lease_change.event
            WHEN 1 THEN 'assigned'::text
            WHEN 2 THEN 'renewed'::text
            WHEN 3 THEN 'released'::text
            WHEN 4 THEN 'declined'::text
            WHEN 5 THEN 'moved'::text
            WHEN 6 THEN 'expired'::text
            WHEN 7 THEN 'removed'::text
            ELSE 'unknown'::text
        END AS event_name,
    lease_change.address,
    lease_change.prefix_length AS prefix_len,
        CASE lease_change.kind
            WHEN 4 THEN 3
            WHEN 6 THEN 0
            WHEN 7 THEN 2
            ELSE NULL::integer
        END AS lease_type,
        CASE lease_change.kind
            WHEN 4 THEN 'V4'::text
            WHEN 6 THEN 'IA_NA'::text
            WHEN 7 THEN 'IA_PD'::text
            ELSE 'unknown'::text
        END AS lease_type_name,
    lease_change.subnet_id,
    lease_change.pool_id,
    lease_change.iaid,
    lease_change.hwaddr,
    lease_change.client_id,
    lease_change.hostname,
    lease_change.state,
        CASE lease_change.state
            WHEN 0 THEN 'default'::text
            WHEN 1 THEN 'declined'::text
            WHEN 2 THEN 'expired-reclaimed'::text
            WHEN 3 THEN 'released'::text
            WHEN 4 THEN 'registered'::text
            ELSE 'unknown'::text
        END AS state_name,
    lease_change.valid_lifetime,
        CASE
            WHEN lease_change.expires_at = '9223372036854775807'::bigint THEN 'infinity'::timestamp with time zone
            ELSE '1970-01-01 00:00:00+00'::timestamp with time zone + (lease_change.expires_at / 1000000)::double precision * '00:00:01'::interval + (lease_change.expires_at % 1000000::bigint)::double precision * '00:00:00.000001'::interval
        END AS expire,
    rtrim(regexp_replace(encode(NULLIF(lease_change.relay_id, '\x'::bytea), 'hex'::text), '..'::text, '\&:'::text, 'g'::text), ':'::text) AS relay_id,
    rtrim(regexp_replace(encode(NULLIF(lease_change.remote_id, '\x'::bytea), 'hex'::text), '..'::text, '\&:'::text, 'g'::text), ':'::text) AS remote_id,
    lease_change.frontend,
    lease_change.write_id
   FROM lease_change;

CREATE VIEW leases_expiring AS
 SELECT
        CASE lease.kind
            WHEN 4 THEN 4
            ELSE 6
        END AS family,
        CASE lease.kind
            WHEN 4 THEN 'V4'::text
            WHEN 6 THEN 'IA_NA'::text
            ELSE 'IA_PD'::text
        END AS lease_type_name,
        CASE lease.kind
            WHEN 4 THEN concat_ws('.'::text, get_byte(lease.address, 0), get_byte(lease.address, 1), get_byte(lease.address, 2), get_byte(lease.address, 3))
            ELSE concat_ws(':'::text, encode(substr(lease.address, 1, 2), 'hex'::text), encode(substr(lease.address, 3, 2), 'hex'::text), encode(substr(lease.address, 5, 2), 'hex'::text), encode(substr(lease.address, 7, 2), 'hex'::text), encode(substr(lease.address, 9, 2), 'hex'::text), encode(substr(lease.address, 11, 2), 'hex'::text), encode(substr(lease.address, 13, 2), 'hex'::text), encode(substr(lease.address, 15, 2), 'hex'::text))
        END::inet AS address,
    lease.prefix_length AS prefix_len,
        CASE length(lease.hwaddr)
            WHEN 6 THEN concat_ws(':'::text, encode(substr(lease.hwaddr, 1, 1), 'hex'::text), encode(substr(lease.hwaddr, 2, 1), 'hex'::text), encode(substr(lease.hwaddr, 3, 1), 'hex'::text), encode(substr(lease.hwaddr, 4, 1), 'hex'::text), encode(substr(lease.hwaddr, 5, 1), 'hex'::text), encode(substr(lease.hwaddr, 6, 1), 'hex'::text))
            ELSE rtrim(regexp_replace(encode(NULLIF(lease.hwaddr, '\x'::bytea), 'hex'::text), '..'::text, '\&:'::text, 'g'::text), ':'::text)
        END AS hwaddr,
    rtrim(regexp_replace(encode(NULLIF(lease.client_id, '\x'::bytea), 'hex'::text), '..'::text, '\&:'::text, 'g'::text), ':'::text) AS client_id,
    lease.hostname,
    lease.subnet_id,
    lease.pool_id,
    '1970-01-01 00:00:00+00'::timestamp with time zone + (lease.expires_at / 1000000)::double precision * '00:00:01'::interval + (lease.expires_at % 1000000::bigint)::double precision * '00:00:00.000001'::interval AS expire,
    (lease.expires_at - (( SELECT lease_clock.now_us
           FROM lease_clock))) / 1000000 AS seconds_left
   FROM lease
  WHERE (lease.state = ANY (ARRAY[0, 4])) AND lease.expires_at < '9223372036854775807'::bigint AND lease.expires_at > (( SELECT lease_clock.now_us
           FROM lease_clock));

CREATE VIEW pool_utilisation AS
 WITH claimed AS (
         SELECT p.frontend,
            p.kind,
            p.subnet_id,
            p.prefix,
            p.shared_network,
            p.pool_id,
            p.first_address,
            p.last_address,
            p.prefix_length,
            p.addresses,
            p.configured_at,
                CASE
                    WHEN (f.state = ANY (ARRAY[1, 4])) AND f.seen_at > ((( SELECT lease_clock.now_us
                       FROM lease_clock)) - 60000000) THEN p.frontend
                    ELSE NULL::character varying
                END AS serving,
            rank() OVER (PARTITION BY p.kind, p.subnet_id ORDER BY p.configured_at DESC, p.frontend DESC) AS place
           FROM configured_pool p
             JOIN frontend f ON f.name::text = p.frontend::text
        ), configured AS (
         SELECT claimed.kind,
            claimed.subnet_id,
            claimed.pool_id,
            max(
                CASE
                    WHEN claimed.place = 1 THEN claimed.prefix
                    ELSE NULL::character varying
                END::text) AS prefix,
            max(
                CASE
                    WHEN claimed.place = 1 THEN NULLIF(claimed.shared_network::text, ''::text)
                    ELSE NULL::text
                END) AS shared_network,
            count(
                CASE
                    WHEN claimed.place = 1 THEN 1
                    ELSE NULL::integer
                END) AS pools,
            (array_agg(claimed.first_address ORDER BY claimed.place, claimed.first_address))[1] AS first_address,
            (array_agg(claimed.last_address ORDER BY claimed.place, claimed.last_address DESC))[1] AS last_address,
            max(
                CASE
                    WHEN claimed.place = 1 THEN claimed.prefix_length
                    ELSE NULL::smallint
                END) AS prefix_len,
            LEAST(sum(
                CASE
                    WHEN claimed.place = 1 THEN claimed.addresses
                    ELSE NULL::bigint
                END), '9223372036854775807'::bigint::numeric)::bigint AS total,
            count(DISTINCT claimed.serving) AS frontends
           FROM claimed
          GROUP BY claimed.kind, claimed.subnet_id, claimed.pool_id
         HAVING min(claimed.place) = 1
        ), counted AS (
         SELECT lease.kind,
            lease.subnet_id,
            lease.pool_id,
            count(
                CASE
                    WHEN (lease.state = ANY (ARRAY[0, 4])) AND lease.expires_at > (( SELECT lease_clock.now_us
                       FROM lease_clock)) THEN 1
                    ELSE NULL::integer
                END) AS assigned,
            count(
                CASE
                    WHEN lease.state = 1 AND lease.expires_at > (( SELECT lease_clock.now_us
                       FROM lease_clock)) THEN 1
                    ELSE NULL::integer
                END) AS declined,
            count(*) AS known
           FROM lease
          GROUP BY lease.kind, lease.subnet_id, lease.pool_id
        ), pool AS (
         SELECT COALESCE(c.kind, l.kind) AS kind,
            COALESCE(c.subnet_id, l.subnet_id) AS subnet_id,
            COALESCE(c.pool_id, l.pool_id) AS pool_id,
            c.prefix,
            c.shared_network,
            c.pools,
            c.first_address,
            c.last_address,
            c.prefix_len,
            c.total,
            COALESCE(l.assigned, 0::bigint) AS assigned,
            COALESCE(l.declined, 0::bigint) AS declined,
            COALESCE(l.known - l.assigned - l.declined, 0::bigint) AS remembered,
            COALESCE(c.frontends, 0::bigint) AS frontends
           FROM configured c
             FULL JOIN counted l ON l.kind = c.kind AND l.subnet_id = c.subnet_id AND l.pool_id = c.pool_id
        )
 SELECT
        CASE pool.kind
            WHEN 4 THEN 4
            ELSE 6
        END AS family,
        CASE pool.kind
            WHEN 4 THEN 'V4'::text
            WHEN 6 THEN 'IA_NA'::text
            ELSE 'IA_PD'::text
        END AS lease_type_name,
    pool.subnet_id,
    pool.prefix,
    pool.shared_network,
    pool.pool_id,
    COALESCE(pool.pools, 0::bigint) AS pools,
        CASE length(pool.first_address)
            WHEN 4 THEN concat_ws('.'::text, get_byte(pool.first_address, 0), get_byte(pool.first_address, 1), get_byte(pool.first_address, 2), get_byte(pool.first_address, 3))
            ELSE rtrim(regexp_replace(encode(pool.first_address, 'hex'::text), '....'::text, '\&:'::text, 'g'::text), ':'::text)
        END::inet AS first_address,
        CASE length(pool.last_address)
            WHEN 4 THEN concat_ws('.'::text, get_byte(pool.last_address, 0), get_byte(pool.last_address, 1), get_byte(pool.last_address, 2), get_byte(pool.last_address, 3))
            ELSE rtrim(regexp_replace(encode(pool.last_address, 'hex'::text), '....'::text, '\&:'::text, 'g'::text), ':'::text)
        END::inet AS last_address,
    pool.prefix_len,
    pool.total,
    pool.assigned,
    pool.declined,
    pool.remembered,
        CASE
            WHEN pool.total > (pool.assigned + pool.declined) THEN pool.total - pool.assigned - pool.declined
            WHEN pool.total >= 0 THEN 0::bigint
            ELSE NULL::bigint
        END AS free,
    round(((1000 * (pool.assigned + pool.declined) + pool.total / 2) / NULLIF(pool.total, 0))::numeric / 10.0, 1) AS percent,
    pool.frontends
   FROM pool;

CREATE VIEW relay_status AS
 SELECT r.relay,
        CASE
            WHEN r.relay::text ~~ '%:%'::text THEN 6
            ELSE 4
        END AS family,
    ( SELECT string_agg(s.subnet_id::text, ', '::text ORDER BY s.subnet_id) AS string_agg
           FROM relay_subnet s
          WHERE s.relay::text = r.relay::text) AS subnet_ids,
    ( SELECT COALESCE(max(h.per_minute), 0::bigint) AS "coalesce"
           FROM relay_heard h
          WHERE h.relay::text = r.relay::text AND h.last_seen > ((( SELECT lease_clock.now_us
                   FROM lease_clock)) - 120000000)) AS messages_per_minute,
    '1970-01-01 00:00:00+00'::timestamp with time zone + (r.first_seen / 1000000)::double precision * '00:00:01'::interval AS first_message,
    '1970-01-01 00:00:00+00'::timestamp with time zone + (r.last_seen / 1000000)::double precision * '00:00:01'::interval AS last_message,
    ( SELECT string_agg(h.frontend::text, ', '::text ORDER BY (h.frontend::text)) AS string_agg
           FROM relay_heard h
          WHERE h.relay::text = r.relay::text AND h.last_seen > (r.last_seen - 120000000)) AS frontends
   FROM ( SELECT relay_heard.relay,
            min(relay_heard.first_seen) AS first_seen,
            max(relay_heard.last_seen) AS last_seen
           FROM relay_heard
          GROUP BY relay_heard.relay) r;

CREATE VIEW reservation4 AS
 SELECT reservation.subnet_id,
    reservation.identifier_type,
    reservation.identifier,
    reservation.address,
    reservation.hostname,
    reservation.client_classes,
    reservation.next_server,
    reservation.server_hostname,
    reservation.boot_file_name,
    reservation.option_data,
    reservation.user_context
   FROM reservation;

CREATE VIEW reservation6 AS
 SELECT reservation_ipv6.subnet_id,
    reservation_ipv6.identifier_type,
    reservation_ipv6.identifier,
    reservation_ipv6.number,
    reservation_ipv6.address,
    reservation_ipv6.prefix_len,
    reservation_ipv6.excluded_prefix,
    reservation_ipv6.excluded_prefix_len,
    reservation_ipv6.hostname,
    reservation_ipv6.client_classes,
    reservation_ipv6.option_data,
    reservation_ipv6.user_context
   FROM reservation_ipv6;

CREATE VIEW subnet_utilisation AS
 SELECT subnet.family,
    subnet.lease_type_name,
    subnet.subnet_id,
    subnet.prefix,
    subnet.shared_network,
    subnet.pools,
    subnet.total,
    subnet.assigned,
    subnet.declined,
    subnet.remembered,
        CASE
            WHEN subnet.total > (subnet.assigned + subnet.declined) THEN subnet.total - subnet.assigned - subnet.declined
            WHEN subnet.total >= 0 THEN 0::bigint
            ELSE NULL::bigint
        END AS free,
    round(((1000 * (subnet.assigned + subnet.declined) + subnet.total / 2) / NULLIF(subnet.total, 0))::numeric / 10.0, 1) AS percent,
    subnet.frontends
   FROM ( SELECT pool_utilisation.family,
            pool_utilisation.lease_type_name,
            pool_utilisation.subnet_id,
            max(pool_utilisation.prefix) AS prefix,
            max(pool_utilisation.shared_network) AS shared_network,
            sum(pool_utilisation.pools)::bigint AS pools,
                CASE
                    WHEN sum(pool_utilisation.total) > '9223372036854775807'::bigint::numeric THEN '9223372036854775807'::bigint::numeric
                    ELSE sum(pool_utilisation.total)
                END::bigint AS total,
            sum(pool_utilisation.assigned)::bigint AS assigned,
            sum(pool_utilisation.declined)::bigint AS declined,
            sum(pool_utilisation.remembered)::bigint AS remembered,
            max(pool_utilisation.frontends) AS frontends
           FROM pool_utilisation
          GROUP BY pool_utilisation.family, pool_utilisation.lease_type_name, pool_utilisation.subnet_id) subnet;
