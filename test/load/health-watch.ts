import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { Agent, get } from 'node:http';
import { setTimeout as wait } from 'node:timers/promises';
import { isMainThread, parentPort, Worker, workerData } from 'node:worker_threads';

const pauseMs = 2;
/** After this many responses, both sides are warmed up. */
const warmAfter = 200;

interface Watched {
  readonly url: string;
  readonly pid: number;
}

/**
 * Measures /health latency from a separate thread, so that the benchmark's own work does not delay it. Time that the
 * node or this thread spent waiting for a CPU is subtracted, because the machine is shared.
 */
export class HealthWatch {
  private constructor(private readonly worker: Worker) {}

  static async of({ url, pid }: Watched): Promise<HealthWatch> {
    const worker = new Worker(__filename, { workerData: { url, pid } });
    await once(worker, 'message');
    return new HealthWatch(worker);
  }

  /** The longest latency in milliseconds while `work` runs. */
  async during(work: () => Promise<unknown>): Promise<number> {
    this.worker.postMessage('begin');
    await work();
    this.worker.postMessage('end');
    const [longest] = (await once(this.worker, 'message')) as [number];
    return longest;
  }

  async close(): Promise<void> {
    await this.worker.terminate();
  }
}

/** How long a thread has waited for a CPU, in milliseconds. */
const waitedMs = (thread: string): number =>
  Number(readFileSync(`/proc/${thread}/schedstat`, 'utf8').split(' ')[1]) / 1_000_000;

async function watch({ url, pid }: Watched): Promise<void> {
  const now = (): number => performance.now() - waitedMs(`${pid}/task/${pid}`) - waitedMs('thread-self');
  const agent = new Agent({ keepAlive: true });
  const probe = (): Promise<void> =>
    new Promise((resolve, reject) => {
      get(`${url}/health`, { agent }, (response) => response.resume().once('end', resolve)).once('error', reject);
    });
  let [longest, isOver] = [0, false];
  parentPort?.on('message', (message: 'begin' | 'end') => {
    isOver = message === 'end';
    if (!isOver) longest = 0;
  });
  for (let count = 1; ; count++) {
    const from = now();
    await probe();
    longest = Math.max(longest, now() - from);
    if (count === warmAfter || isOver) parentPort?.postMessage(longest);
    isOver = false;
    await wait(pauseMs);
  }
}

if (!isMainThread) void watch(workerData as Watched);
