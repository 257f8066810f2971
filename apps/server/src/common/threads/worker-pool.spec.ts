import { EventEmitter } from 'node:events';
import { join } from 'node:path';
import { setTimeout as wait } from 'node:timers/promises';
import threads from 'node:worker_threads';
import { eventually } from '../../../../../test/support/eventually';
import { workerEntry } from './worker-entry';
import { JobCutOff, JobStarved, PoolFull, WorkerPool } from './worker-pool';

/** Milliseconds of CPU time per phase. Negative values sleep instead, and Infinity exhausts memory. */
type Job = readonly number[];

const entry = workerEntry(join(__dirname, '..', '..', '..', '..', '..', 'test', 'support'), 'burning.worker');
const aPool = (wallLimitMs: number) =>
  new WorkerPool<Job, number>({ entry, size: 1, wallLimitMs, maxWaiting: 10, maxHeapMb: 128 });

/** Runs a short job, retrying if the machine was too busy. */
const aShortJob = (pool: WorkerPool<Job, number>): Promise<unknown> =>
  eventually('a short job finishes in time', async () => {
    const outcome = await pool.run([1], [60_000]).catch((error: unknown) => error);
    return outcome instanceof JobStarved ? undefined : outcome;
  });

describe('WorkerPool', () => {
  const pool = aPool(60_000);
  afterAll(() => pool.close());

  it('gives each phase of a job its own CPU time limit', async () => {
    await expect(pool.run([250, 250], [400, 400])).resolves.toBe(2);
    await expect(pool.run([60_000, 10], [400, 400])).rejects.toThrow(JobCutOff);
    await expect(pool.run([10, 60_000], [400, 400])).rejects.toThrow('it exceeded 400 ms of CPU time');
  });

  it('aborts a job that runs out of memory, and keeps working', async () => {
    await expect(pool.run([Infinity], [60_000])).rejects.toThrow(JobCutOff);
    await expect(aShortJob(pool)).resolves.toBe(1);
  });

  it('counts CPU time, not time spent waiting', async () => {
    await expect(pool.run([-600], [200])).resolves.toBe(1);
  });

  it('fails with JobStarvedError when the wall-clock limit passes', async () => {
    const hurried = aPool(300);
    await expect(aShortJob(hurried)).resolves.toBe(1);
    await expect(hurried.run([-60_000], [60_000])).rejects.toThrow(JobStarved);
    await expect(aShortJob(hurried)).resolves.toBe(1);
    await hurried.close();
  });

  const noRoom = () => Object.assign(new Error('no room'), { code: 'ERR_WORKER_INIT_FAILED' });

  // Node throws for the first shortage and emits an error for the second.
  it.each([
    [
      'process',
      () => {
        throw noRoom();
      },
    ],
    [
      'file',
      () => {
        const worker = new EventEmitter();
        setImmediate(() => worker.emit('error', noRoom()));
        return worker as never;
      },
    ],
  ])('rejects queued jobs when no %s is available for a new thread, and recovers', async (_, open) => {
    const hurried = aPool(300);
    await expect(aShortJob(hurried)).resolves.toBe(1);
    const late = expect(hurried.run([-60_000], [60_000])).rejects.toThrow(JobStarved);
    const next = expect(hurried.run([1], [60_000])).rejects.toThrow(PoolFull);
    jest.spyOn(threads, 'Worker').mockImplementation(open);
    await Promise.all([late, next]);
    jest.restoreAllMocks();
    await expect(aShortJob(hurried)).resolves.toBe(1);
    await hurried.close();
  });

  it('accepts a result that was ready in time while the main thread was blocked', async () => {
    const job = pool.run([100], [400]);
    await wait(20);
    // Block the main thread for longer than the job's limit.
    for (const end = performance.now() + 800; performance.now() < end;);
    await expect(job).resolves.toBe(1);
  });
});
