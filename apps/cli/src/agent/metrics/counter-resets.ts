import type { Family } from './families';
import type { PageSummary } from './page-summary';
import { increaseOf } from './tally';

/** A counter is unstable while it has this many unexplained decreases within the window. */
const maxDecreases = 3;
const decreaseWindowMs = 300_000;

/**
 * Detects the Prometheus counters that cannot be trusted. A counter should decrease only when the service restarts. If
 * it keeps decreasing, each scrape probably reaches another worker process with its own counts.
 */
export class CounterResets {
  readonly #decreaseTimes = new Map<Family, readonly number[]>();
  #latestProcessStart = 0;
  #mayHaveRestarted = false;

  /** Excuses the next decrease. Not every page has the start time of its process, which would reveal the restart. */
  expectRestart(): void {
    this.#mayHaveRestarted = true;
  }

  /** Compares two consecutive scrapes, and records the decreases that no restart explains. */
  observe(previous: PageSummary, current: PageSummary, now: number): void {
    const isNewProcess = current.processStart > this.#latestProcessStart;
    if (isNewProcess) this.#latestProcessStart = current.processStart;
    const hasDecreased = (family: Family): boolean =>
      increaseOf(previous.tallyOf(family), current.tallyOf(family)) === undefined;
    const decreased = current.families.filter(hasDecreased);
    if (decreased.length === 0) return;

    const isExplainedByRestart = isNewProcess || this.#mayHaveRestarted;
    this.#mayHaveRestarted = false;
    if (isExplainedByRestart) return;
    for (const family of decreased) this.#decreaseTimes.set(family, [...this.#recentDecreasesOf(family, now), now]);
  }

  isStable(family: Family, now: number): boolean {
    return this.#recentDecreasesOf(family, now).length < maxDecreases;
  }

  #recentDecreasesOf(family: Family, now: number): readonly number[] {
    return this.#decreaseTimes.get(family)?.filter((at) => now - at < decreaseWindowMs) ?? [];
  }
}
