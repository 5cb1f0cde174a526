-- The schema that all steps of migrations/ together make. Written by a test (dbschema/README.md
-- tells how), never by hand.

CREATE TABLE IF NOT EXISTS schema_statement (
    step varchar(64) NOT NULL,
    statement integer NOT NULL,
    PRIMARY KEY (step, statement)
) ENGINE=InnoDB DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_bin;

CREATE TABLE IF NOT EXISTS schema_version (
    version integer NOT NULL,
    oldest_compatible integer NOT NULL,
    PRIMARY KEY (version)
) ENGINE=InnoDB;

CREATE TABLE IF NOT EXISTS lease (
    address varbinary(16) NOT NULL,
    kind smallint NOT NULL,
    prefix_length smallint NOT NULL,
    subnet_id bigint NOT NULL,
    pool_id bigint NOT NULL,
    iaid bigint NOT NULL,
    owner varbinary(300),
    hwaddr varbinary(20) NOT NULL,
    client_id varbinary(255) NOT NULL,
    state smallint NOT NULL,
    valid_lifetime bigint NOT NULL,
    preferred_lifetime bigint NOT NULL,
    expires_at bigint NOT NULL,
    changed_at bigint NOT NULL,
    hostname varchar(255) CHARACTER SET utf8mb4 COLLATE utf8mb4_bin NOT NULL,
    fqdn_forward smallint NOT NULL,
    fqdn_reverse smallint NOT NULL,
    relay_id varbinary(255) NOT NULL,
    remote_id varbinary(255) NOT NULL,
    user_context mediumtext CHARACTER SET utf8mb4 COLLATE utf8mb4_bin NOT NULL,
    write_id bigint NOT NULL,
    PRIMARY KEY (address),
    UNIQUE KEY lease_owner_key (owner),
    KEY lease_changed_at (changed_at),
    CONSTRAINT lease_row_check CHECK (
        length(address) IN (4, 16) AND kind BETWEEN 0 AND 255 AND prefix_length BETWEEN 0 AND 128
        AND subnet_id BETWEEN 0 AND 4294967295 AND pool_id BETWEEN 0 AND 4294967295
        AND iaid BETWEEN 0 AND 4294967295 AND state BETWEEN 0 AND 4
        AND valid_lifetime BETWEEN 0 AND 4294967295 AND preferred_lifetime BETWEEN 0 AND 4294967295)
) ENGINE=InnoDB;

CREATE OR REPLACE VIEW lease4 AS
SELECT INET6_NTOA(address) AS address,
       REGEXP_REPLACE(LOWER(HEX(NULLIF(hwaddr, ''))), '(..)(?!$)', /*!80000 '$1:' */ /*M!100000 '\\1:' */) AS hwaddr,
       REGEXP_REPLACE(LOWER(HEX(NULLIF(client_id, ''))), '(..)(?!$)', /*!80000 '$1:' */ /*M!100000 '\\1:' */) AS client_id,
       valid_lifetime,
       CASE WHEN expires_at = 9223372036854775807 THEN CAST('9999-12-31 23:59:59' AS DATETIME)
            ELSE TIMESTAMPADD(SECOND, expires_at DIV 1000000, CAST('1970-01-01 00:00:00' AS DATETIME))
       END AS expire,
       subnet_id,
       fqdn_forward <> 0 AS fqdn_fwd,
       fqdn_reverse <> 0 AS fqdn_rev,
       hostname,
       state,
       NULLIF(user_context, '') AS user_context,
       REGEXP_REPLACE(LOWER(HEX(NULLIF(relay_id, ''))), '(..)(?!$)', /*!80000 '$1:' */ /*M!100000 '\\1:' */) AS relay_id,
       REGEXP_REPLACE(LOWER(HEX(NULLIF(remote_id, ''))), '(..)(?!$)', /*!80000 '$1:' */ /*M!100000 '\\1:' */) AS remote_id,
       pool_id,
       CASE state WHEN 0 THEN 'default' WHEN 1 THEN 'declined' WHEN 2 THEN 'expired-reclaimed'
                  WHEN 3 THEN 'released' WHEN 4 THEN 'registered' ELSE 'unknown' END AS state_name
  FROM lease
 WHERE kind = 4;

CREATE TABLE IF NOT EXISTS frontend (
    name varbinary(255) NOT NULL,
    instance bigint NOT NULL,
    server_identifiers text CHARACTER SET utf8mb4 COLLATE utf8mb4_bin NOT NULL,
    gossip_address varchar(45) CHARACTER SET utf8mb4 COLLATE utf8mb4_bin NOT NULL,
    gossip_port integer NOT NULL,
    version varchar(255) CHARACTER SET utf8mb4 COLLATE utf8mb4_bin NOT NULL,
    state smallint NOT NULL,
    started_at bigint NOT NULL,
    seen_at bigint NOT NULL,
    PRIMARY KEY (name),
    CONSTRAINT frontend_row_check CHECK (
        length(name) BETWEEN 1 AND 255 AND length(server_identifiers) <= 65535
        AND gossip_port BETWEEN 0 AND 65535 AND state BETWEEN 0 AND 255)
) ENGINE=InnoDB;

CREATE TABLE IF NOT EXISTS gossip_key (
    key_id bigint NOT NULL,
    secret varbinary(64) NOT NULL,
    created_at bigint NOT NULL,
    PRIMARY KEY (key_id),
    CONSTRAINT gossip_key_row_check CHECK (length(secret) BETWEEN 16 AND 64)
) ENGINE=InnoDB;

CREATE OR REPLACE VIEW frontend_status AS
SELECT CONVERT(name USING utf8mb4) AS name,
       server_identifiers,
       CONCAT(CASE WHEN gossip_address LIKE '%:%' THEN CONCAT('[', gossip_address, ']') ELSE gossip_address END,
              ':', gossip_port) AS gossip_endpoint,
       version,
       state,
       CASE state WHEN 1 THEN 'serving' WHEN 2 THEN 'not-serving' WHEN 3 THEN 'left' ELSE 'unknown' END AS state_name,
       TIMESTAMPADD(SECOND, started_at DIV 1000000, CAST('1970-01-01 00:00:00' AS DATETIME)) AS started,
       TIMESTAMPADD(SECOND, seen_at DIV 1000000, CAST('1970-01-01 00:00:00' AS DATETIME)) AS last_seen
  FROM frontend;

CREATE TABLE IF NOT EXISTS configured_pool (
    frontend varbinary(255) NOT NULL,
    kind smallint NOT NULL,
    subnet_id bigint NOT NULL,
    prefix varchar(64) CHARACTER SET utf8mb4 COLLATE utf8mb4_bin NOT NULL,
    shared_network varchar(255) CHARACTER SET utf8mb4 COLLATE utf8mb4_bin NOT NULL,
    pool_id bigint NOT NULL,
    first_address varbinary(16) NOT NULL,
    last_address varbinary(16) NOT NULL,
    prefix_length smallint NOT NULL,
    addresses bigint NOT NULL,
    configured_at bigint NOT NULL,
    PRIMARY KEY (frontend, kind, subnet_id, first_address),
    CONSTRAINT configured_pool_row_check CHECK (
        kind IN (4, 6, 7) AND subnet_id BETWEEN 0 AND 4294967295 AND pool_id BETWEEN 0 AND 4294967295
        AND length(first_address) IN (4, 16) AND length(last_address) = length(first_address)
        AND prefix_length BETWEEN 0 AND 128 AND addresses >= 0)
) ENGINE=InnoDB;

CREATE OR REPLACE VIEW lease6 AS
SELECT CASE WHEN LENGTH(raw) - LENGTH(REPLACE(raw, ':', '')) = CASE WHEN raw LIKE '::%' OR raw LIKE '%::' THEN 8 ELSE 7 END
            THEN TRIM(BOTH ':' FROM REPLACE(raw, '::', ':0:')) ELSE raw END AS address,
       REGEXP_REPLACE(LOWER(HEX(NULLIF(client_id, ''))), '(..)(?!$)', /*!80000 '$1:' */ /*M!100000 '\\1:' */) AS duid,
       valid_lifetime,
       CASE WHEN expires_at = 9223372036854775807 THEN CAST('9999-12-31 23:59:59' AS DATETIME)
            ELSE TIMESTAMPADD(SECOND, expires_at DIV 1000000, CAST('1970-01-01 00:00:00' AS DATETIME))
       END AS expire,
       subnet_id,
       preferred_lifetime AS pref_lifetime,
       CASE kind WHEN 6 THEN 0 ELSE 2 END AS lease_type,
       iaid,
       prefix_length AS prefix_len,
       fqdn_forward <> 0 AS fqdn_fwd,
       fqdn_reverse <> 0 AS fqdn_rev,
       hostname,
       REGEXP_REPLACE(LOWER(HEX(NULLIF(hwaddr, ''))), '(..)(?!$)', /*!80000 '$1:' */ /*M!100000 '\\1:' */) AS hwaddr,
       state,
       NULLIF(user_context, '') AS user_context,
       REGEXP_REPLACE(LOWER(HEX(NULLIF(relay_id, ''))), '(..)(?!$)', /*!80000 '$1:' */ /*M!100000 '\\1:' */) AS relay_id,
       REGEXP_REPLACE(LOWER(HEX(NULLIF(remote_id, ''))), '(..)(?!$)', /*!80000 '$1:' */ /*M!100000 '\\1:' */) AS remote_id,
       pool_id,
       CASE state WHEN 0 THEN 'default' WHEN 1 THEN 'declined' WHEN 2 THEN 'expired-reclaimed'
                  WHEN 3 THEN 'released' WHEN 4 THEN 'registered' ELSE 'unknown' END AS state_name,
       CASE kind WHEN 6 THEN 'IA_NA' ELSE 'IA_PD' END AS lease_type_name
  FROM (SELECT lease.*, INET6_NTOA(address) AS raw FROM lease WHERE kind IN (6, 7)) AS l;

CREATE OR REPLACE VIEW lease4 AS
SELECT INET6_NTOA(address) AS address,
       CASE LENGTH(hwaddr) WHEN 6 THEN LOWER(CONCAT_WS(':', HEX(SUBSTR(hwaddr, 1, 1)), HEX(SUBSTR(hwaddr, 2, 1)), HEX(SUBSTR(hwaddr, 3, 1)),
                                                        HEX(SUBSTR(hwaddr, 4, 1)), HEX(SUBSTR(hwaddr, 5, 1)), HEX(SUBSTR(hwaddr, 6, 1))))
            ELSE REGEXP_REPLACE(LOWER(HEX(NULLIF(hwaddr, ''))), '(..)(?!$)', /*!80000 '$1:' */ /*M!100000 '\\1:' */) END AS hwaddr,
       REGEXP_REPLACE(LOWER(HEX(NULLIF(client_id, ''))), '(..)(?!$)', /*!80000 '$1:' */ /*M!100000 '\\1:' */) AS client_id,
       valid_lifetime,
       CASE WHEN expires_at = 9223372036854775807 THEN CAST('9999-12-31 23:59:59' AS DATETIME)
            ELSE TIMESTAMPADD(SECOND, expires_at DIV 1000000, CAST('1970-01-01 00:00:00' AS DATETIME))
       END AS expire,
       subnet_id,
       fqdn_forward <> 0 AS fqdn_fwd,
       fqdn_reverse <> 0 AS fqdn_rev,
       hostname,
       state,
       NULLIF(user_context, '') AS user_context,
       REGEXP_REPLACE(LOWER(HEX(NULLIF(relay_id, ''))), '(..)(?!$)', /*!80000 '$1:' */ /*M!100000 '\\1:' */) AS relay_id,
       REGEXP_REPLACE(LOWER(HEX(NULLIF(remote_id, ''))), '(..)(?!$)', /*!80000 '$1:' */ /*M!100000 '\\1:' */) AS remote_id,
       pool_id,
       CASE state WHEN 0 THEN 'default' WHEN 1 THEN 'declined' WHEN 2 THEN 'expired-reclaimed'
                  WHEN 3 THEN 'released' WHEN 4 THEN 'registered' ELSE 'unknown' END AS state_name
  FROM lease
 WHERE kind = 4;

CREATE OR REPLACE VIEW leases_expiring AS
SELECT CASE kind WHEN 4 THEN 4 ELSE 6 END AS family,
       CASE kind WHEN 4 THEN 'V4' WHEN 6 THEN 'IA_NA' ELSE 'IA_PD' END AS lease_type_name,
       CASE WHEN LENGTH(raw) - LENGTH(REPLACE(raw, ':', '')) = CASE WHEN raw LIKE '::%' OR raw LIKE '%::' THEN 8 ELSE 7 END
            THEN TRIM(BOTH ':' FROM REPLACE(raw, '::', ':0:')) ELSE raw END AS address,
       prefix_length AS prefix_len,
       CASE LENGTH(hwaddr) WHEN 6 THEN LOWER(CONCAT_WS(':', HEX(SUBSTR(hwaddr, 1, 1)), HEX(SUBSTR(hwaddr, 2, 1)), HEX(SUBSTR(hwaddr, 3, 1)),
                                                        HEX(SUBSTR(hwaddr, 4, 1)), HEX(SUBSTR(hwaddr, 5, 1)), HEX(SUBSTR(hwaddr, 6, 1))))
            ELSE REGEXP_REPLACE(LOWER(HEX(NULLIF(hwaddr, ''))), '(..)(?!$)', /*!80000 '$1:' */ /*M!100000 '\\1:' */) END AS hwaddr,
       REGEXP_REPLACE(LOWER(HEX(NULLIF(client_id, ''))), '(..)(?!$)', /*!80000 '$1:' */ /*M!100000 '\\1:' */) AS client_id,
       hostname,
       subnet_id,
       pool_id,
       TIMESTAMPADD(SECOND, expires_at DIV 1000000, CAST('1970-01-01 00:00:00' AS DATETIME)) AS expire,
       (expires_at - TIMESTAMPDIFF(MICROSECOND, '1970-01-01', UTC_TIMESTAMP(6))) DIV 1000000 AS seconds_left
  FROM (SELECT lease.*, INET6_NTOA(address) AS raw
          FROM lease
         WHERE state IN (0, 4) AND expires_at < 9223372036854775807 AND expires_at > TIMESTAMPDIFF(MICROSECOND, '1970-01-01', UTC_TIMESTAMP(6))) AS l;

CREATE OR REPLACE VIEW frontend_pool AS
WITH written AS (
    SELECT bytes,
           CASE WHEN LENGTH(raw) - LENGTH(REPLACE(raw, ':', '')) = CASE WHEN raw LIKE '::%' OR raw LIKE '%::' THEN 8 ELSE 7 END
                THEN TRIM(BOTH ':' FROM REPLACE(raw, '::', ':0:')) ELSE raw END AS text
      FROM (SELECT bytes, INET6_NTOA(bytes) AS raw
              FROM (SELECT first_address AS bytes FROM configured_pool UNION SELECT last_address FROM configured_pool) AS b) AS r
)
SELECT CONVERT(p.frontend USING utf8mb4) AS frontend,
       CASE p.kind WHEN 4 THEN 4 ELSE 6 END AS family,
       CASE p.kind WHEN 4 THEN 'V4' WHEN 6 THEN 'IA_NA' ELSE 'IA_PD' END AS lease_type_name,
       p.subnet_id,
       p.prefix,
       NULLIF(p.shared_network, '') AS shared_network,
       p.pool_id,
       a.text AS first_address,
       z.text AS last_address,
       p.prefix_length AS prefix_len,
       p.addresses,
       TIMESTAMPADD(SECOND, p.configured_at DIV 1000000, CAST('1970-01-01 00:00:00' AS DATETIME)) AS configured
  FROM configured_pool AS p JOIN frontend AS f ON f.name = p.frontend
  JOIN written AS a ON a.bytes = p.first_address JOIN written AS z ON z.bytes = p.last_address;

CREATE OR REPLACE VIEW pool_utilisation AS
WITH written AS (
    SELECT bytes,
           CASE WHEN LENGTH(raw) - LENGTH(REPLACE(raw, ':', '')) = CASE WHEN raw LIKE '::%' OR raw LIKE '%::' THEN 8 ELSE 7 END
                THEN TRIM(BOTH ':' FROM REPLACE(raw, '::', ':0:')) ELSE raw END AS text
      FROM (SELECT bytes, INET6_NTOA(bytes) AS raw
              FROM (SELECT first_address AS bytes FROM configured_pool UNION SELECT last_address FROM configured_pool) AS b) AS r
), claimed AS (
    SELECT p.*, CASE WHEN f.state = 1 AND f.seen_at > TIMESTAMPDIFF(MICROSECOND, '1970-01-01', UTC_TIMESTAMP(6)) - 60000000
                     THEN p.frontend END AS serving,
           RANK() OVER (PARTITION BY p.kind, p.subnet_id ORDER BY p.configured_at DESC, p.frontend DESC) AS place
      FROM configured_pool AS p JOIN frontend AS f ON f.name = p.frontend
), configured AS (
    SELECT kind, subnet_id, pool_id,
           MAX(CASE WHEN place = 1 THEN prefix END) AS prefix,
           MAX(CASE WHEN place = 1 THEN NULLIF(shared_network, '') END) AS shared_network,
           COUNT(CASE WHEN place = 1 THEN 1 END) AS pools,
           MIN(CASE WHEN place = 1 THEN first_address END) AS first_address,
           MAX(CASE WHEN place = 1 THEN last_address END) AS last_address,
           MAX(CASE WHEN place = 1 THEN prefix_length END) AS prefix_len,
           CAST(LEAST(SUM(CASE WHEN place = 1 THEN addresses END), 9223372036854775807) AS SIGNED) AS total,
           COUNT(DISTINCT serving) AS frontends
      FROM claimed
     GROUP BY kind, subnet_id, pool_id
    HAVING MIN(place) = 1
), counted AS (
    SELECT kind, subnet_id, pool_id,
           COUNT(CASE WHEN state IN (0, 4) AND expires_at > TIMESTAMPDIFF(MICROSECOND, '1970-01-01', UTC_TIMESTAMP(6))
                      THEN 1 END) AS assigned,
           COUNT(CASE WHEN state = 1 AND expires_at > TIMESTAMPDIFF(MICROSECOND, '1970-01-01', UTC_TIMESTAMP(6))
                      THEN 1 END) AS declined,
           COUNT(*) AS known
      FROM lease
     GROUP BY kind, subnet_id, pool_id
), pool AS (
    SELECT kind, subnet_id, pool_id, MAX(prefix) AS prefix, MAX(shared_network) AS shared_network,
           MAX(pools) AS pools, MAX(first_address) AS first_address, MAX(last_address) AS last_address,
           MAX(prefix_len) AS prefix_len, MAX(total) AS total, MAX(assigned) AS assigned,
           MAX(declined) AS declined, MAX(known) - MAX(assigned) - MAX(declined) AS remembered,
           MAX(frontends) AS frontends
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
       CAST((1000 * (assigned + declined) + total DIV 2) DIV NULLIF(total, 0) / 10 AS DECIMAL(20, 1)) AS percent,
       frontends
  FROM pool LEFT JOIN written AS a ON a.bytes = first_address LEFT JOIN written AS z ON z.bytes = last_address;

CREATE OR REPLACE VIEW subnet_utilisation AS
SELECT family, lease_type_name, subnet_id, prefix, shared_network, pools, total, assigned, declined, remembered,
       CASE WHEN total > assigned + declined THEN total - assigned - declined WHEN total >= 0 THEN 0 END AS free,
       CAST((1000 * (assigned + declined) + total DIV 2) DIV NULLIF(total, 0) / 10 AS DECIMAL(20, 1)) AS percent,
       frontends
  FROM (SELECT family, lease_type_name, subnet_id, MAX(prefix) AS prefix, MAX(shared_network) AS shared_network,
               CAST(SUM(pools) AS SIGNED) AS pools, CAST(LEAST(SUM(total), 9223372036854775807) AS SIGNED) AS total,
               CAST(SUM(assigned) AS SIGNED) AS assigned, CAST(SUM(declined) AS SIGNED) AS declined,
               CAST(SUM(remembered) AS SIGNED) AS remembered, MAX(frontends) AS frontends
          FROM pool_utilisation
         GROUP BY family, lease_type_name, subnet_id) AS subnet;

CREATE TABLE IF NOT EXISTS lease_change (
    address varchar(45) CHARACTER SET utf8mb4 COLLATE utf8mb4_bin NOT NULL,
    write_id bigint NOT NULL,
    changed_at datetime(6) NOT NULL,
    event smallint NOT NULL,
    kind smallint NOT NULL,
    prefix_length smallint NOT NULL,
    subnet_id bigint NOT NULL,
    pool_id bigint NOT NULL,
    iaid bigint NOT NULL,
    hwaddr varchar(59) CHARACTER SET utf8mb4 COLLATE utf8mb4_bin,
    client_id varchar(764) CHARACTER SET utf8mb4 COLLATE utf8mb4_bin,
    hostname varchar(255) CHARACTER SET utf8mb4 COLLATE utf8mb4_bin NOT NULL,
    state smallint NOT NULL,
    valid_lifetime bigint NOT NULL,
    expires_at bigint NOT NULL,
    relay_id varbinary(255) NOT NULL,
    remote_id varbinary(255) NOT NULL,
    frontend varchar(255) CHARACTER SET utf8mb4 COLLATE utf8mb4_bin NOT NULL,
    PRIMARY KEY (address, write_id),
    KEY lease_change_changed_at (changed_at),
    KEY lease_change_hwaddr (hwaddr, changed_at),
    KEY lease_change_client_id (client_id (191), changed_at),
    CONSTRAINT lease_change_row_check CHECK (event BETWEEN 1 AND 255 AND kind BETWEEN 0 AND 255)
) ENGINE=InnoDB;

CREATE OR REPLACE VIEW lease_history AS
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
       CASE WHEN expires_at = 9223372036854775807 THEN CAST('9999-12-31 23:59:59' AS DATETIME)
            ELSE TIMESTAMPADD(SECOND, expires_at DIV 1000000, CAST('1970-01-01 00:00:00' AS DATETIME))
       END AS expire,
       REGEXP_REPLACE(LOWER(HEX(NULLIF(relay_id, ''))), '(..)(?!$)', /*!80000 '$1:' */ /*M!100000 '\\1:' */) AS relay_id,
       REGEXP_REPLACE(LOWER(HEX(NULLIF(remote_id, ''))), '(..)(?!$)', /*!80000 '$1:' */ /*M!100000 '\\1:' */) AS remote_id,
       frontend,
       write_id
  FROM lease_change;

CREATE TABLE IF NOT EXISTS reservation (
    subnet_id bigint NOT NULL,
    identifier_type varchar(10) CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
    identifier varchar(764) CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
    address varchar(15) CHARACTER SET utf8mb4 COLLATE utf8mb4_bin,
    address_unique smallint DEFAULT 1,
    hostname varchar(255) CHARACTER SET utf8mb4 COLLATE utf8mb4_bin,
    next_server varchar(15) CHARACTER SET utf8mb4 COLLATE utf8mb4_bin,
    server_hostname varchar(63) CHARACTER SET utf8mb4 COLLATE utf8mb4_bin,
    boot_file_name varchar(127) CHARACTER SET utf8mb4 COLLATE utf8mb4_bin,
    client_classes mediumtext CHARACTER SET utf8mb4 COLLATE utf8mb4_bin,
    option_data mediumtext CHARACTER SET utf8mb4 COLLATE utf8mb4_bin,
    user_context mediumtext CHARACTER SET utf8mb4 COLLATE utf8mb4_bin,
    PRIMARY KEY (identifier, identifier_type, subnet_id),
    UNIQUE KEY reservation_address_key (address, subnet_id, address_unique),
    CONSTRAINT reservation_subnet_id_check CHECK (subnet_id BETWEEN 0 AND 4294967295),
    CONSTRAINT reservation_identifier_type_check CHECK (
        identifier_type IN ('hw-address', 'duid', 'circuit-id', 'client-id', 'flex-id')),
    CONSTRAINT reservation_identifier_check CHECK (
        identifier REGEXP '^[0-9a-f]{2}(:[0-9a-f]{2})*$' AND MOD(length(identifier), 3) = 2),
    CONSTRAINT reservation_address_check CHECK (
        address <=> CONVERT(INET_NTOA(INET_ATON(address)) USING utf8mb4) COLLATE utf8mb4_bin),
    CONSTRAINT reservation_address_unique_check CHECK (address_unique = 1),
    CONSTRAINT reservation_next_server_check CHECK (
        next_server <=> CONVERT(INET_NTOA(INET_ATON(next_server)) USING utf8mb4) COLLATE utf8mb4_bin),
    CONSTRAINT reservation_option_data_check CHECK (JSON_VALID(option_data) AND JSON_TYPE(option_data) = 'ARRAY'),
    CONSTRAINT reservation_user_context_check CHECK (JSON_VALID(user_context) AND JSON_TYPE(user_context) = 'OBJECT')
) ENGINE=InnoDB;

CREATE OR REPLACE VIEW reservation4 AS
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

CREATE TABLE IF NOT EXISTS server_duid (
    duid_id bigint NOT NULL,
    duid varbinary(130) NOT NULL,
    created_at bigint NOT NULL,
    PRIMARY KEY (duid_id),
    UNIQUE KEY server_duid_key (duid),
    CONSTRAINT server_duid_row_check CHECK (length(duid) BETWEEN 3 AND 130)
) ENGINE=InnoDB;

CREATE TABLE IF NOT EXISTS reservation_ipv6 (
    subnet_id bigint NOT NULL,
    identifier_type varchar(10) CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
    identifier varchar(764) CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
    number smallint NOT NULL DEFAULT 1,
    address varchar(39) CHARACTER SET utf8mb4 COLLATE utf8mb4_bin,
    prefix_len smallint NOT NULL DEFAULT 128,
    address_unique smallint DEFAULT 1,
    excluded_prefix varchar(39) CHARACTER SET utf8mb4 COLLATE utf8mb4_bin,
    excluded_prefix_len smallint,
    hostname varchar(255) CHARACTER SET utf8mb4 COLLATE utf8mb4_bin,
    client_classes mediumtext CHARACTER SET utf8mb4 COLLATE utf8mb4_bin,
    option_data mediumtext CHARACTER SET utf8mb4 COLLATE utf8mb4_bin,
    user_context mediumtext CHARACTER SET utf8mb4 COLLATE utf8mb4_bin,
    PRIMARY KEY (identifier, identifier_type, subnet_id, number),
    UNIQUE KEY reservation6_address_key (address, subnet_id, address_unique),
    CONSTRAINT reservation6_subnet_id_check CHECK (subnet_id BETWEEN 0 AND 4294967295),
    CONSTRAINT reservation6_identifier_type_check CHECK (identifier_type IN ('duid', 'hw-address', 'flex-id')),
    CONSTRAINT reservation6_identifier_check CHECK (
        identifier REGEXP '^[0-9a-f]{2}(:[0-9a-f]{2})*$' AND MOD(length(identifier), 3) = 2),
    CONSTRAINT reservation6_number_check CHECK (
        number BETWEEN 1 AND 999
        AND (number = 1 OR coalesce(hostname, client_classes, option_data, user_context) IS NULL)),
    CONSTRAINT reservation6_address_check CHECK (
        address <=> CONVERT(CASE WHEN INET6_ATON(TRIM(BOTH ':' FROM REPLACE(INET6_NTOA(INET6_ATON(address)), '::', ':0:'))) IS NULL
                                 THEN INET6_NTOA(INET6_ATON(address))
                                 ELSE TRIM(BOTH ':' FROM REPLACE(INET6_NTOA(INET6_ATON(address)), '::', ':0:')) END
                            USING utf8mb4) COLLATE utf8mb4_bin
        AND (address IS NULL OR address LIKE '%:%')),
    CONSTRAINT reservation6_prefix_len_check CHECK (prefix_len BETWEEN 1 AND 128),
    CONSTRAINT reservation6_address_unique_check CHECK (address_unique = 1),
    CONSTRAINT reservation6_excluded_prefix_check CHECK (
        (excluded_prefix IS NULL) = (excluded_prefix_len IS NULL)
        AND (excluded_prefix IS NULL OR excluded_prefix LIKE '%:%' AND INET6_ATON(excluded_prefix) IS NOT NULL)),
    CONSTRAINT reservation6_excluded_prefix_len_check CHECK (
        excluded_prefix_len > prefix_len AND excluded_prefix_len <= 128),
    CONSTRAINT reservation6_option_data_check CHECK (JSON_VALID(option_data) AND JSON_TYPE(option_data) = 'ARRAY'),
    CONSTRAINT reservation6_user_context_check CHECK (JSON_VALID(user_context) AND JSON_TYPE(user_context) = 'OBJECT')
) ENGINE=InnoDB;

CREATE OR REPLACE VIEW reservation6 AS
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

CREATE TABLE IF NOT EXISTS lease_index (
    address varbinary(16) NOT NULL,
    kind smallint NOT NULL,
    state smallint NOT NULL,
    hwaddr_hash integer NOT NULL,
    client_id_hash integer NOT NULL,
    hostname_hash integer NOT NULL,
    subnet_id bigint NOT NULL,
    pool_id bigint NOT NULL,
    PRIMARY KEY (address),
    KEY lease_index_hwaddr (hwaddr_hash),
    KEY lease_index_client_id (client_id_hash),
    KEY lease_index_hostname (hostname_hash)
) ENGINE=InnoDB;

CREATE TABLE IF NOT EXISTS lease_count (
    kind smallint NOT NULL,
    subnet_id bigint NOT NULL,
    pool_id bigint NOT NULL,
    assigned bigint NOT NULL,
    declined bigint NOT NULL,
    given bigint NOT NULL,
    reclaimed bigint NOT NULL,
    reclaimed_declined bigint NOT NULL,
    version bigint NOT NULL,
    PRIMARY KEY (kind, subnet_id, pool_id)
) ENGINE=InnoDB;

CREATE TABLE IF NOT EXISTS lease_index_state (
    version bigint NOT NULL,
    turned_at bigint NOT NULL,
    changed_at bigint NOT NULL,
    changed_address varbinary(16) NOT NULL,
    walked_address varbinary(16) NOT NULL,
    complete smallint NOT NULL,
    PRIMARY KEY (version)
) ENGINE=InnoDB;

ALTER TABLE reservation_ipv6
    DROP CONSTRAINT reservation6_address_check,
    ADD CONSTRAINT reservation6_address_check CHECK (
        address <=> CONVERT(CASE WHEN IS_IPV6(TRIM(BOTH ':' FROM REPLACE(INET6_NTOA(INET6_ATON(address)), '::', ':0:')))
                                 THEN TRIM(BOTH ':' FROM REPLACE(INET6_NTOA(INET6_ATON(address)), '::', ':0:'))
                                 ELSE INET6_NTOA(INET6_ATON(address)) END
                            USING utf8mb4) COLLATE utf8mb4_bin
        AND (address IS NULL OR address LIKE '%:%'));

CREATE INDEX reservation_by_subnet ON reservation (subnet_id, identifier, identifier_type);

CREATE INDEX reservation6_by_subnet ON reservation_ipv6 (subnet_id, identifier, identifier_type);

CREATE OR REPLACE VIEW lease4 AS
SELECT INET6_NTOA(address) AS address,
       CASE LENGTH(hwaddr) WHEN 6 THEN LOWER(CONCAT_WS(_latin1':', HEX(SUBSTR(hwaddr, 1, 1)), HEX(SUBSTR(hwaddr, 2, 1)), HEX(SUBSTR(hwaddr, 3, 1)),
                                                        HEX(SUBSTR(hwaddr, 4, 1)), HEX(SUBSTR(hwaddr, 5, 1)), HEX(SUBSTR(hwaddr, 6, 1))))
            ELSE REGEXP_REPLACE(LOWER(HEX(NULLIF(hwaddr, ''))), _latin1'(..)(?!$)', /*!80000 _latin1'$1:' */ /*M!100000 _latin1'\\1:' */) END AS hwaddr,
       REGEXP_REPLACE(LOWER(HEX(NULLIF(client_id, ''))), _latin1'(..)(?!$)', /*!80000 _latin1'$1:' */ /*M!100000 _latin1'\\1:' */) AS client_id,
       valid_lifetime,
       CASE WHEN expires_at = 9223372036854775807 THEN CAST('9999-12-31 23:59:59' AS DATETIME)
            ELSE TIMESTAMPADD(SECOND, expires_at DIV 1000000, CAST('1970-01-01 00:00:00' AS DATETIME))
       END AS expire,
       subnet_id,
       fqdn_forward <> 0 AS fqdn_fwd,
       fqdn_reverse <> 0 AS fqdn_rev,
       hostname,
       state,
       NULLIF(user_context, '') AS user_context,
       REGEXP_REPLACE(LOWER(HEX(NULLIF(relay_id, ''))), _latin1'(..)(?!$)', /*!80000 _latin1'$1:' */ /*M!100000 _latin1'\\1:' */) AS relay_id,
       REGEXP_REPLACE(LOWER(HEX(NULLIF(remote_id, ''))), _latin1'(..)(?!$)', /*!80000 _latin1'$1:' */ /*M!100000 _latin1'\\1:' */) AS remote_id,
       pool_id,
       CASE state WHEN 0 THEN _latin1'default' WHEN 1 THEN _latin1'declined' WHEN 2 THEN _latin1'expired-reclaimed'
                  WHEN 3 THEN _latin1'released' WHEN 4 THEN _latin1'registered' ELSE _latin1'unknown' END AS state_name
  FROM lease
 WHERE kind = 4;

CREATE OR REPLACE VIEW frontend_status AS
SELECT CONVERT(name USING utf8mb4) AS name,
       server_identifiers,
       CONCAT(CASE WHEN gossip_address LIKE _latin1'%:%' THEN CONCAT(_latin1'[', gossip_address, _latin1']') ELSE gossip_address END,
              _latin1':', gossip_port) AS gossip_endpoint,
       version,
       state,
       CASE state WHEN 1 THEN _latin1'serving' WHEN 2 THEN _latin1'not-serving' WHEN 3 THEN _latin1'left' ELSE _latin1'unknown' END AS state_name,
       TIMESTAMPADD(SECOND, started_at DIV 1000000, CAST('1970-01-01 00:00:00' AS DATETIME)) AS started,
       TIMESTAMPADD(SECOND, seen_at DIV 1000000, CAST('1970-01-01 00:00:00' AS DATETIME)) AS last_seen
  FROM frontend;

CREATE OR REPLACE VIEW lease6 AS
SELECT CASE WHEN LENGTH(raw) - LENGTH(REPLACE(raw, _latin1':', _latin1'')) = CASE WHEN raw LIKE _latin1'::%' OR raw LIKE _latin1'%::' THEN 8 ELSE 7 END
            THEN TRIM(BOTH _latin1':' FROM REPLACE(raw, _latin1'::', _latin1':0:')) ELSE raw END AS address,
       REGEXP_REPLACE(LOWER(HEX(NULLIF(client_id, ''))), _latin1'(..)(?!$)', /*!80000 _latin1'$1:' */ /*M!100000 _latin1'\\1:' */) AS duid,
       valid_lifetime,
       CASE WHEN expires_at = 9223372036854775807 THEN CAST('9999-12-31 23:59:59' AS DATETIME)
            ELSE TIMESTAMPADD(SECOND, expires_at DIV 1000000, CAST('1970-01-01 00:00:00' AS DATETIME))
       END AS expire,
       subnet_id,
       preferred_lifetime AS pref_lifetime,
       CASE kind WHEN 6 THEN 0 ELSE 2 END AS lease_type,
       iaid,
       prefix_length AS prefix_len,
       fqdn_forward <> 0 AS fqdn_fwd,
       fqdn_reverse <> 0 AS fqdn_rev,
       hostname,
       REGEXP_REPLACE(LOWER(HEX(NULLIF(hwaddr, ''))), _latin1'(..)(?!$)', /*!80000 _latin1'$1:' */ /*M!100000 _latin1'\\1:' */) AS hwaddr,
       state,
       NULLIF(user_context, '') AS user_context,
       REGEXP_REPLACE(LOWER(HEX(NULLIF(relay_id, ''))), _latin1'(..)(?!$)', /*!80000 _latin1'$1:' */ /*M!100000 _latin1'\\1:' */) AS relay_id,
       REGEXP_REPLACE(LOWER(HEX(NULLIF(remote_id, ''))), _latin1'(..)(?!$)', /*!80000 _latin1'$1:' */ /*M!100000 _latin1'\\1:' */) AS remote_id,
       pool_id,
       CASE state WHEN 0 THEN _latin1'default' WHEN 1 THEN _latin1'declined' WHEN 2 THEN _latin1'expired-reclaimed'
                  WHEN 3 THEN _latin1'released' WHEN 4 THEN _latin1'registered' ELSE _latin1'unknown' END AS state_name,
       CASE kind WHEN 6 THEN _latin1'IA_NA' ELSE _latin1'IA_PD' END AS lease_type_name
  FROM (SELECT lease.*, INET6_NTOA(address) AS raw FROM lease WHERE kind IN (6, 7)) AS l;

CREATE OR REPLACE VIEW leases_expiring AS
SELECT CASE kind WHEN 4 THEN 4 ELSE 6 END AS family,
       CASE kind WHEN 4 THEN _latin1'V4' WHEN 6 THEN _latin1'IA_NA' ELSE _latin1'IA_PD' END AS lease_type_name,
       CASE WHEN LENGTH(raw) - LENGTH(REPLACE(raw, _latin1':', _latin1'')) = CASE WHEN raw LIKE _latin1'::%' OR raw LIKE _latin1'%::' THEN 8 ELSE 7 END
            THEN TRIM(BOTH _latin1':' FROM REPLACE(raw, _latin1'::', _latin1':0:')) ELSE raw END AS address,
       prefix_length AS prefix_len,
       CASE LENGTH(hwaddr) WHEN 6 THEN LOWER(CONCAT_WS(_latin1':', HEX(SUBSTR(hwaddr, 1, 1)), HEX(SUBSTR(hwaddr, 2, 1)), HEX(SUBSTR(hwaddr, 3, 1)),
                                                        HEX(SUBSTR(hwaddr, 4, 1)), HEX(SUBSTR(hwaddr, 5, 1)), HEX(SUBSTR(hwaddr, 6, 1))))
            ELSE REGEXP_REPLACE(LOWER(HEX(NULLIF(hwaddr, ''))), _latin1'(..)(?!$)', /*!80000 _latin1'$1:' */ /*M!100000 _latin1'\\1:' */) END AS hwaddr,
       REGEXP_REPLACE(LOWER(HEX(NULLIF(client_id, ''))), _latin1'(..)(?!$)', /*!80000 _latin1'$1:' */ /*M!100000 _latin1'\\1:' */) AS client_id,
       hostname,
       subnet_id,
       pool_id,
       TIMESTAMPADD(SECOND, expires_at DIV 1000000, CAST('1970-01-01 00:00:00' AS DATETIME)) AS expire,
       (expires_at - TIMESTAMPDIFF(MICROSECOND, '1970-01-01', UTC_TIMESTAMP(6))) DIV 1000000 AS seconds_left
  FROM (SELECT lease.*, INET6_NTOA(address) AS raw
          FROM lease
         WHERE state IN (0, 4) AND expires_at < 9223372036854775807 AND expires_at > TIMESTAMPDIFF(MICROSECOND, '1970-01-01', UTC_TIMESTAMP(6))) AS l;

CREATE OR REPLACE VIEW frontend_pool AS
WITH written AS (
    SELECT bytes,
           CASE WHEN LENGTH(raw) - LENGTH(REPLACE(raw, _latin1':', _latin1'')) = CASE WHEN raw LIKE _latin1'::%' OR raw LIKE _latin1'%::' THEN 8 ELSE 7 END
                THEN TRIM(BOTH _latin1':' FROM REPLACE(raw, _latin1'::', _latin1':0:')) ELSE raw END AS text
      FROM (SELECT bytes, INET6_NTOA(bytes) AS raw
              FROM (SELECT first_address AS bytes FROM configured_pool UNION SELECT last_address FROM configured_pool) AS b) AS r
)
SELECT CONVERT(p.frontend USING utf8mb4) AS frontend,
       CASE p.kind WHEN 4 THEN 4 ELSE 6 END AS family,
       CASE p.kind WHEN 4 THEN _latin1'V4' WHEN 6 THEN _latin1'IA_NA' ELSE _latin1'IA_PD' END AS lease_type_name,
       p.subnet_id,
       p.prefix,
       NULLIF(p.shared_network, '') AS shared_network,
       p.pool_id,
       a.text AS first_address,
       z.text AS last_address,
       p.prefix_length AS prefix_len,
       p.addresses,
       TIMESTAMPADD(SECOND, p.configured_at DIV 1000000, CAST('1970-01-01 00:00:00' AS DATETIME)) AS configured
  FROM configured_pool AS p JOIN frontend AS f ON f.name = p.frontend
  JOIN written AS a ON a.bytes = p.first_address JOIN written AS z ON z.bytes = p.last_address;

CREATE OR REPLACE VIEW pool_utilisation AS
WITH written AS (
    SELECT bytes,
           CASE WHEN LENGTH(raw) - LENGTH(REPLACE(raw, _latin1':', _latin1'')) = CASE WHEN raw LIKE _latin1'::%' OR raw LIKE _latin1'%::' THEN 8 ELSE 7 END
                THEN TRIM(BOTH _latin1':' FROM REPLACE(raw, _latin1'::', _latin1':0:')) ELSE raw END AS text
      FROM (SELECT bytes, INET6_NTOA(bytes) AS raw
              FROM (SELECT first_address AS bytes FROM configured_pool UNION SELECT last_address FROM configured_pool) AS b) AS r
), claimed AS (
    SELECT p.*, CASE WHEN f.state = 1 AND f.seen_at > TIMESTAMPDIFF(MICROSECOND, '1970-01-01', UTC_TIMESTAMP(6)) - 60000000
                     THEN p.frontend END AS serving,
           RANK() OVER (PARTITION BY p.kind, p.subnet_id ORDER BY p.configured_at DESC, p.frontend DESC) AS place
      FROM configured_pool AS p JOIN frontend AS f ON f.name = p.frontend
), configured AS (
    SELECT kind, subnet_id, pool_id,
           MAX(CASE WHEN place = 1 THEN prefix END) AS prefix,
           MAX(CASE WHEN place = 1 THEN NULLIF(shared_network, '') END) AS shared_network,
           COUNT(CASE WHEN place = 1 THEN 1 END) AS pools,
           MIN(CASE WHEN place = 1 THEN first_address END) AS first_address,
           MAX(CASE WHEN place = 1 THEN last_address END) AS last_address,
           MAX(CASE WHEN place = 1 THEN prefix_length END) AS prefix_len,
           CAST(LEAST(SUM(CASE WHEN place = 1 THEN addresses END), 9223372036854775807) AS SIGNED) AS total,
           COUNT(DISTINCT serving) AS frontends
      FROM claimed
     GROUP BY kind, subnet_id, pool_id
    HAVING MIN(place) = 1
), counted AS (
    SELECT kind, subnet_id, pool_id,
           COUNT(CASE WHEN state IN (0, 4) AND expires_at > TIMESTAMPDIFF(MICROSECOND, '1970-01-01', UTC_TIMESTAMP(6))
                      THEN 1 END) AS assigned,
           COUNT(CASE WHEN state = 1 AND expires_at > TIMESTAMPDIFF(MICROSECOND, '1970-01-01', UTC_TIMESTAMP(6))
                      THEN 1 END) AS declined,
           COUNT(*) AS known
      FROM lease
     GROUP BY kind, subnet_id, pool_id
), pool AS (
    SELECT kind, subnet_id, pool_id, MAX(prefix) AS prefix, MAX(shared_network) AS shared_network,
           MAX(pools) AS pools, MAX(first_address) AS first_address, MAX(last_address) AS last_address,
           MAX(prefix_len) AS prefix_len, MAX(total) AS total, MAX(assigned) AS assigned,
           MAX(declined) AS declined, MAX(known) - MAX(assigned) - MAX(declined) AS remembered,
           MAX(frontends) AS frontends
      FROM (SELECT kind, subnet_id, pool_id, prefix, shared_network, pools, first_address, last_address,
                   prefix_len, total, 0 AS assigned, 0 AS declined, 0 AS known, frontends
              FROM configured
            UNION ALL
            SELECT kind, subnet_id, pool_id, NULL, NULL, 0, NULL, NULL, NULL, NULL, assigned, declined, known, 0
              FROM counted) AS part
     GROUP BY kind, subnet_id, pool_id
)
SELECT CASE kind WHEN 4 THEN 4 ELSE 6 END AS family,
       CASE kind WHEN 4 THEN _latin1'V4' WHEN 6 THEN _latin1'IA_NA' ELSE _latin1'IA_PD' END AS lease_type_name,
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
       CAST((1000 * (assigned + declined) + total DIV 2) DIV NULLIF(total, 0) / 10 AS DECIMAL(20, 1)) AS percent,
       frontends
  FROM pool LEFT JOIN written AS a ON a.bytes = first_address LEFT JOIN written AS z ON z.bytes = last_address;

CREATE OR REPLACE VIEW lease_history AS
SELECT changed_at AS changed,
       event,
       CASE event WHEN 1 THEN _latin1'assigned' WHEN 2 THEN _latin1'renewed' WHEN 3 THEN _latin1'released' WHEN 4 THEN _latin1'declined'
                  WHEN 5 THEN _latin1'moved' WHEN 6 THEN _latin1'expired' WHEN 7 THEN _latin1'removed' ELSE _latin1'unknown' END AS event_name,
       address,
       prefix_length AS prefix_len,
       CASE kind WHEN 4 THEN 3 WHEN 6 THEN 0 WHEN 7 THEN 2 END AS lease_type,
       CASE kind WHEN 4 THEN _latin1'V4' WHEN 6 THEN _latin1'IA_NA' WHEN 7 THEN _latin1'IA_PD' ELSE _latin1'unknown' END AS lease_type_name,
       subnet_id,
       pool_id,
       iaid,
       hwaddr,
       client_id,
       hostname,
       state,
       CASE state WHEN 0 THEN _latin1'default' WHEN 1 THEN _latin1'declined' WHEN 2 THEN _latin1'expired-reclaimed'
                  WHEN 3 THEN _latin1'released' WHEN 4 THEN _latin1'registered' ELSE _latin1'unknown' END AS state_name,
       valid_lifetime,
       CASE WHEN expires_at = 9223372036854775807 THEN CAST('9999-12-31 23:59:59' AS DATETIME)
            ELSE TIMESTAMPADD(SECOND, expires_at DIV 1000000, CAST('1970-01-01 00:00:00' AS DATETIME))
       END AS expire,
       REGEXP_REPLACE(LOWER(HEX(NULLIF(relay_id, ''))), _latin1'(..)(?!$)', /*!80000 _latin1'$1:' */ /*M!100000 _latin1'\\1:' */) AS relay_id,
       REGEXP_REPLACE(LOWER(HEX(NULLIF(remote_id, ''))), _latin1'(..)(?!$)', /*!80000 _latin1'$1:' */ /*M!100000 _latin1'\\1:' */) AS remote_id,
       frontend,
       write_id
  FROM lease_change;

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

CREATE TABLE IF NOT EXISTS config_revision (
    revision bigint NOT NULL,
    write_id bigint NOT NULL,
    made_at bigint NOT NULL,
    author varchar(255) CHARACTER SET utf8mb4 COLLATE utf8mb4_bin NOT NULL,
    remark varchar(4000) CHARACTER SET utf8mb4 COLLATE utf8mb4_bin NOT NULL,
    PRIMARY KEY (revision),
    CONSTRAINT config_revision_row_check CHECK (revision >= 1 AND write_id >= 0)
) ENGINE=InnoDB;

CREATE TABLE IF NOT EXISTS config_object (
    revision bigint NOT NULL,
    family smallint NOT NULL,
    kind smallint NOT NULL,
    name varbinary(1020) NOT NULL,
    tags mediumtext CHARACTER SET utf8mb4 COLLATE utf8mb4_bin NOT NULL,
    body mediumtext CHARACTER SET utf8mb4 COLLATE utf8mb4_bin NOT NULL,
    PRIMARY KEY (revision, family, kind, name),
    KEY config_object_by_name (name, kind, family, revision),
    CONSTRAINT config_object_row_check CHECK (revision >= 1 AND family IN (4, 6) AND kind BETWEEN 1 AND 255)
) ENGINE=InnoDB;

CREATE TABLE IF NOT EXISTS config_use (
    frontend varbinary(255) NOT NULL,
    tag4 varchar(256) CHARACTER SET utf8mb4 COLLATE utf8mb4_bin NOT NULL,
    tag6 varchar(256) CHARACTER SET utf8mb4 COLLATE utf8mb4_bin NOT NULL,
    revision bigint NOT NULL,
    refused bigint NOT NULL,
    error varchar(4000) CHARACTER SET utf8mb4 COLLATE utf8mb4_bin NOT NULL,
    reported_at bigint NOT NULL,
    PRIMARY KEY (frontend)
) ENGINE=InnoDB;

CREATE TABLE IF NOT EXISTS subscriber (
    subscriber_key bigint NOT NULL,
    family smallint NOT NULL,
    name varbinary(255) NOT NULL,
    kinds bigint NOT NULL,
    wants_reply smallint NOT NULL,
    kept_for bigint NOT NULL,
    named_at bigint NOT NULL,
    dropped bigint NOT NULL,
    floor_id bigint NOT NULL,
    next_floor_id bigint NOT NULL,
    next_floor_txid bigint NOT NULL,
    PRIMARY KEY (subscriber_key),
    CONSTRAINT subscriber_row_check CHECK (family IN (4, 6) AND kinds BETWEEN 0 AND 4294967295 AND dropped >= 0)
) ENGINE=InnoDB;

CREATE TABLE IF NOT EXISTS lease_event (
    event_id bigint NOT NULL AUTO_INCREMENT,
    subscriber_key bigint NOT NULL,
    made_at bigint NOT NULL,
    body mediumblob NOT NULL,
    PRIMARY KEY (event_id),
    KEY lease_event_by_subscriber (subscriber_key, event_id)
) ENGINE=InnoDB;

CREATE TABLE IF NOT EXISTS lease_slot (
    class_hash bigint NOT NULL,
    slot smallint NOT NULL,
    address varbinary(16) NOT NULL,
    owner varbinary(300) NOT NULL,
    write_id bigint NOT NULL,
    previous_write_id bigint NOT NULL,
    PRIMARY KEY (class_hash, slot),
    KEY lease_slot_by_address (address)
) ENGINE=InnoDB;

CREATE TABLE IF NOT EXISTS pool_sample (
    kind smallint NOT NULL,
    subnet_id bigint NOT NULL,
    sampled_at bigint NOT NULL,
    used bigint NOT NULL,
    total bigint NOT NULL,
    kept_until bigint NOT NULL,
    PRIMARY KEY (kind, subnet_id, sampled_at),
    KEY pool_sample_by_end (kept_until)
) ENGINE=InnoDB;

CREATE TABLE IF NOT EXISTS cluster_log (
    topic smallint NOT NULL,
    logged_at bigint NOT NULL,
    line_id bigint NOT NULL,
    severity smallint NOT NULL,
    frontend varchar(255) CHARACTER SET utf8mb4 COLLATE utf8mb4_bin NOT NULL,
    message_id varchar(255) CHARACTER SET utf8mb4 COLLATE utf8mb4_bin NOT NULL,
    client varchar(1024) CHARACTER SET utf8mb4 COLLATE utf8mb4_bin NOT NULL,
    hostname varchar(1024) CHARACTER SET utf8mb4 COLLATE utf8mb4_bin NOT NULL,
    message text CHARACTER SET utf8mb4 COLLATE utf8mb4_bin NOT NULL,
    PRIMARY KEY (topic, logged_at, line_id)
) ENGINE=InnoDB;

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

CREATE TABLE IF NOT EXISTS account (
    name varchar(255) CHARACTER SET utf8mb4 COLLATE utf8mb4_bin NOT NULL,
    account_id bigint NOT NULL,
    role_id smallint NOT NULL,
    password_hash varchar(255) CHARACTER SET utf8mb4 COLLATE utf8mb4_bin NOT NULL,
    created_at bigint NOT NULL,
    PRIMARY KEY (name)
) ENGINE=InnoDB;

CREATE TABLE IF NOT EXISTS credential (
    digest varbinary(32) NOT NULL,
    kind smallint NOT NULL,
    user_name text CHARACTER SET utf8mb4 COLLATE utf8mb4_bin NOT NULL,
    account_id bigint NOT NULL,
    token_name varchar(255) CHARACTER SET utf8mb4 COLLATE utf8mb4_bin,
    role_id smallint NOT NULL,
    binding varbinary(32) NOT NULL,
    address varchar(255) CHARACTER SET utf8mb4 COLLATE utf8mb4_bin NOT NULL,
    created_at bigint NOT NULL,
    used_at bigint NOT NULL,
    expires_at bigint NOT NULL,
    idle_time bigint NOT NULL,
    PRIMARY KEY (digest),
    UNIQUE KEY credential_by_account (account_id, token_name)
) ENGINE=InnoDB;

CREATE TABLE IF NOT EXISTS audit_record (
    entry_id bigint NOT NULL,
    part bigint NOT NULL,
    recorded_at bigint NOT NULL,
    user_name text CHARACTER SET utf8mb4 COLLATE utf8mb4_bin NOT NULL,
    authenticated_by text CHARACTER SET utf8mb4 COLLATE utf8mb4_bin NOT NULL,
    token_name text CHARACTER SET utf8mb4 COLLATE utf8mb4_bin NOT NULL,
    address text CHARACTER SET utf8mb4 COLLATE utf8mb4_bin NOT NULL,
    frontend text CHARACTER SET utf8mb4 COLLATE utf8mb4_bin NOT NULL,
    action_name text CHARACTER SET utf8mb4 COLLATE utf8mb4_bin NOT NULL,
    service text CHARACTER SET utf8mb4 COLLATE utf8mb4_bin NOT NULL,
    arguments text CHARACTER SET utf8mb4 COLLATE utf8mb4_bin NOT NULL,
    outcome text CHARACTER SET utf8mb4 COLLATE utf8mb4_bin NOT NULL,
    message text CHARACTER SET utf8mb4 COLLATE utf8mb4_bin NOT NULL,
    PRIMARY KEY (entry_id, part),
    KEY audit_record_by_time (recorded_at, entry_id)
) ENGINE=InnoDB;

CREATE TABLE IF NOT EXISTS audit_setting (
    id smallint NOT NULL,
    retention_days bigint NOT NULL,
    PRIMARY KEY (id)
) ENGINE=InnoDB;

CREATE OR REPLACE VIEW audit_trail AS
SELECT e.entry_id,
       TIMESTAMPADD(MICROSECOND, e.recorded_at, CAST('1970-01-01 00:00:00' AS DATETIME(6))) AS happened,
       e.user_name, e.authenticated_by, e.token_name, e.address, e.frontend, e.action_name, e.service, e.arguments,
       COALESCE(r.outcome, e.outcome) AS outcome,
       COALESCE(r.message, e.message) AS message,
       (SELECT GREATEST(MAX(c.part), 1) FROM audit_record c WHERE c.entry_id = e.entry_id) AS occurrences,
       (SELECT TIMESTAMPADD(MICROSECOND, MAX(c.recorded_at), CAST('1970-01-01 00:00:00' AS DATETIME(6)))
          FROM audit_record c WHERE c.entry_id = e.entry_id) AS last_happened
  FROM audit_record e LEFT JOIN audit_record r ON r.entry_id = e.entry_id AND r.part = 1
 WHERE e.part = 0;

CREATE OR REPLACE VIEW audit_expired AS
SELECT recorded_at FROM audit_record
 WHERE recorded_at < TIMESTAMPDIFF(MICROSECOND, '1970-01-01', UTC_TIMESTAMP(6))
                     - 86400000000 * (SELECT COALESCE(MAX(retention_days), 90) FROM audit_setting);

ALTER TABLE account ADD COLUMN subnet_limit text CHARACTER SET utf8mb4 COLLATE utf8mb4_bin;

ALTER TABLE credential ADD COLUMN subnet_limit text CHARACTER SET utf8mb4 COLLATE utf8mb4_bin;

ALTER TABLE account ADD COLUMN role_set_at bigint;

ALTER TABLE account ADD COLUMN limit_set_at bigint;

ALTER TABLE account ADD COLUMN password_set_at bigint;

CREATE TABLE IF NOT EXISTS device (
    device_key varbinary(25) NOT NULL,
    kind smallint NOT NULL,
    subnet_id bigint NOT NULL,
    state smallint NOT NULL,
    reserved smallint NOT NULL,
    used smallint NOT NULL,
    since bigint NOT NULL,
    prefix_length smallint NOT NULL,
    identifier_type smallint NOT NULL,
    search_text varbinary(4096) NOT NULL,
    hostname varbinary(255) NOT NULL,
    hwaddr varbinary(255) NOT NULL,
    maker varbinary(255) NOT NULL,
    device_kind varbinary(255) NOT NULL,
    identifier varbinary(255) NOT NULL,
    vendor_class varbinary(255) NOT NULL,
    circuit_id varbinary(255) NOT NULL,
    remark varbinary(1024) NOT NULL,
    PRIMARY KEY (device_key),
    KEY device_by_subnet (subnet_id)
) ENGINE=InnoDB;

CREATE TABLE IF NOT EXISTS device_sighting (
    device_key varbinary(25) NOT NULL,
    client_hash bigint NOT NULL,
    vendor_class varbinary(255) NOT NULL,
    PRIMARY KEY (device_key)
) ENGINE=InnoDB;

CREATE TABLE IF NOT EXISTS device_progress (
    family smallint NOT NULL,
    complete_until bigint NOT NULL,
    PRIMARY KEY (family)
) ENGINE=InnoDB;

CREATE TABLE IF NOT EXISTS other_server (
    family smallint NOT NULL,
    identifier varbinary(130) NOT NULL,
    subnet_id bigint NOT NULL,
    first_seen bigint NOT NULL,
    last_seen bigint NOT NULL,
    client varbinary(1024) NOT NULL,
    address varbinary(16) NOT NULL,
    PRIMARY KEY (family, identifier, subnet_id)
) ENGINE=InnoDB;

ALTER TABLE dns_record ADD COLUMN reverse_zone varbinary(255) NOT NULL DEFAULT '';

CREATE OR REPLACE VIEW lease_clock AS
SELECT t.reading - COALESCE(r.term - r.writes, 0) AS now_us
  FROM (SELECT TIMESTAMPDIFF(MICROSECOND, '1970-01-01', UTC_TIMESTAMP(6)) AS reading) AS t
  LEFT JOIN duty AS r ON r.name = _latin1'clock' AND r.term BETWEEN t.reading - 120000000 AND t.reading + 120000000;

CREATE OR REPLACE VIEW frontend_status AS
SELECT CONVERT(name USING utf8mb4) AS name,
       server_identifiers,
       CONCAT(CASE WHEN gossip_address LIKE _latin1'%:%' THEN CONCAT(_latin1'[', gossip_address, _latin1']') ELSE gossip_address END,
              _latin1':', gossip_port) AS gossip_endpoint,
       version,
       state,
       CASE state WHEN 1 THEN _latin1'serving' WHEN 2 THEN _latin1'not-serving' WHEN 3 THEN _latin1'left'
                  WHEN 4 THEN _latin1'serving-partly' ELSE _latin1'unknown' END AS state_name,
       TIMESTAMPADD(SECOND, started_at DIV 1000000, CAST('1970-01-01 00:00:00' AS DATETIME)) AS started,
       TIMESTAMPADD(SECOND, seen_at DIV 1000000, CAST('1970-01-01 00:00:00' AS DATETIME)) AS last_seen
  FROM frontend;

CREATE OR REPLACE VIEW leases_expiring AS
SELECT CASE kind WHEN 4 THEN 4 ELSE 6 END AS family,
       CASE kind WHEN 4 THEN _latin1'V4' WHEN 6 THEN _latin1'IA_NA' ELSE _latin1'IA_PD' END AS lease_type_name,
       CASE WHEN LENGTH(raw) - LENGTH(REPLACE(raw, _latin1':', _latin1'')) = CASE WHEN raw LIKE _latin1'::%' OR raw LIKE _latin1'%::' THEN 8 ELSE 7 END
            THEN TRIM(BOTH _latin1':' FROM REPLACE(raw, _latin1'::', _latin1':0:')) ELSE raw END AS address,
       prefix_length AS prefix_len,
       CASE LENGTH(hwaddr) WHEN 6 THEN LOWER(CONCAT_WS(_latin1':', HEX(SUBSTR(hwaddr, 1, 1)), HEX(SUBSTR(hwaddr, 2, 1)), HEX(SUBSTR(hwaddr, 3, 1)),
                                                        HEX(SUBSTR(hwaddr, 4, 1)), HEX(SUBSTR(hwaddr, 5, 1)), HEX(SUBSTR(hwaddr, 6, 1))))
            ELSE REGEXP_REPLACE(LOWER(HEX(NULLIF(hwaddr, ''))), _latin1'(..)(?!$)', /*!80000 _latin1'$1:' */ /*M!100000 _latin1'\\1:' */) END AS hwaddr,
       REGEXP_REPLACE(LOWER(HEX(NULLIF(client_id, ''))), _latin1'(..)(?!$)', /*!80000 _latin1'$1:' */ /*M!100000 _latin1'\\1:' */) AS client_id,
       hostname,
       subnet_id,
       pool_id,
       TIMESTAMPADD(SECOND, expires_at DIV 1000000, CAST('1970-01-01 00:00:00' AS DATETIME)) AS expire,
       (expires_at - (SELECT now_us FROM lease_clock)) DIV 1000000 AS seconds_left
  FROM (SELECT lease.*, INET6_NTOA(address) AS raw
          FROM lease
         WHERE state IN (0, 4) AND expires_at < 9223372036854775807 AND expires_at > (SELECT now_us FROM lease_clock)) AS l;

CREATE OR REPLACE VIEW pool_utilisation AS
WITH written AS (
    SELECT bytes,
           CASE WHEN LENGTH(raw) - LENGTH(REPLACE(raw, _latin1':', _latin1'')) = CASE WHEN raw LIKE _latin1'::%' OR raw LIKE _latin1'%::' THEN 8 ELSE 7 END
                THEN TRIM(BOTH _latin1':' FROM REPLACE(raw, _latin1'::', _latin1':0:')) ELSE raw END AS text
      FROM (SELECT bytes, INET6_NTOA(bytes) AS raw
              FROM (SELECT first_address AS bytes FROM configured_pool UNION SELECT last_address FROM configured_pool) AS b) AS r
), claimed AS (
    SELECT p.*, CASE WHEN f.state IN (1, 4) AND f.seen_at > (SELECT now_us FROM lease_clock) - 60000000
                     THEN p.frontend END AS serving,
           RANK() OVER (PARTITION BY p.kind, p.subnet_id ORDER BY p.configured_at DESC, p.frontend DESC) AS place
      FROM configured_pool AS p JOIN frontend AS f ON f.name = p.frontend
), configured AS (
    SELECT kind, subnet_id, pool_id,
           MAX(CASE WHEN place = 1 THEN prefix END) AS prefix,
           MAX(CASE WHEN place = 1 THEN NULLIF(shared_network, '') END) AS shared_network,
           COUNT(CASE WHEN place = 1 THEN 1 END) AS pools,
           MIN(CASE WHEN place = 1 THEN first_address END) AS first_address,
           MAX(CASE WHEN place = 1 THEN last_address END) AS last_address,
           MAX(CASE WHEN place = 1 THEN prefix_length END) AS prefix_len,
           CAST(LEAST(SUM(CASE WHEN place = 1 THEN addresses END), 9223372036854775807) AS SIGNED) AS total,
           COUNT(DISTINCT serving) AS frontends
      FROM claimed
     GROUP BY kind, subnet_id, pool_id
    HAVING MIN(place) = 1
), counted AS (
    SELECT kind, subnet_id, pool_id,
           COUNT(CASE WHEN state IN (0, 4) AND expires_at > (SELECT now_us FROM lease_clock)
                      THEN 1 END) AS assigned,
           COUNT(CASE WHEN state = 1 AND expires_at > (SELECT now_us FROM lease_clock)
                      THEN 1 END) AS declined,
           COUNT(*) AS known
      FROM lease
     GROUP BY kind, subnet_id, pool_id
), pool AS (
    SELECT kind, subnet_id, pool_id, MAX(prefix) AS prefix, MAX(shared_network) AS shared_network,
           MAX(pools) AS pools, MAX(first_address) AS first_address, MAX(last_address) AS last_address,
           MAX(prefix_len) AS prefix_len, MAX(total) AS total, MAX(assigned) AS assigned,
           MAX(declined) AS declined, MAX(known) - MAX(assigned) - MAX(declined) AS remembered,
           MAX(frontends) AS frontends
      FROM (SELECT kind, subnet_id, pool_id, prefix, shared_network, pools, first_address, last_address,
                   prefix_len, total, 0 AS assigned, 0 AS declined, 0 AS known, frontends
              FROM configured
            UNION ALL
            SELECT kind, subnet_id, pool_id, NULL, NULL, 0, NULL, NULL, NULL, NULL, assigned, declined, known, 0
              FROM counted) AS part
     GROUP BY kind, subnet_id, pool_id
)
SELECT CASE kind WHEN 4 THEN 4 ELSE 6 END AS family,
       CASE kind WHEN 4 THEN _latin1'V4' WHEN 6 THEN _latin1'IA_NA' ELSE _latin1'IA_PD' END AS lease_type_name,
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
       CAST((1000 * (assigned + declined) + total DIV 2) DIV NULLIF(total, 0) / 10 AS DECIMAL(20, 1)) AS percent,
       frontends
  FROM pool LEFT JOIN written AS a ON a.bytes = first_address LEFT JOIN written AS z ON z.bytes = last_address;

ALTER TABLE failover_state ADD COLUMN doubt_data_of bigint NOT NULL DEFAULT 0;

ALTER TABLE failover_state ADD COLUMN doubt_restored_at bigint NOT NULL DEFAULT 0;

ALTER TABLE failover_state ADD COLUMN doubt_earlier bigint NOT NULL DEFAULT 0;

ALTER TABLE failover_state ADD COLUMN doubt_lasts bigint NOT NULL DEFAULT 0;

ALTER TABLE failover_state ADD COLUMN doubt_lifetimes mediumtext
    CHARACTER SET utf8mb4 COLLATE utf8mb4_bin NOT NULL DEFAULT ('');

ALTER TABLE failover_state ADD COLUMN restore_epoch bigint NOT NULL DEFAULT 0;

ALTER TABLE failover_state ADD COLUMN sealed_at bigint NOT NULL DEFAULT 0;

ALTER TABLE failover_state ADD COLUMN backup_made_at bigint NOT NULL DEFAULT 0;

ALTER TABLE failover_state ADD COLUMN backup_failed_at bigint NOT NULL DEFAULT 0;

ALTER TABLE failover_state ADD COLUMN backup_error mediumtext
    CHARACTER SET utf8mb4 COLLATE utf8mb4_bin NOT NULL DEFAULT ('');

ALTER TABLE failover_state ADD COLUMN mark_table float NOT NULL DEFAULT 0;

ALTER TABLE failover_state ADD COLUMN mark_row bigint NOT NULL DEFAULT 0;

ALTER TABLE failover_state ADD COLUMN mark_server bigint NOT NULL DEFAULT 0;

ALTER TABLE failover_member ADD COLUMN mark float NOT NULL DEFAULT 0;

CREATE TABLE IF NOT EXISTS recent_change (
    made_at bigint NOT NULL,
    change_id bigint NOT NULL,
    summary text CHARACTER SET utf8mb4 COLLATE utf8mb4_bin NOT NULL,
    redo mediumblob NOT NULL,
    PRIMARY KEY (made_at, change_id)
) ENGINE=InnoDB;

CREATE TABLE IF NOT EXISTS relay_heard (
    relay varchar(45) CHARACTER SET utf8mb4 COLLATE utf8mb4_bin NOT NULL,
    frontend varbinary(255) NOT NULL,
    first_seen bigint NOT NULL,
    last_seen bigint NOT NULL,
    per_minute bigint NOT NULL,
    PRIMARY KEY (relay, frontend)
) ENGINE=InnoDB;

CREATE TABLE IF NOT EXISTS relay_subnet (
    relay varchar(45) CHARACTER SET utf8mb4 COLLATE utf8mb4_bin NOT NULL,
    subnet_id bigint NOT NULL,
    last_seen bigint NOT NULL,
    PRIMARY KEY (relay, subnet_id)
) ENGINE=InnoDB;

CREATE OR REPLACE VIEW relay_status AS
SELECT r.relay,
       CASE WHEN r.relay LIKE _latin1'%:%' THEN 6 ELSE 4 END AS family,
       (SELECT GROUP_CONCAT(s.subnet_id ORDER BY s.subnet_id SEPARATOR ', ') FROM relay_subnet AS s WHERE s.relay = r.relay) AS subnet_ids,
       (SELECT coalesce(max(h.per_minute), 0) FROM relay_heard AS h
         WHERE h.relay = r.relay AND h.last_seen > (SELECT now_us FROM lease_clock) - 120000000) AS messages_per_minute,
       TIMESTAMPADD(SECOND, r.first_seen DIV 1000000, CAST('1970-01-01 00:00:00' AS DATETIME)) AS first_message,
       TIMESTAMPADD(SECOND, r.last_seen DIV 1000000, CAST('1970-01-01 00:00:00' AS DATETIME)) AS last_message,
       (SELECT GROUP_CONCAT(CONVERT(h.frontend USING utf8mb4) ORDER BY h.frontend SEPARATOR ', ') FROM relay_heard AS h
         WHERE h.relay = r.relay AND h.last_seen > r.last_seen - 120000000) AS frontends
  FROM (SELECT relay, min(first_seen) AS first_seen, max(last_seen) AS last_seen FROM relay_heard GROUP BY relay) AS r;
