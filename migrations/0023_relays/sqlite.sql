-- The relays that each frontend has heard, and the subnets of their clients. No lease depends on these tables.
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

-- A frontend hears a relay if it has got one of the messages of that relay's last two minutes.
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
