import type { Count, Counters, ReportedCounters } from '../../../apps/server/src/safety/instances/counters.rules';
import { countedPeriods } from '../../../apps/server/src/safety/judging/report-periods.rules';
import type { Random } from '../random';
import type { AppPlan } from './scenario';

export interface Rates {
  responsesPerSecond: number;
  notFoundPerSecond: number;
  errorShare: number;
  refusedShare: number;
  latencyMs: number;
  stallShare: number;
  callsPerResponse: number;
  callErrorShare: number;
  jobsPerSecond: number;
  jobErrorShare: number;
  unreadyShare: number;
}

const emptySample = {
  at: 0,
  good: 0,
  goodMs: 0,
  refused: 0,
  failed: 0,
  seconds: 0,
  stalledSeconds: 0,
  unreadySeconds: 0,
  goodCalls: 0,
  failedCalls: 0,
  goodJobs: 0,
  failedJobs: 0,
};

type Sample = Readonly<typeof emptySample>;

const maxLatencyMs = 10_000;

const toCount = (good: number, bad: number): Count => ({ all: good + bad, bad });

function toCounters(first: Sample, last: Sample, { client, work }: AppPlan): Counters {
  const seconds = last.seconds - first.seconds;
  const good = last.good - first.good;
  const refused = last.refused - first.refused;
  const counts: Record<string, Count> = {
    responses: toCount(good + refused, last.failed - first.failed),
    refusals: toCount(good, refused),
    latency: { all: good, bad: last.goodMs - first.goodMs },
  };
  if (client === 'sdk') counts.stalls = { all: seconds, bad: last.stalledSeconds - first.stalledSeconds };
  if (work.removalMs !== undefined) counts.probes = { all: seconds, bad: last.unreadySeconds - first.unreadySeconds };
  if (work.callsPerResponse > 0)
    counts.calls = toCount(last.goodCalls - first.goodCalls, last.failedCalls - first.failedCalls);
  if (work.jobsPerSecond > 0)
    counts['outcomes:jobs'] = toCount(last.goodJobs - first.goodJobs, last.failedJobs - first.failedJobs);
  return { seconds, counts };
}

/** The running counts of one simulated process. */
export class Traffic {
  readonly #samples: Sample[];

  constructor(
    startedAt: number,
    private readonly random: Random,
  ) {
    this.#samples = [{ ...emptySample, at: startedAt }];
  }

  get countedUntil(): number {
    return this.#samples.at(-1)!.at;
  }

  countUntil(at: number, rates: Rates): void {
    const last = this.#samples.at(-1)!;
    const seconds = Math.round((at - last.at) / 1_000);
    const requests = rates.responsesPerSecond * seconds;
    const answered = requests * Math.max(0, 1 - rates.errorShare);
    const calls = requests * rates.callsPerResponse;
    const jobs = rates.jobsPerSecond * seconds;
    const good = this.#poisson(answered * (1 - rates.refusedShare));
    const failed = this.#poisson(requests - answered);
    this.#samples.push({
      at,
      good: last.good + good,
      goodMs: last.goodMs + this.#drawTotalMs(good, rates.latencyMs),
      refused: last.refused + this.#poisson(answered * rates.refusedShare + rates.notFoundPerSecond * seconds),
      failed: last.failed + failed,
      seconds: last.seconds + seconds,
      // A stall lasts two seconds.
      stalledSeconds: last.stalledSeconds + Math.min(seconds, 2 * this.#poisson((seconds * rates.stallShare) / 2)),
      unreadySeconds: last.unreadySeconds + Math.round(seconds * rates.unreadyShare),
      goodCalls: last.goodCalls + this.#poisson(calls * (1 - rates.callErrorShare)),
      failedCalls: last.failedCalls + this.#poisson(calls * Math.min(1, rates.callErrorShare)),
      goodJobs: last.goodJobs + this.#poisson(jobs * (1 - rates.jobErrorShare)),
      failedJobs: last.failedJobs + this.#poisson(jobs * Math.min(1, rates.jobErrorShare)),
    });
  }

  /** One response in fifty takes twenty times as long as the others. */
  #drawTotalMs(count: number, meanMs: number): number {
    const slowCount = Math.min(count, this.#poisson(count / 50));
    const typicalMs = (meanMs / 1.38) * (0.7 + 0.6 * this.random.next());
    const slowMs = Math.min(maxLatencyMs, 20 * typicalMs);
    return Math.round((count - slowCount) * Math.min(maxLatencyMs, typicalMs) + slowCount * slowMs);
  }

  /** Returns the counts that the app's client would send. */
  report(roleSince: number, plan: AppPlan): ReportedCounters | undefined {
    if (plan.client === 'unmeasured') return undefined;
    const last = this.#samples.at(-1)!;
    const earliest = this.#firstFrom(roleSince - countedPeriods.beforeMs);
    const offered = this.#firstFrom(roleSince);
    return { before: toCounters(earliest, offered, plan), since: toCounters(offered, last, plan) };
  }

  countBetween(from: number, to: number, plan: AppPlan): Counters {
    return toCounters(this.#firstFrom(from), this.#firstFrom(to), plan);
  }

  /** Returns the last sample if there is none from that time on. */
  #firstFrom(at: number): Sample {
    let low = 0;
    let high = this.#samples.length - 1;
    while (low < high) {
      const middle = (low + high) >> 1;
      if (this.#samples[middle]!.at < at) low = middle + 1;
      else high = middle;
    }
    return this.#samples[low]!;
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
