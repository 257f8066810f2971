import { EventEmitter } from 'node:events';
import type { CountedRequests } from '../../../../apps/cli/src/agent/counter/counted-requests';
import type { Effect } from '../../world';
import type { VirtualProcess } from '../system/scheduler';
import { CountedWorker } from './counted-worker';
import { RequestCounter } from './request-counter';
import { drawShutdownMs, type Host, toValues, type Values } from './service';
import { WorkerPool } from './worker-pool';

/** The share of a start that passes before a pool forks its workers. */
const shareBeforeFork = 0.5;

function readVariables(variables: NodeJS.ProcessEnv): Values {
  const fields = Object.entries(variables).flatMap(([name, value = '']) => {
    const [, number] = /(?:^|_)E(\d+)$/i.exec(name) ?? [];
    return number && /^(harmless|fails-requests|breaks-start)$/.test(value) ? [[`e${number}`, value]] : [];
  });
  return toValues(Object.fromEntries(fields) as Record<string, Effect>);
}

export interface Page {
  readonly statusCode: number;
  readonly body: string;
}

/** An agent's service, which gets its values as environment variables. To the agent, it is a `ChildProcess`. */
export class ChildService extends EventEmitter {
  readonly process: VirtualProcess;
  readonly #values: Values;
  readonly #counter: RequestCounter;
  readonly #pool: WorkerPool | undefined;
  readonly #worker: CountedWorker | undefined;
  readonly #probeCounts = new Map<string, number>();
  #state: 'starting' | 'warming-up' | 'ready' | 'ending' = 'starting';

  constructor(
    private readonly host: Host,
    private readonly agent: VirtualProcess,
    variables: NodeJS.ProcessEnv,
    counts: CountedRequests | undefined,
  ) {
    super();
    const { scheduler, instance, plan } = host;
    this.process = scheduler.spawn(`${instance} service`);
    this.#values = readVariables(variables);
    this.#counter = new RequestCounter(this.process);
    this.#pool = plan.setup === 'agent-pool' ? new WorkerPool(host, this.process) : undefined;
    this.#worker = counts && new CountedWorker(host, this.process, agent, counts);
    host.record({ kind: 'started', edits: this.#values.edits });
    const listensAfterMs = plan.startMs - plan.warmUpMs;
    this.process.after(listensAfterMs * shareBeforeFork, () => this.#pool?.start());
    this.process.after(listensAfterMs, () => this.#listen());
  }

  /** Returns the response to a probe or the metrics page, or undefined if the port is closed. */
  respond(url: string): Page | undefined {
    if (this.#state === 'starting' || this.#state === 'ending') return undefined;
    const path = url.slice(url.lastIndexOf('/'));
    if (path === '/metrics') return { statusCode: 200, body: this.#renderMetrics() };
    const isUnready = this.#state === 'warming-up' || this.host.failsProbe('readiness');
    const hasFailed = path === '/ready' ? isUnready : this.host.failsProbe('health');
    this.#worker?.countProbe(hasFailed);
    const statusCode = hasFailed ? 503 : 200;
    const labels = `status="${statusCode}",uri="${path}"`;
    this.#probeCounts.set(labels, (this.#probeCounts.get(labels) ?? 0) + 1);
    return { statusCode, body: '' };
  }

  /** Handles SIGTERM. */
  terminate(cause: 'turn' | 'stop'): void {
    if (this.#state === 'ending') return;
    this.#end(cause);
    this.#pool?.stop();
    this.process.after(drawShutdownMs(this.host), () => this.#exit(0));
  }

  /** Like Micrometer, it has no series until the first such response, and it counts the probes. */
  #renderMetrics(): string {
    const series = {
      ...Object.fromEntries(this.#probeCounts),
      'status="200",uri="/"': this.#counter.goodCount,
      'status="500",uri="/"': this.#counter.badCount,
    };
    return Object.entries(series)
      .filter(([, count]) => count > 0)
      .map(([labels, count]) => `http_server_requests_seconds_count{${labels}} ${count}\n`)
      .join('');
  }

  #listen(): void {
    if (this.#state === 'ending') return;
    if (this.#values.breaksStart) {
      this.#end('crash');
      return this.#exit(1);
    }
    this.#state = 'warming-up';
    this.#worker?.start();
    this.process.after(this.host.plan.warmUpMs, () => this.#finishWarmUp());
  }

  #finishWarmUp(): void {
    if (this.#state === 'ending') return;
    this.#state = 'ready';
    this.host.setListener({
      read: () => this.#values,
      count: (hasFailed) => (this.#pool ?? this.#worker ?? this.#counter).count(hasFailed),
    });
  }

  #end(cause: 'turn' | 'stop' | 'crash'): void {
    this.#state = 'ending';
    this.host.setListener(undefined);
    this.host.record({ kind: 'ended', cause });
  }

  #exit(exitCode: number): void {
    this.process.exit();
    this.agent.after(0, () => this.emit('close', exitCode, null));
  }
}
