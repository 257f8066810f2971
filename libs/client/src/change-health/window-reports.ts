// Decides when to report the service's work for a window: the time after a published change in which the cluster
// watches the app. A node offers the window in a `health` event, and each heartbeat of its stream confirms the offer.
// Reports repeat on the event loop until the offer is withdrawn, or has had no confirmation for a minute.
// Times are milliseconds on the client's monotonic clock.
import type { Clock } from '../common/clock';
import type { HealthWindow } from './health-window';
import type { PendingRestarts } from '../restarts/pending-restarts';
import type { ReportSender } from '../http/report-sender';
import type { ServiceFields } from '../restarts/service-report';
import type { SignalHistory } from '../signals/signal-history';
import { WindowCounters } from './window-counters';

interface WindowState {
  /** The latest offer for this window. */
  offered: HealthWindow;
  /** The work before and during the window. Undefined without a `SignalHistory`. */
  readonly counters: WindowCounters | undefined;
  isSending: boolean;
}

/** Without a confirmation for this long, the window has probably closed. */
const maxUnconfirmedMs = 60_000;

export class WindowReports {
  readonly #startedAt: number;
  /** The service's recent counts of requests and jobs. Undefined if this client does not measure the service. */
  #history: SignalHistory | undefined;
  /** Kept when a node stops asking for reports, so that the counts continue if it offers the same window again. */
  #state: WindowState | undefined;
  #isOffered = false;
  #confirmedAt = -Infinity;
  #cancelTimer: (() => void) | undefined;

  constructor(
    /** Whether the service uses a config. */
    private readonly isUsed: (key: string) => boolean,
    private readonly restarts: PendingRestarts,
    private readonly serviceFields: ServiceFields,
    private readonly sender: ReportSender,
    private readonly clock: Clock,
    /** Aborts when the client closes. */
    private readonly signal: AbortSignal,
  ) {
    this.#startedAt = clock.now();
    signal.addEventListener('abort', () => this.#stopTimer());
  }

  /** The changed configs of the open window that the service uses. The agent suspects them if its service fails. */
  get usedKeys(): readonly string[] {
    return this.#activeState?.offered.keys.filter(this.isUsed) ?? [];
  }

  setSignalHistory(history: SignalHistory): void {
    this.#history = history;
  }

  /** Takes the window that a node asks this instance to report on, or undefined if it asks for none. */
  offer(offered: HealthWindow | undefined): void {
    this.#isOffered = offered !== undefined;
    if (!offered) return;
    const state = this.#state;
    if (state?.offered.id === offered.id) {
      const hasNewChange = state.offered.change.index !== offered.change.index;
      if (hasNewChange) state.counters?.onNewChange(offered);
      state.offered = offered;
    } else {
      const counters = this.#history && new WindowCounters(this.#history, this.#startedAt, offered);
      this.#state = { offered, counters, isSending: false };
      // Without a timer, `confirm` reports on the new window immediately.
      this.#stopTimer();
    }
    // A new offer is current, so it counts as a confirmation of age 0.
    this.confirm(0);
  }

  /**
   * Records that the last offer was current `ageMs` ago, and starts the reports unless they are running. A heartbeat
   * says how long ago its node was last known to be up to date. That age matters, because a node that is cut off from
   * the cluster keeps sending heartbeats, but does not learn that the window has closed.
   */
  confirm(ageMs: number): void {
    this.#confirmedAt = Math.max(this.#confirmedAt, this.clock.now() - ageMs);
    const isReporting = this.#cancelTimer !== undefined;
    if (!isReporting) this.#reportAndReschedule();
  }

  get #activeState(): WindowState | undefined {
    const isConfirmed = this.clock.now() - this.#confirmedAt < maxUnconfirmedMs;
    return this.#isOffered && isConfirmed ? this.#state : undefined;
  }

  #reportAndReschedule(): void {
    this.#cancelTimer = undefined;
    const state = this.#activeState;
    if (!state) return;
    this.#cancelTimer = this.clock.after(state.offered.reportMs, () => this.#reportAndReschedule());
    // A report is skipped while the previous one is under way. The next one includes its counts.
    if (!state.isSending) void this.#send(state);
  }

  #stopTimer(): void {
    this.#cancelTimer?.();
    this.#cancelTimer = undefined;
  }

  /** A report that no node accepts is not repeated, because the next one includes its counts. */
  async #send(state: WindowState): Promise<void> {
    state.isSending = true;
    await this.sender.send('/v1/watch/counters', () => ({ fields: this.#toReport(state) }), this.signal);
    state.isSending = false;
  }

  #toReport({ offered, counters }: WindowState): object {
    return {
      window: offered.id,
      change: offered.change.index,
      uptimeMs: Math.floor(this.clock.now() - this.#startedAt),
      used: offered.keys.filter(this.isUsed),
      ...this.restarts.forWindowReport(offered.keys),
      ...this.serviceFields(),
      counters: counters?.describe(),
    };
  }
}
