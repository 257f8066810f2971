import { EventEmitter } from 'node:events';
import { join } from 'node:path';
import { setTimeout as wait } from 'node:timers/promises';
import threads from 'node:worker_threads';
import { eventually } from '../../../../../test/support/common/eventually';
import { Deadline } from '../deadline';
import { workerEntry } from './worker-entry';
import { JobLimitError, JobStarvedError, PoolOverloadedError, WorkerPool } from './worker-pool';

/** Milliseconds of CPU time per phase. Negative values sleep instead, and Infinity exhausts memory. */
type Job = readonly number[];

const entry = workerEntry(
  join(__dirname, '..', '..', '..', '..', '..', 'test', 'support', 'common'),
  'cpu-load.worker',
);
const createPool = (wallLimitMs: number, size = 1) =>
  new WorkerPool<Job, number>({ entry, size, wallLimitMs, maxWaiting: 10, maxHeapMb: 48 });

/** Runs a short job, retrying if the machine was too busy. */
const runShortJob = (pool: WorkerPool<Job, number>): Promise<unknown> =>
  eventually('a short job finishes in time', async () => {
    const outcome = await pool.run([1], [60_000]).catch((error: unknown) => error);
    return outcome instanceof JobStarvedError ? undefined : outcome;
  });

describe('WorkerPool', () => {
  const pool = createPool(280_000);
  afterAll(() => pool.close());

  it('gives each phase of a job its own CPU time limit', async () => {
    await expect(pool.run([120, 120], [200, 200])).resolves.toBe(2);
    await expect(pool.run([60_000, 10], [200, 200])).rejects.toThrow(JobLimitError);
    await expect(pool.run([10, 60_000], [200, 200])).rejects.toThrow('it exceeded 200 ms of CPU time');
  });

  it('aborts a job that runs out of memory, and keeps working', async () => {
    await expect(pool.run([Infinity], [60_000])).rejects.toThrow(JobLimitError);
    await expect(runShortJob(pool)).resolves.toBe(1);
  });

  it('counts CPU time, not time spent waiting', async () => {
    await expect(pool.run([-600], [200])).resolves.toBe(1);
  });

  it('fails with JobStarvedError when the wall-clock limit passes', async () => {
    const strictPool = createPool(300);
    await expect(runShortJob(strictPool)).resolves.toBe(1);
    await expect(strictPool.run([-60_000], [60_000])).rejects.toThrow(JobStarvedError);
    await expect(runShortJob(strictPool)).resolves.toBe(1);
    await strictPool.close();
  });

  it('starts no timer with a negative delay if a phase begins after the wall-clock limit', async () => {
    const strictPool = createPool(300);
    await runShortJob(strictPool);
    const setTimer = jest.spyOn(globalThis, 'setTimeout');
    const job = strictPool.run([1, -60_000], [60_000, 60_000]);
    // Block the main thread, so that it learns of the second phase too late.
    Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 400);
    await expect(job).rejects.toThrow(JobStarvedError);
    const delays = setTimer.mock.calls.map(([, delayMs = 0]) => delayMs);
    setTimer.mockRestore();
    await strictPool.close();
    expect(delays.filter((delayMs) => delayMs < 0)).toEqual([]);
  });

  it('drops a job whose deadline passes in the queue', async () => {
    const runningJob = pool.run([-100], [60_000]);
    const expiredJob = pool.run([Infinity], [60_000], { deadline: Deadline.after(1) });
    const nextJob = pool.run([1], [60_000], { deadline: Deadline.after(280_000) });
    await expect(expiredJob).rejects.toMatchObject({ code: 'timeout' });
    await expect(Promise.all([runningJob, nextJob])).resolves.toEqual([1, 1]);
  });

  it("runs another owner's job before the rest of a flood", async () => {
    const finished: string[] = [];
    const owners = ['flood', 'flood', 'flood', 'other'];
    await Promise.all(owners.map((owner) => pool.run([1], [60_000], { owner }).then(() => finished.push(owner))));
    expect(finished).toEqual(['flood', 'other', 'flood', 'flood']);
  });

  it('keeps a thread free for other jobs once a job of a group has exceeded its limit', async () => {
    const largerPool = createPool(280_000, 2);
    const hostile = { group: 'hostile' };
    await expect(largerPool.run([60_000], [20], hostile)).rejects.toThrow(JobLimitError);
    // These sleep until the pool closes, so the other job can finish only if they do not get both threads.
    const sleepingJobs = Promise.allSettled([1, 2].map(() => largerPool.run([-600_000], [60_000], hostile)));
    await expect(largerPool.run([1], [60_000], { group: 'other' })).resolves.toBe(1);
    await largerPool.close();
    const stoppedByClose = { reason: { code: 'not-ready' } };
    expect(await sleepingJobs).toMatchObject([stoppedByClose, stoppedByClose]);
  });

  it('starts one thread ahead of its jobs, and no second one for the retry of an expired job', async () => {
    const { Worker } = threads;
    const createWorker = jest.spyOn(threads, 'Worker').mockImplementation((...args) => new Worker(...args));
    const largerPool = createPool(280_000, 2);
    try {
      largerPool.warmUp();
      expect(createWorker).toHaveBeenCalledTimes(1);
      const firstAttempt = largerPool.run([1], [60_000], { deadline: Deadline.after(1) });
      const retry = largerPool.run([1], [60_000]);
      await expect(firstAttempt).rejects.toMatchObject({ code: 'timeout' });
      await expect(retry).resolves.toBe(1);
      expect(createWorker).toHaveBeenCalledTimes(1);
    } finally {
      createWorker.mockRestore();
      await largerPool.close();
    }
  });

  const initError = () => Object.assign(new Error('no room'), { code: 'ERR_WORKER_INIT_FAILED' });

  // Node throws if no process is available, and emits an error if no file descriptor is available.
  it.each([
    [
      'process',
      () => {
        throw initError();
      },
    ],
    [
      'file',
      () => {
        const worker = new EventEmitter();
        setImmediate(() => worker.emit('error', initError()));
        return worker as never;
      },
    ],
  ])('rejects queued jobs when no %s is available for a new thread, and recovers', async (_, createWorker) => {
    const strictPool = createPool(300);
    await expect(runShortJob(strictPool)).resolves.toBe(1);
    const starvedJob = expect(strictPool.run([-60_000], [60_000])).rejects.toThrow(JobStarvedError);
    const queuedJob = expect(strictPool.run([1], [60_000])).rejects.toThrow(PoolOverloadedError);
    jest.spyOn(threads, 'Worker').mockImplementation(createWorker);
    await Promise.all([starvedJob, queuedJob]);
    jest.restoreAllMocks();
    await expect(runShortJob(strictPool)).resolves.toBe(1);
    await strictPool.close();
  });

  it('accepts a result that was ready in time while the main thread was blocked', async () => {
    const job = pool.run([100], [400]);
    await wait(20);
    // Block the main thread for longer than the job's limit.
    Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 800);
    await expect(job).resolves.toBe(1);
  });
});
