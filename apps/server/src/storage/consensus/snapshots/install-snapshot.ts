import { join } from 'node:path';
import type { DataSource } from 'typeorm';
import { DatabaseSession } from '../../database/database-session';
import { layoutOf, quote } from '../../database/table-layout';
import type { CommandOutcomeEntity } from '../tables/command-outcome.entity';
import type { CommandRegistry } from '../command.registry';
import { advanceMeta, insertMetaRow, lockAppliedIndex, metaValues, type NodeIdentity } from '../persister/meta';
import { PersisterTable } from '../persister/table';
import { StateMachine } from '../state-machine';
import type { VersionedRow } from '../state/table-definition';
import { parseHeader, parseRow, readFileLines, type SnapshotHeader } from './snapshot-lines';
import { currentFile } from './take-snapshot';

export const historyFile = 'history';

/** Limits for one statement, in rows and in characters. */
const maxRows = 2_000;
const maxChars = 4 * 1024 ** 2;
/** Emptying a large table can take longer than any other statement, but a hung server must not block forever. */
const queryTimeoutMs = 15 * 60_000;

export interface InstalledSnapshot {
  readonly machine: StateMachine;
  readonly header: SnapshotHeader;
}

/** The snapshot's rows do not match its header. Nothing was changed. */
export class InvalidSnapshotError extends Error {
  override readonly name = 'InvalidSnapshotError';
}

export interface InstallOptions {
  readonly windowLength?: number;
  /** Set for a restore. Makes this node the owner of the database, and replaces the history too. */
  readonly newOwner?: NodeIdentity;
}

/**
 * Replaces the contents of the database with the snapshot in `directory`, in one synchronously committed transaction,
 * and returns the snapshot's state machine. Existing history is kept, and the snapshot's redactions are applied to it.
 * It is harmless if the snapshot repeats some of it. Nothing else may write to the database in the meantime.
 */
export async function installSnapshot(
  dataSource: DataSource,
  registry: CommandRegistry,
  directory: string,
  snapshot: { readonly index: number; readonly membership: string },
  { windowLength, newOwner }: InstallOptions = {},
): Promise<InstalledSnapshot> {
  const session = await DatabaseSession.open(dataSource, 'config-guardian install', undefined, {
    query_timeout: queryTimeoutMs,
  });
  try {
    await session.query('BEGIN; SET LOCAL synchronous_commit = on; SET LOCAL statement_timeout = 0');
    const previousIndex = await lockAppliedIndex(session);
    if (newOwner) await session.query('DELETE FROM raft_meta');
    else if (previousIndex === undefined) throw new Error('the database has no owner yet');
    for (const { name, kind } of registry.tables) {
      const isReplaced = kind === 'current' || name === 'command_outcomes' || newOwner !== undefined;
      if (isReplaced) await session.query(`DELETE FROM ${quote(name)}`);
    }
    const machine = new StateMachine(registry, { windowLength });
    const hasOlderHistory = !newOwner && previousIndex !== 0;
    const batches = new RowBatches(dataSource, registry, session, hasOlderHistory);
    const header = await loadSnapshotFiles(batches, directory, machine);
    verifySnapshot(header, snapshot.index, machine);
    machine.restore(header, snapshot.membership);
    const isMetaUpdated = newOwner
      ? await insertMetaRow(session, newOwner, machine.position, snapshot.membership)
      : (await session.query(advanceMeta, metaValues(previousIndex ?? 0, machine.position, snapshot.membership)))
          .rowCount === 1;
    if (!isMetaUpdated)
      throw new Error(`the database moved from index ${previousIndex} while a snapshot was being installed`);
    const { command } = await session.query('COMMIT');
    if (command !== 'COMMIT') throw new Error(`the transaction ended in ${command}`);
    return { machine, header };
  } finally {
    session.close();
  }
}

async function loadSnapshotFiles(
  batches: RowBatches,
  directory: string,
  machine: StateMachine,
): Promise<SnapshotHeader> {
  let header: SnapshotHeader | undefined;
  for await (const line of readFileLines(join(directory, currentFile))) {
    if (!header) {
      header = parseHeader(line);
      continue;
    }
    const { table, row } = parseRow(line);
    if (table === 'command_outcomes') {
      const { commandId, index, fingerprint, outcome } = row as CommandOutcomeEntity;
      machine.window.add(commandId, index, fingerprint, outcome);
    } else machine.state.load(table, row as VersionedRow);
    await batches.add(table, row, line.length);
  }
  for await (const line of readFileLines(join(directory, historyFile))) {
    const { table, row } = parseRow(line);
    await batches.add(table, row, line.length);
  }
  await batches.write();
  // If the file was empty, there is no header, and `parseHeader` throws.
  return parseHeader(header && JSON.stringify(header));
}

function verifySnapshot(header: SnapshotHeader, index: number, machine: StateMachine): void {
  if (header.index !== index) throw new InvalidSnapshotError(`the snapshot is at index ${header.index}, not ${index}`);
  const { rowHash } = machine.position;
  if (rowHash === header.rowHash) return;
  throw new InvalidSnapshotError(`the snapshot's rows hash to ${rowHash} instead of ${header.rowHash}`);
}

/** Buffers rows one table at a time and writes them in bulk. */
class RowBatches {
  readonly #tables: ReadonlyMap<string, PersisterTable>;
  #tableName = '';
  #rows: object[] = [];
  #chars = 0;

  constructor(
    dataSource: DataSource,
    registry: CommandRegistry,
    private readonly session: DatabaseSession,
    /** The snapshot's own rows arrive redacted, so only older history needs the redactions. */
    private readonly hasOlderHistory: boolean,
  ) {
    this.#tables = new Map(
      registry.tables.map(({ name, kind, entity, redactionOf }) => [
        name,
        new PersisterTable(layoutOf(dataSource, entity), kind, redactionOf),
      ]),
    );
  }

  async add(table: string, row: object, chars: number): Promise<void> {
    const isFull = this.#rows.length >= maxRows || this.#chars >= maxChars;
    if (table !== this.#tableName || isFull) await this.write();
    this.#tableName = table;
    this.#rows.push(row);
    this.#chars += chars;
  }

  async write(): Promise<void> {
    const [rows, table] = [this.#rows, this.#tables.get(this.#tableName)];
    if (rows.length === 0) return;
    if (!table)
      throw new InvalidSnapshotError(`the snapshot contains table ${this.#tableName}, which is unknown to this build`);
    this.#rows = [];
    this.#chars = 0;
    const { text, values } = table.kind === 'history' ? table.writeMissing(rows) : table.write(rows);
    await this.session.query(text, values);
    if (!table.redactionOf || !this.hasOlderHistory) return;
    for (const redaction of rows.map(table.redactionOf)) await this.session.query(redaction.text, redaction.values);
  }
}
