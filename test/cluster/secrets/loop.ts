import { setTimeout as wait } from 'node:timers/promises';

/** Runs a step repeatedly, until it is stopped or a step fails. */
export class Loop {
  readonly failures: string[] = [];
  /** The number of completed steps. */
  count = 0;
  #isStopped = false;
  #running: Promise<void> = Promise.resolve();

  constructor(
    private readonly label: string,
    private readonly step: () => Promise<void>,
    private readonly pauseMs = 10,
  ) {}

  get isStopped(): boolean {
    return this.#isStopped;
  }

  start(): void {
    this.#running = this.#run();
  }

  /** Resolves when the current step has finished. */
  async stop(): Promise<void> {
    this.#isStopped = true;
    await this.#running;
  }

  async #run(): Promise<void> {
    try {
      for (; !this.#isStopped; await wait(this.pauseMs)) {
        await this.step();
        this.count += 1;
      }
    } catch (error) {
      this.failures.push(`${this.label}: ${String(error)}`);
    }
  }
}
