// Runs `cg agent` itself. Only its child process, its sockets, its files and its log are simulated.
import childProcess from 'node:child_process';
import { EventEmitter } from 'node:events';
import files from 'node:fs/promises';
import http from 'node:http';
import v8 from 'node:v8';
import { runAgent } from '../../../../apps/cli/src/agent/agent';
import { AgentLog } from '../../../../apps/cli/src/agent/agent-log';
import type { CountedRequests } from '../../../../apps/cli/src/agent/counter/counted-requests';
import { RequestCounter } from '../../../../apps/cli/src/agent/counter/request-counter';
import { parseSettings } from '../../../../apps/cli/src/agent/settings/parse-settings';
import { ProcessTree } from '../../../../apps/cli/src/processes/process-tree';
import { appName, configKeys } from '../../world';
import type { Intercept } from '../system/node-runtime';
import type { VirtualProcess } from '../system/scheduler';
import { ChildService, type Page } from './child-service';
import type { Host, Program } from './service';

/** The time that Node needs to load `cg`. */
const loadMs = 300;

type RequestListener = (request: object, response: object) => void;

const { signal: neverAborted } = new AbortController();
const agents = new WeakMap<VirtualProcess, AgentProgram>();

export class AgentProgram implements Program {
  readonly process: VirtualProcess;
  /** Receives the messages of the service's counter, if the agent loads one. */
  counts: CountedRequests | undefined;
  #child: ChildService | undefined;
  #readyListener: RequestListener | undefined;

  constructor(readonly host: Host) {
    this.process = host.scheduler.spawn(`${host.instance} agent`);
    agents.set(this.process, this);
    this.process.after(loadMs, () => {
      runAgent(parseSettings(this.#flags, {}, ['service'])).then(
        () => this.process.exit(),
        (error: unknown) => host.scheduler.fail(error),
      );
    });
  }

  isReady(): boolean {
    let status = 0;
    const writeHead = (statusCode: number) => ({ end: () => (status = statusCode) });
    this.#readyListener?.({ method: 'GET', url: '/ready', headers: {} }, { writeHead });
    return status === 200;
  }

  terminate(): void {
    // `cg` passes SIGTERM to the agent through a global variable, and SIGUSR1 to the same handler through a listener.
    const handleSignal = this.process.listeners.get('SIGUSR1');
    if (handleSignal) handleSignal('SIGTERM');
    else this.process.exit();
  }

  spawn(variables: NodeJS.ProcessEnv): ChildService {
    this.#child = new ChildService(this.host, this.process, variables, this.counts);
    return this.#child;
  }

  async stopChild(cause: 'turn' | 'stop'): Promise<readonly number[]> {
    const child = this.#child;
    if (!child || child.process.hasExited) return [];
    child.terminate(cause);
    await new Promise((resolve) => child.once('close', resolve));
    return [];
  }

  get(url: string, onResponse: (response: object) => void): EventEmitter {
    const request = new EventEmitter();
    const page = this.#child?.respond(url);
    this.process.after(1, () => {
      if (!page) request.emit('error', { code: 'ECONNREFUSED' });
      else onResponse(new ServiceResponse(page));
    });
    return request;
  }

  createServer(listener: RequestListener): EventEmitter {
    const server = new EventEmitter();
    const setListener = (next: RequestListener | undefined, event: string): EventEmitter => {
      this.#readyListener = next;
      this.process.after(0, () => server.emit(event));
      return server;
    };
    return Object.assign(server, {
      listen: () => setListener(listener, 'listening'),
      close: () => setListener(undefined, 'close'),
      address: () => ({ port: 8017 }),
    });
  }

  get #flags() {
    const { instance, plan, nodeUrls } = this.host;
    return {
      url: nodeUrls.join(),
      apiKeyFile: 'api-key',
      app: appName,
      instance,
      keys: configKeys.join(),
      restart: true,
      maxUnavailable: plan.maxUnavailable,
      health: 'http://service.invalid/health',
      ready: 'http://service.invalid/ready',
      readyListen: '127.0.0.1:8017',
      ...(plan.setup === 'agent-metrics' && { metrics: 'http://service.invalid/metrics' }),
      countRequests: plan.setup === 'agent-counter',
    };
  }
}

/** Has the members of Node's `IncomingMessage` that the agent uses. */
class ServiceResponse {
  constructor(private readonly page: Page) {}

  get statusCode(): number {
    return this.page.statusCode;
  }

  on(): this {
    return this;
  }

  resume(): this {
    return this;
  }

  destroy(): void {}

  async *[Symbol.asyncIterator](): AsyncGenerator<Buffer> {
    yield Buffer.from(this.page.body);
  }
}

export function interceptAgentSystem(intercept: Intercept): void {
  const agentOf = (process: VirtualProcess): AgentProgram => {
    const agent = agents.get(process);
    if (!agent) throw new Error(`${process.name} has made a system call that only agents can make`);
    return agent;
  };
  intercept(files, 'readFile', async (process) => Buffer.from(agentOf(process).host.apiKey));
  // With `--metrics`, the agent trades speed for a small heap.
  intercept(v8, 'setFlagsFromString', () => undefined);
  intercept(RequestCounter.prototype, 'prepareStart', function (this: RequestCounter, process) {
    this.counts.onStarted();
    agentOf(process).counts = this.counts;
  });
  intercept(AgentLog.prototype, 'info', (process, message: string) => process.log(message));
  intercept(AgentLog.prototype, 'warn', (process, message: string) => process.log(message));
  intercept(http, 'createServer', (process, _options: object, listener: RequestListener) =>
    agentOf(process).createServer(listener),
  );
  // The service responds immediately, so a probe never times out.
  intercept(AbortSignal, 'timeout', () => neverAborted);
  intercept(http, 'get', (process, url: string, _options: object, onResponse: (response: object) => void) =>
    agentOf(process).get(url, onResponse),
  );
  // The child has no PID, so `ProcessTree` starts no watchdog, and never signals a real process.
  intercept(childProcess, 'spawn', (process, _name: string, _args: unknown, { env }: { env: NodeJS.ProcessEnv }) =>
    agentOf(process).spawn(env),
  );
  intercept(ProcessTree.prototype, 'forward', (process) => void agentOf(process).stopChild('stop'));
  intercept(ProcessTree.prototype, 'stop', (process) => agentOf(process).stopChild('turn'));
  intercept(ProcessTree.prototype, 'pids', () => []);
}
