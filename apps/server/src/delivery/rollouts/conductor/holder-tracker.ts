import { Injectable } from '@nestjs/common';
import type { OnModuleDestroy, OnModuleInit } from '@nestjs/common';
import type { IncomingHttpHeaders } from 'node:http';
import { ConsensusService } from '../../../storage/consensus/consensus.service';
import { DomainEvents } from '../../../storage/consensus/domain-events';
import { permitsAny } from '../../../access/projects/api-key-grant';
import type { ApiKeyGrant } from '../../../access/projects/api-key-grant';
import { identityOf, parseName } from '../../instances/instance';
import type { InstanceIdentity } from '../../instances/instance';
import { InstancesService } from '../../instances/instances.service';
import type { WatchStream } from '../../read/watch/watch-stream';
import { WatchStreams } from '../../read/watch/watch-streams';
import { Watchers } from '../../read/watch/watchers';
import { CandidateFrames } from './candidate-frames';
import type { Rollout } from '../../../content/write-gate/tables/rollout.entity';
import { rolloutChanged } from '../../../content/write-gate/rollout.events';
import { keysOf } from '../../../content/write-gate/rollout.rules';
import { nextRecoveryChangeMs, reportedRolloutsIn } from '../evidence/recovery-window.rules';
import { holds } from '../rule/evidence.rules';
import type { HealthReport, InstanceName, ObservedProcess, Process } from '../rule/evidence.rules';
import { follows, ProcessRecords, RecentEnds, toProcess } from './process-records';
import type { Follower } from './process-records';
import { progressOf } from '../rule/progress.rules';

/** The streams on one node, by how they relate to some configs. */
export interface Followers {
  /** The processes that can take part, including young ones that have ended recently. */
  readonly processes: readonly Process[];
  /** Instances that follow the configs but cannot use candidates. */
  readonly bystanders: readonly InstanceName[];
  readonly unaffected: readonly InstanceName[];
}

export interface FollowerStream {
  readonly follower: Follower;
  readonly stream: WatchStream;
  readonly grant: ApiKeyGrant;
  readonly headers: IncomingHttpHeaders;
}

/** Editing or withdrawing a halted rollout ends its recovery, but emits no event. */
const recoveryCheckMs = 1_000;

type Attempt = Pick<Rollout, 'projectId' | 'attempt'>;

/** Connects the streams on this node to the rollouts of their projects. Times are from `performance.now`. */
@Injectable()
export class HolderTracker implements OnModuleInit, OnModuleDestroy {
  readonly #followers = new Map<string, Set<Follower>>();
  /** The rollouts of each project, newest first. */
  readonly #rollouts = new Map<string, readonly ProcessRecords[]>();
  readonly #followerOf = new WeakMap<WatchStream, Follower>();
  readonly #ends = new RecentEnds();
  readonly #recoveryTimers = new Map<string, NodeJS.Timeout>();

  constructor(
    private readonly consensus: ConsensusService,
    private readonly events: DomainEvents,
    private readonly streams: WatchStreams,
    private readonly watchers: Watchers,
    private readonly instances: InstancesService,
    private readonly frames: CandidateFrames,
  ) {}

  /** Runs after the instance list has subscribed to the streams, because this module imports that one. */
  onModuleInit(): void {
    this.streams.onOpened((stream, { headers }, credential) => {
      const identity = 'apiKeyHash' in credential && identityOf(headers);
      if (!identity) return undefined;
      const [{ projectId }, { keys }] = [credential, stream];
      const supportsRollouts =
        headers['x-config-rollouts'] === '1' && this.instances.isRegistered(projectId, identity, stream);
      const skippedAttempts: number[] = [];
      if (supportsRollouts) stream.followCandidates(this.frames.follow(projectId, identity, keys, skippedAttempts));
      const [group, openedAt] = [parseName(headers['x-config-group']) ?? '', performance.now()];
      const follower: Follower = {
        ...identity,
        group,
        pool: parseName(headers['x-config-pool']),
        keys,
        supportsRollouts,
        openedAt,
        heldCandidateUntil: undefined,
        skippedAttempts,
      };
      this.#followerOf.set(stream, follower);
      return this.#add(projectId, follower);
    });
    this.instances.onLeave((projectId, identity, permitted) => {
      this.#ends.note(projectId, identity, { hasLeft: true });
      for (const records of this.#trackedIn(projectId))
        if (permitsAny(permitted, records.keys)) records.leave(identity);
    });
    this.events.on(rolloutChanged, ({ payload }) => this.#refresh(payload.projectId));
    this.events.onReplaced(() => {
      for (const projectId of new Set([...this.#followers.keys(), ...this.#rollouts.keys()])) this.#refresh(projectId);
    });
  }

  onModuleDestroy(): void {
    for (const timer of this.#recoveryTimers.values()) clearTimeout(timer);
  }

  /** Like `WatchStreams.onOpened`, for the streams of instances that identify themselves. */
  onFollower(listener: (opened: FollowerStream) => (() => void) | undefined): void {
    this.streams.onOpened((stream, { headers }, grant) => {
      const follower = this.#followerOf.get(stream);
      return follower && 'apiKeyHash' in grant ? listener({ follower, stream, grant, headers }) : undefined;
    });
  }

  followersOf(projectId: string, keys: readonly string[]): Followers {
    const now = performance.now();
    const processes = [...this.#ends.list(projectId, keys)];
    const bystanders: InstanceName[] = [];
    const unaffected: InstanceName[] = [];
    const running = this.#trackedIn(projectId).find(
      (records) => !records.isHalted && records.keys.some((key) => keys.includes(key)),
    );
    const isSkipped = (follower: Follower): boolean =>
      running ? follower.skippedAttempts.includes(running.attempt) : this.instances.hasNeverWorked(projectId, follower);
    for (const follower of this.#followers.get(projectId) ?? []) {
      const { app, instance, supportsRollouts } = follower;
      if (!follows(follower, keys)) unaffected.push({ app, instance });
      else if (supportsRollouts && !isSkipped(follower)) processes.push(toProcess(follower, now));
      else bystanders.push({ app, instance });
    }
    return { processes, bystanders, unaffected };
  }

  processesOf({ projectId, attempt }: Attempt): readonly ObservedProcess[] {
    return this.#trackedIn(projectId).flatMap((records) => (records.attempt === attempt ? records.list() : []));
  }

  record({ projectId, attempt }: Attempt, identity: InstanceIdentity, report: HealthReport, startedAt: number): void {
    for (const records of this.#trackedIn(projectId))
      if (records.attempt === attempt) records.report(identity, report, startedAt);
      else if (report.role === 'holder' && report.isUsed) records.noteOtherChange(identity);
  }

  #trackedIn(projectId: string): readonly ProcessRecords[] {
    return this.#rollouts.get(projectId) ?? this.#track(projectId);
  }

  #add(projectId: string, follower: Follower): () => void {
    const followers = this.#followers.get(projectId) ?? new Set();
    this.#followers.set(projectId, followers.add(follower));
    attach(follower, this.#trackedIn(projectId), this.consensus.now);
    return () => {
      for (const records of this.#rollouts.get(projectId) ?? []) records.detach(follower);
      // The crashes that halted one rollout must not make crashes look normal in the next.
      if (follower.supportsRollouts && follower.heldCandidateUntil === undefined)
        this.#ends.note(projectId, follower, { follower });
      followers.delete(follower);
      if (followers.size > 0) return;
      this.#followers.delete(projectId);
      this.frames.forget(projectId);
    };
  }

  #refresh(projectId: string): void {
    clearTimeout(this.#recoveryTimers.get(projectId));
    this.#recoveryTimers.delete(projectId);
    this.#track(projectId);
    if (this.frames.refresh(projectId)) this.watchers.wakeProject(projectId);
  }

  /** A service that has never worked would halt any change. One that starts later may fail because of the change. */
  #skipBrokenServices(rollout: Rollout): void {
    const { projectId, attempt } = rollout;
    const { apps } = progressOf(rollout);
    for (const follower of this.#followers.get(projectId) ?? []) {
      if (!this.instances.hasNeverWorked(projectId, follower)) continue;
      // If the problem was reported after the pick, the rollout expects this holder's reports.
      const picked = apps.find(({ app }) => app === follower.app)?.picked ?? [];
      if (!picked.some(({ instance }) => instance === follower.instance)) follower.skippedAttempts.push(attempt);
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

  #track(projectId: string): readonly ProcessRecords[] {
    const { state, now } = this.consensus;
    this.#refreshAfter(projectId, nextRecoveryChangeMs(state, projectId, now));
    const previous = this.#rollouts.get(projectId);
    const current: ProcessRecords[] = [];
    let hasNewRoles = false;
    for (const row of reportedRolloutsIn(state, projectId, now).toSorted((a, b) => b.attempt - a.attempt)) {
      const isHalted = row.state === 'halted';
      const known = previous?.find((records) => records.attempt === row.attempt && records.isHalted === isHalted);
      if (!known && !isHalted) this.#skipBrokenServices(row);
      const records = known ?? new ProcessRecords(row.attempt, keysOf(row), isHalted);
      if (records.select(progressOf(row))) hasNewRoles = true;
      current.push(records);
    }
    const hasEndedRollout = current.length < (previous?.length ?? 0);
    if (hasNewRoles || hasEndedRollout)
      for (const follower of this.#followers.get(projectId) ?? []) attach(follower, current, now);
    if (current.length > 0) this.#rollouts.set(projectId, current);
    else this.#rollouts.delete(projectId);
    return current;
  }
}

function attach(follower: Follower, newestFirst: readonly ProcessRecords[], now: number): void {
  let holdsCandidate = false;
  for (const records of newestFirst) {
    const role = records.attach(follower);
    if (holdsCandidate) records.noteOtherChange(follower);
    holdsCandidate ||= holds(role);
  }
  if (holdsCandidate) follower.heldCandidateUntil = Infinity;
  else if (follower.heldCandidateUntil === Infinity) follower.heldCandidateUntil = now;
}
