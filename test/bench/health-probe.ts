import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { Agent, get } from 'node:http';
import { setTimeout as wait } from 'node:timers/promises';
import { isMainThread, parentPort, Worker, workerData } from 'node:worker_threads';

/** After this many responses, both sides are warmed up. */
const warmUpResponses = 200;

/** A read to measure instead of /health. Its latency is reported as it is, because it depends on other nodes too. */
interface ProbedRead {
  readonly path: string;
  readonly headers: Readonly<Record<string, string>>;
}

interface ProbeOptions {
  readonly read?: ProbedRead;
  /** The time between two requests, by which a stall may be underestimated. */
  readonly pauseMs?: number;
}

interface ProbedNode {
  readonly url: string;
  readonly pid: number;
}

/**
 * Measures /health latency from a separate thread, so that the benchmark's own work does not delay it. Time that the
 * node or this thread spent waiting for a CPU is subtracted, because the machine is shared.
 */
export class HealthProbe {
  private constructor(private readonly worker: Worker) {}

  static async of({ url, pid }: ProbedNode, options: ProbeOptions = {}): Promise<HealthProbe> {
    const worker = new Worker(__filename, { workerData: { url, pid, ...options } });
    await once(worker, 'message');
    return new HealthProbe(worker);
  }

  /** The longest latency in milliseconds while `work` runs. */
  async maxLatencyDuring(work: () => Promise<unknown>): Promise<number> {
    this.worker.postMessage('begin');
    await work();
    this.worker.postMessage('end');
    const [maxLatencyMs] = (await once(this.worker, 'message')) as [number];
    return maxLatencyMs;
  }

  async close(): Promise<void> {
    await this.worker.terminate();
  }
}

/** How long a thread has waited for a CPU, in milliseconds. */
const waitedMs = (thread: string): number =>
  Number(readFileSync(`/proc/${thread}/schedstat`, 'utf8').split(' ')[1]) / 1_000_000;

async function watch({ url, pid, read, pauseMs = 2 }: ProbedNode & ProbeOptions): Promise<void> {
  const now = (): number => performance.now() - (read ? 0 : waitedMs(`${pid}/task/${pid}`) + waitedMs('thread-self'));
  const agent = new Agent({ keepAlive: true });
  const probe = (): Promise<void> =>
    new Promise((resolve, reject) => {
      get(`${url}${read?.path ?? '/health'}`, { agent, headers: read?.headers }, (response) =>
        response.resume().once('end', resolve),
      ).once('error', reject);
    });
  let [maxLatencyMs, isReportDue] = [0, false];
  parentPort?.on('message', (message: 'begin' | 'end') => {
    isReportDue = message === 'end';
    if (!isReportDue) maxLatencyMs = 0;
  });
  for (let count = 1; ; count++) {
    const from = now();
    await probe();
    maxLatencyMs = Math.max(maxLatencyMs, now() - from);
    if (count === warmUpResponses || isReportDue) parentPort?.postMessage(maxLatencyMs);
    isReportDue = false;
    await wait(count < warmUpResponses ? 0 : pauseMs);
  }
}

if (!isMainThread) void watch(workerData as ProbedNode);
