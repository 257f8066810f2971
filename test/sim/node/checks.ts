import type { AppendResponse } from '@config-guardian/raft';
import type { CommittedEntry, LogStatus } from '@config-guardian/raft-node';
import type { NodeState } from '../../../apps/server/src/storage/consensus/node-state';
import { WriteAheadLog } from '../../../libs/raft-node/src/wal/write-ahead-log';
import { DurableLog } from '../checker/durable-log';
import type { WatchedDisk } from '../watched-disk';
import type { SimulatedServer } from './database/server';
import type { SimulationContext } from './simulation-context';
import { LOG, LOG_DIRECTORY } from './settings';
import type { ReferenceModel } from './reference-model';

/**
 * Checks the node's invariants from the outside, by observing its disk, database, applied entries and acknowledgements.
 */
export class Checks {
  private readonly durable = new DurableLog();
  /** The index of a snapshot install whose start marker is durable but whose end marker is not. */
  private installing: number | null = null;
  private isRecovering = false;

  constructor(
    private readonly context: SimulationContext,
    private readonly model: ReferenceModel,
    private readonly isSingleVoter: boolean,
  ) {}

  get isInstalling(): boolean {
    return this.installing !== null;
  }

  /** Ignores writes during recovery: it rewrites what it has read, and the model is rebuilt from the recovered log. */
  synced(bytes: Buffer): void {
    if (this.isRecovering) return;
    try {
      this.durable.synced(bytes);
    } catch (error) {
      this.context.reportViolation('Synced Is Recovered', String(error));
    }
  }

  onInstallMarker(installing: number | null): void {
    const { counts } = this.context;
    if (installing !== null) counts['installs begun'] += 1;
    this.installing = installing;
  }

  /** Runs before the node opens its log. Everything that was synced must still be there. */
  recovered(disk: WatchedDisk): void {
    if (!WriteAheadLog.exists(disk, LOG_DIRECTORY)) return;
    this.isRecovering = true;
    try {
      const log = WriteAheadLog.open(disk, LOG_DIRECTORY, LOG);
      this.checkSyncedEntries(log);
      this.durable.recovered(log);
      this.installing = log.installing?.index ?? null;
    } catch (error) {
      this.context.reportViolation('Boots Unattended', String(error));
    } finally {
      this.isRecovering = false;
    }
  }

  /**
   * Synced entries may have been replaced by a later leader's entries or by a finished install. Such writes can survive
   * a crash without having been synced.
   */
  private checkSyncedEntries(log: WriteAheadLog): void {
    const { log: before } = this.durable;
    if (this.installing !== null && log.installing === null) return;
    for (let index = Math.max(before.base + 1, log.firstIndex); index <= before.lastIndex; index += 1) {
      const [currentTerm, syncedTerm] = [log.termAt(index) ?? 0, before.termAt(index)!];
      if (currentTerm > syncedTerm) return;
      if (currentTerm === syncedTerm) continue;
      return this.context.reportViolation(
        'Synced Is Recovered',
        `entry ${index} was synced, the log ends at ${log.lastIndex}`,
      );
    }
  }

  /** Counts whether an interrupted snapshot install is finished or undone at boot. */
  restoring({ installingIndex }: LogStatus, { appliedIndex }: SimulatedServer): void {
    if (installingIndex === null) return;
    this.context.counts[installingIndex === appliedIndex ? 'installs finished at boot' : 'installs undone'] += 1;
  }

  restored(state: NodeState): void {
    this.checkState(state);
  }

  replaced(state: NodeState, server: SimulatedServer): void {
    this.context.counts.installs += 1;
    this.checkState(state);
    this.checkDatabase(server);
  }

  applied(entries: readonly CommittedEntry[], state: NodeState): void {
    for (const entry of entries) {
      const isNew = entry.index === this.model.lastIndex + 1;
      if (isNew && this.isSingleVoter) this.model.commit(entry);
      else if (isNew)
        this.context.reportViolation('Only Committed Is Applied', `entry ${entry.index} of term ${entry.term}`);
      else if (!this.model.isSame(entry)) {
        this.context.reportViolation(
          'Applied Never Changes',
          `entry ${entry.index} of term ${entry.term} differs from the committed one`,
        );
      }
    }
    this.context.mark(state.appliedIndex);
    this.checkState(state);
  }

  /** Called when a database commit becomes visible. The durable log must contain its index, or be installing it. */
  committed(server: SimulatedServer): void {
    this.checkChangeset(server);
    const index = server.appliedIndex ?? 0;
    const { lastIndex } = this.durable.log;
    if (index <= lastIndex || index === this.installing) return;
    this.context.reportViolation(
      'Database Never Ahead Of Log',
      `the database is at ${index}, but the durable log ends at ${lastIndex}`,
    );
  }

  /** A database reader must see all of the latest changeset or none of it. */
  private checkChangeset({ visible }: SimulatedServer): void {
    const newest = [...visible.of('changesets').values()].at(-1);
    if (newest === undefined) return;
    const { index, title } = newest;
    const count = (table: string, column: string): number =>
      [...visible.of(table).values()].filter((row) => row[column] === index).length;
    const [items, revisions] = [count('changeset_items', 'index'), count('config_revisions', 'mod_index')];
    this.context.counts['changesets seen'] += 1;
    if (items === Number(title) && revisions === items) return;
    const actual = `but ${items} items and ${revisions} revisions are stored`;
    this.context.reportViolation('Changesets Are Atomic', `the changeset at ${index} has ${title} items, ${actual}`);
  }

  /** Called when the log is allowed to compact up to `index`. */
  released(index: number, server: SimulatedServer): void {
    if (index <= server.durableIndex) return;
    this.context.reportViolation(
      'Compacted Is Durable',
      `${index} was released, but the database is only durable up to ${server.durableIndex}`,
    );
  }

  acknowledged(index: number): void {
    this.context.counts.acknowledged += 1;
    if (index <= this.durable.log.lastIndex) return;
    this.context.reportViolation(
      'Acknowledged Is Durable',
      `${index} is acknowledged, ${this.durable.log.lastIndex} is synced`,
    );
  }

  /** An entry that the node acknowledges to the leader must be on its disk. */
  promised(message: AppendResponse, termAt: (index: number) => number): void {
    if (message.reject) return;
    const { index } = message;
    const { log } = this.durable;
    if (index <= log.base || log.termAt(index) === termAt(index)) return;
    this.context.reportViolation('Promised Is Durable', `${index} is promised, ${log.lastIndex} is synced`);
  }

  flushed(index: number, { appliedIndex = 0 }: SimulatedServer): void {
    this.context.counts['flushes awaited'] += 1;
    if (appliedIndex >= index) return;
    this.context.reportViolation(
      'Flushed Is Visible',
      `${index} was reported as visible, but the database is at ${appliedIndex}`,
    );
  }

  checkDatabase({ visible }: SimulatedServer): void {
    const { counts } = this.context;
    const difference = this.model.findDifference(visible, (rows) => (counts['rows compared'] += rows));
    if (difference !== undefined) this.context.reportViolation('Database Matches Replay', difference);
  }

  private checkState({ machine }: NodeState): void {
    const { position } = machine;
    if (position.index === 0) return;
    const expected = this.model.at(position.index)?.position;
    if (expected?.rowHash === position.rowHash && expected.auditHead.hash === position.auditHead.hash) return;
    this.context.reportViolation(
      'State Matches Replay',
      `the state at ${position.index} differs from a replay of the log`,
    );
  }
}
