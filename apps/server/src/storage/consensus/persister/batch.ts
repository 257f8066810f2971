import { setImmediate } from 'node:timers/promises';
import type { QueryResult } from 'pg';
import type { DatabaseSession, Statement } from '../../database/database-session';
import { metaValues, advanceMeta, touchMeta } from './meta';
import { estimateBytes } from './pending';
import type { PendingGroup, PendingRow } from './queue';
import type { PersisterTable, BulkStatement } from './table';

/** The database is not at the index where this node left it, so another process has written to it. This error is never retried. */
export class ForeignWriteError extends Error {
  constructor(expected: number) {
    super(
      `the database is no longer at index ${expected}, where this node left it: another process is writing to ` +
        'it, or it was replaced while the node was running. Give every node its own database. This node will stop, ' +
        'and recovers from its log on restart.',
    );
    this.name = 'ForeignWriteError';
  }
}

/** A larger transaction is slow to serialize, so it is sent in parts, yielding to the event loop between them. */
const largeBatchBytes = 4 * 1024 ** 2;
const partBytes = 1024 ** 2;

/**
 * Yields deletions, then writes, then redactions, which remove values from older history rows. Multiple changes to a
 * current row collapse into the last one.
 */
function* rowStatements(groups: readonly PendingGroup[], isLarge: boolean): Generator<BulkStatement> {
  const latestChanges = new Map<PersisterTable, Map<string, PendingRow>>();
  const history = new Map<PersisterTable, object[]>();
  for (const pending of groups.flatMap((group) => group.rows)) {
    const { table, key } = pending;
    if (table.kind === 'history') getOrCreate(history, table, () => []).push(pending.row);
    else getOrCreate(latestChanges, table, () => new Map<string, PendingRow>()).set(key, pending);
  }
  const upserts: (readonly [PersisterTable, readonly object[]])[] = [];
  for (const [table, rows] of latestChanges) {
    const removed = [...rows.values()].filter(({ deleted }) => deleted).map(({ row }) => row);
    const upserted = [...rows.values()].filter(({ deleted }) => !deleted).map(({ row }) => row);
    if (removed.length > 0) yield table.delete(removed);
    if (upserted.length > 0) upserts.push([table, upserted]);
  }
  for (const [table, rows] of [...upserts, ...history])
    for (const part of isLarge ? splitRows(table, rows) : [rows]) yield table.write(part);
  for (const [{ redactionOf }, rows] of history) if (redactionOf) yield* rows.map(redactionOf);
}

function* splitRows(table: PersisterTable, rows: readonly object[]): Generator<readonly object[]> {
  let part: object[] = [];
  let bytes = 0;
  for (const row of rows) {
    part.push(row);
    bytes += estimateBytes({ table, row });
    if (bytes < partBytes) continue;
    yield part;
    part = [];
    bytes = 0;
  }
  if (part.length > 0) yield part;
}

/** Pipelines the statements, and resolves with each one's outcome once all have finished. */
async function send(
  session: DatabaseSession,
  statements: Iterable<Statement>,
  isLarge: boolean,
  onProgress?: () => void,
): Promise<readonly PromiseSettledResult<QueryResult>[]> {
  if (!isLarge) return session.queryAll([...statements]);
  const outcomes: ReturnType<DatabaseSession['queryAll']>[] = [];
  for (const statement of statements) {
    outcomes.push(session.queryAll([statement]).finally(onProgress));
    await setImmediate();
  }
  return (await Promise.all(outcomes)).flat();
}

interface BatchOptions {
  /** Whether to commit synchronously. */
  readonly durable: boolean;
  /** The number of log entries for which command outcomes are kept. */
  readonly windowLength: number;
  readonly extraStatements?: readonly BulkStatement[];
  /** Disables the statement timeout. */
  readonly disableTimeout?: boolean;
  /** Called whenever the database responds to a part of a large batch. */
  readonly onProgress?: () => void;
}

/** Yields every statement except COMMIT. `writeBatch` relies on `advanceMeta` being the second. */
function* transactionStatements(
  groups: readonly PendingGroup[],
  { position, membership }: PendingGroup,
  expectedIndex: number,
  options: BatchOptions,
  isLarge: boolean,
): Generator<Statement> {
  const timeoutSetting = options.disableTimeout ? '; SET LOCAL statement_timeout = 0' : '';
  yield { text: `BEGIN; SET LOCAL synchronous_commit = ${options.durable ? 'on' : 'off'}${timeoutSetting}` };
  // Must come first: its row lock waits for any transaction that a lost connection left open.
  yield { text: advanceMeta, values: metaValues(expectedIndex, position, membership) };
  yield* rowStatements(groups, isLarge);
  yield { text: 'DELETE FROM command_outcomes WHERE index <= $1', values: [position.index - options.windowLength] };
  yield* options.extraStatements ?? [];
}

/**
 * Writes the rows and the applied index, and prunes the exactly-once window, in one transaction. Uses only two round
 * trips, because on a busy node each one costs an event loop turn while history reads wait for the commit.
 */
export async function writeBatch(
  session: DatabaseSession,
  groups: readonly PendingGroup[],
  expectedIndex: number,
  options: BatchOptions,
): Promise<void> {
  const lastGroup = groups[groups.length - 1];
  if (!lastGroup) return;
  const isLarge = groups.reduce((sum, group) => sum + group.bytes, 0) > largeBatchBytes;
  const outcomes = await send(
    session,
    transactionStatements(groups, lastGroup, expectedIndex, options, isLarge),
    isLarge,
    options.onProgress,
  );
  const [_begin, metaUpdate] = outcomes;
  // Check this first: if another process has written, that is the cause of any other failure.
  if (metaUpdate?.status === 'fulfilled' && metaUpdate.value.rowCount !== 1) throw new ForeignWriteError(expectedIndex);
  for (const outcome of outcomes) if (outcome.status === 'rejected') throw outcome.reason;
  await commit(session);
}

/** Makes everything up to `index` survive a PostgreSQL crash: a synchronous commit also flushes all earlier commits. */
export async function forceDurable(session: DatabaseSession, index: number): Promise<void> {
  await session.query('BEGIN; SET LOCAL synchronous_commit = on');
  const result = await session.query(touchMeta, [index]);
  if (result.rowCount !== 1) throw new ForeignWriteError(index);
  await commit(session);
}

async function commit(session: DatabaseSession): Promise<void> {
  const { command } = await session.query('COMMIT');
  if (command !== 'COMMIT') throw new Error(`the transaction ended in ${command}`);
}

function getOrCreate<Key, Value>(map: Map<Key, Value>, key: Key, create: () => Value): Value {
  let value = map.get(key);
  if (value === undefined) map.set(key, (value = create()));
  return value;
}
