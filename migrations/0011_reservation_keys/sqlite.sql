-- Frontends compare reserved IPv6 addresses as text, so each address must have one spelling: that of RFC 5952. The
-- table's check let "::" stand beside a zero, or for a shorter run of zeros than the longest. Rewrite such rows.
DROP INDEX reservation6_address_key;

UPDATE reservation_ipv6 SET address = (
    WITH padded AS (
        SELECT CASE WHEN address GLOB '::*' THEN '0' ELSE '' END || address
               || CASE WHEN address GLOB '*::' THEN '0' ELSE '' END AS text
    ), expanded AS (
        SELECT ':' || replace(text, '::', ':' || substr('0:0:0:0:0:0:0:0:', 1,
                                                        2 * (8 - length(text) + length(replace(text, ':', ''))))) || ':' AS text
          FROM padded
    ), run AS (
        SELECT ':' || substr('0:0:0:0:0:0:0:0:', 1, 2 * column1) AS zeros FROM (VALUES (2), (3), (4), (5), (6), (7), (8))
    )
    SELECT ltrim(substr(text, 1, instr(text, zeros) - 1), ':') || '::' || rtrim(substr(text, instr(text, zeros) + length(zeros)), ':')
      FROM expanded, run
     WHERE instr(text, zeros) > 0
     ORDER BY length(zeros) DESC
     LIMIT 1)
 WHERE address GLOB '*::*';

-- If two clients had reserved one address in different spellings, both keep it.
UPDATE reservation_ipv6 SET address_unique = NULL
 WHERE (address, subnet_id) IN (SELECT address, subnet_id FROM reservation_ipv6 WHERE address_unique = 1
                                 GROUP BY address, subnet_id HAVING count(*) > 1);

CREATE UNIQUE INDEX reservation6_address_key ON reservation_ipv6 (address, subnet_id, address_unique);

-- SQLite cannot add a check to a table, so triggers refuse those spellings. `zeros` are the groups that "::" stands for.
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

-- For listing the reservations of one subnet. The condition is always true, and keeps the look-up of clients, which does
-- not repeat it, on the primary key.
CREATE INDEX reservation_by_subnet ON reservation (subnet_id, identifier, identifier_type) WHERE identifier_type <> '';
CREATE INDEX reservation6_by_subnet ON reservation_ipv6 (subnet_id, identifier, identifier_type) WHERE identifier_type <> '';
