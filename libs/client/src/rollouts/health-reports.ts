import type { SignalHistory } from '../signals/signal-history';
import { type LastHeld, TrialCounters } from './trial-counters';
import { isRejected, rejectionTimeoutMs, TrialReporter, type TrialReporterDependencies } from './trial-reporter';
import type { Trial, Trials } from './trials';

/** Keeps one reporter for each trial. Reports come from the event loop, so a hung process is silent. */
export class HealthReports {
  readonly #reporters = new Map<Trial, TrialReporter>();
  readonly #abort = new AbortController();
  readonly #deps: TrialReporterDependencies;
  #history: SignalHistory | undefined;
  #lastHeld: LastHeld | undefined;
  #isClosing = false;

  constructor(
    private readonly trials: Trials,
    deps: Omit<TrialReporterDependencies, 'clientStartedAt' | 'signal'>,
  ) {
    this.#deps = { ...deps, clientStartedAt: deps.clock.now(), signal: this.#abort.signal };
  }

  setSignalHistory(history: SignalHistory): void {
    this.#history = history;
  }

  /** Call this whenever a trial may have started or ended, or its status or use may have changed. */
  update(): void {
    if (this.#isClosing) return;
    const offered = this.trials.all;
    for (const [trial, reporter] of this.#reporters) {
      if (offered.includes(trial)) continue;
      this.#lastHeld = this.#toHeld(trial) ?? this.#lastHeld;
      reporter.withdraw();
      this.#reporters.delete(trial);
    }
    for (const trial of offered) {
      const reporter = this.#reporters.get(trial) ?? this.#addReporter(trial);
      reporter.update();
    }
  }

  /** If this is true, the client must not say goodbye, so that the rollout sees a lost instance. */
  get hasUndeliveredRejection(): boolean {
    // A new trial has no reporter while its listeners run, and a closed client has only the reporters.
    const trials = [...this.trials.all, ...this.#reporters.keys()];
    return trials.some((trial) => isRejected(trial) && !this.#reporters.get(trial)?.hasDeliveredRejection);
  }

  /** Stops reporting. Waits up to three seconds for the delivery of rejections. */
  async close(): Promise<void> {
    this.#isClosing = true;
    const finished = Promise.all([...this.#reporters.values()].map((reporter) => reporter.finish()));
    if (this.hasUndeliveredRejection) {
      const cancel = this.#deps.clock.after(rejectionTimeoutMs, () => this.#abort.abort(), 'keep-process-alive');
      await finished;
      cancel();
    }
    this.#abort.abort();
  }

  #addReporter(trial: Trial): TrialReporter {
    const stillHeld = [...this.#reporters.keys()].flatMap((other) => this.#toHeld(other) ?? []);
    const lastHeld = stillHeld.at(-1) ?? this.#lastHeld;
    const history = this.#history;
    const counters = history && new TrialCounters(history, this.#deps.clientStartedAt, trial.offer, lastHeld);
    const reporter = new TrialReporter(trial, counters, this.#deps);
    this.#reporters.set(trial, reporter);
    return reporter;
  }

  /** Returns undefined for a published candidate, because the work with it is the baseline of the next rollout. */
  #toHeld(trial: Trial): LastHeld | undefined {
    const counters = this.#reporters.get(trial)?.counters;
    if (!counters || !this.trials.hasUnpublishedCandidate(trial)) return undefined;
    return { at: this.#deps.clock.now(), before: counters.before };
  }
}
