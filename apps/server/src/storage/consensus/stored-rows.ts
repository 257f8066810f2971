import type { DataSource } from 'typeorm';
import type { DatabaseSession } from '../database/database-session';
import { layoutOf, quote, rowReader, selectList } from '../database/table-layout';
import { RaftMetaEntity } from './tables/raft-meta.entity';
import type { StatePosition } from './hashes/state-hash';
import type { TableDefinition } from './state/table-definition';

/** The first round trip fetches only a few rows, because their size is not known yet. */
const initialChunkRows = 8;
const maxChunkRows = 400;
/** The target size of one fetch: large enough to be efficient, but small enough for memory and the event loop. */
export const chunkChars = 512 * 1024;

/** Returns the single `raft_meta` row, or undefined if the database is empty. */
export async function readMeta(session: DatabaseSession, dataSource: DataSource): Promise<RaftMetaEntity | undefined> {
  const layout = layoutOf(dataSource, RaftMetaEntity);
  const { rows } = await session.query(`SELECT ${selectList(layout)} FROM raft_meta WHERE id = 1`);
  return rows[0] && (rowReader(layout)(rows[0]) as RaftMetaEntity);
}

/**
 * Reads a table through a cursor in the session's current transaction. The size of each chunk determines the row count
 * of the next, which can at most double.
 */
export async function forEachChunk(
  session: DatabaseSession,
  dataSource: DataSource,
  table: TableDefinition<object, string>,
  condition: string,
  onRows: (rows: readonly object[]) => void | Promise<void>,
): Promise<void> {
  const layout = layoutOf(dataSource, table.entity);
  const read = rowReader(layout);
  await session.query(
    `DECLARE rows NO SCROLL CURSOR FOR SELECT ${selectList(layout)} FROM ${quote(layout.name)} ${condition}`,
  );
  for (let [rowCount, isLast] = [initialChunkRows, false]; !isLast;) {
    const { rows } = await session.query(`FETCH ${rowCount} FROM rows`);
    isLast = rows.length < rowCount;
    rowCount = nextChunkRows(rows);
    await onRows(rows.map(read));
  }
  await session.query('CLOSE rows');
}

function nextChunkRows(rows: readonly Readonly<Record<string, unknown>>[]): number {
  const chars = rows.reduce((sum, row) => sum + charsOf(row), 0);
  const rowsThatFit = Math.floor((chunkChars * rows.length) / Math.max(1, chars));
  return Math.max(1, Math.min(rowsThatFit, 2 * rows.length, maxChunkRows));
}

const charsOf = (row: Readonly<Record<string, unknown>>): number =>
  Object.values(row).reduce<number>((sum, value) => sum + (typeof value === 'string' ? value.length : 8), 0);

export const positionOf = (meta: RaftMetaEntity): StatePosition => ({
  index: meta.appliedIndex,
  term: meta.appliedTerm,
  lastAtMs: Date.parse(meta.lastAt),
  auditHead: { index: meta.auditHeadIndex, hash: meta.auditHeadHash },
  clusterVersion: meta.clusterVersion,
  rowHash: meta.rowHash,
});
