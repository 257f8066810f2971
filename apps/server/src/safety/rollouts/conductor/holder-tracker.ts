// Tracks which processes on this node take part in which rollouts.
// - A follower is a watch stream. See ../../instances/process-registry.ts.
// - A holder is an instance that gets a rollout's new values (its candidates). ../../judging/process.rules.ts defines
//   this role and the others.
// - An attempt is one run of a rollout. Later attempts have higher numbers.
// - A part is a rollout as it applies to one project: its own, or a consumer of its shared configs. See
//   rollout-parts.ts.
// - The records of an attempt have the role and the latest report of each process. See process-records.ts.
// - A service has never worked if it reports a problem, and has applied no values since it started.
import { Injectable, type OnModuleDestroy, type OnModuleInit } from '@nestjs/common';
import { configDeleted, copyDetached } from '../../../content/configs/config.events';
import { isCopy } from '../../../content/configs/copies/copy.rules';
import { rolloutChanged } from '../../../content/write-gate/rollout.events';
import type { Rollout } from '../../../content/pending-changes/rollout.entity';
import { ConsensusService } from '../../../storage/consensus/consensus.service';
import { DomainEvents } from '../../../storage/consensus/domain-events';
import { findPastConsumerIds, qualifyApp } from '../../instances/consumers.rules';
import type { InstanceIdentity } from '../../instances/instance';
import { type AppliedReport, InstancesService } from '../../instances/instances.service';
import { type Follower, follows, type KnownProcess, ProcessRegistry } from '../../instances/process-registry';
import { lossMemoryMs } from '../../judging/losses.rules';
import {
  type HealthReport,
  holdsChange,
  type InstanceName,
  type Load,
  type ObservedProcess,
  type Process,
  reportsHealth,
  youthMs,
} from '../../judging/process.rules';
import type { WatchStream } from '../../../delivery/read/watch/watch-stream';
import { Watchers } from '../../../delivery/read/watch/watchers';
import { expectsReports, nextRecoveryChangeMs, pendingReportMs } from '../evidence/recovery-window.rules';
import { CandidateFrames } from './candidate-frames';
import { ProcessRecords, toProcess } from './process-records';
import { listParts, type RolloutPart } from './rollout-parts';

/** The streams on one node, by how they relate to some configs. */
export interface Followers {
  /** The processes that can take part, and short-lived ones that have ended recently. */
  readonly processes: readonly Process[];
  /** Instances that follow the configs but cannot use candidates. */
  readonly bystanders: readonly InstanceName[];
  /** Instances that follow none of the configs. */
  readonly unaffected: readonly InstanceName[];
}

type Holding =
  | { readonly state: 'never-held' }
  | { readonly state: 'holding' }
  | { readonly state: 'released'; readonly at: number };

/** One stream's participation in rollouts. */
interface Participation {
  holding: Holding;
  /** The attempts that began while its service had never worked. It takes no part in them. */
  readonly skippedAttempts: number[];
}

/** How often a recovery is checked. Editing or withdrawing the halted rollout ends it, but emits no event. */
const recoveryCheckMs = 1_000;

/** `projectId` is the project of the streams, which may be a consumer. */
type Attempt = Pick<Rollout, 'projectId' | 'attempt'>;

/**
 * Runs on every node. It reacts to new streams, to reports and to changes of rollouts, and sends each stream its
 * candidates through `CandidateFrames`. `RolloutSurvey` collects what it has recorded. Recorded times are on this
 * node's monotonic `ProcessRegistry.now`. Only the times in the log are compared with `consensus.now`.
 */
@Injectable()
export class HolderTracker implements OnModuleInit, OnModuleDestroy {
  /** The rollouts of each project, newest first. */
  readonly #recordsByProject = new Map<string, readonly ProcessRecords[]>();
  /** Has only the streams that support rollouts. */
  readonly #participations = new WeakMap<Follower, Participation>();
  /** See `haltedKeysOf`. */
  readonly #haltedKeys = new WeakMap<KnownProcess, { readonly keys: readonly string[]; readonly haltedAt: number }>();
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
    this.registry.onStream((follower, stream, process) => this.#addStream(follower, stream, process));
    this.instances.onReport((report) => {
      if (report.isLeaving) this.#recordGoodbye(report);
    });
    this.events.on(rolloutChanged, ({ payload }) =>
      this.#refreshWithConsumers(payload.projectId, payload.finished !== undefined),
    );
    // A consumer leaves a rollout when it loses a link, which either deletes or detaches its copy.
    this.events.on(configDeleted, ({ payload: { config } }) => {
      if (isCopy(config)) this.#refresh(config.projectId);
    });
    this.events.on(copyDetached, ({ payload }) => this.#refresh(payload.projectId));
    // The whole state has been loaded, as from a snapshot, without events for the individual changes.
    this.events.onReplaced(() => {
      for (const projectId of new Set([...this.registry.projectIds, ...this.#recordsByProject.keys()]))
        this.#refresh(projectId);
    });
  }

  onModuleDestroy(): void {
    for (const timer of this.#recoveryTimers.values()) clearTimeout(timer);
  }

  /**
   * Returns the last time at which the stream held a candidate, or null if it never has. If it still holds one, that is
   * the `lastSeenAt` of its process.
   */
  heldCandidateAt(follower: Follower, lastSeenAt: number): number | null {
    const holding = this.#participations.get(follower)?.holding;
    if (!holding || holding.state === 'never-held') return null;
    return holding.state === 'holding' ? lastSeenAt : holding.at;
  }

  /**
   * Returns the configs whose candidates the process may have started with, in rollouts that were then halted. It
   * forgets those that the halt has not made pending, so that a later change does not look like a kept candidate.
   */
  haltedKeysOf(process: KnownProcess): readonly string[] | undefined {
    const halted = this.#haltedKeys.get(process);
    if (!halted || this.now - halted.haltedAt < pendingReportMs) return halted?.keys;
    const keys = halted.keys.filter((key) => process.unreadKeys?.includes(key));
    this.#haltedKeys.set(process, { ...halted, keys });
    return keys;
  }

  /** Sorts this node's streams by whether a rollout of these configs can reach them. */
  followersOf(projectId: string, keys: readonly string[]): Followers {
    const { now } = this;
    const processes = this.#recentlyEndedIn(projectId, keys).map((process) => toProcess(process, now));
    const bystanders: InstanceName[] = [];
    const unaffected: InstanceName[] = [];
    const running = this.#recordsIn(projectId).find(
      (records) => !records.isHalted && records.keys.some((key) => keys.includes(key)),
    );
    // A running rollout has already decided which streams it skips. For a future one, their current state decides.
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

  /**
   * Returns the agents that follow none of the configs, but have recently stopped their service. The service may follow
   * them with an SDK, and its end must not look like a crash.
   */
  otherAgentsOf(projectId: string, keys: readonly string[]): readonly Process[] {
    const { now } = this;
    const isRecentStop = ({ stoppedAt = -Infinity }: Load): boolean => now - stoppedAt < lossMemoryMs;
    return this.registry
      .list(projectId)
      .filter(({ follower, loads }) => loads?.some(isRecentStop) && follower && !follows(follower, keys))
      .map((agent) => toProcess(agent, now));
  }

  /** Returns the agents that follow one of the configs, but skip the attempt. The SDKs in their services can still be holders. */
  skippingAgentsOf({ projectId, attempt }: Attempt, keys: readonly string[]): readonly Process[] {
    return this.#streamsIn(projectId)
      .filter(([follower, { loads }]) => loads && follows(follower, keys))
      .filter(([follower]) => this.#participations.get(follower)?.skippedAttempts.includes(attempt))
      .map(([, agent]) => toProcess(agent, this.now));
  }

  processesOf({ projectId, attempt }: Attempt): readonly ObservedProcess[] {
    return this.#recordsIn(projectId).flatMap((records) => (records.attempt === attempt ? records.list() : []));
  }

  /**
   * Records a health report for one attempt. If the process is a holder that has read the change, the project's other
   * rollouts note that, because this change could explain its crash.
   */
  record({ projectId, attempt }: Attempt, identity: InstanceIdentity, report: HealthReport, startedAt: number): void {
    const process = this.registry.noteContact(projectId, identity, startedAt);
    for (const records of this.#recordsIn(projectId))
      if (records.attempt === attempt) records.recordReport(process, report);
      else if (report.role === 'holder' && report.isUsed) records.noteOtherChange(identity);
  }

  /** Every node records the goodbye of a holder or control that reports, in case the node with its stream fails. */
  #recordGoodbye(report: AppliedReport): void {
    for (const records of this.#recordsIn(report.projectId))
      if (reportsHealth(records.roleOf(report))) records.recordGoodbye(this.registry.noteGoodbye(report));
  }

  #recordsIn(projectId: string): readonly ProcessRecords[] {
    return this.#recordsByProject.get(projectId) ?? this.#syncWithLog(projectId);
  }

  #streamsIn(projectId: string): readonly (readonly [Follower, KnownProcess])[] {
    return this.registry
      .list(projectId)
      .flatMap((process) =>
        process.presence === 'streaming' && process.follower ? [[process.follower, process]] : [],
      );
  }

  /**
   * Returns the processes that ran for less than `youthMs`, and ended less than that long ago. They show whether
   * crashes and exits were normal for an app before a rollout.
   */
  #recentlyEndedIn(projectId: string, keys: readonly string[]): readonly KnownProcess[] {
    return this.registry.list(projectId).filter(({ presence, follower, startedAt, lastSeenAt }) => {
      if (presence === 'streaming' || !follower || !follows(follower, keys)) return false;
      // The crashes that halted one rollout must not make crashes look normal in the next.
      if (this.#participations.get(follower)?.holding.state !== 'never-held') return false;
      return this.now - lastSeenAt < youthMs && lastSeenAt - startedAt < youthMs;
    });
  }

  /** False if the stream skips this attempt, or has no participation because it does not support rollouts. */
  #takesPart(follower: Follower, { attempt }: ProcessRecords): boolean {
    return this.#participations.get(follower)?.skippedAttempts.includes(attempt) === false;
  }

  /** Returns the function to call when the stream closes. */
  #addStream(follower: Follower, stream: WatchStream, process: KnownProcess): () => void {
    const { projectId } = follower.grant;
    if (follower.supportsRollouts) {
      const skippedAttempts: number[] = [];
      this.#participations.set(follower, { holding: { state: 'never-held' }, skippedAttempts });
      stream.followCandidates(this.frames.follow(projectId, follower, follower.keys, skippedAttempts));
    }
    this.#assignRoles(follower, process, this.#recordsIn(projectId));
    return () => {
      // The cached events are no longer needed once the project's last stream has closed.
      if (!this.registry.hasStreams(projectId)) this.frames.forget(projectId);
    };
  }

  /** Records the stream's role in each rollout, and whether it holds any candidate. */
  #assignRoles(follower: Follower, process: KnownProcess, newestFirst: readonly ProcessRecords[]): void {
    const participation = this.#participations.get(follower);
    if (!participation) return;
    let holdsCandidate = false;
    for (const records of newestFirst) {
      const isAffected = follows(follower, records.keys) && this.#takesPart(follower, records);
      const role = isAffected ? records.attach(follower, process) : 'none';
      // The candidate of a newer rollout may explain a crash, which this older rollout then need not count.
      if (holdsCandidate) records.noteOtherChange(follower);
      holdsCandidate ||= holdsChange(role);
    }
    if (holdsCandidate) participation.holding = { state: 'holding' };
    else if (participation.holding.state === 'holding') participation.holding = { state: 'released', at: this.now };
  }

  #refreshWithConsumers(ownerId: string, hasFinished: boolean): void {
    const consumerIds = findPastConsumerIds(this.consensus.state, new Set([ownerId]));
    for (const projectId of [ownerId, ...consumerIds]) {
      const { now } = this;
      this.#refresh(projectId);
      if (hasFinished) this.#forgetReleases(projectId, now);
    }
  }

  /** The candidates of a finished rollout are the published values, so later failures count against those. */
  #forgetReleases(projectId: string, since: number): void {
    for (const [follower] of this.#streamsIn(projectId)) {
      const participation = this.#participations.get(follower);
      if (participation?.holding.state === 'released' && participation.holding.at >= since)
        participation.holding = { state: 'never-held' };
    }
  }

  /** Updates the roles in a project, and wakes its streams if their candidates may have changed. */
  #refresh(projectId: string): void {
    clearTimeout(this.#recoveryTimers.get(projectId));
    this.#recoveryTimers.delete(projectId);
    this.#syncWithLog(projectId);
    if (this.frames.refresh(projectId)) this.watchers.wakeProject(projectId);
  }

  /**
   * Excludes the services that have never worked from a new attempt, because they would halt any change. A service that
   * connects later is not excluded, because it may fail due to the change.
   */
  #skipBrokenServices(
    projectId: string,
    { rollout: { attempt }, progress: { apps }, consumerName }: RolloutPart,
  ): void {
    for (const [follower] of this.#streamsIn(projectId)) {
      if (!this.instances.hasNeverWorked(projectId, follower)) continue;
      // If the rollout had already chosen (picked) the instance as a holder, it expects its reports.
      const picked = apps.find(({ app }) => app === qualifyApp(consumerName, follower.app))?.picked ?? [];
      if (!picked.some(({ instance }) => instance === follower.instance))
        this.#participations.get(follower)?.skippedAttempts.push(attempt);
    }
  }

  /** After a halt, the former holders report for a while to show their recovery. No log entry begins or ends that. */
  #scheduleRefresh(projectId: string, delayMs: number | undefined): void {
    if (delayMs === undefined || this.#recoveryTimers.has(projectId)) return;
    this.#recoveryTimers.set(
      projectId,
      setTimeout(() => this.#refresh(projectId), Math.min(delayMs, recoveryCheckMs)).unref(),
    );
  }

  /** A process that started with a candidate may keep it after the halt, so change health must not judge it. */
  #noteHalts(previous: readonly ProcessRecords[], rows: readonly Rollout[]): void {
    const haltedAttempts = rows.filter(({ state }) => state === 'halted').map(({ attempt }) => attempt);
    for (const records of previous.filter(({ attempt }) => haltedAttempts.includes(attempt)))
      for (const process of records.listStartedAsHolders())
        this.#haltedKeys.set(process, {
          keys: [...(this.haltedKeysOf(process) ?? []), ...records.keys],
          haltedAt: this.now,
        });
  }

  /** Updates the project's records and roles from its rollouts in the log, and returns the records. */
  #syncWithLog(projectId: string): readonly ProcessRecords[] {
    const { state, now } = this.consensus;
    const parts = listParts(state, projectId).toSorted((a, b) => b.rollout.attempt - a.rollout.attempt);
    const rows = parts.map(({ rollout }) => rollout);
    this.#scheduleRefresh(projectId, nextRecoveryChangeMs(rows, now));
    const previous = this.#recordsByProject.get(projectId) ?? [];
    this.#noteHalts(previous, rows);

    const current: ProcessRecords[] = [];
    let hasNewRoles = false;
    for (const part of parts.filter(({ rollout }) => expectsReports(rollout, now))) {
      const records = previous.find((known) => canContinue(known, part)) ?? this.#openRecords(projectId, part);
      if (records.updateRoles(part)) hasNewRoles = true;
      current.push(records);
    }
    const hasEndedRollout = current.length < previous.length;
    if (hasNewRoles || hasEndedRollout)
      for (const [follower, process] of this.#streamsIn(projectId)) this.#assignRoles(follower, process, current);

    if (current.length > 0) this.#recordsByProject.set(projectId, current);
    else this.#recordsByProject.delete(projectId);
    return current;
  }

  #openRecords(projectId: string, part: RolloutPart): ProcessRecords {
    const { rollout, keys } = part;
    const isHalted = rollout.state === 'halted';
    if (!isHalted) this.#skipBrokenServices(projectId, part);
    return new ProcessRecords(this.registry, rollout.attempt, keys, isHalted);
  }
}

/** A halt starts new records, and so does a change in the configs that the project takes part with. */
function canContinue(records: ProcessRecords, { rollout, keys }: RolloutPart): boolean {
  const isHalted = rollout.state === 'halted';
  return records.attempt === rollout.attempt && records.isHalted === isHalted && records.keys.length === keys.length;
}
