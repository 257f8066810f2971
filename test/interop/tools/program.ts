import { spawn } from 'node:child_process';
import type { ChildProcess } from 'node:child_process';
import { Reaper } from '../../cluster/processes/reaper';
import { eventually } from '../../support/common/eventually';

export interface ProgramOptions {
  readonly cwd?: string;
  /** The program inherits only `PATH`, so that variables such as `CONSUL_HTTP_ADDR` cannot send it elsewhere. */
  readonly env?: Readonly<Record<string, string | undefined>>;
}

const running = new Set<Program>();
let reaper: Reaper | undefined;

/** A running program and its output. It leads a process group, so that stopping it also stops its children. */
export class Program {
  /** Standard output and standard error so far. */
  output = '';
  /** Resolves with the exit code, or null after a signal. */
  readonly exited: Promise<number | null>;
  readonly #child: ChildProcess;

  constructor(
    private readonly command: string,
    args: readonly string[],
    { cwd, env }: ProgramOptions = {},
  ) {
    this.#child = spawn(command, args, { cwd, env: { PATH: process.env['PATH'], ...env }, detached: true });
    const record = (text: unknown): string => (this.output += String(text));
    this.#child.on('error', record).stdout?.on('data', record);
    this.#child.stderr?.on('data', record);
    this.exited = new Promise((resolve) => {
      this.#child.once('close', (code) => {
        running.delete(this);
        resolve(code);
      });
    });
    running.add(this);
    (reaper ??= new Reaper()).watch(this.#child);
  }

  static async stopAll(): Promise<void> {
    await Promise.all([...running].map((program) => program.stop()));
  }

  get pid(): number | undefined {
    return this.#child.pid;
  }

  /** Like `eventually`, but fails as soon as the program exits, and adds its output to the error. */
  async until<T>(
    description: string,
    find: () => T | Promise<T>,
    timeoutMs?: number,
  ): Promise<Exclude<T, undefined | false>> {
    return eventually(
      description,
      async (seen) => {
        const hadExited = !running.has(this);
        const found = await find();
        const output = seen(this.output.slice(-6_000));
        if (hadExited && (found === undefined || found === false))
          throw new Error(`${this.command} exited while waiting until ${description}:\n${output}`);
        return found;
      },
      timeoutMs,
    );
  }

  async untilPrinted(text: string): Promise<void> {
    await this.until(`it prints ${text}`, () => this.output.includes(text));
  }

  async stop(signal: NodeJS.Signals = 'SIGKILL'): Promise<void> {
    if (this.pid !== undefined && running.has(this)) {
      try {
        process.kill(-this.pid, signal);
      } catch (error) {
        if ((error as NodeJS.ErrnoException).code !== 'ESRCH') throw error;
      }
    }
    await this.exited;
  }
}

/** Returns the body of a successful response, or undefined after an error status or a failed connection. */
export function tryGet(url: string): Promise<string | undefined> {
  return fetch(url)
    .then(async (response) => {
      const body = await response.text();
      return response.ok ? body : undefined;
    })
    .catch(() => undefined);
}
