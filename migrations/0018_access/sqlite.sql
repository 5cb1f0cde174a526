-- Accounts, their tokens and sessions, and the audit trail. No lease depends on these tables.
CREATE TABLE account (
    name text NOT NULL,
    account_id integer NOT NULL,
    role_id integer NOT NULL,
    password_hash text NOT NULL,
    created_at integer NOT NULL,
    PRIMARY KEY (name)
) STRICT, WITHOUT ROWID;
CREATE TABLE credential (
    digest blob NOT NULL,
    kind integer NOT NULL,
    user_name text NOT NULL,
    account_id integer NOT NULL,
    token_name text,
    role_id integer NOT NULL,
    binding blob NOT NULL,
    address text NOT NULL,
    created_at integer NOT NULL,
    used_at integer NOT NULL,
    expires_at integer NOT NULL,
    idle_time integer NOT NULL,
    PRIMARY KEY (digest)
) STRICT, WITHOUT ROWID;
CREATE UNIQUE INDEX credential_by_account ON credential (account_id, token_name);
CREATE TABLE audit_record (
    entry_id integer NOT NULL,
    part integer NOT NULL,
    recorded_at integer NOT NULL,
    user_name text NOT NULL,
    authenticated_by text NOT NULL,
    token_name text NOT NULL,
    address text NOT NULL,
    frontend text NOT NULL,
    action_name text NOT NULL,
    service text NOT NULL,
    arguments text NOT NULL,
    outcome text NOT NULL,
    message text NOT NULL,
    PRIMARY KEY (entry_id, part)
) STRICT, WITHOUT ROWID;
CREATE INDEX audit_record_by_time ON audit_record (recorded_at, entry_id);
CREATE TABLE audit_setting (
    id integer NOT NULL,
    retention_days integer NOT NULL,
    PRIMARY KEY (id)
) STRICT, WITHOUT ROWID;
CREATE VIEW audit_trail AS
SELECT e.entry_id,
       strftime('%Y-%m-%d %H:%M:%f', e.recorded_at / 1000000.0, 'unixepoch') AS happened,
       e.user_name, e.authenticated_by, e.token_name, e.address, e.frontend, e.action_name, e.service, e.arguments,
       COALESCE(r.outcome, e.outcome) AS outcome,
       COALESCE(r.message, e.message) AS message,
       (SELECT max(MAX(c.part), 1) FROM audit_record c WHERE c.entry_id = e.entry_id) AS occurrences,
       (SELECT strftime('%Y-%m-%d %H:%M:%f', MAX(c.recorded_at) / 1000000.0, 'unixepoch')
          FROM audit_record c WHERE c.entry_id = e.entry_id) AS last_happened
  FROM audit_record e LEFT JOIN audit_record r ON r.entry_id = e.entry_id AND r.part = 1
 WHERE e.part = 0;
-- The records that frontends may delete.
CREATE VIEW audit_expired AS
SELECT recorded_at FROM audit_record
 WHERE recorded_at < strftime('%s', 'now') * 1000000
                     - 86400000000 * (SELECT COALESCE(MAX(retention_days), 90) FROM audit_setting);
