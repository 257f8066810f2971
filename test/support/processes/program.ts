import { type ChildProcess, spawn } from 'node:child_process';
import { appendFileSync, existsSync } from 'node:fs';
import { dirname } from 'node:path';
import { createInterface } from 'node:readline';
import { eventually } from '../common/eventually';
import { Reaper } from './reaper';

export interface ProgramOptions {
  readonly cwd?: string;
  /** The program inherits only `PATH`, so that variables such as `CONSUL_HTTP_ADDR` cannot send it elsewhere. */
  readonly env?: Readonly<Record<string, string | undefined>>;
  /** Gets each line of the output with its time, and the exit status. */
  readonly logFile?: string;
  readonly onLine?: (line: string) => void;
  /**
   * Linux shares the CPU by process session. By default, a program has its own, so that it cannot starve the nodes. It
   * then also leads a process group, so that stopping it stops its children.
   */
  readonly sharesSession?: boolean;
}

const running = new Set<Program>();
let reaper: Reaper | undefined;

/** A running program and its output. It ends with this process at the latest. */
export class Program {
  /** Standard output and standard error so far. */
  output = '';
  /** Resolves with the exit code, or null after a signal. */
  readonly exited: Promise<number | null>;
  readonly child: ChildProcess;

  constructor(
    private readonly command: string,
    args: readonly string[],
    private readonly options: ProgramOptions = {},
  ) {
    const { cwd, env, sharesSession } = options;
    this.child = spawn(command, args, { cwd, env: { PATH: process.env['PATH'], ...env }, detached: !sharesSession });
    const record = (text: unknown): string => (this.output += String(text));
    this.child.on('error', record).stdout?.on('data', record);
    this.child.stderr?.on('data', record);
    this.#readLines();
    this.exited = new Promise((resolve) => {
      this.child.once('close', (code, signal) => {
        this.log(`exited: ${code ?? signal}`);
        running.delete(this);
        resolve(code);
      });
    });
    running.add(this);
    (reaper ??= new Reaper()).watch(this.child);
  }

  static async stopAll(): Promise<void> {
    await Promise.all([...running].map((program) => program.stop()));
  }

  get pid(): number | undefined {
    return this.child.pid;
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

  log(line: string): void {
    const { logFile } = this.options;
    // A leftover child can still print after the test has removed its directory.
    if (logFile === undefined || !existsSync(dirname(logFile))) return;
    appendFileSync(logFile, `${new Date().toISOString()} ${line}\n`);
  }

  /** Signals the program and the rest of its process group. */
  signalGroup(signal: NodeJS.Signals): void {
    if (this.pid === undefined || !running.has(this)) return;
    if (this.options.sharesSession) return void this.child.kill(signal);
    try {
      process.kill(-this.pid, signal);
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code !== 'ESRCH') throw error;
    }
  }

  async stop(signal: NodeJS.Signals = 'SIGKILL'): Promise<void> {
    this.signalGroup(signal);
    await this.exited;
  }

  #readLines(): void {
    const { logFile, onLine } = this.options;
    if (logFile === undefined && onLine === undefined) return;
    for (const input of [this.child.stdout, this.child.stderr].filter((stream) => stream !== null))
      createInterface({ input }).on('line', (line) => {
        this.log(line);
        onLine?.(line);
      });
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
