import type { HealthWindow } from './health-window';
import { OpenPeriod } from '../signals/open-period';
import { isMeasured } from '../signals/signal-history';
import type { Counters, SignalHistory } from '../signals/signal-history';

/**
 * Counts the work `before` a window's start and `since` then, both without the client's warm-up. `recent` is the work
 * just before the latest change, which shows whether the service was already failing.
 */
export class WindowCounters {
  readonly #warmAt: number;
  readonly #before: Counters;
  readonly #since: OpenPeriod;
  #recent: Counters;

  constructor(
    private readonly history: SignalHistory,
    clientStartedAt: number,
    offered: HealthWindow,
  ) {
    const { warmUpMs, beforeMs } = offered.counters;
    const split = history.sampleAgo(offered.ageMs);
    this.#warmAt = clientStartedAt + warmUpMs;
    this.#before = history.countSince(Math.max(this.#warmAt, split.at - beforeMs), split);
    this.#since = new OpenPeriod(history, split);
    this.#recent = this.#countRecent(offered);
  }

  onNewChange(offered: HealthWindow): void {
    this.#recent = this.#countRecent(offered);
  }

  /** Returns undefined if nothing is measured. */
  describe(): Readonly<Record<'before' | 'recent' | 'since', Counters>> | undefined {
    const now = this.history.sampleNow();
    if (!isMeasured(now)) return undefined;
    return { before: this.#before, recent: this.#recent, since: this.#since.count(this.#warmAt, now) };
  }

  #countRecent({ change, counters }: HealthWindow): Counters {
    const end = this.history.sampleAgo(change.ageMs);
    return this.history.countSince(end.at - counters.recentMs, end);
  }
}
