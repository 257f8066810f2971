// Records what this node knows about the processes whose health is judged after a published change.
// - A follower is a process's watch stream, and follows the configs that it watches.
//   ../../instances/process-registry.ts defines it, and the `presence` of a process.
// - A reporter is a process that is asked to report its work. See ../rule/window.rules.ts.
// - A pool is the worker processes of one supervisor, such as gunicorn.
// - `unreadKeys` are the configs that are pending in a process, which needs a restart to use them.
// Times are in milliseconds, on this node's monotonic `ProcessRegistry.now`.
import { Injectable } from '@nestjs/common';
import { type InstanceIdentity, instanceKeyOf } from '../../instances/instance';
import { type Follower, follows, type KnownProcess, ProcessRegistry } from '../../instances/process-registry';
import { HolderTracker } from '../../rollouts/conductor/holder-tracker';
import { toProcess } from '../../rollouts/conductor/process-records';
import type { WindowReport } from '../rule/evidence.rules';
import type { ProcessView } from './process-views.rules';

/** An open watch stream whose client can report its work after a change. */
export interface HealthStream extends Pick<Follower, 'grant' | 'openedAt'> {
  readonly follower: Follower;
  /** Whether its process needs a restart to use a changed config. */
  readonly isPending: boolean;
  /** When it got one of the limited places as a reporter, or null if it has none. `WindowOffers` sets this. */
  placedAt: number | null;
}

/** The most processes without an open stream that `list` returns. */
const maxEnded = 1_000;
/**
 * A pool replaces (recycles) its workers regularly. They are omitted after this time, or they would push the crashed
 * processes out of the `maxEnded` that are listed.
 */
const recycledWorkerMemoryMs = 60_000;

/**
 * Keeps the health reports that this node receives, and joins them with the registry's processes. It runs on every
 * node, and `WindowSurvey` calls `list` whenever the leader asks.
 */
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

  findStream(projectId: string, identity: InstanceIdentity): HealthStream | undefined {
    const process = this.registry.find(projectId, identity);
    return process && this.#streamOf(process);
  }

  /**
   * Records a report of work. `uptimeMs` tells when the process started. Without it, its first contact counts as its
   * start.
   */
  recordCounters(projectId: string, identity: InstanceIdentity, report: Omit<WindowReport, 'at'>, uptimeMs = 0): void {
    const at = this.registry.now;
    this.#reports.set(this.registry.noteContact(projectId, identity, at - uptimeMs), { ...report, at });
  }

  /** Returns whether a process that can report follows one of the configs, or did so in the last minutes. */
  isFollowed(projectId: string, keys: readonly string[]): boolean {
    return this.registry.list(projectId).some((process) => {
      const follower = this.#streamOf(process)?.follower;
      return follower !== undefined && follows(follower, keys);
    });
  }

  /** Omits the processes that are known to follow none of the configs, unless they were asked to report. */
  list(projectId: string, keys: readonly string[]): readonly ProcessView[] {
    const { now } = this.registry;
    const watched = this.registry.list(projectId).filter((process) => this.#isWatched(process, keys));
    const streaming = watched.filter(({ presence }) => presence === 'streaming');
    const ended = watched.filter((process) => process.presence !== 'streaming' && !isRecycledLongAgo(process, now));
    // The earlier workers come first, so that the limit drops them first.
    const absent = [...findEarlierPendingWorkers(watched, ended, now), ...ended].slice(-maxEnded);
    return [...streaming, ...absent].map((process) => this.#toView(process, keys, now));
  }

  #streamOf({ presence, follower }: KnownProcess): HealthStream | undefined {
    const hasLocalStream = presence === 'streaming' || presence === 'disconnected';
    return follower && hasLocalStream ? this.#streams.get(follower) : undefined;
  }

  /** A `remote` process has its stream on another node, and has only sent reports to this one. */
  #isWatched(process: KnownProcess, keys: readonly string[]): boolean {
    if (process.presence === 'remote') return this.#reports.has(process);
    const stream = this.#streamOf(process);
    // A stream of the whole project (`keys` is null) is watched even if the list of configs is empty.
    return (
      stream !== undefined &&
      (stream.placedAt !== null || stream.follower.keys === null || follows(stream.follower, keys))
    );
  }

  #toView(process: KnownProcess, changedKeys: readonly string[], now: number): ProcessView {
    const { follower, placedAt = null } = this.#streamOf(process) ?? {};
    const view = toProcess(process, now);
    return {
      ...view,
      hasProblem: process.problemSince !== undefined || process.isUnready,
      report: this.#reports.get(process) ?? null,
      failures: process.failures,
      unreadKeys: process.unreadKeys,
      baseline: process.baseline,
      // The changed configs that it follows, or null if it follows the whole project.
      keys: follower?.keys === null ? null : changedKeys.filter((key) => follower?.keys?.has(key)),
      streamedAt: follower?.openedAt ?? null,
      placedAt,
      heldCandidateAt: follower ? this.tracker.heldCandidateAt(follower, view.lastSeenAt) : null,
      haltedKeys: this.tracker.haltedKeysOf(process),
    };
  }
}

/**
 * Returns the workers that were recycled long ago, but show that their instance needed a restart. They are still
 * listed, because ../rule/restarts.rules.ts recognizes a restart by the pending processes that preceded it.
 */
function findEarlierPendingWorkers(
  all: readonly KnownProcess[],
  ended: readonly KnownProcess[],
  now: number,
): readonly KnownProcess[] {
  // A process outside any pool can be the supervisor, whose workers inherit the values that it read.
  const pendingSupervisors = ended.filter(({ unreadKeys, follower }) => unreadKeys && !follower?.pool);
  const pendingInstances = new Set(pendingSupervisors.map(instanceKeyOf));
  return all
    .filter((process) => isRecycledLongAgo(process, now))
    .filter((worker) => worker.unreadKeys !== undefined || pendingInstances.has(instanceKeyOf(worker)));
}

const isRecycledLongAgo = ({ presence, follower, goodbye, lastSeenAt }: KnownProcess, now: number): boolean =>
  presence !== 'streaming' &&
  goodbye !== undefined &&
  Boolean(follower?.pool) &&
  now - lastSeenAt > recycledWorkerMemoryMs;
