import type { CommittedEntry, LogConsumer, ReplicatedLog, StateSnapshots } from '@config-guardian/raft-node';
import type { DataSource } from 'typeorm';
import type { CommandRegistry } from './command.registry';
import type { HashCheckpoints } from './hashes/hash-checkpoints';
import type { NodeObservation } from './observation/node-observation';
import { Persister } from './persister/persister';
import type { PersisterOptions } from './persister/options';
import { restoreState, type RestoreStateOptions } from './restore-state';
import type { InstalledSnapshot } from './snapshots/install-snapshot';
import { NodeSnapshots } from './snapshots/node-snapshots';
import type { AppliedEntry, StateMachine } from './state-machine';

export interface NodeStateOptions
  extends Pick<PersisterOptions, 'onFatal' | 'log'>, Pick<RestoreStateOptions, 'mayHavePeers'> {
  /** The simulation shortens the outcome window. Its length must be the same on every node. */
  readonly windowLength?: number;
  readonly hashCheckpoints: HashCheckpoints;
  readonly observation?: NodeObservation;
  /** Called after a snapshot from the leader has replaced the state and the database. */
  readonly onReplaced: (appliedIndex: number) => void;
  readonly persister?: Partial<PersisterOptions>;
}

type Log = Pick<ReplicatedLog<AppliedEntry>, 'release' | 'status'> & {
  readonly identity: Parameters<typeof restoreState>[2];
};

/**
 * Keeps the in-memory state and its copy in the database consistent by restoring, changing and replacing them together.
 */
export class NodeState implements LogConsumer<AppliedEntry> {
  readonly snapshots: StateSnapshots;
  #machine: StateMachine;
  #persister: Persister;
  /** Pending while a snapshot is replacing the state. Nothing may be written to the database until it settles. */
  #replacing: Promise<void> | undefined;

  private constructor(
    private readonly dataSource: DataSource,
    machine: StateMachine,
    private readonly log: Pick<Log, 'release'>,
    private readonly options: NodeStateOptions,
  ) {
    this.#machine = machine;
    this.#persister = this.#startPersister(machine);
    options.hashCheckpoints.clear();
    const replace = (install: () => Promise<InstalledSnapshot>): Promise<void> => this.#replace(install);
    this.snapshots = new NodeSnapshots(
      dataSource,
      machine.registry,
      machine.window.length,
      replace,
      options.observation,
    );
  }

  /** Restores the state from the database. Rejects with a DatabaseError if the database does not match the log. */
  static async restore(
    dataSource: DataSource,
    registry: CommandRegistry,
    log: Log,
    options: NodeStateOptions,
  ): Promise<NodeState> {
    const machine = await restoreState(dataSource, registry, log.identity, log.status(), options);
    return new NodeState(dataSource, machine, log, options);
  }

  get machine(): StateMachine {
    return this.#machine;
  }

  get persister(): Persister {
    return this.#persister;
  }

  get appliedIndex(): number {
    return this.#machine.position.index;
  }

  get membership(): string {
    return this.#machine.membership;
  }

  apply(entries: Iterable<CommittedEntry>): readonly AppliedEntry[] {
    const machine = this.#machine;
    const results = Array.from(entries, (entry) => {
      const applied = machine.apply(entry);
      this.options.hashCheckpoints.record(entry.index, () => machine.hash);
      return applied;
    });
    this.#persister.enqueue(results, machine.position, machine.membership);
    return results;
  }

  ready(): Promise<void> {
    return this.#persister.ready();
  }

  /** Resolves when the changes up to this index are visible to every PostgreSQL connection. */
  async waitForFlush(index: number): Promise<void> {
    try {
      await this.#replacing;
      await this.#persister.waitForFlush(index);
    } catch (error) {
      // A snapshot may have stopped the persister in the meantime. If so, wait for the new persister instead.
      if (!this.#replacing) throw error;
      await this.#replacing;
      await this.#persister.waitForFlush(index);
    }
  }

  #startPersister(machine: StateMachine): Persister {
    const { onFatal, log } = this.options;
    const persister = new Persister(this.dataSource, machine.registry.tables, {
      ...this.options.persister,
      windowLength: machine.window.length,
      onFatal,
      onBatch: (batch) => this.options.observation?.onWritten(batch),
      onDurable: (index) => this.log.release(index),
      log,
    });
    persister.start(machine.position);
    return persister;
  }

  /** Called by the log between two applied entries. Later entries apply to the new state. */
  async #replace(install: () => Promise<InstalledSnapshot>): Promise<void> {
    this.#replacing = (async () => {
      await this.#persister.stop();
      const { machine } = await install();
      this.#machine = machine;
      this.#persister = this.#startPersister(machine);
      this.options.hashCheckpoints.clear();
      this.options.onReplaced(machine.position.index);
    })();
    try {
      await this.#replacing;
    } finally {
      this.#replacing = undefined;
    }
  }
}
