-- For listing the reservations of one subnet. The condition is always true, and keeps the look-up of clients, which does
-- not repeat it, on the primary key.
CREATE INDEX reservation_by_subnet ON reservation (subnet_id, identifier, identifier_type) WHERE identifier_type <> '';
CREATE INDEX reservation6_by_subnet ON reservation_ipv6 (subnet_id, identifier, identifier_type) WHERE identifier_type <> '';
