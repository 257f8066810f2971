import { Injectable, type OnApplicationBootstrap, type OnModuleDestroy } from '@nestjs/common';
import { PinoLogger } from 'nestjs-pino';
import { setImmediate as yieldToEventLoop } from 'node:timers/promises';
import { reject } from '../../common/problems/rejected';
import { Readiness } from '../../common/readiness';
import { configs } from '../../content/configs/tables/configs.table';
import { ConsensusNode } from '../../storage/consensus/consensus-node';
import { DomainEvents } from '../../storage/consensus/domain-events';
import { projectDeleted, projectRestored } from '../../access/projects/project.events';
import { projects } from '../../access/projects/projects.table';
import { RedisConnections } from '../../storage/redis/redis-connections';
import { changesSince, mirrorChanges, toBatches } from './mirror-contents';
import { type MirrorChange, MirrorStore } from './mirror-store';

const tickMs = 500;
/** How often an unchanged mirror is checked. */
const checkIntervalMs = 5_000;
/** Above this many pending changes, rescanning the state is cheaper than buffering them. */
const maxPending = 10_000;
/** Lower than every log index. */
const beforeAllChanges = -1;

/**
 * Mirrors configs to Redis. Only the leader writes, once per change, and a new leader continues from the mirror's
 * position. If two nodes both believe they are the leader, Redis rejects stale writes by their log index. Recovery is
 * the same after any failure: read the index up to which the mirror is complete, and write everything that changed
 * since.
 *
 * The work is done in rounds, which never overlap. One begins after each change and every `tickMs`. It catches up if
 * necessary, writes the buffered changes, and advances the mirror's position: the log index up to which it is complete.
 */
@Injectable()
export class Mirror implements OnApplicationBootstrap, OnModuleDestroy {
  readonly #store: MirrorStore | undefined;
  /** The latest unwritten change for each config. */
  #pending = new Map<string, MirrorChange>();
  /** The number of changes sent to Redis but not yet acknowledged. */
  #inFlight = 0;
  /**
   * The sync stage. `behind`: a catch-up is needed, and changes are not buffered. `copying`: new changes are buffered
   * while earlier changes are read from the state. `current`: only the buffered changes remain to be written.
   */
  #stage: 'behind' | 'copying' | 'current' = 'behind';
  #isRebuildRequested = false;
  /** Counts the rebuilds in Redis, which rejects the writes of an earlier generation. */
  #generation = '';
  /** The log index up to which the mirror is complete. */
  #index = 0;
  #upToDateAt = performance.now();
  #checkedAt = 0;
  #writtenChanges = 0;
  #rebuilds = 0;
  /** Set while Redis contains the mirror of another cluster. */
  #foreignClusterId: string | null = null;
  #round: Promise<void> | undefined;
  #timer: NodeJS.Timeout | undefined;
  #isRoundScheduled = false;
  #isStopped = false;

  constructor(
    private readonly node: ConsensusNode,
    private readonly readiness: Readiness,
    events: DomainEvents,
    connections: RedisConnections,
    private readonly logger: PinoLogger,
  ) {
    const { mirror } = connections;
    if (!mirror) return;
    this.#store = new MirrorStore(mirror);
    const resync = (): void => this.#requestCatchUp();
    mirror.onReady(resync);
    events.onReplaced(resync);
    // A project can be too large to buffer, so a catch-up copies or removes its configs in batches.
    events.on(projectDeleted, resync);
    events.on(projectRestored, resync);
    node.onApplied((applied) => {
      if (this.#stage === 'behind' || !this.#isLeader) return;
      for (const change of mirrorChanges(applied)) {
        // The copies in a deleted project still follow their sources, but must not return to Redis.
        if (change.value && !node.machine.state.of(projects).get(change.projectId)) continue;
        this.#pending.set(`${change.projectId} ${change.key}`, change);
      }
      if (this.#pending.size > maxPending) this.#requestCatchUp();
      else if (this.#pending.size > 0) this.#scheduleRound();
    });
  }

  /** This node's view of the mirror. Only the leader knows its progress. */
  get status() {
    const isWriting = this.#store !== undefined && this.#isLeader;
    const pendingChanges = this.#pending.size + this.#inFlight;
    const isUpToDate = this.#stage === 'current' && pendingChanges === 0;
    return {
      isOn: this.#store !== undefined,
      isWriting,
      index: isWriting && this.#stage === 'current' ? this.#index : null,
      pendingChanges,
      behindMs: isWriting && !isUpToDate ? Math.round(performance.now() - this.#upToDateAt) : 0,
      writtenChanges: this.#writtenChanges,
      rebuilds: this.#rebuilds,
      foreignClusterId: this.#foreignClusterId,
    };
  }

  /**
   * Rewrites all configs, regardless of what Redis contains. The rebuild starts a new generation, so Redis rejects
   * writes that are still in flight for the previous generation.
   */
  rebuild(): void {
    if (!this.#store) reject('mirror-off');
    this.#isRebuildRequested = true;
    this.#scheduleRound();
  }

  onApplicationBootstrap(): void {
    if (this.#store) this.#timer = setInterval(() => void this.#runRound(), tickMs).unref();
  }

  onModuleDestroy(): void {
    this.#isStopped = true;
    clearInterval(this.#timer);
  }

  get #isLeader(): boolean {
    return this.node.isStarted && this.node.log.status().role === 'leader';
  }

  #requestCatchUp(): void {
    this.#reset();
    this.#scheduleRound();
  }

  /** Returns true unless a failure or a catch-up request has reset this round. */
  readonly #isUninterrupted = (): boolean => this.#stage !== 'behind';

  #reset(): void {
    this.#stage = 'behind';
    this.#pending = new Map();
    this.#inFlight = 0;
  }

  #scheduleRound(): void {
    if (this.#isRoundScheduled) return;
    this.#isRoundScheduled = true;
    setImmediate(() => {
      this.#isRoundScheduled = false;
      void this.#runRound();
    });
  }

  #runRound(): Promise<void> {
    this.#round ??= this.#sync().finally(() => (this.#round = undefined));
    return this.#round;
  }

  async #sync(): Promise<void> {
    if (!this.#store || this.#isStopped || !this.node.isStarted || this.readiness.reason !== null) return;
    if (!this.#isLeader && !this.#isRebuildRequested) {
      this.#reset();
      this.#upToDateAt = performance.now();
      return;
    }
    try {
      if (this.#stage !== 'current' || this.#isRebuildRequested) await this.#catchUp(this.#store);
      while (this.#pending.size > 0 && this.#stage === 'current') await this.#flush(this.#store);
      if (this.#stage === 'current') await this.#confirmCompleteness(this.#store);
    } catch (error) {
      // Redis is unavailable (logged elsewhere) or has lost data. The next round starts by reading its position.
      this.logger.debug({ err: error }, 'could not write the Redis mirror');
      this.#reset();
    }
  }

  async #catchUp(store: MirrorStore): Promise<void> {
    await this.node.barrier.confirm();
    const { clusterId } = this.node.log.status();
    let position = await store.claim(clusterId, this.#isRebuildRequested);
    const isForeign = position.clusterId !== clusterId;
    if (isForeign && this.#foreignClusterId === null)
      this.logger.warn({ clusterId: position.clusterId }, "Redis contains another cluster's mirror, not writing to it");
    this.#foreignClusterId = isForeign ? position.clusterId : null;
    if (isForeign) return;
    // The mirror may have changes that this cluster lacks, as after a backup was restored or a database failover.
    const hasOtherHistory = position.index > this.node.applied.value || this.node.isLostIndex(position.index);
    const isRebuild = this.#isRebuildRequested || hasOtherHistory;
    if (isRebuild && !this.#isRebuildRequested) position = await store.claim(clusterId, true);
    this.#generation = position.generation;
    // Buffer changes from here on, so that none is missed while the state is being scanned.
    this.#stage = 'copying';
    this.#pending = new Map();
    const index = this.node.applied.value;
    const since = isRebuild ? beforeAllChanges : position.index;
    for (const batch of changesSince(() => this.node.machine.state, since)) {
      this.#writtenChanges += await store.write(this.#generation, batch, isRebuild);
      await yieldToEventLoop();
    }
    await this.#dropDeleted(store, index, isRebuild);
    await store.advance(this.#generation, index, this.#isUninterrupted);
    this.#stage = 'current';
    this.#index = Math.max(index, position.index);
    if (!isRebuild) return;
    this.#isRebuildRequested = false;
    this.#rebuilds += 1;
    this.logger.info({ index, generation: this.#generation }, 'rebuilt the Redis mirror');
  }

  /**
   * Removes the keys of deleted projects, which leave no tombstones. A rebuild also removes keys that never existed in
   * this cluster's history.
   */
  async #dropDeleted(store: MirrorStore, index: number, isRebuild: boolean): Promise<void> {
    for (const projectId of await store.projects()) {
      const isDeleted = this.node.machine.state.of(projects).get(projectId) === undefined;
      if (!isDeleted && !isRebuild) continue;
      const keys = (await store.keysOf(projectId)).filter(
        (key) => isDeleted || this.node.machine.state.of(configs).get(projectId, key) === undefined,
      );
      const deletions = keys.map((key) => ({ projectId, key, index }));
      for (const batch of toBatches(deletions))
        this.#writtenChanges += await store.write(this.#generation, batch, isRebuild);
      if (isDeleted) await store.removeProject(projectId);
    }
  }

  async #flush(store: MirrorStore): Promise<void> {
    const changes = [...this.#pending.values()];
    const index = this.node.applied.value;
    this.#pending = new Map();
    this.#inFlight = changes.length;
    for (const batch of toBatches(changes)) this.#writtenChanges += await store.write(this.#generation, batch);
    await store.advance(this.#generation, index, this.#isUninterrupted);
    this.#index = index;
    this.#inFlight = 0;
  }

  /** Nothing is pending, so the mirror is complete up to the applied index, unless Redis has lost data. */
  async #confirmCompleteness(store: MirrorStore): Promise<void> {
    const now = performance.now();
    const index = this.node.applied.value;
    if (now - this.#checkedAt > checkIntervalMs) {
      await store.advance(this.#generation, index, this.#isUninterrupted);
      this.#checkedAt = now;
    }
    if (this.#pending.size > 0) return;
    this.#index = index;
    this.#upToDateAt = now;
  }
}
