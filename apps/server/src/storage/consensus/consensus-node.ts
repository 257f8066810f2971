import {
  type CommittedEntry,
  type LogConsumer,
  LogError,
  type ReplicatedLog,
  type StateSnapshots,
  Watermark,
} from '@config-guardian/raft-node';
import { Inject, Injectable, type OnApplicationBootstrap, type OnModuleDestroy } from '@nestjs/common';
import { PinoLogger } from 'nestjs-pino';
import { setTimeout as delay } from 'node:timers/promises';
import type { DataSource } from 'typeorm';
import { Readiness } from '../../common/readiness';
import { clusterVersionFloor, fullStopUpgradeStep } from '../../common/release';
import { InvalidSettingError } from '../../common/settings/setting';
import { NodeDatabase } from '../database/node-database';
import { explainStartupOutage } from '../database/open-database';
import { CommandRegistry } from './command.registry';
import { CONSENSUS_OPTIONS, type ConsensusOptions } from './consensus.options';
import { DomainEvents } from './domain-events';
import { HashCheckpoints } from './hashes/hash-checkpoints';
import { LeaderTasks } from './leader-tasks';
import { LogClock } from './log/log-clock';
import type { LogEngine, EngineDependencies, OpenedNode } from './log/log-engine';
import { NodeObservation } from './observation/node-observation';
import { NodeState } from './node-state';
import { PeerNetwork } from './peers/peer-network';
import { RaftLogEngine } from './log/raft-log-engine';
import { RaftMetaEntity } from './tables/raft-meta.entity';
import { ReadBarrier } from './read-barrier';
import { DatabaseLogEngine } from './shared-database/database-log-engine';
import { LostIndexes } from './shared-database/lost-indexes';
import type { AppliedEntry, StateMachine } from './state-machine';
import { ClusterReplacement } from './succession/cluster-replacement';
import { IssuedIndexes } from './succession/issued-indexes';
import { Deadline } from '../../common/deadline';

/**
 * How often the state is confirmed with the leader. While there is a leader, local reads are at most about this stale.
 */
const confirmIntervalMs = 100;
/** How long shutdown waits for a startup that is still in progress. */
const startupGraceMs = 500;

export const belowFloorReason = `The node is waiting for a leader to raise the cluster version to ${clusterVersionFloor}. ${fullStopUpgradeStep}.`;

const noop = (): void => undefined;

/**
 * Connects the log, the state machine and the persister, and starts and stops them in the right order.
 *
 * `#run` opens all three, and runs again after a reload or a restore. `#startup` is always the latest such attempt. The
 * log then calls `apply` with committed entries.
 *
 * The floor (`clusterVersionFloor`) is the lowest cluster version at which this build serves. Below it, the node applies
 * its log but stays unready until a leader has raised the version.
 */
@Injectable()
export class ConsensusNode implements LogConsumer<AppliedEntry>, OnApplicationBootstrap, OnModuleDestroy {
  /** The applied index, for callers that wait until it reaches a value. */
  readonly applied = new Watermark();
  readonly hashCheckpoints = new HashCheckpoints();
  readonly observation = new NodeObservation();
  readonly clock = new LogClock((aheadMs) =>
    this.logger.warn(
      { aheadMs },
      "log time is ahead of this machine's clock: either this clock is behind, or a leader's clock is or was ahead",
    ),
  );
  readonly #listeners: ((applied: AppliedEntry) => void)[] = [];
  readonly #lostIndexes = new LostIndexes();
  #components: (Pick<OpenedNode, 'log' | 'state'> & { barrier: ReadBarrier; issuedIndexes: IssuedIndexes }) | undefined;
  #confirmTimer: NodeJS.Timeout | undefined;
  readonly #stopController = new AbortController();
  #startup: Promise<void> | undefined;
  /** Set while a replica is reloading its state, to the reason for the reload. */
  #reloadReason: string | undefined;
  /** True from the end of startup until the node becomes ready, which it does once the state is at the floor. */
  #isWaitingForFloor = false;

  constructor(
    @Inject(CONSENSUS_OPTIONS) private readonly options: ConsensusOptions,
    private readonly registry: CommandRegistry,
    private readonly database: NodeDatabase,
    private readonly events: DomainEvents,
    private readonly tasks: LeaderTasks,
    private readonly network: PeerNetwork,
    private readonly raftEngine: RaftLogEngine,
    private readonly databaseEngine: DatabaseLogEngine,
    private readonly replacement: ClusterReplacement,
    private readonly readiness: Readiness,
    private readonly logger: PinoLogger,
  ) {}

  get log(): ReplicatedLog<AppliedEntry> {
    return this.#runningComponents.log;
  }

  get machine(): StateMachine {
    return this.#runningComponents.state.machine;
  }

  get barrier(): ReadBarrier {
    return this.#runningComponents.barrier;
  }

  get issuedIndexes(): IssuedIndexes {
    return this.#runningComponents.issuedIndexes;
  }

  get persister(): OpenedNode['state']['persister'] {
    return this.#runningComponents.state.persister;
  }

  /** True if the log and the tables are in a database that all replicas share. */
  get sharesDatabase(): boolean {
    return this.options.engine === 'database';
  }

  get isStarted(): boolean {
    return this.#components !== undefined;
  }

  /** True for a new cluster, and for the data of an older release, until a leader has raised the cluster version. */
  get isBelowFloor(): boolean {
    return this.machine.state.clusterVersion < clusterVersionFloor;
  }

  get isDatabaseDiskFull(): boolean {
    return this.database.disk.isFull || this.#components?.state.persister.status().isDiskFull === true;
  }

  get appliedIndex(): number {
    return this.machine.position.index;
  }

  /** The last entry that this node applied and a failover of the shared database then lost, or 0. */
  get lastLostIndex(): number {
    return this.#lostIndexes.lastLostIndex;
  }

  get membership(): string {
    return this.machine.membership;
  }

  get snapshots(): StateSnapshots | undefined {
    const state = this.#components?.state;
    return state instanceof NodeState ? state.snapshots : undefined;
  }

  /** Resolves when this node can serve. Rejects if it cannot start. */
  get started(): Promise<void> {
    return this.#startup ?? Promise.reject(new Error('the node has not been started'));
  }

  /**
   * Starts in the background, so that health probes can respond in the meantime and report what the node is waiting
   * for.
   */
  onApplicationBootstrap(): void {
    this.replacement.onStop(() => void this.#stopLogAfterStartup().catch(this.options.onFatal));
    this.#startup = this.#boot(this.#stopController.signal);
    // The error is delivered to callers of `started`.
    this.#startup.catch(() => undefined);
  }

  async onModuleDestroy(): Promise<void> {
    this.#stopController.abort();
    await Promise.race([this.#startup?.catch(() => undefined), delay(startupGraceMs, undefined, { ref: false })]);
    await this.#stopLogAndPersister();
    await this.network.stop();
    await this.database.stop();
  }

  async #boot(signal: AbortSignal): Promise<void> {
    await this.network.start();
    try {
      const dataSource = await this.database.start([
        ...this.registry.tables.map((table) => table.entity),
        RaftMetaEntity,
      ]);
      signal.throwIfAborted();
      await this.#run(dataSource, signal);
    } catch (error) {
      throw explainStartupOutage(error);
    }
  }

  async #run(dataSource: DataSource, signal: AbortSignal): Promise<void> {
    const { log, state, onStarted } = await this.#engine.open(dataSource, this.#engineDependencies(), signal);
    const issuedIndexes = new IssuedIndexes(log.identity.clusterId, () => state.machine);
    const barrier = new ReadBarrier(
      log,
      this.applied,
      (index) => issuedIndexes.rejectForeignIndex(index),
      this.observation,
    );
    this.#components = { log, state, barrier, issuedIndexes };
    if (this.sharesDatabase) this.#lostIndexes.recordReload(state.appliedIndex, this.applied.value);
    this.applied.raise(state.appliedIndex);
    this.clock.follow(state.machine.position.lastAtMs);
    this.events.emitReplaced(state.appliedIndex);
    await log.start(this);
    onStarted();
    signal.throwIfAborted();
    await this.#startServing(log, barrier);
    const status = this.isBelowFloor ? belowFloorReason : 'node is ready to serve';
    this.logger.info({ appliedIndex: this.applied.value, ...log.identity }, status);
  }

  #engineDependencies(): EngineDependencies {
    const { clock, hashCheckpoints, observation, applied } = this;
    const onReplaced = (index: number): void => this.#onStateReplaced(index);
    const onBehind = (reason: string): void => this.#reload(reason);
    return { clock, hashCheckpoints, observation, exposedIndex: applied.value, onReplaced, onBehind };
  }

  /** Reloads the state from the tables, because the log no longer continues from this replica's applied index. */
  #reload(reason: string): void {
    if (this.#reloadReason !== undefined || this.#stopController.signal.aborted) return;
    this.#reloadReason = reason;
    this.#isWaitingForFloor = false;
    this.logger.warn(`reloading state: ${reason}`);
    this.readiness.wait('The state is being reloaded.');
    const previousStart = this.#startup;
    this.#startup = (async () => {
      await previousStart?.catch(noop);
      await this.#stopLogAndPersister();
      this.#reloadReason = undefined;
      await this.#run(this.database.dataSource, this.#stopController.signal);
    })();
    this.#startup.catch(this.options.onFatal);
  }

  /** Stops everything that uses the log or the state. */
  async #stopLogAndPersister(): Promise<void> {
    await this.#stopLog();
    await this.#components?.state.persister.stop();
  }

  /** Waits for a startup in progress, which would otherwise start the log and the leader's tasks after they were stopped. */
  async #stopLogAfterStartup(): Promise<void> {
    await this.#startup?.catch(noop);
    await this.#stopLog();
  }

  async #stopLog(): Promise<void> {
    this.#isWaitingForFloor = false;
    clearInterval(this.#confirmTimer);
    await this.tasks.stop();
    await this.#components?.log.stop();
  }

  /**
   * Replaces the log and the database: stops everything that uses them, runs `change`, and starts again. Rejects if
   * `change` does. If the node cannot start again, the process exits.
   */
  async restart<Result>(
    reason: string,
    change: (engine: LogEngine, dataSource: DataSource) => Promise<Result>,
  ): Promise<Result> {
    const { dataSource } = this.database;
    this.readiness.wait(reason);
    await this.#stopLogAndPersister();
    const changeResult = change(this.#engine, dataSource);
    const changeSettled = changeResult.then(noop, noop);
    this.#startup = changeSettled.then(() => this.#run(dataSource, this.#stopController.signal));
    await this.#startup.catch(this.options.onFatal);
    return changeResult;
  }

  get #engine(): LogEngine {
    return this.sharesDatabase ? this.databaseEngine : this.raftEngine;
  }

  #onStateReplaced(appliedIndex: number): void {
    this.applied.raise(appliedIndex);
    this.clock.follow(this.machine.position.lastAtMs);
    this.events.emitReplaced(appliedIndex);
    this.logger.info({ appliedIndex }, 'state replaced by a snapshot from the leader');
    this.#becomeReadyIfAtFloor();
  }

  /** Starts the leader's tasks and the periodic confirmation of the state, and makes the node ready. */
  async #startServing(log: ReplicatedLog<AppliedEntry>, barrier: ReadBarrier): Promise<void> {
    const { members } = log.status();
    const isSingleNode = members.length === 1;
    if (!isSingleNode && !this.network.hasPeers)
      throw new InvalidSettingError(
        'CLUSTER_SECRET',
        'no value',
        `the cluster secret, because the log in DATA_DIR belongs to a cluster with ${members.length} members`,
      );
    const isLeader = (): boolean => log.status().role === 'leader';
    let lastLeaderId = log.status().leaderId;
    log.onLeadership(({ leads: becameLeader, leaderId }) => {
      if (leaderId !== lastLeaderId) this.observation.onLeaderChange();
      lastLeaderId = leaderId;
      if (becameLeader) this.tasks.wake();
    });
    const startTasks = () =>
      this.tasks.start(
        isLeader,
        () => barrier.confirm(),
        () => this.isBelowFloor,
      );
    if (isSingleNode) {
      // A single node serves only after the first round of leader tasks, so that its first administrator exists.
      await barrier.confirm();
      await startTasks();
    }
    if (this.isBelowFloor) this.readiness.wait(belowFloorReason);
    this.#isWaitingForFloor = true;
    this.#becomeReadyIfAtFloor();
    this.#confirmTimer = setInterval(() => void this.#confirm(barrier), confirmIntervalMs);
    this.#confirmTimer.unref();
    if (!isSingleNode) void startTasks();
  }

  #becomeReadyIfAtFloor(): void {
    if (!this.#isWaitingForFloor || this.isBelowFloor) return;
    this.#isWaitingForFloor = false;
    this.readiness.open();
  }

  /**
   * Confirms with the leader that the state is current. A LogError is expected while there is no leader and is not
   * logged, because reads that need a fresh state report it. Any other error is a bug.
   */
  async #confirm(barrier: ReadBarrier): Promise<void> {
    try {
      await barrier.confirm();
    } catch (error) {
      if (!(error instanceof LogError)) this.logger.error({ err: error }, 'failed to confirm the state');
    }
  }

  prepare(entry: CommittedEntry): void {
    this.machine.prepare(entry);
  }

  /** Applies as many entries as fit into one time slice, so the result can be shorter than `committed`. */
  apply(committed: readonly CommittedEntry[]): readonly AppliedEntry[] {
    const { state, log } = this.#runningComponents;
    const isLeader = (): boolean => log.status().role === 'leader';
    const results = this.observation.traces.traceApply(committed, isLeader, () => state.apply(oneTimeSlice(committed)));
    const entries = committed.slice(0, results.length);
    if (this.sharesDatabase) this.#lostIndexes.recordSkipped(entries);
    for (const applied of results) {
      this.events.publish(applied.events);
      for (const listener of this.#listeners) listener(applied);
    }
    this.applied.raise(state.appliedIndex);
    const lastEntry = entries.at(-1);
    if (lastEntry) this.clock.follow(lastEntry.at);
    this.#becomeReadyIfAtFloor();
    return results;
  }

  /** Whether a client at this index may hold writes that a database failover lost. Never true of the applied index. */
  isLostIndex(index: number): boolean {
    return this.#lostIndexes.has(index) && index < this.appliedIndex;
  }

  /** Calls the listener for each applied entry, regardless of its outcome. The listener must not throw. */
  onApplied(listener: (applied: AppliedEntry) => void): void {
    this.#listeners.push(listener);
  }

  ready(): Promise<void> {
    return this.#runningComponents.state.ready();
  }

  /** Resolves when the changes up to this index are visible to every PostgreSQL connection. */
  waitForFlush(index: number): Promise<void> {
    return this.#runningComponents.state.waitForFlush(index);
  }

  get #runningComponents() {
    if (!this.#components) throw new Error('the node has not started');
    return this.#components;
  }
}

const applySliceMs = 20;

/** Ends a batch early, so that a run of slow commands cannot hold up heartbeats and reads. */
function* oneTimeSlice(entries: readonly CommittedEntry[]): Generator<CommittedEntry> {
  const slice = Deadline.after(applySliceMs);
  for (const entry of entries) {
    yield entry;
    // The indexes that a database failover skipped must be applied together.
    if (entry.data !== null && slice.isExpired) return;
  }
}
