// Distinguishes a service from a process that runs briefly on the same instance, such as a cron job or a script.
import { outcomePrefix } from './counters.rules';
import type { Counters } from './counters.rules';

/** A process counts as starting for this long. The SDKs treat the reads in this time as reads at startup. */
export const startupMs = 60_000;

interface Lifetime {
  /** Set for a worker of a supervisor, such as gunicorn, which may replace its workers every few seconds. */
  readonly pool?: string | undefined;
  readonly startedAt: number;
  readonly lastSeenAt: number;
}

/** A process is long-running if it has outlived its startup, or is a worker of a pool. */
export const isLongRunning = ({ pool, startedAt, lastSeenAt }: Lifetime): boolean =>
  Boolean(pool) || lastSeenAt - startedAt >= startupMs;

const isRequestOrJob = (signal: string): boolean => signal === 'responses' || signal.startsWith(outcomePrefix);

/** Returns whether a process has served a request or run a job in any of the periods that the counters cover. */
export const doesWork = (periods: readonly (Counters | undefined)[]): boolean =>
  periods
    .flatMap((period) => Object.entries(period?.counts ?? {}))
    .some(([signal, count]) => isRequestOrJob(signal) && Boolean(count?.all));
