import { parse } from 'node:path';
import { workerData } from 'node:worker_threads';
import type { Deadline } from '../deadline';
import { handleJobs } from './thread-messages';
import { workerEntry } from './worker-entry';
import { WorkerPool } from './worker-pool';

/** Jobs whose strings have up to this combined length take a few milliseconds at most. */
const maxInlineLength = 16 * 1024;
/** A job with longer strings can take seconds. */
const maxOrdinaryLength = 128 * 1024;

export interface JobOptions {
  readonly cpuLimitMs?: number;
  readonly wallLimitMs?: number;
  readonly maxWaiting?: number;
  /** Runs small inputs in the worker thread too. */
  readonly alwaysUsesThread?: boolean;
  /** Gives the largest inputs a second thread, so that ordinary ones never wait for them. */
  readonly separatesLargeInputs?: boolean;
  /** Picks the small inputs that need the thread nevertheless. */
  readonly isCostly?: (input: never) => boolean;
  /** See `RunOptions.owner`. */
  readonly ownerOf?: (input: never) => string | undefined;
}

type PureFunctions = Readonly<Record<string, (input: never) => unknown>>;
type Jobs<Functions extends PureFunctions> = {
  readonly [Name in keyof Functions]: (
    input: Parameters<Functions[Name]>[0],
    deadline?: Deadline,
  ) => Promise<ReturnType<Functions[Name]>>;
};

interface Job {
  readonly name: string;
  readonly input: unknown;
}

const poolsByName = new Map<string, WorkerPool<Job, unknown>>();

/** The combined length of all strings in a job. */
export const lengthOf = (input: unknown): number =>
  typeof input === 'string'
    ? input.length
    : typeof input === 'object' && input !== null
      ? Object.values(input).reduce<number>((sum, part) => sum + lengthOf(part), 0)
      : 0;

/**
 * Wraps pure functions so that large inputs run in a worker thread, where they do not block other requests. Call it
 * once, at the top level of a file, with `__filename`. The thread loads that file, so it should import no services.
 *
 * Each file has its own thread and queue, so a flood of diffs cannot delay or reject the jobs of writes and expiries.
 * A job that is still queued at its `deadline` is dropped.
 */
export function defineJobs<Functions extends PureFunctions>(
  file: string,
  functions: Functions,
  {
    cpuLimitMs = 5_000,
    wallLimitMs = 8_000,
    maxWaiting = 32,
    alwaysUsesThread = false,
    separatesLargeInputs = false,
    isCostly,
    ownerOf,
  }: JobOptions = {},
): Jobs<Functions> {
  const compute = ({ name, input }: Job): unknown => functions[name]?.(input as never);
  const isOwnThread = workerData === file;
  if (isOwnThread) handleJobs(compute);

  const createPool = (): WorkerPool<Job, unknown> => {
    const { dir, name } = parse(file);
    const entry = workerEntry(dir, name);
    return new WorkerPool({ entry, workerData: file, size: 1, wallLimitMs, maxWaiting, maxHeapMb: 512 });
  };
  const run = async (job: Job, deadline?: Deadline): Promise<unknown> => {
    const length = lengthOf(job.input);
    const needsThread = alwaysUsesThread || length > maxInlineLength || isCostly?.(job.input as never);
    if (!needsThread) return compute(job);
    const poolName = separatesLargeInputs && length > maxOrdinaryLength ? `${file} (large)` : file;
    const pool = poolsByName.get(poolName) ?? createPool();
    poolsByName.set(poolName, pool);
    return pool.run(job, [cpuLimitMs], { deadline, owner: ownerOf?.(job.input as never) });
  };
  const jobs = Object.keys(functions).map((name) => [
    name,
    (input: unknown, deadline?: Deadline) => run({ name, input }, deadline),
  ]);
  return Object.fromEntries(jobs) as Jobs<Functions>;
}

/** Rejects unfinished jobs with `not-ready`. A later job starts its thread again. */
export async function stopJobThreads(): Promise<void> {
  const pools = [...poolsByName.values()];
  poolsByName.clear();
  await Promise.all(pools.map((pool) => pool.close()));
}
