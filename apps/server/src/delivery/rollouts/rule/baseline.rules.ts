// Works out how an app behaved before the change.
import { countersOf } from './counters.rules';
import type { Counters } from './counters.rules';
import { reportOf, silentAfterMs } from './evidence.rules';
import type { AppView } from './losses.rules';
import type { AppProgress } from './progress.rules';
import { builtInSignals, kindOf, maxOutcomes, reportIntervalOf } from './signals.rules';
import type { Usual, Work } from './signals.rules';

export type Baseline = Pick<AppProgress, 'earlierShares' | 'earlierRates'>;

export const minEarlierCount = 20;
const healthyShare = 0.05;
const maxOwnShare = 0.4;

/** Adds up one signal over the processes that measure it. */
export function sumWork(signal: string, periods: readonly Counters[]): Work {
  const sum = { all: 0, bad: 0, seconds: 0 };
  for (const { counts, seconds } of periods) {
    const count = counts[signal];
    if (!count) continue;
    sum.all += count.all;
    sum.bad += count.bad;
    sum.seconds += seconds;
  }
  return sum;
}

/** Lists the known signals and those in the counters. Each process can name other outcomes, so they are limited here. */
export function signalsIn(periods: readonly Counters[], known: readonly string[] = []): readonly string[] {
  const signals = new Set(known);
  for (const { counts } of periods) for (const signal in counts) signals.add(signal);
  const outcomes = [...signals].filter((signal) => kindOf(signal) === 'outcomes');
  return [...builtInSignals.filter((signal) => signals.has(signal)), ...outcomes.slice(0, maxOutcomes)];
}

function toUsual(signal: string, { all, bad, seconds }: Work): Usual {
  // One failure in two requests must not make a share of a half look normal.
  if (all < minEarlierCount) return { share: bad / minEarlierCount, goodRate: undefined };
  const good = signal === 'latency' ? all : Math.max(0, all - bad);
  return { share: bad / all, goodRate: good / Math.max(1, seconds) };
}

/** Returns the worse of some instances' own past and their app's. */
export function usualOf(signal: string, before: Work, { earlierShares, earlierRates }: Baseline): Usual {
  const own = toUsual(signal, before);
  const appShare = earlierShares?.[signal];
  // In an app that was healthy at the start, an outage in an instance's past may be the work of earlier holders.
  const wasAppHealthy = signal !== 'latency' && appShare !== undefined && appShare < healthyShare;
  const ownShare = wasAppHealthy ? Math.min(own.share, maxOwnShare) : own.share;
  const appRate = earlierRates?.[signal];
  return {
    share: Math.max(ownShare, appShare ?? 0),
    goodRate: own.goodRate === undefined ? appRate : Math.min(own.goodRate, appRate ?? Infinity),
  };
}

/** Takes the app's baseline once, from the first reports. The past of later ones may include damage from the change. */
export function takeBaseline({ rollout, app, processes, now }: AppView): Baseline {
  if (app.earlierRates || now - rollout.startedAt < reportIntervalOf(rollout) / 2) return {};
  const pasts = processes
    .filter(({ roleSince }) => roleSince - rollout.startedAt < silentAfterMs)
    .flatMap((process) => countersOf(reportOf(process) ?? {})?.before ?? []);
  if (pasts.length === 0) return {};
  const earlierShares = { ...app.earlierShares };
  const earlierRates: Record<string, number> = {};
  for (const signal of signalsIn(pasts)) {
    const { share, goodRate } = toUsual(signal, sumWork(signal, pasts));
    if (goodRate === undefined) continue;
    earlierShares[signal] ??= share;
    earlierRates[signal] = goodRate;
  }
  return { earlierShares, earlierRates };
}
