import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { get } from 'node:http';
import { dirname, join } from 'node:path';
import { text } from 'node:stream/consumers';
import { AgentLog } from '../../../apps/cli/src/agent/agent-log';
import type { CounterFiles } from '../../../apps/cli/src/agent/counter/counter-directory';
import { RequestCounter } from '../../../apps/cli/src/agent/counter/request-counter';
import type { SignalTotals } from '../../../libs/client/src/signals/signal-source';
import { eventually } from '../common/eventually';
import { freePort } from '../common/free-port';
import { Supervisor } from './supervision';

export const countedApps = join(process.cwd(), 'test/support/cli/counted-apps');

let files: CounterFiles | undefined;

/** Returns the agent's side of the counter, with the files that cg embeds. */
export function createCounter(): RequestCounter {
  const script = `import { bundleCounters } from './scripts/bundle-counters.mjs';
    console.log(JSON.stringify((await bundleCounters()).files));`;
  files ??= JSON.parse(
    execFileSync(process.execPath, ['--input-type=module', '-e', script], { encoding: 'utf8' }),
  ) as CounterFiles;
  const health = { isStarting: false, paths: ['/', '/ready'] };
  return new RequestCounter(files, { log: new AgentLog('text', () => undefined), isRunning: () => true, health });
}

/** Resolves with the whole response except its date, or with undefined if there is none. */
export function requestPath(port: number, path: string, userAgent = 'test'): Promise<string | undefined> {
  return new Promise((resolve) => {
    get({ host: '127.0.0.1', port, path, agent: false, headers: { 'User-Agent': userAgent } }, (response) => {
      const { date: _date, ...headers } = response.headers;
      text(response).then(
        (body) => resolve(`${response.statusCode} ${JSON.stringify(headers)} ${body}`),
        () => resolve(undefined),
      );
    }).on('error', () => resolve(undefined));
  });
}

/** A real server in `counted-apps`, with or without a counter that reports to this process. */
export class CountedService extends Supervisor {
  private constructor(
    command: string,
    environment: NodeJS.ProcessEnv,
    readonly port: number,
    private readonly counter: RequestCounter | undefined,
  ) {
    super(spawn('sh', ['-c', `exec ${command}`], { cwd: countedApps, env: environment, detached: true }));
  }

  /** `command` is for a shell, and must listen on `$PORT`. `overrides` are set after the counter's variables. */
  static async run(
    command: string,
    counter: RequestCounter | undefined,
    variables: NodeJS.ProcessEnv = {},
    overrides: NodeJS.ProcessEnv = {},
  ): Promise<CountedService> {
    const port = await freePort();
    const path = `${dirname(process.execPath)}:${process.env['PATH']}`;
    const base = { PATH: path, PORT: String(port), PYTHONDONTWRITEBYTECODE: '1', ...variables };
    return new CountedService(command, { ...(counter?.prepareStart(base) ?? base), ...overrides }, port, counter);
  }

  /** Sends probes, which do not count as responses. */
  async waitUntilUp(): Promise<void> {
    await eventually('the service is up', (seen) => {
      seen(this.out + this.err);
      return requestPath(this.port, '/health', 'HealthCheck/1');
    });
  }

  async request(...paths: readonly string[]): Promise<readonly (string | undefined)[]> {
    const responses: (string | undefined)[] = [];
    for (const path of paths) responses.push(await requestPath(this.port, path));
    return responses;
  }

  /** Waits until the agent has this number of responses or more, and returns its totals. */
  waitForCounts(responseCount: number): Promise<SignalTotals> {
    return eventually(`the agent has counted ${responseCount} responses`, (seen) => {
      const { totals } = seen({ totals: this.counter?.counts.read(), output: this.err });
      return totals?.responses && totals.responses.all >= responseCount ? totals : undefined;
    });
  }

  /** Resolves with the exit code or signal, once the output is complete. */
  async end(signal?: NodeJS.Signals): Promise<number | NodeJS.Signals> {
    const streams = [this.child.stdout, this.child.stderr].flatMap((stream) => (stream?.closed ? [] : (stream ?? [])));
    if (signal) this.child.kill(signal);
    await Promise.all(streams.map((stream) => once(stream, 'close')));
    return this.exited;
  }

  close(): void {
    this.counter?.close();
    try {
      if (this.child.pid) process.kill(-this.child.pid, 'SIGKILL');
    } catch {
      // All its processes have exited.
    }
  }
}
