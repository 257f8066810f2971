// Decides when to report a trial, which is this instance's part in a rollout of new values (the candidates). The
// trial's `offer` is the node's description of that rollout. See trials.ts.
//
// The status is `starting` until the service has applied the candidates, and then `healthy`. The trial ends (`end`) as
// `rejected` if a validator, a listener or the service rejects a candidate, or as `dropped` if the nodes are
// unreachable for too long. A report is sent when the status or the use of the candidates changes, and at the interval
// that the node asks for. Reports run on the event loop, one at a time. Times are monotonic milliseconds from
// `clock.now()`.
import type { AppliedIndex } from '../values/applied-index';
import type { Clock } from '../common/clock';
import type { Listeners } from '../values/listeners';
import type { PendingRestarts } from '../restarts/pending-restarts';
import type { ReportSender } from '../http/report-sender';
import type { ServiceFields } from '../restarts/service-report';
import { toReportText } from '../common/report-text';
import { sleep } from '../common/sleep';
import type { TrialCounters } from './trial-counters';
import type { Trial } from './trials';

export interface TrialReporterDependencies {
  readonly listeners: Listeners;
  /** Tracks up to which log index the service has applied its values. */
  readonly applied: AppliedIndex;
  /** Knows the configs whose new values the service uses only after a restart. */
  readonly restarts: PendingRestarts;
  readonly serviceFields: ServiceFields;
  readonly sender: ReportSender;
  readonly clock: Clock;
  readonly clientStartedAt: number;
  /** Aborted when the client has closed. */
  readonly signal: AbortSignal;
}

interface Health {
  readonly status: 'starting' | 'healthy' | 'rejected' | 'dropped';
  /** Whether the service has read a candidate, or listens to one. */
  readonly used: boolean;
}

/** Whether the service has applied the candidates. Once the trial has ended, its final status is reported instead. */
type Readiness = { readonly status: 'starting' } | { readonly status: 'healthy'; readonly since: number };

type Delivery =
  /** No node has accepted a report in the current interval. */
  | { readonly state: 'due' }
  /** Until the next interval, only a different health needs a report. */
  | { readonly state: 'delivered'; readonly health: Health };

type Activity =
  | { readonly state: 'idle' }
  | { readonly state: 'sending'; readonly done: Promise<void> }
  /** A short-lived process may exit right after a rejection, so a timer keeps it alive until `allowExit` is called. */
  | { readonly state: 'sending-rejection'; readonly done: Promise<void>; readonly allowExit: () => void };

/** How long an undelivered rejection delays the end of the client or of its process. */
export const rejectionTimeoutMs = 3_000;
const retryDelayMs = 1_000;
/** Nodes reject a longer reason. */
const maxReasonLength = 2_000;

export const isRejected = (trial: Trial): boolean => trial.end?.status === 'rejected';

export class TrialReporter {
  #readiness: Readiness = { status: 'starting' };
  #delivery: Delivery = { state: 'due' };
  #activity: Activity = { state: 'idle' };
  #isWithdrawn = false;
  #cancelInterval: (() => void) | undefined;

  constructor(
    private readonly trial: Trial,
    /** Counts the service's work. Undefined if the client measures no signals. */
    readonly counters: TrialCounters | undefined,
    private readonly deps: TrialReporterDependencies,
  ) {}

  get hasDeliveredRejection(): boolean {
    return this.#delivery.state === 'delivered' && this.#delivery.health.status === 'rejected';
  }

  /** Sends a report if one is needed. `HealthReports` calls this whenever the status or the use may have changed. */
  update(): void {
    this.#readiness = this.#nextReadiness();
    if (this.#activity.state === 'idle' && this.#needsReport())
      this.#activity = { state: 'sending', done: this.#sendUntilDelivered() };
    if (this.#activity.state === 'sending' && isRejected(this.trial)) {
      const allowExit = this.deps.clock.after(rejectionTimeoutMs, () => undefined, 'keep-process-alive');
      this.#activity = { state: 'sending-rejection', done: this.#activity.done, allowExit };
    }
    this.#startInterval();
  }

  /** Call this when the trial is no longer offered. A report that is in flight is not repeated. */
  withdraw(): void {
    this.#isWithdrawn = true;
    this.#cancelInterval?.();
  }

  /** Stops the periodic reports. Resolves once a rejection is delivered, or the client's signal is aborted. */
  async finish(): Promise<void> {
    this.#cancelInterval?.();
    if (this.#activity.state === 'sending-rejection') await this.#activity.done;
  }

  #nextReadiness(): Readiness {
    // The service has reported that it cannot apply its values, so its healthy time starts again.
    if (this.deps.applied.problem !== undefined) return { status: 'starting' };
    if (this.#readiness.status === 'starting' && this.#hasAppliedCandidates())
      return { status: 'healthy', since: this.deps.clock.now() };
    return this.#readiness;
  }

  /** With the `reportsApplied` option, the service must confirm the candidates by calling `reportApplied`. */
  #hasAppliedCandidates(): boolean {
    const { applied, listeners } = this.deps;
    const { candidates, index, isUnchanged } = this.trial;
    // A control has no candidates, and a service that has never confirmed any values is still starting.
    if (candidates.size === 0 || !applied.hasConfirmedAny) return false;
    // The service has nothing to confirm if the candidates equal the published values, or no listener was called.
    if (isUnchanged) return true;
    const wasNotified = [...candidates.keys()].some((key) => listeners.isNotifiedOf(key));
    return !wasNotified || applied.hasConfirmed(index);
  }

  #health(): Health {
    const { end, isRead, candidates } = this.trial;
    return {
      status: end?.status ?? this.#readiness.status,
      used: isRead || [...candidates.keys()].some((key) => this.deps.listeners.uses(key)),
    };
  }

  #needsReport(): boolean {
    if (this.deps.signal.aborted || this.#isWithdrawn) return false;
    // In a large app, only a sample of the instances reports regularly.
    const reportsOnlyRejection = this.trial.offer.reportMs === null;
    if (reportsOnlyRejection && !isRejected(this.trial)) return false;
    if (this.#delivery.state === 'due') return true;
    const delivered = this.#delivery.health;
    const current = this.#health();
    if (current.status !== delivered.status) return true;
    // A final status is reported only once.
    return !this.trial.end && current.used !== delivered.used;
  }

  #startInterval(): void {
    const { reportMs } = this.trial.offer;
    if (this.#cancelInterval || reportMs === null || this.trial.end) return;
    this.#cancelInterval = this.deps.clock.after(reportMs, () => {
      this.#cancelInterval = undefined;
      if (!this.trial.end) this.#delivery = { state: 'due' };
      this.update();
    });
  }

  async #sendUntilDelivered(): Promise<void> {
    const { sender, clock, signal } = this.deps;
    const buildReport = () => ({ fields: this.#toReport(), keepsProcessAlive: isRejected(this.trial) });
    do {
      // This returns the report that a node accepted, or undefined if none did.
      const health = await sender.send('/v1/watch/health', buildReport, signal);
      if (health) this.#delivery = { state: 'delivered', health };
      else await sleep(clock, retryDelayMs, signal);
    } while (this.#needsReport());
    if (this.#activity.state === 'sending-rejection') this.#activity.allowExit();
    this.#activity = { state: 'idle' };
  }

  #toReport(): Health & Readonly<Record<string, unknown>> {
    const { clock, clientStartedAt, restarts } = this.deps;
    const { offer, end } = this.trial;
    const now = clock.now();
    const readiness = this.#readiness;
    return {
      rollout: offer.id,
      attempt: offer.attempt,
      ...this.#health(),
      uptimeMs: Math.floor(now - clientStartedAt),
      healthyMs: !end && readiness.status === 'healthy' ? Math.floor(now - readiness.since) : 0,
      ...(end && { reason: toReportText(end.reason, maxReasonLength) }),
      ...this.counters?.describe(offer),
      ...this.deps.serviceFields(),
      // The offer of a halted rollout has no candidates, so it does not say which configs matter.
      ...restarts.forRolloutReport((key) => offer.isHalted || offer.texts.has(key)),
    };
  }
}
