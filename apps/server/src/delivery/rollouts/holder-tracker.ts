import { Injectable } from '@nestjs/common';
import type { OnModuleInit } from '@nestjs/common';
import { ConsensusService } from '../../storage/consensus/consensus.service';
import { DomainEvents } from '../../storage/consensus/domain-events';
import { identityOf } from '../instances/instance';
import type { InstanceIdentity } from '../instances/instance';
import { InstancesService } from '../instances/instances.service';
import type { WatchedKeys } from '../read/watch/event-frames';
import type { WatchStream } from '../read/watch/watch-stream';
import { WatchStreams } from '../read/watch/watch-streams';
import { Watchers } from '../read/watch/watchers';
import { CandidateFrames } from './candidate-frames';
import type { Rollout } from '../../content/write-gate/tables/rollout.entity';
import { rolloutChanged } from '../../content/write-gate/rollout.events';
import { activeRolloutsIn, keysOf } from '../../content/write-gate/rollout.rules';
import { appsOf, isLastStage, maxPicked, rankOf, reports } from './cuts.rules';
import type { AppProgress, InstanceName } from './cuts.rules';
import type { HealthReport, HolderProcess } from './verdict.rules';

interface Follower extends InstanceIdentity {
  readonly keys: WatchedKeys;
  readonly supportsRollouts: boolean;
}

/** The instances with a stream on one node, by how they relate to some configs. */
export interface Followers {
  readonly participants: readonly InstanceName[];
  /** Instances that follow the configs but cannot use candidates. */
  readonly bystanders: readonly InstanceName[];
  readonly unaffected: readonly InstanceName[];
}

interface TrackedProcess extends InstanceIdentity {
  readonly streams: Set<Follower>;
  readonly firstSeenAt: number;
  lastSeenAt: number;
  hasLeft: boolean;
  report: HealthReport | null;
}

interface TrackedRollout {
  readonly requestId: string;
  readonly attempt: number;
  readonly keys: readonly string[];
  readonly processes: Map<string, TrackedProcess>;
  apps: ReadonlyMap<string, AppProgress>;
  isLast: boolean;
  /** Changes whenever other instances must report. */
  selection: string;
}

const maxProcesses = 4 * maxPicked;

const follows = (follower: Follower, keys: readonly string[]): boolean =>
  keys.some((key) => follower.keys?.has(key) ?? true);

export const processKeyOf = ({ app, instance, client }: InstanceIdentity): string =>
  JSON.stringify([app, instance, client]);

/**
 * Sends candidates to the streams on this node, and remembers what their holders did. It notes every connection, because
 * a holder that crashes immediately never reports. Times are from `performance.now`.
 */
@Injectable()
export class HolderTracker implements OnModuleInit {
  readonly #followers = new Map<string, Set<Follower>>();
  readonly #rollouts = new Map<string, readonly TrackedRollout[]>();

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
      return identity
        ? this.#add(credential.projectId, identity, stream, headers['x-config-rollouts'] === '1')
        : undefined;
    });
    this.instances.onLeave((projectId, identity) => {
      for (const rollout of this.#trackedIn(projectId))
        if (this.#isReporter(rollout, identity))
          Object.assign(this.#processOf(rollout, identity) ?? {}, { hasLeft: true, lastSeenAt: performance.now() });
    });
    this.events.on(rolloutChanged, ({ payload }) => this.#refresh(payload.projectId));
    this.events.onReplaced(() => {
      for (const projectId of new Set([...this.#followers.keys(), ...this.#rollouts.keys()])) this.#refresh(projectId);
    });
  }

  followersOf(projectId: string, keys: readonly string[]): Followers {
    const groups: Record<keyof Followers, InstanceName[]> = { participants: [], bystanders: [], unaffected: [] };
    for (const follower of this.#followers.get(projectId) ?? []) {
      const group = follows(follower, keys)
        ? follower.supportsRollouts
          ? 'participants'
          : 'bystanders'
        : 'unaffected';
      groups[group].push({ app: follower.app, instance: follower.instance });
    }
    return groups;
  }

  /** Returns the apps that have a participant on this node. */
  connectedAppsOf(projectId: string, keys: readonly string[]): readonly string[] {
    const apps = new Set<string>();
    for (const follower of this.#followers.get(projectId) ?? [])
      if (!apps.has(follower.app) && follower.supportsRollouts && follows(follower, keys)) apps.add(follower.app);
    return [...apps];
  }

  processesOf(rollout: Pick<Rollout, 'projectId' | 'attempt'>): readonly HolderProcess[] {
    return Array.from(this.#find(rollout)?.processes.values() ?? [], ({ streams, ...process }) => ({
      ...process,
      isConnected: streams.size > 0,
      ...(streams.size > 0 && { lastSeenAt: performance.now() }),
    }));
  }

  /** A rejection is final. Reports of instances that are not judged are ignored, or they would fill every survey. */
  record(rollout: Pick<Rollout, 'projectId' | 'attempt'>, identity: InstanceIdentity, report: HealthReport): void {
    const tracked = this.#find(rollout);
    const process = tracked && this.#isReporter(tracked, identity) ? this.#processOf(tracked, identity) : undefined;
    if (process && process.report?.status !== 'rejected') Object.assign(process, { report, lastSeenAt: report.at });
  }

  #find({ projectId, attempt }: Pick<Rollout, 'projectId' | 'attempt'>): TrackedRollout | undefined {
    return this.#trackedIn(projectId).find((rollout) => rollout.attempt === attempt);
  }

  #trackedIn(projectId: string): readonly TrackedRollout[] {
    return this.#rollouts.get(projectId) ?? this.#track(projectId);
  }

  #add(projectId: string, identity: InstanceIdentity, stream: WatchStream, announcesSupport: boolean): () => void {
    const supportsRollouts = announcesSupport && this.instances.isRegistered(projectId, identity, stream);
    const follower = { ...identity, keys: stream.keys, supportsRollouts };
    const followers = this.#followers.get(projectId) ?? new Set();
    this.#followers.set(projectId, followers.add(follower));
    if (supportsRollouts) stream.followCandidates(() => this.frames.of(projectId, stream.keys));
    for (const rollout of this.#trackedIn(projectId)) this.#attach(rollout, follower);
    return () => {
      for (const { processes } of this.#rollouts.get(projectId) ?? []) {
        const process = processes.get(processKeyOf(follower));
        if (process?.streams.delete(follower)) process.lastSeenAt = performance.now();
      }
      followers.delete(follower);
      if (followers.size > 0) return;
      this.#followers.delete(projectId);
      this.frames.forget(projectId);
    };
  }

  #refresh(projectId: string): void {
    if (this.frames.refresh(projectId)) this.watchers.wakeProject(projectId);
    this.#track(projectId);
  }

  #track(projectId: string): readonly TrackedRollout[] {
    const previous = this.#rollouts.get(projectId);
    const current = activeRolloutsIn(this.consensus.state, projectId).map((row) => {
      const { requestId, attempt } = row;
      const rollout: TrackedRollout = previous?.find((other) => other.attempt === attempt) ?? {
        requestId,
        attempt,
        keys: keysOf(row),
        processes: new Map(),
        apps: new Map(),
        isLast: false,
        selection: '',
      };
      const apps = appsOf(row);
      const selection = JSON.stringify([row.stage, apps.map(({ cut, reportCut }) => [cut, reportCut])]);
      if (selection === rollout.selection) return rollout;
      Object.assign(rollout, { selection, apps: new Map(apps.map((app) => [app.app, app])), isLast: isLastStage(row) });
      for (const follower of this.#followers.get(projectId) ?? []) this.#attach(rollout, follower);
      return rollout;
    });
    if (current.length > 0) this.#rollouts.set(projectId, current);
    else this.#rollouts.delete(projectId);
    return current;
  }

  #attach(rollout: TrackedRollout, follower: Follower): void {
    if (follower.supportsRollouts && follows(follower, rollout.keys) && this.#isReporter(rollout, follower))
      this.#processOf(rollout, follower)?.streams.add(follower);
  }

  #isReporter({ requestId, apps, isLast }: TrackedRollout, name: InstanceName): boolean {
    return reports(apps.get(name.app), rankOf(requestId, name), isLast);
  }

  /** Returns undefined if too many processes are tracked already. */
  #processOf({ processes }: TrackedRollout, { app, instance, client }: InstanceIdentity): TrackedProcess | undefined {
    const [key, now] = [processKeyOf({ app, instance, client }), performance.now()];
    if (!processes.has(key) && processes.size < maxProcesses)
      processes.set(key, {
        app,
        instance,
        client,
        streams: new Set(),
        firstSeenAt: now,
        lastSeenAt: now,
        hasLeft: false,
        report: null,
      });
    return processes.get(key);
  }
}
