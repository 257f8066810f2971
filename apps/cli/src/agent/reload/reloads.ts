import type { AgentLog } from '../agent-log';
import { Bell } from '../bell';
import { GrowingPauses, pause, seconds } from '../pauses';

/** What has to happen after a change: a signal, a command, or a new start of the service. */
export interface Action {
  /**
   * `changedAt`: when the last change was in place, by `performance.now()`. Who has started since needs nothing. Resolves with
   * what was done, for the log; rejects with a reason.
   */
  run(changedAt: number, signal: AbortSignal): Promise<string>;
}

export interface ReloadParts {
  readonly log: AgentLog;
  /** The longest random pause before the actions. */
  readonly spreadMs: number;
  readonly random: () => number;
  /** Called when all actions have worked for everything up to this number, which `due` gave. */
  readonly onDone: (number: number) => Promise<void>;
}

const [firstPauseMs, mostPauseMs] = [1_000, 300_000];

/**
 * Runs the actions after changes: once for those that come together, one action after the other, and again until they have
 * worked. Changes that come meanwhile wait for the next run.
 */
export class Reloads {
  readonly #bell = new Bell();
  readonly #pauses: GrowingPauses;
  readonly #doneBy = new Map<Action, number>();
  #newest = 0;
  #done = 0;
  #changedAt = 0;
  /** The newest for which the random pause was made. */
  #spread = 0;

  constructor(
    private readonly actions: readonly Action[],
    private readonly parts: ReloadParts,
  ) {
    this.#pauses = new GrowingPauses(firstPauseMs, mostPauseMs, parts.random);
  }

  /** The number of the newest change. */
  get newest(): number {
    return this.#newest;
  }

  /** Whether everything up to this number has worked. */
  isDone(number = this.#newest): boolean {
    return this.actions.length === 0 || this.#done >= number;
  }

  /** Call this when a change is in place. */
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

  /** Resolves with the pause before the next attempt. */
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
      for (const reason of reasons) this.parts.log.warn(`${reason} Trying again in ${seconds(pauseMs)}.`);
      return pauseMs;
    }
    this.#pauses.reset();
    this.#done = upTo;
    await this.parts.onDone(upTo);
    return this.isDone() ? Infinity : 0;
  }
}
