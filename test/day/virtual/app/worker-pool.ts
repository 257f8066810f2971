// The workers of a server such as gunicorn, each with a Python SDK that only counts requests.
import type { VirtualProcess } from '../system/scheduler';
import { dialects, userAgentOf } from './client-transport';
import { RequestCounter } from './request-counter';
import { type Configs, connectSdk } from './sdk-service';
import type { Host } from './service';

const workerCount = 2;
/** Like gunicorn's `--max-requests` with its jitter. */
const [minRequests, maxRequests] = [60, 180];
const forkMs = 500;

interface Worker {
  readonly process: VirtualProcess;
  readonly counter: RequestCounter;
  remainingRequests: number;
  configs?: Configs;
}

export class WorkerPool {
  readonly #workers = new Set<Worker>();
  #isStopping = false;

  constructor(
    private readonly host: Host,
    private readonly master: VirtualProcess,
  ) {
    master.onExit(() => {
      for (const { process } of this.#workers) process.exit();
    });
  }

  start(): void {
    for (let n = 0; n < workerCount; n++) this.#fork();
  }

  count(hasFailed: boolean): void {
    const serving = [...this.#workers].filter(({ remainingRequests }) => remainingRequests > 0);
    const worker = this.host.scheduler.random.pick(serving);
    if (!worker) return;
    worker.counter.count(hasFailed);
    worker.remainingRequests -= 1;
    if (worker.remainingRequests > 0) return;
    this.#close(worker);
    this.master.after(forkMs, () => this.#fork());
  }

  /** On every other day, SIGTERM kills the workers before they can say goodbye. */
  stop(): void {
    this.#isStopping = true;
    for (const worker of this.#workers)
      if (this.host.plan.seed % 2 === 0) this.#close(worker);
      else worker.process.exit();
  }

  #fork(): void {
    if (this.#isStopping) return;
    const { scheduler, instance } = this.host;
    const process = scheduler.spawn(`${instance} worker`);
    const counter = new RequestCounter(process);
    const worker: Worker = { process, counter, remainingRequests: scheduler.random.between(minRequests, maxRequests) };
    const poolAgeMs = this.master.uptimeMs;
    dialects.set(process, {
      headers: { 'user-agent': userAgentOf('python/3.12'), 'x-config-pool': `${instance}-${this.master.startedAt}` },
      // The Python SDK counts the warm-up from the start of the master.
      translate: (chunk) =>
        chunk.replaceAll(/(?<="warmUpMs":)\d+/g, (warmUpMs) => String(Math.max(0, Number(warmUpMs) - poolAgeMs))),
    });
    this.#workers.add(worker);
    process.onExit(() => this.#workers.delete(worker));
    counter.listen();
    process.after(0, () => void connectSdk(this.host, process, counter).then((configs) => (worker.configs = configs)));
  }

  #close({ process, configs }: Worker): void {
    process.after(0, () => void Promise.resolve(configs?.close()).then(() => process.exit()));
  }
}
