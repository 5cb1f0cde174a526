-- The relays that each frontend has heard, and the subnets of their clients. No lease depends on these tables.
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

-- A frontend hears a relay if it has got one of the messages of that relay's last two minutes.
CREATE VIEW relay_status AS
SELECT r.relay,
       CASE WHEN r.relay LIKE '%:%' THEN 6 ELSE 4 END AS family,
       (SELECT string_agg(s.subnet_id::text, ', ' ORDER BY s.subnet_id) FROM relay_subnet AS s WHERE s.relay = r.relay) AS subnet_ids,
       (SELECT coalesce(max(h.per_minute), 0) FROM relay_heard AS h
         WHERE h.relay = r.relay AND h.last_seen > (SELECT now_us FROM lease_clock) - 120000000) AS messages_per_minute,
       timestamptz '1970-01-01 00:00:00+00' + (r.first_seen / 1000000) * interval '1 second' AS first_message,
       timestamptz '1970-01-01 00:00:00+00' + (r.last_seen / 1000000) * interval '1 second' AS last_message,
       (SELECT string_agg(h.frontend, ', ' ORDER BY h.frontend) FROM relay_heard AS h
         WHERE h.relay = r.relay AND h.last_seen > r.last_seen - 120000000) AS frontends
  FROM (SELECT relay, min(first_seen) AS first_seen, max(last_seen) AS last_seen FROM relay_heard GROUP BY relay) AS r;
