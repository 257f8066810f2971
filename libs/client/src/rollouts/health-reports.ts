import type { SignalHistory } from '../signals/signal-history';
import { type LastCandidate, TrialCounters } from './trial-counters';
import { isRejected, rejectionTimeoutMs, TrialReporter, type TrialReporterDependencies } from './trial-reporter';
import type { Trial, Trials } from './trials';

/**
 * Keeps one `TrialReporter` for each trial, which is this instance's part in a rollout (see trials.ts). The reporter
 * sends the trial's status and the counts of the service's work to the nodes. A rollout tries new values, the
 * candidates, and the instance rejects one that it cannot apply. The reports are sent from the service's event loop, so
 * a hung process falls silent, and the rollout notices that.
 */
export class HealthReports {
  readonly #reporters = new Map<Trial, TrialReporter>();
  readonly #abort = new AbortController();
  readonly #deps: TrialReporterDependencies;
  /** The service's past work. Undefined if it is not measured, and reports then have no counts. */
  #history: SignalHistory | undefined;
  /**
   * The last candidate that was withdrawn unpublished. A new trial compares its work with the time before it began. If
   * this candidate's failures fell into that time, they would look normal, so the counts from before it are used.
   */
  #lastCandidate: LastCandidate | undefined;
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

  /** Call this whenever a trial may have started, ended or changed its status, or the service has read a candidate. */
  update(): void {
    if (this.#isClosing) return;
    const offered = this.trials.all;
    for (const [trial, reporter] of this.#reporters) {
      if (offered.includes(trial)) continue;
      this.#lastCandidate = this.#describeCandidate(trial) ?? this.#lastCandidate;
      reporter.withdraw();
      this.#reporters.delete(trial);
    }
    for (const trial of offered) {
      const reporter = this.#reporters.get(trial) ?? this.#addReporter(trial);
      reporter.update();
    }
  }

  /**
   * While this is true, the client must not send a goodbye. Its exit then counts as a crash, which also halts the
   * rollout.
   */
  get hasUndeliveredRejection(): boolean {
    // Both lists are needed: a new trial has no reporter while its listeners run, and closing empties `trials.all`.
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
    // The candidate of a trial that is still running is more recent than that of a withdrawn one.
    const currentCandidates = [...this.#reporters.keys()].flatMap((other) => this.#describeCandidate(other) ?? []);
    const lastCandidate = currentCandidates.at(-1) ?? this.#lastCandidate;
    const history = this.#history;
    const periods = trial.offer.counters;
    const counters =
      history && periods && new TrialCounters(history, this.#deps.clientStartedAt, periods, lastCandidate);
    const reporter = new TrialReporter(trial, counters, this.#deps);
    this.#reporters.set(trial, reporter);
    return reporter;
  }

  /**
   * Returns the counts from before the trial's candidate, with the current monotonic time as the last at which it was
   * offered. Returns undefined for a published candidate, because the next rollout should compare with its work.
   */
  #describeCandidate(trial: Trial): LastCandidate | undefined {
    const counters = this.#reporters.get(trial)?.counters;
    if (!counters || !this.trials.hasUnpublishedCandidate(trial)) return undefined;
    return { at: this.#deps.clock.now(), before: counters.before };
  }
}
