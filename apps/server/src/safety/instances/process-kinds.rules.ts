// Distinguishes a service from a process that runs briefly on the same instance, such as a cron job or a script. Such a
// process reads a change when it starts, but that does not show that the service uses the change.
import { type Counters, outcomePrefix } from './counters.rules';

/** A process counts as starting for this long. The SDKs treat the reads in this time as reads at startup. */
export const startupMs = 60_000;

/** Both times are in milliseconds on the same clock. Only their difference matters. */
interface Lifetime {
  /** Set for a worker of a supervisor, such as gunicorn, which may replace its workers every few seconds. */
  readonly pool?: string | undefined;
  readonly startedAt: number;
  readonly lastSeenAt: number;
}

/** A process is long-running if it has outlived its startup, or is a worker of a pool. */
export const isLongRunning = ({ pool, startedAt, lastSeenAt }: Lifetime): boolean =>
  Boolean(pool) || lastSeenAt - startedAt >= startupMs;

/** The signal `responses` counts requests. Each kind of job has a signal of its own, named `outcomes:NAME`. */
const isRequestOrJob = (signal: string): boolean => signal === 'responses' || signal.startsWith(outcomePrefix);

/**
 * Takes the counters of one process for several periods. Returns whether it has served a request or run a job in any of
 * them, successfully or not.
 */
export const doesWork = (periods: readonly (Counters | undefined)[]): boolean =>
  periods
    .flatMap((period) => Object.entries(period?.counts ?? {}))
    .some(([signal, count]) => isRequestOrJob(signal) && Boolean(count?.all));
