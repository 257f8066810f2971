import { Injectable } from '@nestjs/common';
import type { OnModuleDestroy, OnModuleInit } from '@nestjs/common';
import { configDeleted, copyDetached } from '../../../content/configs/config.events';
import { isCopy } from '../../../content/configs/copies/copy.rules';
import { rolloutChanged } from '../../../content/write-gate/rollout.events';
import type { Rollout } from '../../../content/write-gate/tables/rollout.entity';
import { ConsensusService } from '../../../storage/consensus/consensus.service';
import { DomainEvents } from '../../../storage/consensus/domain-events';
import { findPastConsumerIds, qualifyApp } from '../../instances/consumers.rules';
import type { InstanceIdentity } from '../../instances/instance';
import { InstancesService } from '../../instances/instances.service';
import type { AppliedReport } from '../../instances/instances.service';
import { follows, ProcessRegistry } from '../../instances/process-registry';
import type { Follower, KnownProcess } from '../../instances/process-registry';
import { holdsChange, reportsHealth, youthMs } from '../../judging/process.rules';
import type { HealthReport, InstanceName, ObservedProcess, Process } from '../../judging/process.rules';
import type { WatchStream } from '../../read/watch/watch-stream';
import { Watchers } from '../../read/watch/watchers';
import { expectsReports, nextRecoveryChangeMs } from '../evidence/recovery-window.rules';
import { CandidateFrames } from './candidate-frames';
import { ProcessRecords, toProcess } from './process-records';
import { listParts } from './rollout-parts';
import type { RolloutPart } from './rollout-parts';

/** The streams on one node, by how they relate to some configs. */
export interface Followers {
  /** The processes that can take part, including young ones that have ended recently. */
  readonly processes: readonly Process[];
  /** Instances that follow the configs but cannot use candidates. */
  readonly bystanders: readonly InstanceName[];
  readonly unaffected: readonly InstanceName[];
}

type Holding =
  | { readonly state: 'never-held' }
  | { readonly state: 'holding' }
  | { readonly state: 'released'; readonly at: number };

/** The part that a stream has in rollouts. */
interface Participation {
  holding: Holding;
  /** The attempts that began while its service had never worked. It takes no part in them. */
  readonly skippedAttempts: number[];
}

/** Editing or withdrawing a halted rollout ends its recovery, but emits no event. */
const recoveryCheckMs = 1_000;

/** `projectId` is the project of the streams, which may be a consumer. */
type Attempt = Pick<Rollout, 'projectId' | 'attempt'>;

/** Connects the streams on this node to the rollouts of their projects. Times are from `ProcessRegistry.now`. */
@Injectable()
export class HolderTracker implements OnModuleInit, OnModuleDestroy {
  /** The rollouts of each project, newest first. */
  readonly #rollouts = new Map<string, readonly ProcessRecords[]>();
  /** Has only the streams that support rollouts. */
  readonly #participations = new WeakMap<Follower, Participation>();
  readonly #haltedKeys = new WeakMap<KnownProcess, readonly string[]>();
  readonly #recoveryTimers = new Map<string, NodeJS.Timeout>();

  constructor(
    private readonly consensus: ConsensusService,
    private readonly events: DomainEvents,
    private readonly registry: ProcessRegistry,
    private readonly watchers: Watchers,
    private readonly instances: InstancesService,
    private readonly frames: CandidateFrames,
  ) {}

  get now(): number {
    return this.registry.now;
  }

  onModuleInit(): void {
    this.registry.onStream((follower, stream, process) => this.#add(follower, stream, process));
    this.instances.onReport((report) => {
      if (report.isLeaving) this.#recordGoodbye(report);
    });
    this.events.on(rolloutChanged, ({ payload }) => this.#refreshWithConsumers(payload.projectId));
    this.events.on(configDeleted, ({ payload: { config } }) => {
      if (isCopy(config)) this.#refresh(config.projectId);
    });
    this.events.on(copyDetached, ({ payload }) => this.#refresh(payload.projectId));
    this.events.onReplaced(() => {
      for (const projectId of new Set([...this.registry.projectIds, ...this.#rollouts.keys()]))
        this.#refresh(projectId);
    });
  }

  onModuleDestroy(): void {
    for (const timer of this.#recoveryTimers.values()) clearTimeout(timer);
  }

  /** Returns the last time at which the stream held a candidate, or null if it never has. */
  heldCandidateAt(follower: Follower, lastSeenAt: number): number | null {
    const holding = this.#participations.get(follower)?.holding;
    if (!holding || holding.state === 'never-held') return null;
    return holding.state === 'holding' ? lastSeenAt : holding.at;
  }

  /** Returns the configs whose candidates the process started with, in rollouts that were then halted. */
  haltedKeysOf(process: KnownProcess): readonly string[] | undefined {
    return this.#haltedKeys.get(process);
  }

  followersOf(projectId: string, keys: readonly string[]): Followers {
    const { now } = this;
    const processes = this.#recentEndsIn(projectId, keys).map((process) => toProcess(process, now));
    const bystanders: InstanceName[] = [];
    const unaffected: InstanceName[] = [];
    const running = this.#trackedIn(projectId).find(
      (records) => !records.isHalted && records.keys.some((key) => keys.includes(key)),
    );
    const canTakePart = (follower: Follower): boolean =>
      running
        ? this.#takesPart(follower, running)
        : follower.supportsRollouts && !this.instances.hasNeverWorked(projectId, follower);
    for (const [follower, process] of this.#streamsIn(projectId)) {
      const { app, instance } = follower;
      if (!follows(follower, keys)) unaffected.push({ app, instance });
      else if (canTakePart(follower)) processes.push(toProcess(process, now));
      else bystanders.push({ app, instance });
    }
    return { processes, bystanders, unaffected };
  }

  processesOf({ projectId, attempt }: Attempt): readonly ObservedProcess[] {
    return this.#trackedIn(projectId).flatMap((records) => (records.attempt === attempt ? records.list() : []));
  }

  record({ projectId, attempt }: Attempt, identity: InstanceIdentity, report: HealthReport, startedAt: number): void {
    const process = this.registry.noteContact(projectId, identity, startedAt);
    for (const records of this.#trackedIn(projectId))
      if (records.attempt === attempt) records.report(process, report);
      else if (report.role === 'holder' && report.isUsed) records.noteOtherChange(identity);
  }

  /** Every node records the goodbye of a reporter, in case the node with its stream fails. */
  #recordGoodbye(report: AppliedReport): void {
    for (const records of this.#trackedIn(report.projectId))
      if (reportsHealth(records.roleOf(report))) records.leave(this.registry.noteGoodbye(report));
  }

  #trackedIn(projectId: string): readonly ProcessRecords[] {
    return this.#rollouts.get(projectId) ?? this.#track(projectId);
  }

  #streamsIn(projectId: string): readonly (readonly [Follower, KnownProcess])[] {
    return this.registry
      .list(projectId)
      .flatMap((process) =>
        process.presence === 'streaming' && process.follower ? [[process.follower, process]] : [],
      );
  }

  /** Young processes that have ended show how an app fared before a rollout. */
  #recentEndsIn(projectId: string, keys: readonly string[]): readonly KnownProcess[] {
    return this.registry.list(projectId).filter(({ presence, follower, startedAt, lastSeenAt }) => {
      if (presence === 'streaming' || !follower || !follows(follower, keys)) return false;
      // The crashes that halted one rollout must not make crashes look normal in the next.
      if (this.#participations.get(follower)?.holding.state !== 'never-held') return false;
      return this.now - lastSeenAt < youthMs && lastSeenAt - startedAt < youthMs;
    });
  }

  #takesPart(follower: Follower, { attempt }: ProcessRecords): boolean {
    return this.#participations.get(follower)?.skippedAttempts.includes(attempt) === false;
  }

  #add(follower: Follower, stream: WatchStream, process: KnownProcess): () => void {
    const { projectId } = follower.grant;
    if (follower.supportsRollouts) {
      const skippedAttempts: number[] = [];
      this.#participations.set(follower, { holding: { state: 'never-held' }, skippedAttempts });
      stream.followCandidates(this.frames.follow(projectId, follower, follower.keys, skippedAttempts));
    }
    this.#attach(follower, process, this.#trackedIn(projectId));
    return () => {
      if (!this.registry.hasStreams(projectId)) this.frames.forget(projectId);
    };
  }

  #attach(follower: Follower, process: KnownProcess, newestFirst: readonly ProcessRecords[]): void {
    const participation = this.#participations.get(follower);
    if (!participation) return;
    let holdsCandidate = false;
    for (const records of newestFirst) {
      const isAffected = follows(follower, records.keys) && this.#takesPart(follower, records);
      const role = isAffected ? records.attach(follower, process) : 'none';
      if (holdsCandidate) records.noteOtherChange(follower);
      holdsCandidate ||= holdsChange(role);
    }
    if (holdsCandidate) participation.holding = { state: 'holding' };
    else if (participation.holding.state === 'holding') participation.holding = { state: 'released', at: this.now };
  }

  #refreshWithConsumers(ownerId: string): void {
    const consumerIds = findPastConsumerIds(this.consensus.state, new Set([ownerId]));
    for (const projectId of [ownerId, ...consumerIds]) this.#refresh(projectId);
  }

  #refresh(projectId: string): void {
    clearTimeout(this.#recoveryTimers.get(projectId));
    this.#recoveryTimers.delete(projectId);
    this.#track(projectId);
    if (this.frames.refresh(projectId)) this.watchers.wakeProject(projectId);
  }

  /** A service that has never worked would halt any change. One that starts later may fail because of the change. */
  #skipBrokenServices(
    projectId: string,
    { rollout: { attempt }, progress: { apps }, consumerName }: RolloutPart,
  ): void {
    for (const [follower] of this.#streamsIn(projectId)) {
      if (!this.instances.hasNeverWorked(projectId, follower)) continue;
      // If the problem was reported after the pick, the rollout expects this holder's reports.
      const picked = apps.find(({ app }) => app === qualifyApp(consumerName, follower.app))?.picked ?? [];
      if (!picked.some(({ instance }) => instance === follower.instance))
        this.#participations.get(follower)?.skippedAttempts.push(attempt);
    }
  }

  /** A recovery begins and ends with time, not with a log entry. */
  #refreshAfter(projectId: string, delayMs: number): void {
    if (delayMs === Infinity || this.#recoveryTimers.has(projectId)) return;
    this.#recoveryTimers.set(
      projectId,
      setTimeout(() => this.#refresh(projectId), Math.min(delayMs, recoveryCheckMs)).unref(),
    );
  }

  #noteHalts(previous: readonly ProcessRecords[], rows: readonly Rollout[]): void {
    const haltedAttempts = rows.filter(({ state }) => state === 'halted').map(({ attempt }) => attempt);
    for (const records of previous.filter(({ attempt }) => haltedAttempts.includes(attempt)))
      for (const process of records.listStartedAsHolders())
        this.#haltedKeys.set(process, [...(this.haltedKeysOf(process) ?? []), ...records.keys]);
  }

  #track(projectId: string): readonly ProcessRecords[] {
    const { state, now } = this.consensus;
    const parts = listParts(state, projectId).toSorted((a, b) => b.rollout.attempt - a.rollout.attempt);
    const rows = parts.map(({ rollout }) => rollout);
    this.#refreshAfter(projectId, nextRecoveryChangeMs(state, rows, now));
    const previous = this.#rollouts.get(projectId);
    this.#noteHalts(previous ?? [], rows);
    const current: ProcessRecords[] = [];
    let hasNewRoles = false;
    for (const part of parts.filter(({ rollout }) => expectsReports(state, rollout, now))) {
      const { rollout, keys } = part;
      const isHalted = rollout.state === 'halted';
      const known = previous?.find(
        (records) =>
          records.attempt === rollout.attempt && records.isHalted === isHalted && records.keys.length === keys.length,
      );
      if (!known && !isHalted) this.#skipBrokenServices(projectId, part);
      const records = known ?? new ProcessRecords(this.registry, rollout.attempt, keys, isHalted);
      if (records.select(part)) hasNewRoles = true;
      current.push(records);
    }
    const hasEndedRollout = current.length < (previous?.length ?? 0);
    if (hasNewRoles || hasEndedRollout)
      for (const [follower, process] of this.#streamsIn(projectId)) this.#attach(follower, process, current);
    if (current.length > 0) this.#rollouts.set(projectId, current);
    else this.#rollouts.delete(projectId);
    return current;
  }
}
