import { EventEmitter } from 'node:events';
import type { Effect } from '../../world';
import type { VirtualProcess } from '../system/scheduler';
import { RequestCounter } from './request-counter';
import { drawShutdownMs, toValues } from './service';
import type { Host, Values } from './service';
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

/** An agent's service, which gets its values as environment variables. To the agent, it is a `ChildProcess`. */
export class ChildService extends EventEmitter {
  readonly process: VirtualProcess;
  readonly #values: Values;
  readonly #counter: RequestCounter;
  readonly #pool: WorkerPool | undefined;
  #probeCount = 0;
  #state: 'starting' | 'listening' | 'ending' = 'starting';

  constructor(
    private readonly host: Host,
    private readonly agent: VirtualProcess,
    variables: NodeJS.ProcessEnv,
  ) {
    super();
    const { scheduler, instance, plan } = host;
    this.process = scheduler.spawn(`${instance} service`);
    this.#values = readVariables(variables);
    this.#counter = new RequestCounter(this.process);
    this.#pool = plan.setup === 'agent-pool' ? new WorkerPool(host, this.process) : undefined;
    host.record({ kind: 'started', edits: this.#values.edits });
    this.process.after(plan.startMs * shareBeforeFork, () => this.#pool?.start());
    this.process.after(plan.startMs, () => this.#finishStart());
  }

  /** Returns the body of the health URL or of the metrics page, or undefined if the port is closed. */
  respond(url: string): string | undefined {
    if (this.#state !== 'listening') return undefined;
    if (url.endsWith('/metrics')) return this.#renderMetrics();
    this.#probeCount += 1;
    return 'ok';
  }

  /** Handles SIGTERM. */
  terminate(cause: 'turn' | 'stop'): void {
    if (this.#state === 'ending') return;
    this.#end(cause);
    this.#pool?.stop();
    this.process.after(drawShutdownMs(this.host), () => this.#exit(0));
  }

  /** Like Micrometer, it has no series until the first such response, and it counts the health probes. */
  #renderMetrics(): string {
    const series = {
      'status="200",uri="/health"': this.#probeCount,
      'status="200",uri="/"': this.#counter.goodCount,
      'status="500",uri="/"': this.#counter.badCount,
    };
    return Object.entries(series)
      .filter(([, count]) => count > 0)
      .map(([labels, count]) => `http_server_requests_seconds_count{${labels}} ${count}\n`)
      .join('');
  }

  #finishStart(): void {
    if (this.#state === 'ending') return;
    if (this.#values.breaksStart) {
      this.#end('crash');
      return this.#exit(1);
    }
    this.#state = 'listening';
    this.host.setListener({
      read: () => this.#values,
      count: (hasFailed) => (this.#pool ?? this.#counter).count(hasFailed),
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
