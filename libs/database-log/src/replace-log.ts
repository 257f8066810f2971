import type { CommittedEntry } from '@config-guardian/raft-node';
import type { ClientConfig } from 'pg';
import { packCommands } from './batch';
import { randomBatchId } from './random-batch-id';
import { Session } from './session';

/** The log of a new cluster that continues from a restored state. */
export interface NewLog {
  readonly clusterId: string;
  /** The first entries, in order. The state tables hold the state as of the index just before the first entry. */
  readonly entries: readonly CommittedEntry[];
}

/** The log has grown since the caller checked it. Nothing was changed. */
export class LogHeadMoved extends Error {
  override readonly name = 'LogHeadMoved';
}

const lockHead = {
  name: 'lock',
  text: 'SELECT last_index FROM log_head WHERE id = 1 FOR UPDATE',
};

const stageNextLog = {
  name: 'prepare',
  text: `INSERT INTO log_next (id, cluster_id, first_index, last_index, batch, term, at, data)
    VALUES (1, $1, $2::bigint, $3::bigint, $4::bigint, $5::bigint, $6::bigint, $7::bytea)
    ON CONFLICT (id) DO UPDATE SET cluster_id = excluded.cluster_id, first_index = excluded.first_index,
      last_index = excluded.last_index, batch = excluded.batch, term = excluded.term, at = excluded.at, data = excluded.data`,
};

const findNextLog = { name: 'next', text: 'SELECT cluster_id FROM log_next WHERE id = 1' };

/** Runs in the transaction that holds the lock on the head row. */
const activateNextLog = `DELETE FROM log_entries;
  INSERT INTO log_entries (last_index, first_index, batch, previous_batch, term, at, data)
    SELECT last_index, first_index, batch, 0, term, at, data FROM log_next;
  UPDATE log_head SET cluster_id = n.cluster_id, last_index = n.last_index, last_batch = n.batch,
    previous_index = n.first_index - 1, previous_batch = 0, last_at = greatest(n.at, last_at),
    term = greatest(n.term, log_head.term) FROM log_next n;
  DELETE FROM log_next;
  COMMIT`;

/**
 * Replaces the log and the state tables together, blocking all proposals meanwhile. The new log is first staged in
 * `log_next`. Then `changeTables` replaces the state tables in its own transaction and stores the new cluster ID in
 * them. After an interruption, that cluster ID tells the next startup which log is valid. Rejects with LogHeadMoved if
 * the log does not end at `lastIndex`.
 */
export async function replaceDatabaseLog<Result>(
  connection: ClientConfig,
  { clusterId, entries }: NewLog,
  lastIndex: number,
  changeTables: () => Promise<Result>,
): Promise<Result> {
  const [first, last] = [entries[0], entries.at(-1)];
  if (!first || !last) throw new Error('a new log needs at least one entry');
  const commands = entries.map(({ index, data }) => {
    if (data === null) throw new Error(`entry ${index} of a new log has no command`);
    return data;
  });
  const session = await Session.open(connection);
  const stagingSession = await Session.open(connection);
  try {
    await session.run('BEGIN; SET LOCAL idle_in_transaction_session_timeout = 0');
    const [[headIndex] = []] = await session.query(lockHead, []);
    if (Number(headIndex) !== lastIndex) throw new LogHeadMoved(`the log is at index ${headIndex}, not ${lastIndex}`);
    const values = [clusterId, first.index, last.index, randomBatchId(), last.term, last.at, packCommands(commands)];
    await stagingSession.query(stageNextLog, values);
    const result = await changeTables();
    await session.run(activateNextLog);
    return result;
  } finally {
    session.close();
    stagingSession.close();
  }
}

/**
 * Completes a replacement that was interrupted after the state tables changed. If a replacement is still in progress,
 * waits for it.
 */
export async function recoverReplacement(session: Session, storedStateClusterId: string | null): Promise<void> {
  await session.run('BEGIN');
  await session.query(lockHead, []);
  const [[stagedClusterId] = []] = await session.query(findNextLog, []);
  await session.run(
    stagedClusterId !== undefined && stagedClusterId === storedStateClusterId ? activateNextLog : 'ROLLBACK',
  );
}
