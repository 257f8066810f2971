import { Injectable } from '@nestjs/common';
import type { InstanceIdentity } from '../../instances/instance';
import { follows, ProcessRegistry } from '../../instances/process-registry';
import type { Follower, KnownProcess } from '../../instances/process-registry';
import { instanceKeyOf } from '../../judging/process.rules';
import { HolderTracker } from '../../rollouts/conductor/holder-tracker';
import { toProcess } from '../../rollouts/conductor/process-records';
import { followedUntil } from '../rule/evidence.rules';
import type { WindowReport } from '../rule/evidence.rules';
import type { ProcessView } from './process-views.rules';

/** A stream that can report. */
export interface HealthStream extends Pick<Follower, 'grant' | 'openedAt'> {
  readonly follower: Follower;
  readonly isPending: boolean;
  placedAt: number | null;
}

const maxAbsent = 1_000;
/** Recycled workers would otherwise displace the processes that crashed. */
const recycledWorkerMemoryMs = 60_000;

/** Adds places and reports to the registry's processes. Times are from `ProcessRegistry.now`. */
@Injectable()
export class WatchedProcesses {
  readonly #streams = new WeakMap<Follower, HealthStream>();
  readonly #reports = new WeakMap<KnownProcess, WindowReport>();

  constructor(
    private readonly registry: ProcessRegistry,
    private readonly tracker: HolderTracker,
  ) {}

  attach(stream: HealthStream): void {
    this.#streams.set(stream.follower, stream);
  }

  recordCounters(projectId: string, identity: InstanceIdentity, report: Omit<WindowReport, 'at'>, uptimeMs = 0): void {
    const at = this.registry.now;
    this.#reports.set(this.registry.noteContact(projectId, identity, at - uptimeMs), { ...report, at });
  }

  /** Returns whether a process has followed one of the configs at or after that time. */
  isFollowed(projectId: string, keys: readonly string[], since: number): boolean {
    return this.registry.list(projectId).some((process) => {
      const { presence, lastSeenAt } = process;
      const follower = this.#streamOf(process)?.follower;
      if (!follower || !follows(follower, keys)) return false;
      return presence === 'streaming' || followedUntil({ pool: follower.pool, lastSeenAt }) >= since;
    });
  }

  /** Omits the processes that are known to follow none of the configs. */
  list(projectId: string, keys: readonly string[]): readonly ProcessView[] {
    const { now } = this.registry;
    const watched = this.registry.list(projectId).filter((process) => this.#isWatched(process, keys));
    const streaming = watched.filter(({ presence }) => presence === 'streaming');
    const ended = watched.filter((process) => process.presence !== 'streaming' && !isRecycledLongAgo(process, now));
    // Earlier workers show whether their instance waited for a restart. They come first, so they are dropped first.
    const pendingSupervisors = new Set(
      ended.filter(({ unreadKeys, follower }) => unreadKeys && !follower?.pool).map(instanceKeyOf),
    );
    const earlierWorkers = watched.filter(
      (process) =>
        isRecycledLongAgo(process, now) && (process.unreadKeys ?? pendingSupervisors.has(instanceKeyOf(process))),
    );
    const absent = [...earlierWorkers, ...ended].slice(-maxAbsent);
    return [...streaming, ...absent].map((process) => this.#toView(process, keys, now));
  }

  #streamOf({ presence, follower }: KnownProcess): HealthStream | undefined {
    const isOwn = presence === 'streaming' || presence === 'disconnected';
    return follower && isOwn ? this.#streams.get(follower) : undefined;
  }

  #isWatched(process: KnownProcess, keys: readonly string[]): boolean {
    if (process.presence === 'remote') return this.#reports.has(process);
    const stream = this.#streamOf(process);
    return stream !== undefined && (stream.follower.keys === null || follows(stream.follower, keys));
  }

  #toView(process: KnownProcess, changedKeys: readonly string[], now: number): ProcessView {
    const { follower, placedAt = null } = this.#streamOf(process) ?? {};
    const view = toProcess(process, now);
    return {
      ...view,
      hasProblem: process.problemSince !== undefined,
      report: this.#reports.get(process) ?? null,
      failures: process.failures,
      unreadKeys: process.unreadKeys,
      baseline: process.baseline,
      keys: follower?.keys === null ? null : changedKeys.filter((key) => follower?.keys?.has(key)),
      streamedAt: follower?.openedAt ?? null,
      placedAt,
      heldCandidateAt: follower ? this.tracker.heldCandidateAt(follower, view.lastSeenAt) : null,
      haltedKeys: this.tracker.haltedKeysOf(process),
    };
  }
}

const isRecycledLongAgo = ({ presence, follower, goodbye, lastSeenAt }: KnownProcess, now: number): boolean =>
  presence !== 'streaming' &&
  goodbye !== undefined &&
  Boolean(follower?.pool) &&
  now - lastSeenAt > recycledWorkerMemoryMs;
