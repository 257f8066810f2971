import type { AgentLog } from '../agent-log';
import { Wakeup } from '../wakeup';
import { Backoff, sleep, formatSeconds } from '../backoff';

/** A reaction to a change: sending a signal, running a command or restarting the service. */
export interface Action {
  /**
   * `changedAt` is the `performance.now()` time at which the last change was written; processes started after it need
   * no reload. Resolves with a log message, or rejects with the reason for the failure.
   */
  run(changedAt: number, signal: AbortSignal): Promise<string>;
}

export interface ReloadOptions {
  readonly log: AgentLog;
  /** The maximum random delay before the actions run. */
  readonly spreadMs: number;
  readonly random: () => number;
  /** Called once all actions have succeeded for every change up to this sequence number. */
  readonly onDone: (number: number) => Promise<void>;
}

const [minBackoffMs, maxBackoffMs] = [1_000, 300_000];

/**
 * Runs the actions one at a time after a batch of changes, and retries them until they succeed. Changes that arrive
 * during a run are handled by the next one.
 */
export class Reloads {
  readonly #wakeup = new Wakeup();
  readonly #backoff: Backoff;
  readonly #doneBy = new Map<Action, number>();
  #newest = 0;
  #done = 0;
  #changedAt = 0;
  /** The latest change for which the random delay has already been applied. */
  #lastDelayed = 0;

  constructor(
    private readonly actions: readonly Action[],
    private readonly options: ReloadOptions,
  ) {
    this.#backoff = new Backoff(minBackoffMs, maxBackoffMs, options.random);
  }

  /** The sequence number of the latest change. */
  get newest(): number {
    return this.#newest;
  }

  /** Whether the reloads for all changes up to this number have succeeded. */
  isDone(number = this.#newest): boolean {
    return this.actions.length === 0 || this.#done >= number;
  }

  /** Schedules a reload. Call this once a change has been written. */
  schedule(): void {
    this.#newest += 1;
    this.#changedAt = performance.now();
    this.#wakeup.notify();
  }

  async run(signal: AbortSignal): Promise<void> {
    signal.addEventListener('abort', () => this.#wakeup.notify());
    for (let retryInMs = Infinity; !signal.aborted;) {
      await this.#wakeup.wait(retryInMs);
      retryInMs = this.isDone() || signal.aborted ? Infinity : await this.#runActions(signal);
    }
  }

  /** Resolves with the delay before the next attempt. */
  async #runActions(signal: AbortSignal): Promise<number> {
    if (this.#lastDelayed < this.#newest) await sleep(this.options.spreadMs * this.options.random(), signal);
    if (signal.aborted) return Infinity;
    const [upTo, changedAt] = [this.#newest, this.#changedAt];
    this.#lastDelayed = upTo;
    const reasons: string[] = [];
    for (const action of this.actions)
      if (signal.aborted) return Infinity;
      else if ((this.#doneBy.get(action) ?? 0) < upTo)
        try {
          this.options.log.info(await action.run(changedAt, signal));
          this.#doneBy.set(action, upTo);
        } catch (error) {
          reasons.push((error as Error).message);
        }
    if (reasons.length > 0) {
      const delayMs = this.#backoff.next();
      for (const reason of reasons) this.options.log.warn(`${reason} Retrying in ${formatSeconds(delayMs)}.`);
      return delayMs;
    }
    this.#backoff.reset();
    this.#done = upTo;
    await this.options.onDone(upTo);
    return this.isDone() ? Infinity : 0;
  }
}
