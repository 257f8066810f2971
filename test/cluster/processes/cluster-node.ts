import { createWriteStream, mkdirSync, readFileSync, rmSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { setTimeout as wait } from 'node:timers/promises';
import { EmbeddedServer } from '../../support/postgres/embedded-server';
import { eventually } from '../../support/common/eventually';
import { currentEntry, nodeEnvironment, NodeProcess, preloadArgs } from '../../support/node/node-process';
import { createTestDatabase, type TestDatabase } from '../../support/postgres/postgres';
import type { PostgresPair } from '../../support/postgres/postgres-pair';
import { queryOnce } from '../../support/postgres/postgres-directory';
import { TcpProxy } from '../../support/http/tcp-proxy';
import type { Reaper } from '../../support/processes/reaper';
import { send } from '../clients/request';
import type { LinkProxy } from '../links/link-proxy';
import { hangTimeoutMs } from '../timeout';

/** The current build, unless `CLUSTER_SERVER` points to the main.js of another one. */
const defaultEntry = process.env.CLUSTER_SERVER ?? currentEntry;
const tailLines = 60;

/**
 * - `shared`: a database on the tests' PostgreSQL server.
 * - `linked`: the same, behind a link that can be cut, so that only one node loses its database.
 * - `own`: the node's embedded PostgreSQL.
 */
export type Databases = 'shared' | 'linked' | 'own';

export interface NodeOptions {
  readonly id: string;
  readonly directory: string;
  readonly apiPort: number;
  readonly raftPort: number;
  readonly databases: Databases;
  /** For CONSENSUS=database: the database that all replicas share. Each replica has its own link to it. */
  readonly pair?: PostgresPair | undefined;
  /** The entry point of a different server build. */
  readonly entry?: string;
  /** Whether the API uses TLS. */
  readonly isSecure?: boolean;
}

/** A server process with its data directory and database, and methods for injecting faults. */
export class ClusterNode {
  readonly url: string;
  readonly dataDir: string;
  readonly logFile: string;
  #raftPort: number;
  #entry: string;
  #process: NodeProcess | undefined;
  #database: TestDatabase | undefined;
  #databaseLink: TcpProxy | undefined;
  #pairLink: LinkProxy | undefined;
  #isPaused = false;
  #startedAt = 0;

  constructor(
    readonly options: NodeOptions,
    private readonly variables: () => Readonly<Record<string, string>>,
    private readonly reaper: Reaper,
  ) {
    this.url = `${options.isSecure ? 'https' : 'http'}://127.0.0.1:${options.apiPort}`;
    this.#raftPort = options.raftPort;
    this.#entry = options.entry ?? defaultEntry;
    this.dataDir = join(options.directory, options.id);
    this.logFile = join(options.directory, 'logs', `${options.id}.log`);
    mkdirSync(dirname(this.logFile), { recursive: true });
  }

  get id(): string {
    return this.options.id;
  }

  get raftAddress(): string {
    return `127.0.0.1:${this.#raftPort}`;
  }

  /** Whether the process exists, even if it is paused. */
  get isRunning(): boolean {
    return this.#process?.isRunning ?? false;
  }

  get isPaused(): boolean {
    return this.#isPaused;
  }

  /** Undefined while the process is not running. */
  get pid(): number | undefined {
    return this.isRunning ? this.#process?.pid : undefined;
  }

  /** The time since the process was started. */
  get uptimeMs(): number {
    return performance.now() - this.#startedAt;
  }

  get exitCode(): number | null | undefined {
    return this.#process?.exitCode;
  }

  get log(): string {
    try {
      return readFileSync(this.logFile, 'utf8');
    } catch {
      return '';
    }
  }

  get logTail(): string {
    return this.log.split('\n').slice(-tailLines).join('\n');
  }

  /** Starts the process without waiting for it. `overrides` changes its environment for this start only. */
  async spawn(overrides: Readonly<Record<string, string | undefined>> = {}): Promise<void> {
    if (this.isRunning) throw new Error(`${this.id} is already running`);
    const env = { ...(await this.environment()), ...overrides };
    // The packed modules belong to the current build.
    const preload = this.#entry === defaultEntry ? preloadArgs() : [];
    this.#process = new NodeProcess(this.url, env, this.#entry, preload);
    const child = this.#process.launch();
    this.reaper.watch(child);
    this.#startedAt = performance.now();
    this.#isPaused = false;
    const file = createWriteStream(this.logFile, { flags: 'a' });
    file.write(`--- ${new Date().toISOString()} process ${child.pid} starts\n`);
    for (const stream of [child.stdout, child.stderr]) stream?.pipe(file, { end: false });
    child.once('close', (code, signal) => file.end(`--- process ${child.pid} ended: ${code ?? signal}\n`));
  }

  async start(overrides: Readonly<Record<string, string | undefined>> = {}): Promise<void> {
    await this.spawn(overrides);
    await this.untilReady();
  }

  async untilReady(timeoutMs = hangTimeoutMs): Promise<void> {
    const hasStarted = async (seen: (log: string) => string): Promise<boolean> => {
      if (!this.isRunning) throw new Error(`${this.id} ended (${this.exitCode}):\n${this.logTail}`);
      const isReady = await this.isReady();
      if (!isReady) seen(this.logTail);
      return isReady;
    };
    await eventually(`${this.id} is ready`, hasStarted, timeoutMs);
  }

  async isReady(): Promise<boolean> {
    const reply = await send(this.url, { method: 'GET', path: '/ready', timeoutMs: 2_000 });
    return reply.type === 'response' && reply.status === 200;
  }

  async kill(): Promise<void> {
    await this.#process?.kill();
    this.#isPaused = false;
  }

  /** Stops the node gracefully with SIGTERM, and resolves when it has exited. */
  async stop(): Promise<void> {
    this.resume();
    await this.#process?.stop();
    this.#isPaused = false;
  }

  /** Sends SIGSTOP. The process keeps its connections but stops responding. */
  pause(): void {
    if (!this.isRunning || this.#isPaused) return;
    this.#isPaused = true;
    this.#process?.signal('SIGSTOP');
  }

  resume(): void {
    if (!this.#isPaused) return;
    this.#isPaused = false;
    this.#process?.signal('SIGCONT');
  }

  /** Uses another peer port from the next start on, like a rescheduled pod. */
  moveTo(raftPort: number): void {
    this.#raftPort = raftPort;
  }

  /** Uses another build from the next start on. Undefined selects the current build. */
  useBuild(entry: string | undefined): void {
    this.#entry = entry ?? defaultEntry;
  }

  /** Deletes the node's data directory and database. */
  async wipe(): Promise<void> {
    if (this.isRunning) throw new Error(`${this.id} is still running`);
    await this.#dropDatabase();
    rmSync(this.dataDir, { recursive: true, force: true, maxRetries: 20, retryDelay: 100 });
  }

  /** Kills the postmaster of an embedded database, or terminates all sessions of a shared one. */
  async killDatabase(): Promise<void> {
    if (this.options.databases === 'own')
      return void process.kill(new EmbeddedServer(this.dataDir).processId, 'SIGKILL');
    await this.endDatabaseSessions();
  }

  /** Terminates all sessions, like a server that restarts instantly. */
  async endDatabaseSessions(): Promise<void> {
    await this.query(
      'SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE datname = current_database() AND pid <> pg_backend_pid()',
    );
  }

  /** The link to a `linked` database. */
  get databaseLink(): TcpProxy {
    if (this.#databaseLink === undefined) throw new Error(`${this.id} has no link to its database`);
    return this.#databaseLink;
  }

  /**
   * Crashes the database server. The node restarts an embedded one itself. A server behind a link is unreachable for
   * the given time.
   */
  async crashDatabase(durationMs: number): Promise<void> {
    if (this.#pairLink !== undefined) {
      // The other replicas can still reach the shared server, and this one's connections hang without closing.
      this.#pairLink.cut();
      await wait(durationMs);
      return this.healDatabase();
    }
    if (this.options.databases === 'own') return this.killDatabase();
    await this.databaseLink.close();
    await wait(durationMs);
    await this.databaseLink.open();
  }

  healDatabase(): void {
    this.#pairLink?.heal();
  }

  query(text: string): Promise<Record<string, unknown>[]> {
    const url = this.options.pair?.urlOf() ?? this.#database?.url ?? new EmbeddedServer(this.dataDir).url;
    return queryOnce(url, text);
  }

  async dispose(): Promise<void> {
    await this.kill();
    await this.#dropDatabase();
  }

  /** Returns the environment for the node's process. */
  async environment(): Promise<NodeJS.ProcessEnv> {
    return nodeEnvironment({
      NODE_ID: this.id,
      DATA_DIR: this.dataDir,
      PORT: String(this.options.apiPort),
      API_ADVERTISE: this.url,
      ...(this.options.pair === undefined && { RAFT_LISTEN: this.raftAddress, RAFT_ADVERTISE: this.raftAddress }),
      ...(await this.#databaseVariables()),
      ...this.variables(),
    });
  }

  async #databaseVariables(): Promise<Readonly<Record<string, string>>> {
    const { pair } = this.options;
    if (pair !== undefined) {
      this.#pairLink ??= await pair.link();
      return { CONSENSUS: 'database', DATABASE_URL: pair.urlOf(this.#pairLink) };
    }
    if (this.options.databases === 'own') return {};
    this.#database ??= await createTestDatabase();
    if (this.options.databases === 'shared') return { DATABASE_URL: this.#database.url };
    this.#databaseLink ??= await TcpProxy.inFrontOf(this.#database.url);
    return { DATABASE_URL: this.#databaseLink.url };
  }

  async #dropDatabase(): Promise<void> {
    await this.#databaseLink?.close();
    this.#databaseLink = undefined;
    await this.#database?.drop();
    this.#database = undefined;
  }
}
