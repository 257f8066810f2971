// The SQL of the log. tables.ts describes the tables. Callers read the results by position, so the order of the columns
// matters. The head is the single row of `log_head`, which records where the log ends. In every statement, the alias
// `h` is that row, and `e` is a row of `log_entries`. A server is a primary's identity, from `formatServer`.
import type { Statement } from './prepared-query';

/**
 * Sets the cluster ID and the log's first index, unless another replica already has. $1 is the format of the tables,
 * $2 the cluster ID, $3 the index before the first entry, and $4 the server.
 */
export const initializeLog: Statement = {
  name: 'begin',
  text: `INSERT INTO log_head (id, format, cluster_id, last_index, last_batch, previous_index, previous_batch, last_at, server, term)
    VALUES (1, $1, $2, $3, 0, 0, 0, 0, $4, 0) ON CONFLICT DO NOTHING`,
};

export const readHead: Statement = {
  name: 'head',
  text: 'SELECT format, cluster_id, last_index FROM log_head WHERE id = 1',
};

/**
 * Appends a batch. The lock on the head row makes index order match commit order, so a commit that a standby has
 * confirmed also covers all earlier entries. Appends nothing if the primary has changed or the database belongs to
 * another cluster. $1 is the number of commands, $2 the batch ID, $3 the packed commands, $4 the server, and $5 the
 * cluster ID.
 */
export const appendBatch: Statement = {
  name: 'append',
  text: `WITH head AS (
      UPDATE log_head SET last_index = last_index + $1::bigint, last_batch = $2::bigint,
        previous_index = last_index, previous_batch = last_batch,
        last_at = greatest(last_at, floor(extract(epoch FROM clock_timestamp()) * 1000)::bigint)
      WHERE id = 1 AND server = $4 AND cluster_id = $5
      RETURNING last_index, previous_index, previous_batch, last_at, term)
    INSERT INTO log_entries (last_index, first_index, batch, previous_batch, term, at, data)
      SELECT last_index, previous_index + 1, $2::bigint, previous_batch, term, last_at, $3::bytea FROM head
      RETURNING last_index, first_index, previous_batch, term, at`,
};

/**
 * Skips $1 indexes after a failover, because the failover may have lost entries whose indexes clients have already
 * seen. Counts from $4, the highest index that this replica has exposed, if the log ends before it. An index that a
 * client has seen must never be reused for a different entry. $2 is the batch ID, and $3 the current server. Does
 * nothing if the head already names that server and has reached $4.
 */
export const skipIndexes: Statement = {
  name: 'skip',
  text: `WITH head AS (
      UPDATE log_head SET last_index = greatest(last_index, $4::bigint) + $1::bigint,
        last_batch = $2::bigint, previous_index = last_index, previous_batch = last_batch, server = $3
      WHERE id = 1 AND (server <> $3 OR last_index < $4::bigint)
      RETURNING last_index, previous_index, previous_batch, last_at, term)
    INSERT INTO log_entries (last_index, first_index, batch, previous_batch, term, at, data)
      SELECT last_index, previous_index + 1, $2::bigint, previous_batch, term, last_at, NULL FROM head
      RETURNING last_index, first_index, previous_batch, term, at`,
};

/** Returns a row if the log has lost batch $2, which ended at index $1. A batch that was trimmed is not lost. */
export const findLostBatch = `SELECT 1 FROM log_head WHERE last_index < $1::bigint OR (
    SELECT first_index <= $1::bigint AND batch <> $2::bigint FROM log_entries
    WHERE last_index >= $1::bigint ORDER BY last_index LIMIT 1)`;

const entryColumns = 'e.last_index, e.first_index, e.batch, e.previous_batch, e.term, e.at, e.data';

const headColumns = 'h.last_index, h.last_batch, h.server, h.cluster_id, pg_backend_pid()';
const headWithWalMessage = `log_head h CROSS JOIN pg_logical_emit_message(true, 'config-guardian'::text, ''::text) AS message`;

/**
 * If the log still ends at this replica's position, an earlier commit has already made all entries durable, and this
 * commit only has to prove that there is no other primary. The standby's acknowledgement of receipt proves that, so
 * the commit need not wait for the standby's disk. The position is index $1 in batch $2.
 */
const relaxedCommit = `CASE WHEN h.last_index = $1::bigint AND h.last_batch = $2::bigint
    THEN set_config('synchronous_commit', 'remote_write', true) END`;

/**
 * A read barrier that returns the head and the entries that this replica lacks. A SELECT alone proves nothing, because
 * a deposed primary would answer it too. Emitting a WAL message makes it a transaction whose commit a standby must
 * confirm, which also confirms everything that the SELECT saw. $1 and $2 are the last index and batch ID that this
 * replica has received, and $3 is the maximum number of batches.
 */
export const confirm: Statement = {
  name: 'confirm',
  text: `SELECT ${headColumns}, ${relaxedCommit}, ${entryColumns}
    FROM ${headWithWalMessage}
    LEFT JOIN LATERAL (SELECT * FROM log_entries WHERE last_index > $1::bigint ORDER BY last_index LIMIT $3::bigint) e ON true
    WHERE h.id = 1`,
};

/** Like `confirm` but without entries, for an idle log. It takes about a quarter less server time. */
export const confirmHead: Statement = {
  name: 'confirm-head',
  text: `SELECT ${headColumns}, ${relaxedCommit} FROM ${headWithWalMessage} WHERE h.id = 1`,
};

/** Fetches at most $3 batches after index $1, up to index $2, which is known to be committed. */
export const fetchEntries: Statement = {
  name: 'fetch',
  text: `SELECT ${entryColumns} FROM log_entries e WHERE last_index > $1::bigint AND last_index <= $2::bigint
    ORDER BY last_index LIMIT $3::bigint`,
};

/** Deletes entries up to an index that the state tables include and that every live replica has applied. */
export const trimEntries: Statement = { name: 'trim', text: 'DELETE FROM log_entries WHERE last_index <= $1::bigint' };

/** Records a heartbeat. Returns the lease holder and the other replicas, and whether each is still connected. */
export const heartbeat: Statement = {
  name: 'beat',
  text: `WITH upserted AS (
      INSERT INTO log_replicas
        (member, node_id, api_address, version, cluster_version, applied_index, backend, beats)
        VALUES ($1, $2, $3, $4, $5::integer, $6::bigint, $7::integer, 1)
        ON CONFLICT (member) DO UPDATE SET applied_index = excluded.applied_index, backend = excluded.backend,
          beats = log_replicas.beats + 1)
    SELECT h.holder, h.term, r.member, r.node_id, r.api_address, r.version, r.cluster_version, r.applied_index, r.beats,
      EXISTS (SELECT FROM pg_stat_activity a WHERE a.pid = r.backend)
    FROM log_head h LEFT JOIN log_replicas r ON r.member <> $1 WHERE h.id = 1`,
};

/** Checks whether the server is still executing a statement for a connection. */
export const findBackend: Statement = {
  name: 'backend',
  text: "SELECT 1 FROM pg_stat_activity WHERE pid = $1::integer AND state <> 'idle'",
};

/** Assigns the lease to member $1, unless the term is no longer $2 because another replica got it first. */
export const assignLease: Statement = {
  name: 'lease',
  text: `UPDATE log_head SET holder = $1, term = term + 1 WHERE id = 1 AND term = $2::bigint AND holder IS DISTINCT FROM $1
    RETURNING term`,
};

/** Deletes the specified replicas, and any undelivered messages that are more than a minute old. */
export const removeReplicas: Statement = {
  name: 'forget',
  text: `WITH expired_messages AS (DELETE FROM log_post WHERE sent_at < clock_timestamp() - interval '1 minute')
    DELETE FROM log_replicas WHERE member = ANY ($1::text[])`,
};

export const messageChannel = 'config_guardian_post';

/** Stores messages and notifies their receivers. */
export const sendMessages: Statement = {
  name: 'send',
  text: `WITH messages AS (
      INSERT INTO log_post (id, receiver, sender, kind, body)
        SELECT * FROM unnest($1::text[], $2::text[], $3::text[], $4::text[], $5::bytea[]) RETURNING receiver)
    SELECT pg_notify('${messageChannel}', receiver) FROM (SELECT DISTINCT receiver FROM messages) AS receivers`,
};

/** Deletes and returns the messages for one replica. */
export const receiveMessages: Statement = {
  name: 'receive',
  text: 'DELETE FROM log_post WHERE receiver = $1 RETURNING id, sender, kind, body',
};
