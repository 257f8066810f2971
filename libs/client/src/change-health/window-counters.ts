import type { HealthWindow } from './health-window';
import { OpenPeriod } from '../signals/open-period';
import { isMeasured } from '../signals/signal-history';
import type { Counters, SignalHistory } from '../signals/signal-history';

/**
 * Counts the service's work for a window, which is the time after a published change in which the cluster watches the
 * app. The cluster compares the work `before` the window opened with the work `since` then. Both omit the warm-up, the
 * time just after the client's start. `recent` is the work just before the window's latest change, which shows whether
 * the service was already failing.
 */
export class WindowCounters {
  readonly #warmUpEndsAt: number;
  readonly #before: Counters;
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
