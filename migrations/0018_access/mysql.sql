-- Accounts, their tokens and sessions, and the audit trail. No lease depends on these tables.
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
-- Frontends delete through this view, so they need no right to delete newer records.
CREATE OR REPLACE VIEW audit_expired AS
SELECT recorded_at FROM audit_record
 WHERE recorded_at < TIMESTAMPDIFF(MICROSECOND, '1970-01-01', UTC_TIMESTAMP(6))
                     - 86400000000 * (SELECT COALESCE(MAX(retention_days), 90) FROM audit_setting);
