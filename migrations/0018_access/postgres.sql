-- Accounts, their tokens and sessions, and the audit trail. No lease depends on these tables.
CREATE TABLE account (
    name varchar(255) NOT NULL,
    account_id bigint NOT NULL,
    role_id smallint NOT NULL,
    password_hash varchar(255) NOT NULL,
    created_at bigint NOT NULL,
    CONSTRAINT account_pkey PRIMARY KEY (name)
);
CREATE TABLE credential (
    digest bytea NOT NULL,
    kind smallint NOT NULL,
    user_name text NOT NULL,
    account_id bigint NOT NULL,
    token_name varchar(255),
    role_id smallint NOT NULL,
    binding bytea NOT NULL,
    address varchar(255) NOT NULL,
    created_at bigint NOT NULL,
    used_at bigint NOT NULL,
    expires_at bigint NOT NULL,
    idle_time bigint NOT NULL,
    CONSTRAINT credential_pkey PRIMARY KEY (digest)
);
CREATE UNIQUE INDEX credential_by_account ON credential (account_id, token_name);
CREATE TABLE audit_record (
    entry_id bigint NOT NULL,
    part bigint NOT NULL,
    recorded_at bigint NOT NULL,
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
    CONSTRAINT audit_record_pkey PRIMARY KEY (entry_id, part)
);
CREATE INDEX audit_record_by_time ON audit_record (recorded_at, entry_id);
CREATE TABLE audit_setting (
    id smallint NOT NULL,
    retention_days bigint NOT NULL,
    CONSTRAINT audit_setting_pkey PRIMARY KEY (id)
);
CREATE VIEW audit_trail AS
SELECT e.entry_id,
       to_timestamp(e.recorded_at / 1000000.0) AS happened,
       e.user_name, e.authenticated_by, e.token_name, e.address, e.frontend, e.action_name, e.service, e.arguments,
       COALESCE(r.outcome, e.outcome) AS outcome,
       COALESCE(r.message, e.message) AS message,
       (SELECT GREATEST(MAX(c.part), 1) FROM audit_record c WHERE c.entry_id = e.entry_id) AS occurrences,
       (SELECT to_timestamp(MAX(c.recorded_at) / 1000000.0)
          FROM audit_record c WHERE c.entry_id = e.entry_id) AS last_happened
  FROM audit_record e LEFT JOIN audit_record r ON r.entry_id = e.entry_id AND r.part = 1
 WHERE e.part = 0;
-- Frontends delete through this view, so they need no right to delete newer records.
CREATE VIEW audit_expired AS
SELECT recorded_at FROM audit_record
 WHERE recorded_at < (extract(epoch FROM statement_timestamp()) * 1000000)::bigint
                     - 86400000000 * (SELECT COALESCE(MAX(retention_days), 90) FROM audit_setting);
