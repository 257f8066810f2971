import { type CommittedEntry, type LogConsumer, type LogIdentity, startIndexOf } from '@config-guardian/raft-node';
import { setTimeout as delay } from 'node:timers/promises';
import type { DataSource } from 'typeorm';
import { DatabaseSession } from '../../database/database-session';
import { DatabaseError } from '../../database/open-database';
import type { CommandRegistry } from '../command.registry';
import type { HashCheckpoints } from '../hashes/hash-checkpoints';
import type { NodeObservation } from '../observation/node-observation';
import { ForeignWriteError } from '../persister/batch';
import type { NodeIdentity } from '../persister/meta';
import { restoreState } from '../restore-state';
import type { AppliedEntry, StateMachine } from '../state-machine';
import { readMeta } from '../stored-rows';
import { LeasedPersister, type LeasedPersisterOptions } from './leased-persister';

/** The owner identity recorded for tables that all replicas share. */
export const sharedOwner = (clusterId: string): NodeIdentity => ({
  clusterId,
  nodeId: 'shared',
  incarnation: 'shared',
});

export interface SharedStateOptions extends Omit<LeasedPersisterOptions, 'windowLength' | 'onBatch'> {
  readonly hashCheckpoints: HashCheckpoints;
  readonly observation: NodeObservation;
}

/** A replica's in-memory state, together with the tables that it shares with the other replicas. */
export class SharedState implements LogConsumer<AppliedEntry> {
  readonly persister: LeasedPersister;

  private constructor(
    dataSource: DataSource,
    readonly machine: StateMachine,
    private readonly options: SharedStateOptions,
  ) {
    options.hashCheckpoints.clear();
    this.persister = new LeasedPersister(dataSource, machine.registry.tables, {
      ...options,
      windowLength: machine.window.length,
      onBatch: (batch) => options.observation.onWritten(batch),
    });
    this.persister.start(machine.position);
  }

  /** Restores the state from the tables. Rejects with a DatabaseError if they belong to another cluster. */
  static async restore(
    dataSource: DataSource,
    registry: CommandRegistry,
    { clusterId }: Pick<LogIdentity, 'clusterId'>,
    options: SharedStateOptions,
  ): Promise<SharedState> {
    const isNew = (await readClusterId(dataSource)) === null;
    const log = { firstIndex: startIndexOf(clusterId) + 1, lastIndex: Number.MAX_SAFE_INTEGER };
    for (let attempt = 1; ; attempt += 1) {
      try {
        const machine = await restoreState(dataSource, registry, sharedOwner(clusterId), log);
        return new SharedState(dataSource, machine, options);
      } catch (error) {
        // Another replica wrote concurrently, or created the first rows.
        const isConflict = error instanceof ForeignWriteError || (isNew && error instanceof DatabaseError);
        if (!isConflict || attempt === maxAttempts) throw error;
        await delay(retryDelayMs * attempt);
      }
    }
  }

  get appliedIndex(): number {
    return this.machine.position.index;
  }

  get membership(): string {
    return this.machine.membership;
  }

  apply(entries: Iterable<CommittedEntry>): readonly AppliedEntry[] {
    const { machine, persister, options } = this;
    const results = Array.from(entries, (entry) => {
      const applied = machine.apply(entry);
      options.hashCheckpoints.record(entry.index, () => machine.hash);
      return applied;
    });
    persister.enqueue(results, machine.position, machine.membership);
    return results;
  }

  ready(): Promise<void> {
    return this.persister.ready();
  }

  waitForFlush(index: number): Promise<void> {
    return this.persister.waitForFlush(index);
  }
}

const maxAttempts = 8;
const retryDelayMs = 10;

/**
 * Returns the ID of the cluster that owns the tables, or null if they are empty. Rejects if they belong to a Raft node.
 */
export async function readClusterId(dataSource: DataSource): Promise<string | null> {
  const session = await DatabaseSession.open(dataSource, 'config-guardian boot');
  try {
    const meta = await readMeta(session, dataSource);
    if (!meta || meta.incarnation === sharedOwner('').incarnation) return meta?.clusterId ?? null;
    throw new DatabaseError(
      `The database belongs to node ${meta.nodeId} of cluster ${meta.clusterId}, which keeps its log on its ` +
        'own disk. CONSENSUS=database needs an empty database: take a backup of that cluster and restore it into ' +
        'one.',
    );
  } finally {
    session.close();
  }
}
