import type { AppliedIndex } from '../values/applied-index';
import type { Clock } from '../common/clock';
import type { Listeners } from '../values/listeners';
import type { PendingRestarts } from '../restarts/pending-restarts';
import type { ReportSender } from '../http/report-sender';
import { toReportText } from '../common/report-text';
import type { SignalHistory } from '../signals/signal-history';
import { type LastHeld, TrialCounters } from './trial-counters';
import { sleep } from '../common/sleep';
import type { Trial, Trials } from './trials';

export interface HealthReportDependencies {
  readonly trials: Trials;
  readonly listeners: Listeners;
  readonly applied: AppliedIndex;
  readonly restarts: PendingRestarts;
  readonly sender: ReportSender;
  readonly clock: Clock;
}

interface Health {
  readonly status: 'starting' | 'healthy' | 'rejected' | 'dropped';
  readonly used: boolean;
}

interface ReportState {
  readonly counters: TrialCounters | undefined;
  healthySince?: number;
  /** The health in the last report that a node accepted. */
  delivered?: Health;
  isDue: boolean;
  sending?: Promise<void> | undefined;
  cancelTimer?: () => void;
  /** Cancels the timer that keeps the process alive for a rejection. */
  allowExit?: () => void;
}

const retryDelayMs = 1_000;
const closeTimeoutMs = 3_000;
const maxReasonLength = 2_000;

const isRejected = (trial: Trial): boolean => trial.end?.status === 'rejected';

/** Reports this instance's health during rollouts. Reports come from the event loop, so a hung process is silent. */
export class HealthReports {
  readonly #states = new Map<Trial, ReportState>();
  readonly #abort = new AbortController();
  readonly #startedAt: number;
  #history: SignalHistory | undefined;
  #lastHeld: LastHeld | undefined;
  #isClosing = false;

  constructor(private readonly deps: HealthReportDependencies) {
    this.#startedAt = deps.clock.now();
  }

  setSignalHistory(history: SignalHistory): void {
    this.#history = history;
  }

  /** Sends a report for each trial whose status or use has changed. */
  update(): void {
    if (this.#isClosing) return;
    const trials = this.deps.trials.all;
    for (const [trial, { cancelTimer }] of this.#states) {
      if (trials.includes(trial)) continue;
      this.#lastHeld = this.#toHeld(trial) ?? this.#lastHeld;
      cancelTimer?.();
      this.#states.delete(trial);
    }
    for (const trial of trials) {
      const state = this.#states.get(trial) ?? this.#newState(trial);
      this.#states.set(trial, state);
      if (this.deps.applied.problem !== undefined) delete state.healthySince;
      else if (this.#isHealthy(trial)) state.healthySince ??= this.deps.clock.now();
      this.#send(trial, state);
    }
  }

  /** If this is true, the client must not say goodbye, so that the rollout sees a lost instance. */
  get hasUndeliveredRejection(): boolean {
    // A new trial has no state while its listeners run, and a closed client has only the states.
    const trials = [...this.deps.trials.all, ...this.#states.keys()];
    return trials.some((trial) => isRejected(trial) && this.#states.get(trial)?.delivered?.status !== 'rejected');
  }

  /** Stops reporting. Waits up to three seconds for the delivery of rejections. */
  async close(): Promise<void> {
    this.#isClosing = true;
    for (const { cancelTimer } of this.#states.values()) cancelTimer?.();
    const rejections = [...this.#states].filter(([trial]) => isRejected(trial));
    if (rejections.length > 0) {
      const cancel = this.deps.clock.after(closeTimeoutMs, () => this.#abort.abort(), 'keep-process-alive');
      for (const [, { sending }] of rejections) await sending;
      cancel();
    }
    this.#abort.abort();
  }

  /** Returns undefined for a published candidate, because the work with it is the baseline of the next rollout. */
  #toHeld(trial: Trial): LastHeld | undefined {
    const counters = this.#states.get(trial)?.counters;
    if (!counters || !this.deps.trials.hasUnpublishedCandidate(trial)) return undefined;
    return { at: this.deps.clock.now(), before: counters.before };
  }

  #newState({ offer }: Trial): ReportState {
    const stillHeld = [...this.#states.keys()].flatMap((other) => this.#toHeld(other) ?? []);
    const lastHeld = stillHeld.at(-1) ?? this.#lastHeld;
    const counters = this.#history && new TrialCounters(this.#history, this.#startedAt, offer, lastHeld);
    return { counters, isDue: true };
  }

  /** With `reportsApplied`, a service that was notified of the candidates is healthy once it has confirmed them. */
  #isHealthy({ candidates, index, isUnchanged }: Trial): boolean {
    const { applied, listeners } = this.deps;
    if (candidates.size === 0 || !applied.hasConfirmed(0)) return false;
    if (isUnchanged) return true;
    return applied.hasConfirmed(index) || ![...candidates.keys()].some((key) => listeners.isNotifiedOf(key));
  }

  #healthOf(trial: Trial, { healthySince }: ReportState): Health {
    return {
      status: trial.end?.status ?? (healthySince === undefined ? 'starting' : 'healthy'),
      used: trial.isRead || [...trial.candidates.keys()].some((key) => this.deps.listeners.uses(key)),
    };
  }

  #needsReport(trial: Trial, state: ReportState): boolean {
    if (this.#abort.signal.aborted || this.#states.get(trial) !== state) return false;
    // The server judges a sample of a large app. Thousands of other holders would all report at the start of a stage.
    if (trial.offer.reportMs === null && !isRejected(trial)) return false;
    const { status, used } = this.#healthOf(trial, state);
    return state.isDue || state.delivered?.status !== status || (!trial.end && state.delivered.used !== used);
  }

  #send(trial: Trial, state: ReportState): void {
    if (!state.sending && this.#needsReport(trial, state)) state.sending = this.#sendUntilDelivered(trial, state);
    // A job may end right after its rejection, which can be waiting for an earlier report or a retry.
    if (state.sending && isRejected(trial))
      state.allowExit ??= this.deps.clock.after(closeTimeoutMs, () => undefined, 'keep-process-alive');
    if (state.cancelTimer || trial.offer.reportMs === null || trial.end) return;
    state.cancelTimer = this.deps.clock.after(trial.offer.reportMs, () => {
      delete state.cancelTimer;
      state.isDue = !trial.end;
      this.update();
    });
  }

  async #sendUntilDelivered(trial: Trial, state: ReportState): Promise<void> {
    do {
      if (!(await this.#tryEachNode(trial, state))) await sleep(this.deps.clock, retryDelayMs, this.#abort.signal);
    } while (this.#needsReport(trial, state));
    state.sending = undefined;
    state.allowExit?.();
  }

  async #tryEachNode(trial: Trial, state: ReportState): Promise<boolean> {
    const delivered = await this.deps.sender.send(
      '/v1/watch/health',
      () => ({ fields: this.#toReport(trial, state), keepsProcessAlive: isRejected(trial) }),
      this.#abort.signal,
    );
    if (!delivered) return false;
    state.delivered = delivered;
    state.isDue = false;
    return true;
  }

  #toReport(trial: Trial, state: ReportState): Health & Readonly<Record<string, unknown>> {
    const now = this.deps.clock.now();
    const { offer, end } = trial;
    return {
      rollout: offer.id,
      attempt: offer.attempt,
      ...this.#healthOf(trial, state),
      uptimeMs: Math.floor(now - this.#startedAt),
      healthyMs: end ? 0 : Math.floor(now - (state.healthySince ?? now)),
      ...(end && { reason: toReportText(end.reason, maxReasonLength) }),
      ...state.counters?.describe(offer),
      // The offer of a halted rollout has no candidates, so it does not say which configs matter.
      ...this.deps.restarts.forRolloutReport((key) => offer.isHalted || offer.texts.has(key)),
    };
  }
}
