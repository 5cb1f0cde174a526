-- The ddns-reverse-zone under which a PTR record was added, so that the keeper can remove it after a change.
ALTER TABLE dns_record ADD COLUMN reverse_zone blob NOT NULL DEFAULT x'';

-- The time by which frontends judge leases. After a jump of the database's clock they subtract a correction, and
-- record it every 30 s in the row 'clock' of `duty`.
CREATE VIEW lease_clock AS
SELECT t.reading - coalesce(r.term - r.writes, 0) AS now_us
  FROM (SELECT strftime('%s', 'now') * 1000000 + substr(strftime('%f', 'now'), 4) * 1000 AS reading) AS t
  LEFT JOIN duty AS r ON r.name = 'clock' AND r.term BETWEEN t.reading - 120000000 AND t.reading + 120000000;

-- The other views as before, but with that time, and with the state of a frontend that misses an interface or a subnet.
DROP VIEW frontend_status;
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

DROP VIEW leases_expiring;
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

DROP VIEW pool_utilisation;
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
