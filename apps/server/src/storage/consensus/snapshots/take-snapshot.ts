import { DiskSpaceGuard } from '@config-guardian/raft-node';
import { open } from 'node:fs/promises';
import { join } from 'node:path';
import type { DataSource } from 'typeorm';
import { DatabaseSession } from '../../database/database-session';
import { outcomesInWindow } from '../outcome-window';
import type { StatePosition } from '../hashes/state-hash';
import type { TableDefinition } from '../state/table-definition';
import { forEachChunk, positionOf, readMeta } from '../stored-rows';
import { toLine, rowTexts } from './snapshot-lines';

export const currentFile = 'current';

/**
 * Writes the current tables and the exactly-once window from the database to a file. One transaction keeps the tables
 * consistent. It ends right after the last row, because a long transaction slows down every update. With
 * `exportedSnapshot`, it sees the same data as the transaction that exported it.
 */
export async function takeSnapshot(
  dataSource: DataSource,
  tables: readonly TableDefinition<object, string>[],
  windowLength: number,
  directory: string,
  exportedSnapshot?: string,
): Promise<StatePosition> {
  const file = await open(join(directory, currentFile), 'w');
  const diskSpace = new DiskSpaceGuard(directory);
  try {
    const position = await writeLines(dataSource, tables, windowLength, exportedSnapshot, async (text) => {
      await diskSpace.reserve(text.length);
      await file.write(text);
    });
    await file.sync();
    return position;
  } finally {
    await file.close();
  }
}

async function writeLines(
  dataSource: DataSource,
  tables: readonly TableDefinition<object, string>[],
  windowLength: number,
  exportedSnapshot: string | undefined,
  write: (text: string) => Promise<void>,
): Promise<StatePosition> {
  const session = await DatabaseSession.open(dataSource, 'config-guardian snapshot');
  try {
    await session.query('BEGIN ISOLATION LEVEL REPEATABLE READ READ ONLY');
    if (exportedSnapshot) await session.query(`SET TRANSACTION SNAPSHOT '${exportedSnapshot}'`);
    const meta = await readMeta(session, dataSource);
    if (!meta) throw new Error('the database has no state yet');
    const position = positionOf(meta);
    await write(toLine({ format: 1, ...position }));
    for (const table of tables) {
      const isWindow = table.name === 'command_outcomes';
      if (table.kind === 'history' && !isWindow) continue;
      const condition = isWindow ? outcomesInWindow(position.index, windowLength) : '';
      await forEachChunk(session, dataSource, table, condition, async (rows) => {
        for (const text of rowTexts(table.name, rows)) await write(text);
      });
    }
    await session.query('COMMIT');
    return position;
  } finally {
    session.close();
  }
}
