-- The ddns-reverse-zone under which a PTR record was added, so that the keeper can remove it after a change.
ALTER TABLE dns_record ADD COLUMN reverse_zone bytea NOT NULL DEFAULT '';

-- The time by which frontends judge leases. After a jump of the database's clock they subtract a correction, and
-- record it every 30 s in the row 'clock' of `duty`.
CREATE VIEW lease_clock AS
SELECT t.reading - coalesce(r.term - r.writes, 0) AS now_us
  FROM (SELECT (extract(epoch FROM statement_timestamp()) * 1000000)::bigint AS reading) AS t
  LEFT JOIN duty AS r ON r.name = 'clock' AND r.term BETWEEN t.reading - 120000000 AND t.reading + 120000000;

-- The other views as before, but with that time, and with the state of a frontend that misses an interface or a subnet.
CREATE OR REPLACE VIEW frontend_status AS
SELECT name,
       server_identifiers,
       CASE WHEN gossip_address LIKE '%:%' THEN '[' || gossip_address || ']' ELSE gossip_address END
           || ':' || gossip_port AS gossip_endpoint,
       version,
       state,
       CASE state WHEN 1 THEN 'serving' WHEN 2 THEN 'not-serving' WHEN 3 THEN 'left'
                  WHEN 4 THEN 'serving-partly' ELSE 'unknown' END AS state_name,
       timestamptz '1970-01-01 00:00:00+00' + (started_at / 1000000) * interval '1 second' AS started,
       timestamptz '1970-01-01 00:00:00+00' + (seen_at / 1000000) * interval '1 second' AS last_seen
  FROM frontend;

CREATE OR REPLACE VIEW leases_expiring AS
SELECT CASE kind WHEN 4 THEN 4 ELSE 6 END AS family,
       CASE kind WHEN 4 THEN 'V4' WHEN 6 THEN 'IA_NA' ELSE 'IA_PD' END AS lease_type_name,
       CASE kind WHEN 4
            THEN concat_ws('.', get_byte(address, 0), get_byte(address, 1), get_byte(address, 2), get_byte(address, 3))
            ELSE concat_ws(':', encode(substr(address, 1, 2), 'hex'), encode(substr(address, 3, 2), 'hex'), encode(substr(address, 5, 2), 'hex'), encode(substr(address, 7, 2), 'hex'),
                                encode(substr(address, 9, 2), 'hex'), encode(substr(address, 11, 2), 'hex'), encode(substr(address, 13, 2), 'hex'), encode(substr(address, 15, 2), 'hex'))
       END::inet AS address,
       prefix_length AS prefix_len,
       CASE length(hwaddr) WHEN 6 THEN concat_ws(':', encode(substr(hwaddr, 1, 1), 'hex'), encode(substr(hwaddr, 2, 1), 'hex'), encode(substr(hwaddr, 3, 1), 'hex'),
                                          encode(substr(hwaddr, 4, 1), 'hex'), encode(substr(hwaddr, 5, 1), 'hex'), encode(substr(hwaddr, 6, 1), 'hex'))
            ELSE rtrim(regexp_replace(encode(nullif(hwaddr, ''), 'hex'), '..', '\&:', 'g'), ':') END AS hwaddr,
       rtrim(regexp_replace(encode(nullif(client_id, ''), 'hex'), '..', '\&:', 'g'), ':') AS client_id,
       hostname,
       subnet_id,
       pool_id,
       timestamptz '1970-01-01 00:00:00+00' + (expires_at / 1000000) * interval '1 second'
           + (expires_at % 1000000) * interval '1 microsecond' AS expire,
       (expires_at - (SELECT now_us FROM lease_clock)) / 1000000 AS seconds_left
  FROM lease
 WHERE state IN (0, 4) AND expires_at < 9223372036854775807
   AND expires_at > (SELECT now_us FROM lease_clock);

CREATE OR REPLACE VIEW pool_utilisation AS
WITH claimed AS (
    SELECT p.*, CASE WHEN f.state IN (1, 4) AND f.seen_at > (SELECT now_us FROM lease_clock) - 60000000
                     THEN p.frontend END AS serving,
           rank() OVER (PARTITION BY p.kind, p.subnet_id ORDER BY p.configured_at DESC, p.frontend DESC) AS place
      FROM configured_pool AS p JOIN frontend AS f ON f.name = p.frontend
), configured AS (
    SELECT kind, subnet_id, pool_id,
           max(CASE WHEN place = 1 THEN prefix END) AS prefix,
           max(CASE WHEN place = 1 THEN nullif(shared_network, '') END) AS shared_network,
           count(CASE WHEN place = 1 THEN 1 END) AS pools,
           (array_agg(first_address ORDER BY place, first_address))[1] AS first_address,
           (array_agg(last_address ORDER BY place, last_address DESC))[1] AS last_address,
           max(CASE WHEN place = 1 THEN prefix_length END) AS prefix_len,
           least(sum(CASE WHEN place = 1 THEN addresses END), 9223372036854775807)::bigint AS total,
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
    SELECT coalesce(c.kind, l.kind) AS kind, coalesce(c.subnet_id, l.subnet_id) AS subnet_id,
           coalesce(c.pool_id, l.pool_id) AS pool_id, c.prefix, c.shared_network, c.pools, c.first_address,
           c.last_address, c.prefix_len, c.total, coalesce(l.assigned, 0) AS assigned,
           coalesce(l.declined, 0) AS declined, coalesce(l.known - l.assigned - l.declined, 0) AS remembered,
           coalesce(c.frontends, 0) AS frontends
      FROM configured AS c
      FULL JOIN counted AS l ON l.kind = c.kind AND l.subnet_id = c.subnet_id AND l.pool_id = c.pool_id
)
SELECT CASE kind WHEN 4 THEN 4 ELSE 6 END AS family,
       CASE kind WHEN 4 THEN 'V4' WHEN 6 THEN 'IA_NA' ELSE 'IA_PD' END AS lease_type_name,
       subnet_id,
       prefix,
       shared_network,
       pool_id,
       coalesce(pools, 0) AS pools,
       CASE length(first_address) WHEN 4
            THEN concat_ws('.', get_byte(first_address, 0), get_byte(first_address, 1),
                           get_byte(first_address, 2), get_byte(first_address, 3))
            ELSE rtrim(regexp_replace(encode(first_address, 'hex'), '....', '\&:', 'g'), ':')
       END::inet AS first_address,
       CASE length(last_address) WHEN 4
            THEN concat_ws('.', get_byte(last_address, 0), get_byte(last_address, 1),
                           get_byte(last_address, 2), get_byte(last_address, 3))
            ELSE rtrim(regexp_replace(encode(last_address, 'hex'), '....', '\&:', 'g'), ':')
       END::inet AS last_address,
       prefix_len,
       total,
       assigned,
       declined,
       remembered,
       CASE WHEN total > assigned + declined THEN total - assigned - declined WHEN total >= 0 THEN 0 END AS free,
       round((1000 * (assigned + declined) + total / 2) / nullif(total, 0) / 10.0, 1) AS percent,
       frontends
  FROM pool;
