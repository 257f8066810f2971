import type { CommittedEntry } from '@config-guardian/raft-node';
import type { DataSource } from 'typeorm';
import { Persister } from '../../../apps/server/src/storage/consensus/persister/persister';
import type { PersisterOptions } from '../../../apps/server/src/storage/consensus/persister/options';
import { restoreState } from '../../../apps/server/src/storage/consensus/restore-state';
import type { StateMachine } from '../../../apps/server/src/storage/consensus/state-machine';
import { createDataSource, type DatabaseOptions } from '../../../apps/server/src/storage/database/data-source';
import { runMigrations } from '../../../apps/server/src/storage/database/run-migrations';
import { createTestDatabase, ensureTemplate, type TestDatabase } from '../postgres/postgres';
import { allEntities, aRowRegistry, changeEntry, type RowChanges } from './state-rows';

export const identity = { clusterId: 'cluster', nodeId: 'node-1', incarnation: 'first' };

export const openedDataSource = (url: string, options: Partial<DatabaseOptions> = {}): Promise<DataSource> =>
  createDataSource(
    { url, poolMax: 4, connectTimeoutMs: 120_000, statementTimeoutMs: 120_000, ...options },
    allEntities(),
  ).initialize();

/** Creates an empty database with the tables of this build. */
export async function aMigratedDatabase(): Promise<TestDatabase> {
  const template = await ensureTemplate('migrated', async (url) => {
    const dataSource = await openedDataSource(url);
    await runMigrations(dataSource);
    await dataSource.destroy();
  });
  return createTestDatabase(template);
}

/** A state machine and its persister on a log that never fails: a node without network, disk or features. */
export class PersistedNode {
  readonly warnings: string[] = [];
  readonly durableIndexes: number[] = [];
  readonly fatal: Promise<Error>;
  machine!: StateMachine;
  persister!: Persister;
  #onFatal!: (error: Error) => void;

  private constructor(
    readonly dataSource: DataSource,
    readonly entries: CommittedEntry[],
  ) {
    this.fatal = new Promise((resolve) => (this.#onFatal = resolve));
  }

  /** Boots like a node: restores the state from the database, then replays the rest of the log. */
  static async boot(
    dataSource: DataSource,
    options: Partial<PersisterOptions> = {},
    entries: CommittedEntry[] = [],
  ): Promise<PersistedNode> {
    const node = new PersistedNode(dataSource, entries);
    const log = { firstIndex: 1, lastIndex: entries.length };
    node.machine = await restoreState(dataSource, aRowRegistry(), identity, log, options);
    node.persister = new Persister(dataSource, aRowRegistry().tables, {
      windowLength: node.machine.window.length,
      syncIntervalMs: 20,
      initialBackoffMs: 5,
      maxBackoffMs: 100,
      onFatal: node.#onFatal,
      onDurable: (index) => node.durableIndexes.push(index),
      log: { warn: (message) => node.warnings.push(message), error: (message) => node.warnings.push(message) },
      ...options,
    });
    node.persister.start(node.machine.position);
    for (const entry of entries.slice(node.machine.position.index)) node.#apply([entry]);
    return node;
  }

  get index(): number {
    return this.machine.position.index;
  }

  /** Applies these changes in one batch, one entry each. */
  change(...changes: readonly RowChanges[]): number {
    const entries = changes.map((change, n) => changeEntry(this.index + 1 + n, change));
    this.entries.push(...entries);
    this.#apply(entries);
    return this.index;
  }

  async flush(): Promise<void> {
    await this.persister.waitForFlush(this.index, AbortSignal.timeout(120_000));
  }

  #apply(entries: readonly CommittedEntry[]): void {
    const applied = entries.map((entry) => this.machine.apply(entry));
    this.persister.enqueue(applied, this.machine.position, '{"voters":["node-1"]}');
  }
}
