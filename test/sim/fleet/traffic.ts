import type { SignalCounts, Signals } from '../../../apps/server/src/delivery/rollouts/rule/evidence.rules';
import type { signalWindowsOf } from '../../../apps/server/src/delivery/rollouts/rule/signals.rules';
import type { Random } from '../random';

export interface Rates {
  readonly responsesPerSecond: number;
  readonly errorShare: number;
  readonly stallShare: number;
}

type Sample = SignalCounts & { readonly at: number };

/** The running counts of one simulated process. */
export class Traffic {
  readonly #samples: Sample[];
  #before: { readonly roleSince: number; readonly counts: SignalCounts } | undefined;

  constructor(
    private readonly startedAt: number,
    private readonly random: Random,
  ) {
    this.#samples = [{ at: startedAt, responses: 0, failedResponses: 0, seconds: 0, stalledSeconds: 0 }];
  }

  get countedUntil(): number {
    return this.#samples.at(-1)!.at;
  }

  countUntil(at: number, { responsesPerSecond, errorShare, stallShare }: Rates): void {
    const last = this.#samples.at(-1)!;
    const seconds = Math.round((at - last.at) / 1_000);
    const failed = this.#poisson(responsesPerSecond * seconds * errorShare);
    this.#samples.push({
      at,
      responses: last.responses + failed + this.#poisson(responsesPerSecond * seconds * (1 - errorShare)),
      failedResponses: last.failedResponses + failed,
      seconds: last.seconds + seconds,
      // A stall lasts two seconds.
      stalledSeconds: last.stalledSeconds + Math.min(seconds, 2 * this.#poisson((seconds * stallShare) / 2)),
    });
  }

  report(roleSince: number, { warmUpMs, recentMs, totalMs }: ReturnType<typeof signalWindowsOf>): Signals {
    const now = this.countedUntil;
    if (this.#before?.roleSince !== roleSince) {
      const from = Math.max(this.startedAt + warmUpMs, roleSince - totalMs);
      this.#before = { roleSince, counts: this.#between(Math.min(from, roleSince), roleSince) };
    }
    return {
      before: this.#before.counts,
      total: this.#between(Math.max(roleSince + warmUpMs, now - totalMs), now),
      recent: this.#between(Math.max(roleSince + warmUpMs, now - recentMs), now),
    };
  }

  #between(from: number, to: number): SignalCounts {
    const first = this.#firstFrom(from);
    const last = this.#firstFrom(to);
    return {
      responses: last.responses - first.responses,
      failedResponses: last.failedResponses - first.failedResponses,
      seconds: last.seconds - first.seconds,
      stalledSeconds: last.stalledSeconds - first.stalledSeconds,
    };
  }

  #firstFrom(at: number): Sample {
    let position = this.#samples.length - 1;
    while (position > 0 && this.#samples[position - 1]!.at >= at) position--;
    return this.#samples[position]!;
  }

  #poisson(mean: number): number {
    if (mean <= 0) return 0;
    const { next } = this.random;
    // The sum of three uniform numbers is close enough to a normal distribution.
    if (mean > 12) return Math.round(mean + Math.sqrt(mean) * 2 * (next() + next() + next() - 1.5));
    let count = 0;
    for (let product = next() * Math.exp(mean); product > 1; product *= next()) count++;
    return count;
  }
}
