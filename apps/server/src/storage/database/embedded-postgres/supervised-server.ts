import { setTimeout as wait } from 'node:timers/promises';
import { backoffMs } from '@config-guardian/values';
import { EmbeddedPostgresError, externalDatabaseHint } from './embedded-postgres.error';
import { Postmaster, type PostmasterExit } from './postmaster';
import { stopOrphanedServer } from './postmaster-file';
import type { RunnableServer } from './server-account';
import type { EmbeddedPostgresLogger, ServerLog } from './server-log';

/** Generous, because WAL replay after a crash can take a long time. */
const readyTimeoutMs = 300_000;
const initialBackoffMs = 100;
const maxBackoffMs = 10_000;
const stableAfterMs = 5_000;
const checkIntervalMs = 1_000;
/**
 * How many checks a server may spend shutting down before its sessions are closed. If the node received the same
 * signal, the node stops within 10 s and needs the server until then.
 */
const maxChecksWhileStopping = 12;
/** A killed server's last backends and shared memory may briefly outlive it. */
const stillInUsePattern = /lock file "[^"]*" already exists|shared memory block .* still in use/;
const maxInUseAttempts = 40;

/** Runs a cluster's server, and restarts it whenever it exits unexpectedly. */
export class SupervisedServer {
  private readonly stopping = new AbortController();
  private readonly callbacks = new Set<(exit: PostmasterExit) => void>();
  private current: Postmaster | undefined;
  private supervision: Promise<void> = Promise.resolve();

  constructor(
    private readonly server: RunnableServer,
    private readonly cluster: string,
    private readonly settings: Readonly<Record<string, string>>,
    private readonly serverLog: ServerLog,
    private readonly log: EmbeddedPostgresLogger,
  ) {}

  get processId(): number | undefined {
    return this.current?.isRunning ? this.current.processId : undefined;
  }

  onExit(callback: (exit: PostmasterExit) => void): () => void {
    this.callbacks.add(callback);
    return () => this.callbacks.delete(callback);
  }

  async start(): Promise<void> {
    const postmaster = await this.launch();
    this.supervision = this.supervise(postmaster);
  }

  async stop(): Promise<void> {
    this.stopping.abort();
    await this.current?.stop();
    await this.supervision;
    await this.current?.stop();
  }

  private async supervise(first: Postmaster): Promise<void> {
    let postmaster: Postmaster | undefined = first;
    let restarts = 0;
    while (!this.stopping.signal.aborted) {
      if (postmaster !== undefined) {
        const startedAt = performance.now();
        const exit = await this.watch(postmaster);
        if (this.stopping.signal.aborted) return;
        if (performance.now() - startedAt > stableAfterMs) restarts = 0;
        this.reportExit(exit);
      }
      if (!(await this.pause(backoffMs(restarts++, initialBackoffMs, maxBackoffMs)))) return;
      postmaster = await this.relaunch();
    }
  }

  /**
   * After SIGTERM, a server rejects new sessions and waits for open ones to close. The node's sessions never close on
   * their own, so this escalates to a fast shutdown.
   */
  private async watch(postmaster: Postmaster): Promise<PostmasterExit> {
    let checksWhileStopping = 0;
    const endSessionsIfStuck = async (): Promise<void> => {
      checksWhileStopping = (await postmaster.isStopping()) ? checksWhileStopping + 1 : 0;
      if (checksWhileStopping === maxChecksWhileStopping) postmaster.endSessions();
    };
    const timer = setInterval(() => void endSessionsIfStuck(), checkIntervalMs);
    timer.unref();
    return postmaster.exited.finally(() => clearInterval(timer));
  }

  private reportExit(exit: PostmasterExit): void {
    this.log('error', `embedded PostgreSQL exited (${exit.signal ?? `status ${exit.code}`}); restarting it`);
    for (const callback of this.callbacks) callback(exit);
  }

  private async pause(backoffMs: number): Promise<boolean> {
    return wait(backoffMs, true, { signal: this.stopping.signal, ref: false }).catch(() => false);
  }

  private async relaunch(): Promise<Postmaster | undefined> {
    try {
      const postmaster = await this.launch();
      this.log('info', `embedded PostgreSQL restarted (process ${postmaster.processId})`);
      return postmaster;
    } catch (error) {
      if (!this.stopping.signal.aborted) this.log('error', `embedded PostgreSQL failed to restart: ${String(error)}`);
      return undefined;
    }
  }

  private async launch(): Promise<Postmaster> {
    const { signal } = this.stopping;
    for (let attempt = 1; ; attempt++) {
      await stopOrphanedServer(this.cluster, (message) => this.log('info', message), signal);
      const logOffset = this.serverLog.size();
      const postmaster = Postmaster.spawn(this.server, this.cluster, this.settings, this.serverLog);
      this.current = postmaster;
      if (await this.becomesReady(postmaster)) return postmaster;
      const output = await this.serverLog.readFrom(logOffset);
      if (!stillInUsePattern.test(output) || attempt === maxInUseAttempts)
        throw startFailure(await postmaster.exited, output);
      await wait(250, undefined, { signal });
    }
  }

  private async becomesReady(postmaster: Postmaster): Promise<boolean> {
    try {
      return await postmaster.ready(readyTimeoutMs, this.stopping.signal);
    } catch (error) {
      await postmaster.stop();
      throw error;
    }
  }
}

function startFailure(exit: PostmasterExit, output: string): EmbeddedPostgresError {
  const exitReason = exit.signal ?? `status ${exit.code}`;
  const lastLines = output.split('\n').slice(-20).join('\n');
  const remedy = /No space left on device/.test(lastLines)
    ? 'There is no space left on the device that holds DATA_DIR. Free up space and restart this node'
    : 'Fix the cause';
  return new EmbeddedPostgresError(
    'start-failed',
    `The embedded PostgreSQL exited during startup (${exitReason}). ${remedy}, ${externalDatabaseHint}. Its output was:\n${lastLines}`,
  );
}
