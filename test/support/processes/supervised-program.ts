import { eventually } from '../common/eventually';
import type { Program } from './program';

export interface SupervisionOptions {
  /** The time from an exit to the next start. Without it, only `start` starts the program again. */
  readonly restartDelayMs?: number | undefined;
  /** Gets the exit code, which is null after a signal. */
  readonly onExit?: (code: number | null) => void;
}

/** The time in which the last output of a program arrives. A leftover child may keep its pipes open for longer. */
const outputGraceMs = 1_000;

/** Starts a program again after every exit, as systemd does with `Restart=always`. */
export class SupervisedProgram {
  /** Counts the exits after which the supervisor has scheduled a start. */
  restartCount = 0;
  readonly #runs: Program[] = [];
  #exited: Promise<void> = Promise.resolve();
  #restartTimer: NodeJS.Timeout | undefined;
  #isStopped = true;

  constructor(
    private readonly launch: () => Program,
    private readonly options: SupervisionOptions = {},
  ) {}

  /** The latest process, which may have exited. */
  get current(): Program {
    const program = this.#runs.at(-1);
    if (program === undefined) throw new Error('The program has never been started. Call start() first.');
    return program;
  }

  /** The output of all its processes. */
  get output(): string {
    return this.#runs.map(({ output }) => output).join('');
  }

  get isStopped(): boolean {
    return this.#isStopped;
  }

  start(): void {
    this.#isStopped = false;
    const program = this.launch();
    this.#runs.push(program);
    this.#exited = this.#supervise(program);
  }

  /** Like `eventually`, with the output in its error. It fails as soon as the program exits and is not restarted. */
  until(description: string, isReached: () => boolean | Promise<boolean>, timeoutMs?: number): Promise<true> {
    if (this.options.restartDelayMs === undefined) return this.current.until(description, isReached, timeoutMs);
    const find = (seen: (output: string) => string): boolean | Promise<boolean> => {
      seen(this.output.slice(-6_000));
      return isReached();
    };
    return eventually(description, find, timeoutMs);
  }

  /** Signals the current process, and waits for its exit. The supervisor then starts another one. */
  async interrupt(signal: NodeJS.Signals): Promise<void> {
    this.#runs.at(-1)?.child.kill(signal);
    await this.#exited;
  }

  /** Sends SIGTERM to the program alone, and SIGKILL to its process group if it has not exited in time. */
  async stop(timeoutMs = 30_000): Promise<void> {
    this.#cancelRestarts();
    const program = this.#runs.at(-1);
    program?.log('stopping');
    const timer = setTimeout(() => program?.signalGroup('SIGKILL'), timeoutMs);
    await this.interrupt('SIGTERM');
    clearTimeout(timer);
  }

  /** Stops the whole process group without a goodbye. */
  async kill(): Promise<void> {
    this.#cancelRestarts();
    this.#runs.at(-1)?.signalGroup('SIGKILL');
    await this.#exited;
  }

  #cancelRestarts(): void {
    this.#isStopped = true;
    clearTimeout(this.#restartTimer);
  }

  async #supervise({ child, exited }: Program): Promise<void> {
    const graceEnded = new Promise((resolve) => child.once('exit', () => setTimeout(resolve, outputGraceMs).unref()));
    await Promise.race([exited, graceEnded]);
    const { restartDelayMs, onExit } = this.options;
    onExit?.(child.exitCode);
    if (this.#isStopped || restartDelayMs === undefined) return;
    this.restartCount += 1;
    this.#restartTimer = setTimeout(() => this.start(), restartDelayMs);
  }
}
