import { type ChildProcess, spawn } from 'node:child_process';
import { join } from 'node:path';
import { createInterface } from 'node:readline';

type HostReport =
  | { readonly event: 'log'; readonly message: string }
  | { readonly event: 'started'; readonly url: string; readonly postgres: number }
  | { readonly event: 'refused'; readonly failure: string; readonly message: string }
  | { readonly event: 'worked-after-signal'; readonly rows: number }
  | { readonly event: 'failed'; readonly message: string }
  | { readonly event: 'stopped' };

type Event = HostReport['event'];

/** Runs `postgres-host.cjs` in its own process group, like a program started from a terminal. */
export class HostProcess {
  readonly reports: HostReport[] = [];
  readonly ended: Promise<number | null>;
  private readonly child: ChildProcess;
  private readonly watchers = new Set<() => void>();
  private closed = false;

  constructor(args: readonly string[], env: NodeJS.ProcessEnv = {}) {
    this.child = spawn(process.execPath, [join(__dirname, 'postgres-host.cjs'), ...args], {
      detached: true,
      stdio: ['ignore', 'pipe', 'inherit'],
      env: { ...process.env, ...env },
    });
    this.ended = new Promise((resolve) => this.child.once('close', (code) => resolve(code)));
    void this.ended.then(() => {
      this.closed = true;
      this.wakeWatchers();
    });
    if (this.child.stdout !== null) {
      createInterface(this.child.stdout).on('line', (line) => {
        this.reports.push(JSON.parse(line) as HostReport);
        this.wakeWatchers();
      });
    }
  }

  get processId(): number {
    return this.child.pid ?? 0;
  }

  kill(signal: NodeJS.Signals): void {
    process.kill(this.processId, signal);
  }

  /** Like Ctrl-C: the terminal signals the whole foreground process group. */
  killGroup(signal: NodeJS.Signals): void {
    process.kill(-this.processId, signal);
  }

  /** Resolves with the first report of this kind. Rejects if the process exits without one. */
  async until<E extends Event>(event: E): Promise<Extract<HostReport, { event: E }>> {
    for (;;) {
      const found = this.reports.find((report): report is Extract<HostReport, { event: E }> => report.event === event);
      if (found !== undefined) return found;
      if (this.closed) {
        throw new Error(`The host exited without "${event}": ${JSON.stringify(this.reports)}`);
      }
      await new Promise<void>((resolve) => this.watchers.add(resolve));
    }
  }

  private wakeWatchers(): void {
    for (const wake of this.watchers) wake();
    this.watchers.clear();
  }
}
