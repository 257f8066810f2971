import type { AgentLog } from '../agent-log';
import { Bell } from '../bell';
import { GrowingPauses, pause, seconds } from '../pauses';

/** A reaction to a change: sending a signal, running a command or restarting the service. */
export interface Action {
  /**
   * `changedAt` is the `performance.now()` time at which the last change was written; processes started after it need
   * no reload. Resolves with a log message, or rejects with the reason for the failure.
   */
  run(changedAt: number, signal: AbortSignal): Promise<string>;
}

export interface ReloadParts {
  readonly log: AgentLog;
  /** The maximum random delay before the actions run. */
  readonly spreadMs: number;
  readonly random: () => number;
  /** Called once all actions have succeeded for every change up to this sequence number. */
  readonly onDone: (number: number) => Promise<void>;
}

const [firstPauseMs, mostPauseMs] = [1_000, 300_000];

/**
 * Runs the actions one at a time after a batch of changes, and retries them until they succeed. Changes that arrive
 * during a run are handled by the next one.
 */
export class Reloads {
  readonly #bell = new Bell();
  readonly #pauses: GrowingPauses;
  readonly #doneBy = new Map<Action, number>();
  #newest = 0;
  #done = 0;
  #changedAt = 0;
  /** The latest change for which the random delay has already been applied. */
  #spread = 0;

  constructor(
    private readonly actions: readonly Action[],
    private readonly parts: ReloadParts,
  ) {
    this.#pauses = new GrowingPauses(firstPauseMs, mostPauseMs, parts.random);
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
  due(): void {
    this.#newest += 1;
    this.#changedAt = performance.now();
    this.#bell.ring();
  }

  async run(signal: AbortSignal): Promise<void> {
    signal.addEventListener('abort', () => this.#bell.ring());
    for (let withinMs = Infinity; !signal.aborted;) {
      await this.#bell.heard(withinMs);
      withinMs = this.isDone() || signal.aborted ? Infinity : await this.#once(signal);
    }
  }

  /** Resolves with the delay before the next attempt. */
  async #once(signal: AbortSignal): Promise<number> {
    if (this.#spread < this.#newest) await pause(this.parts.spreadMs * this.parts.random(), signal);
    if (signal.aborted) return Infinity;
    const [upTo, changedAt] = [this.#newest, this.#changedAt];
    this.#spread = upTo;
    const reasons: string[] = [];
    for (const action of this.actions)
      if (signal.aborted) return Infinity;
      else if ((this.#doneBy.get(action) ?? 0) < upTo)
        try {
          this.parts.log.info(await action.run(changedAt, signal));
          this.#doneBy.set(action, upTo);
        } catch (error) {
          reasons.push((error as Error).message);
        }
    if (reasons.length > 0) {
      const pauseMs = this.#pauses.next();
      for (const reason of reasons) this.parts.log.warn(`${reason} Retrying in ${seconds(pauseMs)}.`);
      return pauseMs;
    }
    this.#pauses.reset();
    this.#done = upTo;
    await this.parts.onDone(upTo);
    return this.isDone() ? Infinity : 0;
  }
}
