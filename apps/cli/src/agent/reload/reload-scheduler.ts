import { Backoff } from '@config-guardian/values';
import type { AgentLog } from '../agent-log';
import { Wakeup } from '../wakeup';
import { sleep, formatSeconds } from '../delays';

/** A reaction to a change: sending a signal, running a command or restarting the service. */
export interface ReloadAction {
  /**
   * `changedAt` is the `performance.now()` time at which the last change was written; processes started after it need
   * no reload. Resolves with a log message, or rejects with the reason for the failure.
   */
  run(changedAt: number, signal: AbortSignal): Promise<string>;
}

/** Decides when the actions run, in place of the random delay. */
export interface ReloadGate {
  /** Called once for each batch of changes, but not before a retry. Resolves early if the signal is aborted. */
  waitForDecision(signal: AbortSignal): Promise<'restart' | 'skip'>;
}

/** Is notified around each run of the actions. */
export interface ReloadObserver {
  beforeActions(): void;
  afterActions(hasSucceeded: boolean): void;
}

export interface ReloadOptions {
  readonly log: AgentLog;
  /** The maximum random delay before the actions run. */
  readonly spreadMs: number;
  readonly random: () => number;
  readonly gate?: ReloadGate | undefined;
  readonly observers?: readonly ReloadObserver[];
  /** Called once all actions have succeeded for every change up to this sequence number. */
  readonly onDone: (sequence: number) => Promise<void>;
}

const [minBackoffMs, maxBackoffMs] = [1_000, 300_000];

/**
 * Runs the actions one at a time after a batch of changes, and retries them until they succeed. Changes that arrive
 * during a run are handled by the next one.
 */
export class ReloadScheduler {
  readonly #wakeup = new Wakeup();
  readonly #backoff: Backoff;
  /** The sequence number of the last change for which each action has succeeded. */
  readonly #completedSequenceByAction = new Map<ReloadAction, number>();
  #latestSequence = 0;
  #completedSequence = 0;
  #attemptedSequence = 0;
  #changedAt = 0;
  /** The latest change for which the random delay, or the gate, has already been passed. */
  #lastDelayedSequence = 0;

  constructor(
    private readonly actions: readonly ReloadAction[],
    private readonly options: ReloadOptions,
  ) {
    this.#backoff = new Backoff(minBackoffMs, maxBackoffMs, options.random);
  }

  /** The sequence number of the latest change. */
  get latestSequence(): number {
    return this.#latestSequence;
  }

  /** Whether the reloads for all changes up to this sequence number have succeeded. */
  isDone(sequence = this.#latestSequence): boolean {
    return this.actions.length === 0 || this.#completedSequence >= sequence;
  }

  /** Whether the actions have run for the latest change, successfully or not. */
  get wasAttempted(): boolean {
    return this.isDone() || this.#attemptedSequence >= this.#latestSequence;
  }

  /** Schedules a reload. Call this once a change has been written. */
  schedule(): void {
    this.#latestSequence += 1;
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

  /** Resolves with the delay before the next attempt, which is Infinity if none is needed. */
  async #runActions(signal: AbortSignal): Promise<number> {
    const decision = this.#lastDelayedSequence < this.#latestSequence ? await this.#delay(signal) : 'restart';
    if (signal.aborted) return Infinity;
    const targetSequence = this.#latestSequence;
    const changedAt = this.#changedAt;
    this.#lastDelayedSequence = targetSequence;
    if (decision === 'skip') return this.#complete(targetSequence);
    const { observers = [] } = this.options;
    for (const observer of observers) observer.beforeActions();
    const errorMessages: string[] = [];
    for (const action of this.actions) {
      if (signal.aborted) return Infinity;
      const hasSucceededBefore = (this.#completedSequenceByAction.get(action) ?? 0) >= targetSequence;
      if (hasSucceededBefore) continue;
      try {
        this.options.log.info(await action.run(changedAt, signal));
        this.#completedSequenceByAction.set(action, targetSequence);
      } catch (error) {
        errorMessages.push((error as Error).message);
      }
    }
    this.#attemptedSequence = targetSequence;
    for (const observer of observers) observer.afterActions(errorMessages.length === 0);
    if (errorMessages.length > 0) {
      const delayMs = this.#backoff.next();
      for (const reason of errorMessages) this.options.log.warn(`${reason} Retrying in ${formatSeconds(delayMs)}.`);
      return delayMs;
    }
    return this.#complete(targetSequence);
  }

  async #delay(signal: AbortSignal): Promise<'restart' | 'skip'> {
    const { gate, spreadMs, random } = this.options;
    if (gate) return gate.waitForDecision(signal);
    await sleep(spreadMs * random(), signal);
    return 'restart';
  }

  async #complete(sequence: number): Promise<number> {
    this.#backoff.reset();
    this.#completedSequence = sequence;
    await this.options.onDone(sequence);
    return this.isDone() ? Infinity : 0;
  }
}
