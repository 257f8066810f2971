import { type ChildProcess, spawn } from 'node:child_process';
import { closeSync } from 'node:fs';
import { setTimeout as wait } from 'node:timers/promises';
import { EmbeddedPostgresError } from './embedded-postgres.error';
import { postmasterFilePath, readPostmasterFile } from './postmaster-file';
import { commandOf, type RunnableServer, serverEnvironment, spawnIdentity } from './server-account';
import type { ServerLog } from './server-log';

export interface PostmasterExit {
  readonly code: number | null;
  readonly signal: NodeJS.Signals | null;
}

/**
 * A shell script that starts a watchdog and then execs the server. The watchdog reads a pipe from the node: a line
 * means that the server has exited, while EOF without a line means that the node died, so the watchdog shuts the server
 * down. It is double-forked, because the postmaster must have no children that it did not start, and it ignores the
 * signals that a service manager sends to the whole process group.
 */
const watchdogScript = `
file=$1; shift
exec 3<&0 </dev/null
( (
  exec >/dev/null 2>&1
  trap '' HUP INT TERM
  read -r ended <&3 && exit 0
  kill -INT $$
  waited=0
  while [ $waited -lt 70 ] && read -r running <"$file" && [ "$running" = $$ ] && kill -0 $$; do
    sleep 1
    waited=$((waited + 1))
    [ $waited -eq 60 ] && kill -QUIT $$
  done
) & )
exec "$@" 3<&-
`;

const fastShutdownTimeoutMs = 60_000;
const immediateShutdownTimeoutMs = 10_000;

/** One run of the server process, from spawn to exit. */
export class Postmaster {
  readonly processId: number;
  readonly exited: Promise<PostmasterExit>;
  private hasExited = false;

  private constructor(
    private readonly child: ChildProcess,
    private readonly cluster: string,
  ) {
    this.processId = child.pid ?? -1;
    child.stdin?.on('error', () => undefined); // The watchdog has already exited.
    this.exited = new Promise((resolve) => {
      child.once('error', () => this.handleExit(resolve, { code: null, signal: null }));
      child.once('exit', (code, signal) => this.handleExit(resolve, { code, signal }));
    });
  }

  static spawn(
    server: RunnableServer,
    cluster: string,
    settings: Readonly<Record<string, string>>,
    log: ServerLog,
  ): Postmaster {
    const options = Object.entries(settings).flatMap(([name, value]) => ['-c', `${name}=${value}`]);
    const script = ['-c', watchdogScript, 'postgres', postmasterFilePath(cluster)];
    const [command, args] = commandOf(server.account, 'sh', [
      ...script,
      server.binaries.postgres,
      '-D',
      cluster,
      ...options,
    ]);
    const output = log.open();
    try {
      const child = spawn(command, args, {
        ...spawnIdentity(server.account),
        cwd: '/',
        env: serverEnvironment(),
        // Use a separate session, so that Ctrl-C reaches only the node, which stops the server once it no longer needs
        // it.
        detached: true,
        stdio: ['pipe', output, output],
      });
      return new Postmaster(child, cluster);
    } finally {
      closeSync(output);
    }
  }

  get isRunning(): boolean {
    return !this.hasExited;
  }

  /** Resolves to true when the server accepts connections, or to false if it exits first. */
  async ready(timeoutMs: number, signal: AbortSignal): Promise<boolean> {
    const startedAt = performance.now();
    while (this.isRunning) {
      const file = await readPostmasterFile(this.cluster);
      if (file?.processId === this.processId && file.ready) {
        // From here on, the server does not keep the node's process alive.
        this.child.unref();
        return true;
      }
      if (performance.now() - startedAt > timeoutMs) {
        throw new EmbeddedPostgresError('start-failed', `PostgreSQL is not ready after ${timeoutMs / 1000} s.`);
      }
      await wait(15, undefined, { signal });
    }
    return false;
  }

  /** Whether the server has been asked to shut down, by this node or anyone else. */
  async isStopping(): Promise<boolean> {
    const file = await readPostmasterFile(this.cluster).catch(() => undefined);
    return this.isRunning && file?.processId === this.processId && file.stopping;
  }

  /** Requests a fast shutdown, which closes all sessions. */
  endSessions(): void {
    this.child.kill('SIGINT');
  }

  /**
   * Tries a fast shutdown, which closes all sessions and flushes everything. After a minute, falls back to an immediate
   * shutdown, which relies on crash recovery.
   */
  async stop(): Promise<void> {
    this.child.ref();
    for (const [signal, timeoutMs] of [
      ['SIGINT', fastShutdownTimeoutMs],
      ['SIGQUIT', immediateShutdownTimeoutMs],
    ] as const) {
      if (!this.isRunning) return;
      this.child.kill(signal);
      if (await this.exitsWithin(timeoutMs)) return;
    }
    this.child.kill('SIGKILL');
    await this.exited;
  }

  private async exitsWithin(milliseconds: number): Promise<boolean> {
    const timer = new AbortController();
    const timedOut = wait(milliseconds, false, { signal: timer.signal }).catch(() => false);
    const hasExited = await Promise.race([this.exited.then(() => true), timedOut]);
    timer.abort();
    return hasExited;
  }

  private handleExit(resolve: (exit: PostmasterExit) => void, exit: PostmasterExit): void {
    this.hasExited = true;
    this.child.stdin?.end('ended\n');
    resolve(exit);
  }
}
