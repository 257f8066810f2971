/** The format version of these tables, stored in `log_head`. A build rejects a format that it does not know. */
export const tablesFormat = 1;

/** An advisory lock key. Nothing else in this database may use it. */
const advisoryLockKey = 7_205_759_404;

/**
 * Creates the log's tables if they do not exist. They are separate from the state tables, which hold the replicated
 * state. `log_replicas` and `log_post` may lose their rows in a crash.
 *
 * - `log_head`: a single row, whose lock orders the entries. `holder` is the replica that holds the lease.
 * - `log_entries`: one row per batch. A row without data represents skipped indexes.
 * - `log_replicas`: the live replicas. `beats` counts a replica's heartbeats, and `backend` is its connection's PID.
 * - `log_post`: a mailbox for requests and responses between replicas.
 * - `log_next`: the first batch of the new log while a backup is being restored.
 */
export const createTables = `BEGIN;
SELECT pg_advisory_xact_lock(${advisoryLockKey});
CREATE TABLE IF NOT EXISTS log_head (
  id integer PRIMARY KEY CHECK (id = 1),
  format integer NOT NULL,
  cluster_id text NOT NULL,
  last_index bigint NOT NULL,
  last_batch bigint NOT NULL,
  previous_index bigint NOT NULL,
  previous_batch bigint NOT NULL,
  last_at bigint NOT NULL,
  server text NOT NULL,
  term bigint NOT NULL,
  holder text
) WITH (fillfactor = 20, autovacuum_vacuum_scale_factor = 0, autovacuum_vacuum_threshold = 2000);
CREATE TABLE IF NOT EXISTS log_entries (
  last_index bigint PRIMARY KEY,
  first_index bigint NOT NULL,
  batch bigint NOT NULL,
  previous_batch bigint NOT NULL,
  term bigint NOT NULL,
  at bigint NOT NULL,
  data bytea
);
ALTER TABLE log_entries ALTER COLUMN data SET STORAGE EXTERNAL;
CREATE TABLE IF NOT EXISTS log_replicas (
  member text PRIMARY KEY,
  node_id text NOT NULL,
  api_address text NOT NULL,
  version text NOT NULL,
  cluster_version integer NOT NULL,
  applied_index bigint NOT NULL,
  beats bigint NOT NULL,
  backend integer NOT NULL
) WITH (fillfactor = 50);
CREATE UNLOGGED TABLE IF NOT EXISTS log_post (
  id text NOT NULL,
  receiver text NOT NULL,
  sender text NOT NULL,
  kind text NOT NULL,
  body bytea NOT NULL,
  sent_at timestamptz NOT NULL DEFAULT clock_timestamp()
);
CREATE INDEX IF NOT EXISTS log_post_receiver ON log_post (receiver);
CREATE TABLE IF NOT EXISTS log_next (
  id integer PRIMARY KEY CHECK (id = 1),
  cluster_id text NOT NULL,
  first_index bigint NOT NULL,
  last_index bigint NOT NULL,
  batch bigint NOT NULL,
  term bigint NOT NULL,
  at bigint NOT NULL,
  data bytea NOT NULL
);
COMMIT`;
