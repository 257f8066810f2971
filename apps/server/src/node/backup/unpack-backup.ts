import { startIndexOf } from '@config-guardian/raft-node';
import { createHash } from 'node:crypto';
import { open } from 'node:fs/promises';
import { join } from 'node:path';
import type { Readable } from 'node:stream';
import { pipeline } from 'node:stream/promises';
import { createGunzip } from 'node:zlib';
import { auditHash, firstAuditHead } from '../../storage/consensus/hashes/audit-chain';
import type { AuditRecordEntity } from '../../storage/consensus/tables/audit-record.entity';
import { historyFile } from '../../storage/consensus/snapshots/install-snapshot';
import {
  type SnapshotHeader,
  type SnapshotRow,
  splitLines,
  toLine,
} from '../../storage/consensus/snapshots/snapshot-lines';
import { currentFile } from '../../storage/consensus/snapshots/take-snapshot';
import type { CommandRegistry } from '../../storage/consensus/command.registry';
import type { EncryptedColumn } from '../../storage/consensus/encrypted-column';
import { rowBytes } from '../../storage/consensus/state/row-size';
import type { TableDefinition } from '../../storage/consensus/state/table-definition';
import { type BackupFooter, type BackupHeader, InvalidBackupError, tablesInBackup } from './backup-format';

const flushThresholdChars = 1 << 20;
/** Four times the highest content size limit that a node can be configured with. */
const maxLineBytes = 256 * 1024 ** 2;

type TableKind = 'current' | 'history';
type Sink = (kind: TableKind, text: string) => Promise<unknown>;

export type KnownTables = Pick<CommandRegistry, 'tables' | 'encryptedColumns'>;

export interface UnpackedBackup {
  readonly header: BackupHeader;
  /** The header of the snapshot that is built from the backup. */
  readonly snapshot: SnapshotHeader;
  readonly rows: number;
  /** The memory that the backup's current rows take once they are loaded. */
  readonly stateBytes: number;
  /** The rows that have an encrypted value, by column. */
  readonly encryptedRows: ReadonlyMap<EncryptedColumn, readonly object[]>;
}

export interface UnpackOptions {
  readonly directory: string;
  readonly clusterId: string;
  /** The restored index must be greater than this, as well as greater than the backup's index. */
  readonly minIndex?: number;
}

/**
 * Verifies the whole backup and writes it to `directory` as the initial snapshot for cluster `clusterId`. Throws
 * InvalidBackupError without changing anything outside `directory`.
 */
export async function unpackBackup(
  source: Readable,
  registry: KnownTables,
  { directory, clusterId, minIndex = 0 }: UnpackOptions,
): Promise<UnpackedBackup> {
  await using current = await open(join(directory, currentFile), 'w');
  await using history = await open(join(directory, historyFile), 'w');
  const files = { current, history };
  const unpacker = new Unpacker(registry, (kind, text) => files[kind].appendFile(text), clusterId, minIndex);
  const unpacked = await unpack(source, unpacker);
  await Promise.all([current.sync(), history.sync()]);
  return unpacked;
}

/** Verifies a backup as `unpackBackup` does, without writing anything. */
export const verifyBackup = (source: Readable, registry: KnownTables): Promise<UnpackedBackup> =>
  unpack(source, new Unpacker(registry, () => Promise.resolve(), '', 0));

async function unpack(source: Readable, unpacker: Unpacker): Promise<UnpackedBackup> {
  const unzipped = createGunzip();
  // If the source ends early, the reader must fail. If the reader stops early, the source must be closed.
  const piped = pipeline(source, unzipped);
  piped.catch(() => undefined);
  try {
    for await (const line of splitLines(unzipped, maxLineBytes)) await unpacker.readLine(line);
    await piped;
    return await unpacker.end();
  } catch (error) {
    throw toBackupError(error);
  } finally {
    unzipped.destroy();
    await piped.catch(() => undefined);
  }
}

function toBackupError(error: unknown): unknown {
  const { code, message } = error as NodeJS.ErrnoException;
  if (code?.startsWith('Z_')) return new InvalidBackupError(`the backup is damaged or incomplete: ${message}`);
  if (error instanceof SyntaxError)
    return new InvalidBackupError(`the backup has a line that is not valid JSON: ${message}`);
  if (error instanceof RangeError) return new InvalidBackupError(`the backup has a line that is too long: ${message}`);
  return error;
}

/**
 * Verifies a backup line by line, and converts it to the two files of a snapshot. Each line is JSON: first the header,
 * then one line for each row, and last a footer with the row count and a checksum of all earlier lines.
 */
class Unpacker {
  readonly #tables: ReadonlyMap<string, TableDefinition<object, string>>;
  readonly #encryptedRows: ReadonlyMap<EncryptedColumn, object[]>;
  readonly #hash = createHash('sha256');
  readonly #buffers: Record<TableKind, string> = { current: '', history: '' };
  #header: BackupHeader | undefined;
  #snapshot: SnapshotHeader | undefined;
  #footer: BackupFooter | undefined;
  #rows = 0;
  #stateBytes = 0;
  #auditHead = firstAuditHead;

  constructor(
    { tables, encryptedColumns }: KnownTables,
    private readonly write: Sink,
    private readonly clusterId: string,
    private readonly minIndex: number,
  ) {
    this.#tables = new Map(tablesInBackup(tables).map((table) => [table.name, table]));
    this.#encryptedRows = new Map(encryptedColumns.map((column) => [column, []]));
  }

  async readLine(line: string): Promise<void> {
    if (this.#footer) throw new InvalidBackupError('the backup has data after its footer');
    const value = JSON.parse(line) as Partial<BackupHeader & BackupFooter & SnapshotRow>;
    if (!this.#header) this.#readHeader(value as BackupHeader);
    else if (value.end) this.#footer = value as BackupFooter;
    else await this.#readRow(value as SnapshotRow, line);
    if (!this.#footer) this.#hash.update(`${line}\n`);
  }

  async end(): Promise<UnpackedBackup> {
    const [header, snapshot, footer] = [this.#header, this.#snapshot, this.#footer];
    if (!header || !snapshot) throw new InvalidBackupError('the backup is empty');
    if (!footer)
      throw new InvalidBackupError(`the backup is truncated after ${this.#rows} rows: the footer is missing`);
    if (footer.rows !== this.#rows)
      throw new InvalidBackupError(`the backup has ${this.#rows} rows instead of ${footer.rows}`);
    if (footer.sha256 !== this.#hash.digest('hex'))
      throw new InvalidBackupError("the backup's checksum does not match");
    if (this.#auditHead.hash !== header.auditHead.hash) {
      throw new InvalidBackupError("the backup's audit records do not match its audit head");
    }
    await this.#flush('current', 0);
    await this.#flush('history', 0);
    return { header, snapshot, rows: footer.rows, stateBytes: this.#stateBytes, encryptedRows: this.#encryptedRows };
  }

  #readHeader(header: BackupHeader): void {
    const { kind, format } = header as Partial<BackupHeader>;
    if (kind !== 'config-guardian-backup') throw new InvalidBackupError('this is not a Config Guardian backup');
    if (format !== 1)
      throw new InvalidBackupError(`the backup has format ${String(format)}, but this release supports only format 1`);
    this.#header = header;
    const { term, lastAtMs, auditHead, clusterVersion, rowHash } = header;
    const index = startIndexOf(this.clusterId, Math.max(header.index, this.minIndex));
    this.#snapshot = { format: 1, index, term, lastAtMs, auditHead, clusterVersion, rowHash };
    this.#buffers.current = toLine(this.#snapshot);
  }

  async #readRow({ table, row }: SnapshotRow, line: string): Promise<void> {
    const definition = this.#tables.get(table);
    if (!definition)
      throw new InvalidBackupError(`the backup contains table ${table}, which is unknown to this release`);
    const { kind } = definition;
    this.#rows += 1;
    if (kind === 'current') this.#stateBytes += rowBytes(definition, row);
    if (table === 'audit_records') this.#verifyAuditRecord(row as AuditRecordEntity);
    for (const [column, rows] of this.#encryptedRows)
      if (column.tables.includes(table) && column.ciphertextOf(row)) rows.push(row);
    this.#buffers[kind] += `${line}\n`;
    await this.#flush(kind, flushThresholdChars);
  }

  #verifyAuditRecord({ hash, previousHash, ...record }: AuditRecordEntity): void {
    const continuesChain = previousHash === this.#auditHead.hash && hash === auditHash(record, previousHash);
    if (!continuesChain) throw new InvalidBackupError(`audit record ${record.index} in the backup was modified`);
    this.#auditHead = { index: record.index, hash };
  }

  async #flush(kind: TableKind, thresholdChars: number): Promise<void> {
    if (this.#buffers[kind].length <= thresholdChars) return;
    const text = this.#buffers[kind];
    this.#buffers[kind] = '';
    await this.write(kind, text);
  }
}
