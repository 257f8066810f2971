import type {
  WatchedProcess,
  WindowReport,
} from '../../../../apps/server/src/safety/change-health/rule/evidence.rules';
import {
  counterPeriods,
  type HealthWindow,
  type NotedChange,
  watchMs,
} from '../../../../apps/server/src/safety/change-health/rule/window.rules';
import {
  placeLimitsOf,
  selectReporters,
} from '../../../../apps/server/src/safety/change-health/observation/places.rules';
import type { Fleet, Pod } from '../fleet';

export const keys = ['config'];
const limits = placeLimitsOf(1, 0);
const grant = { name: 'api-key' };
const recycledWorkerMemoryMs = 60_000;

/** Gives a fleet's processes their places in a window, and collects their reports as the nodes would. */
export class Reporters {
  readonly #placedAt = new Map<string, number>();
  readonly #reports = new Map<string, WindowReport>();
  #selectedAt = Infinity;

  constructor(private readonly fleet: Fleet) {}

  get processes(): readonly WatchedProcess[] {
    const { pods, now } = this.fleet;
    return pods
      .filter(({ seen }) => now - seen.lastSeenAt < (seen.pool && seen.hasLeft ? recycledWorkerMemoryMs : watchMs))
      .map(({ seen, isPending, traffic, slot }) => ({
        app: seen.app,
        instance: seen.instance,
        client: seen.client,
        group: seen.group,
        pool: seen.pool,
        startedAt: seen.startedAt,
        lastSeenAt: seen.lastSeenAt,
        isConnected: seen.isConnected,
        hasLeft: seen.hasLeft,
        keys: null,
        placedAt: this.#placedAt.get(seen.client) ?? null,
        report: this.#reports.get(seen.client) ?? null,
        failures: [],
        unreadKeys: isPending ? keys : undefined,
        baseline: isPending ? traffic.report(seen.lastSeenAt, slot.plan)?.before : undefined,
        heldCandidateAt: seen.triesOtherChange ? seen.lastSeenAt : null,
      }));
  }

  /** A process that has come and gone since the last call had its chance of a place too. */
  place(window: HealthWindow): void {
    const { pods, now } = this.fleet;
    const applicants = pods
      .filter(({ seen }) => seen.isConnected || seen.startedAt > this.#selectedAt)
      .map(({ seen, isPending }) => ({
        follower: seen,
        isPending,
        grant,
        openedAt: seen.startedAt,
        placedAt: this.#placedAt.get(seen.client) ?? null,
      }));
    this.#selectedAt = now;
    if (applicants.every(({ placedAt }) => placedAt !== null)) return;
    for (const { follower } of applicants) this.#placedAt.delete(follower.client);
    for (const { follower, placedAt } of selectReporters(
      applicants,
      { windowStartedAt: window.startedAt, firstRestarts: new Set() },
      limits,
    ))
      this.#placedAt.set(follower.client, placedAt ?? follower.lastSeenAt);
  }

  /** A worker sends a last report before its goodbye. */
  collect(window: HealthWindow, change: NotedChange): void {
    this.place(window);
    for (const pod of this.fleet.pods) {
      const { client, pool, hasLeft, lastSeenAt } = pod.seen;
      const isReporting = pod.isRunning || (pool && hasLeft && this.#reports.get(client)?.at !== lastSeenAt);
      if (isReporting && this.#placedAt.has(client)) this.#reports.set(client, toReport(pod, window, change));
    }
  }
}

function toReport(
  { seen, traffic, isPending, slot: { plan } }: Pod,
  window: HealthWindow,
  change: NotedChange,
): WindowReport {
  const counters = traffic.report(window.startedAt, plan);
  const recent = traffic.countBetween(change.at - counterPeriods.recentMs, change.at, plan);
  return {
    at: seen.lastSeenAt,
    window: window.id,
    change: change.index,
    used: plan.reads ? keys : [],
    unreadKeys: isPending ? keys : undefined,
    startupKeys: plan.readsAtStartup && seen.lastSeenAt - seen.startedAt >= 60_000 ? keys : undefined,
    counters: counters && { before: counters.before, since: counters.since, recent },
  };
}
