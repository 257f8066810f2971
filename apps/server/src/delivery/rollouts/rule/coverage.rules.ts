// Records how much a rollout could measure in an app, so that its result claims no more than that.
import type { Account } from './account.rules';
import { minEarlierCount, sumWork, usualOf } from './baseline.rules';
import { countersOf } from './counters.rules';
import { reportOf } from './evidence.rules';
import type { AppView } from './losses.rules';
import type { AppProgress, SignalName } from './progress.rules';
import { kindOf } from './signals.rules';

export const minCounts: Readonly<Record<SignalName, number>> = { responses: 200, stalls: 60 };
const failingShare = 0.5;

export function findMeasured({ app, processes }: AppView): Pick<AppProgress, 'measured' | 'sendsCounts'> {
  const reports = processes.map(reportOf).filter((report) => report?.role === 'holder');
  const periods = reports.map((report) => countersOf(report ?? {})?.since).filter((since) => since !== undefined);
  const isMeasured = (signal: SignalName): boolean =>
    app.measured?.includes(signal) || sumWork(signal, periods).all >= minCounts[signal];
  return {
    measured: (['responses', 'stalls'] as const).filter(isMeasured),
    sendsCounts: reports.length === 0 ? app.sendsCounts : periods.length > 0,
  };
}

/** Missing work, a missing past and an earlier failure cannot halt a rollout, so the result has to name them. */
export function findBlindSpots(
  { rollout, app }: AppView,
  accounts: readonly Account[],
): Pick<AppProgress, 'hasStoppedWorking' | 'wasFailingBefore' | 'lacksBaseline'> {
  const ofApp = accounts.filter(({ group }) => group === '' && app.isRead);
  const hasStopped = ({ signal, idleSeconds }: Account): boolean => {
    const isWork = signal === 'responses' || kindOf(signal) === 'outcomes';
    const missedCount = idleSeconds * (app.earlierRates?.[signal] ?? 0) * (app.size ?? 1);
    return isWork && idleSeconds * 1_000 >= rollout.stageMs / 2 && missedCount >= minEarlierCount;
  };
  const lacksBaseline = ({ signal, before, holders }: Account): boolean =>
    signal === 'refusals' &&
    holders.total.all >= minEarlierCount &&
    usualOf(signal, { ...before, seconds: 0 }, app).goodRate === undefined;
  const wasFailing = ({ signal, before }: Account): boolean => {
    const countsFailures = signal !== 'latency' && signal !== 'refusals';
    return countsFailures && usualOf(signal, { ...before, seconds: 0 }, app).share >= failingShare;
  };
  return {
    hasStoppedWorking: ofApp.some(hasStopped) || undefined,
    lacksBaseline: ofApp.some(lacksBaseline) || undefined,
    wasFailingBefore: ofApp.some(wasFailing) || undefined,
  };
}
