// The worker of a server such as gunicorn, into which `cg agent --count-requests` has loaded its counter.
import type { CountedRequests } from '../../../../apps/cli/src/agent/counter/counted-requests';
import { ProbeSeconds } from '../../../../libs/client/src/signals/probe-seconds';
import type { VirtualProcess } from '../system/scheduler';
import { RequestCounter } from './request-counter';
import type { Host } from './service';

const messageIntervalMs = 1_000;
/** Like gunicorn's `--max-requests` with its jitter. */
const [minRequests, maxRequests] = [60, 180];

interface Worker {
  readonly process: VirtualProcess;
  readonly requests: RequestCounter;
  readonly probes: ProbeSeconds;
  remainingRequests: number;
}

export class CountedWorker {
  #current: Worker | undefined;

  constructor(
    private readonly host: Host,
    private readonly master: VirtualProcess,
    private readonly agent: VirtualProcess,
    private readonly counts: CountedRequests,
  ) {
    master.onExit(() => this.#exit());
  }

  start(): void {
    const { scheduler, instance } = this.host;
    const process = scheduler.spawn(`${instance} worker`);
    const worker: Worker = {
      process,
      requests: new RequestCounter(process),
      probes: new ProbeSeconds(),
      remainingRequests: scheduler.random.between(minRequests, maxRequests),
    };
    this.#current = worker;
    worker.requests.listen();
    this.#send(worker);
    process.every(messageIntervalMs, () => this.#send(worker));
  }

  count(hasFailed: boolean): void {
    const worker = this.#current;
    if (!worker) return;
    worker.requests.count(hasFailed);
    worker.remainingRequests -= 1;
    if (worker.remainingRequests > 0) return;
    this.#exit();
    this.start();
  }

  countProbe(hasFailed: boolean): void {
    this.#current?.probes.record(this.master.uptimeMs, hasFailed);
  }

  #exit(): void {
    const worker = this.#current;
    if (!worker) return;
    this.#current = undefined;
    this.#send(worker);
    this.agent.after(0, () => this.counts.onGone(worker));
    worker.process.exit();
  }

  #send(worker: Worker): void {
    const probes = worker.probes.read(this.master.uptimeMs);
    const { probes: _assumed, ...requests } = worker.requests.read();
    const totals = { ...requests, ...(probes && { probes }) };
    this.agent.after(0, () => this.counts.onMessage(worker, { totals, unanswered: 0 }));
  }
}
