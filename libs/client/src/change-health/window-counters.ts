import type { HealthWindow } from './health-window';
import { OpenPeriod } from '../signals/open-period';
import { type Counters, isMeasured, type SignalHistory } from '../signals/signal-history';

/**
 * Counts the service's work for a window, which is the time after a published change in which the cluster watches the
 * app. A node describes the window in an event (`offered`), and gives its times as ages, so the clocks need not agree.
 * - `before` and `since` are the work before and after the window opened, which the cluster compares. Both omit the
 *   warm-up, the time just after the client's start.
 * - `recent` is the work just before the window's latest change, even during the warm-up. It shows whether the service
 *   was already failing.
 *
 * Each count is the difference between two samples of the running totals in `history`. Times are from the monotonic
 * `Clock.now`.
 */
export class WindowCounters {
  readonly #warmUpEndsAt: number;
  readonly #before: Counters;
  /** Keeps growing, unlike the other two periods. */
  readonly #since: OpenPeriod;
  #recent: Counters;

  constructor(
    private readonly history: SignalHistory,
    clientStartedAt: number,
    offered: HealthWindow,
  ) {
    const { warmUpMs, beforeMs } = offered.counters;
    const sampleAtOpening = history.sampleAgo(offered.ageMs);
    this.#warmUpEndsAt = clientStartedAt + warmUpMs;
    const beforeStartsAt = Math.max(this.#warmUpEndsAt, sampleAtOpening.at - beforeMs);
    this.#before = history.countSince(beforeStartsAt, sampleAtOpening);
    this.#since = new OpenPeriod(history, sampleAtOpening);
    this.#recent = this.#countRecent(offered);
  }

  /** Moves `recent` to the time before a later change in the same window. */
  onNewChange(offered: HealthWindow): void {
    this.#recent = this.#countRecent(offered);
  }

  /** Returns the counts for a report, or undefined if no signal is measured. */
  describe(): Readonly<Record<'before' | 'recent' | 'since', Counters>> | undefined {
    const now = this.history.sampleNow();
    if (!isMeasured(now)) return undefined;
    return { before: this.#before, recent: this.#recent, since: this.#since.count(this.#warmUpEndsAt, now) };
  }

  #countRecent({ change, counters }: HealthWindow): Counters {
    const sampleAtChange = this.history.sampleAgo(change.ageMs);
    return this.history.countSince(sampleAtChange.at - counters.recentMs, sampleAtChange);
  }
}
