-- The relays that each frontend has heard, and the subnets of their clients. No lease depends on these tables.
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

-- A frontend hears a relay if it has got one of the messages of that relay's last two minutes.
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
