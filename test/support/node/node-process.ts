import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { join } from 'node:path';
import { setTimeout as wait } from 'node:timers/promises';
import { eventually, waitTimeoutMs } from '../common/eventually';
import { freePort } from '../common/free-port';
import { createNodeDatabase } from '../postgres/postgres';

/** Tests and benchmarks run from the repository root. */
export const currentEntry = join(process.cwd(), 'dist', 'apps', 'server', 'src', 'main.js');
/**
 * The environment variable through which the global setup names the module that each process preloads. See
 * `pack-modules.ts`.
 */
export const preloadVariable = 'TEST_PRELOAD';

/** The Node.js arguments for a process that runs the built server or one of its commands. */
export function preloadArgs(): readonly string[] {
  const preload = process.env[preloadVariable];
  return preload === undefined ? [] : ['--require', preload];
}

type Variables = Readonly<Record<string, string | undefined>>;

export interface NodeExit {
  readonly code: number | null;
  readonly signal: NodeJS.Signals | null;
  /** The time from the signal until the process exited. */
  readonly elapsedMs: number;
}

/** A node inherits only these few variables, so that the developer's settings do not reach it. */
export function nodeEnvironment(variables: Variables): NodeJS.ProcessEnv {
  const { PATH, HOME, TMPDIR } = process.env;
  return { PATH, HOME, ...(TMPDIR !== undefined && { TMPDIR }), ...variables };
}

/** The built server in its own process, which can be killed and restarted on the same data directory. */
export class NodeProcess {
  #child: ChildProcess | undefined;
  #output = '';
  #errors = '';

  constructor(
    readonly url: string,
    private variables: Variables,
    private readonly script = currentEntry,
    private readonly nodeArgs = preloadArgs(),
  ) {}

  /** `script` replaces the server's entry point. */
  static async on(
    dataDir: string,
    variables: Readonly<Record<string, string>> = {},
    script = currentEntry,
  ): Promise<NodeProcess> {
    const port = await freePort();
    const env = { DATA_DIR: dataDir, PORT: String(port), LOG_LEVEL: 'warn', REQUEST_TIMEOUT: '5m', ...variables };
    return new NodeProcess(`http://127.0.0.1:${port}`, env, script);
  }

  /**
   * Uses a database on the shared test server, which is removed with that server. Creating an embedded database would
   * double the startup time.
   */
  static async onTestServer(
    dataDir: string,
    variables: Readonly<Record<string, string>> = {},
    script = currentEntry,
  ): Promise<NodeProcess> {
    const { url } = await createNodeDatabase();
    return NodeProcess.on(dataDir, { DATABASE_URL: url, ...variables }, script);
  }

  /** Changes settings for the next start. */
  configure(variables: Readonly<Record<string, string>>): void {
    this.variables = { ...this.variables, ...variables };
  }

  get pid(): number {
    if (this.#child?.pid === undefined) throw new Error('the node is not running');
    return this.#child.pid;
  }

  get isRunning(): boolean {
    return this.#child !== undefined && this.#child.exitCode === null && this.#child.signalCode === null;
  }

  /** Null while the process runs and after a signal, and undefined before its start. */
  get exitCode(): number | null | undefined {
    return this.#child?.exitCode;
  }

  /** The combined stdout and stderr of the process, for failure messages. */
  get output(): string {
    return this.#output;
  }

  /** The stderr of the process. */
  get errors(): string {
    return this.#errors;
  }

  /** Starts the process and waits until it is ready. */
  async start(timeoutMs = waitTimeoutMs): Promise<void> {
    const child = this.launch();
    const hasStarted = async (seen: (output: string) => string): Promise<boolean> => {
      // A start takes seconds, and more frequent requests would only take CPU time from it.
      await wait(150);
      seen(this.#output);
      if (child.exitCode !== null || child.signalCode !== null)
        throw new Error(`the node did not become ready (exit code ${child.exitCode}):\n${this.#output}`);
      return this.isReady();
    };
    await eventually('the node is ready', hasStarted, timeoutMs);
  }

  /** Starts the process without waiting. */
  launch(): ChildProcess {
    const child = spawn(process.execPath, [...this.nodeArgs, this.script], {
      env: nodeEnvironment(this.variables),
      stdio: ['ignore', 'pipe', 'pipe'],
    });
    this.#child = child;
    for (const stream of [child.stdout, child.stderr])
      stream.setEncoding('utf8').on('data', (text: string) => (this.#output += text));
    child.stderr.on('data', (text: string) => (this.#errors += text));
    return child;
  }

  /** Waits until the node is ready, because a busy machine can make it briefly unready. */
  async untilReady(): Promise<void> {
    await eventually('the node is ready', () => this.isReady());
  }

  async isReady(): Promise<boolean> {
    return fetch(`${this.url}/ready`).then(
      (response) => response.ok,
      () => false,
    );
  }

  /** Resolves once the process has exited on its own and all its output has arrived. */
  async ended(): Promise<Pick<NodeExit, 'code' | 'signal'>> {
    if (!this.#child) throw new Error('the node is not running');
    const [code, signal] = (await once(this.#child, 'close')) as [number | null, NodeJS.Signals | null];
    return { code, signal };
  }

  signal(signal: NodeJS.Signals): void {
    if (this.isRunning) this.#child?.kill(signal);
  }

  kill(): Promise<NodeExit> {
    return this.#terminate('SIGKILL');
  }

  /** Stops the process gracefully and waits for it to exit, without a timeout. */
  stop(): Promise<NodeExit> {
    return this.#terminate('SIGTERM');
  }

  async #terminate(signal: NodeJS.Signals): Promise<NodeExit> {
    const child = this.#child;
    if (!child || !this.isRunning)
      return { code: child?.exitCode ?? null, signal: child?.signalCode ?? null, elapsedMs: 0 };
    const startedAt = performance.now();
    const exited = once(child, 'exit') as Promise<[number | null, NodeJS.Signals | null]>;
    child.kill(signal);
    const [code, exitSignal] = await exited;
    return { code, signal: exitSignal, elapsedMs: performance.now() - startedAt };
  }
}
