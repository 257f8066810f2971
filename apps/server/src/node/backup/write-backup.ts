import { createHash } from 'node:crypto';
import { mkdtemp, rm } from 'node:fs/promises';
import { join } from 'node:path';
import type { DataSource } from 'typeorm';
import { readHistory } from '../../storage/consensus/snapshots/read-history';
import { readFileLines } from '../../storage/consensus/snapshots/snapshot-lines';
import { currentFile, takeSnapshot } from '../../storage/consensus/snapshots/take-snapshot';
import { stateHash } from '../../storage/consensus/hashes/state-hash';
import type { TableDefinition } from '../../storage/consensus/state/table-definition';
import { type BackupFooter, type BackupHeader, tablesInBackup } from './backup-format';
import { type HeldSnapshot, holdSnapshotIfPruning, requireNoRemovalAfter } from './stable-history';

export interface BackupOrigin {
  readonly clusterId: string;
  readonly replacedClusterIds?: readonly string[] | undefined;
  readonly nodeId: string;
  readonly release: string;
  readonly takenAt: string;
  /**
   * Directory in which the current rows are buffered, so that the transaction that reads them stays short even if the
   * client is slow.
   */
  readonly spool: string;
}

/** Yields an uncompressed backup of the database's current contents, a few lines at a time. */
export async function* writeBackup(
  dataSource: DataSource,
  tables: readonly TableDefinition<object, string>[],
  { spool, ...origin }: BackupOrigin,
): AsyncGenerator<string> {
  const directory = await mkdtemp(join(spool, 'backup-'));
  let held: HeldSnapshot | undefined;
  try {
    held = await holdSnapshotIfPruning(dataSource);
    const position = await takeSnapshot(dataSource, tablesInBackup(tables), 0, directory, held?.id);
    const writer = new ChecksumWriter();
    const header: BackupHeader = {
      kind: 'config-guardian-backup',
      format: 1,
      ...origin,
      stateHash: stateHash(position),
      ...position,
    };
    yield writer.header(JSON.stringify(header));
    let isHeader = true;
    for await (const line of readFileLines(join(directory, currentFile))) {
      if (!isHeader) yield writer.rows(`${line}\n`, 1);
      isHeader = false;
    }
    const range = { after: 0, upTo: position.index };
    for (let cursor: string | null = null; ;) {
      const { lines, next } = await readHistory(dataSource, tablesInBackup(tables), range, cursor, held?.runner);
      if (lines !== '') yield writer.rows(lines, lines.split('\n').length - 1);
      if (next === null) break;
      cursor = next;
    }
    if (!held) await requireNoRemovalAfter(dataSource, position.index);
    yield writer.footer();
  } finally {
    await held?.release();
    await rm(directory, { recursive: true, force: true });
  }
}

/** Counts and hashes the lines of a backup as they pass through, to produce the footer. */
class ChecksumWriter {
  readonly #hash = createHash('sha256');
  #rows = 0;

  header(line: string): string {
    this.#hash.update(`${line}\n`);
    return `${line}\n`;
  }

  rows(lines: string, count: number): string {
    this.#hash.update(lines);
    this.#rows += count;
    return lines;
  }

  footer(): string {
    const footer: BackupFooter = { end: true, rows: this.#rows, sha256: this.#hash.digest('hex') };
    return `${JSON.stringify(footer)}\n`;
  }
}
