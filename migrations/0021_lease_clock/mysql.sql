-- The ddns-reverse-zone under which a PTR record was added, so that the keeper can remove it after a change.
ALTER TABLE dns_record ADD COLUMN reverse_zone varbinary(255) NOT NULL DEFAULT '';

-- The time by which frontends judge leases. After a jump of the database's clock they subtract a correction, and
-- record it every 30 s in the row 'clock' of `duty`.
CREATE OR REPLACE VIEW lease_clock AS
SELECT t.reading - COALESCE(r.term - r.writes, 0) AS now_us
  FROM (SELECT TIMESTAMPDIFF(MICROSECOND, '1970-01-01', UTC_TIMESTAMP(6)) AS reading) AS t
  LEFT JOIN duty AS r ON r.name = _latin1'clock' AND r.term BETWEEN t.reading - 120000000 AND t.reading + 120000000;

-- The other views as before, but with that time, and with the state of a frontend that misses an interface or a subnet.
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
