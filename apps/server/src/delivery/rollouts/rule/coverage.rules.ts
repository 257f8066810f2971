// Finds out what a rollout could and could not measure in an app. A finished rollout lists the gaps as caveats.
// It reads accounts, each of which has the running statistics of one signal in the app or in one of its groups.
import type { Account } from './account.rules';
import { baselineOf, hasBaseline, minSampleSize } from './baseline.rules';
import { wholeApp } from './comparison.rules';
import { countersOf } from './counters.rules';
import { reportOf } from './evidence.rules';
import type { AppView } from './losses.rules';
import type { AppProgress, Progress, SignalName } from './progress.rules';
import { countsFailures, countsMainWork } from './signals.rules';
import { noWork, sumWork } from './work.rules';

/** Too little data is a caveat only for these two, because many healthy services have none for the other signals. */
const expectedSignals: readonly SignalName[] = ['responses', 'stalls'];
/** The data that counts as enough: responses, and seconds that were watched for stalls. */
export const minCounts: Readonly<Record<SignalName, number>> = { responses: 200, stalls: 60 };
/** If this share failed before the rollout, the rule tolerates so many failures that passing shows little. */
const failingShare = 0.5;

export function findMeasured({ app, processes }: AppView): Pick<AppProgress, 'measured' | 'sendsCounts'> {
  const reports = processes.map(reportOf).filter((report) => report?.role === 'holder');
  const countersWithChange = reports.flatMap((report) => countersOf(report)?.since ?? []);
  const isMeasured = (signal: SignalName): boolean =>
    app.measured?.includes(signal) || sumWork(signal, countersWithChange).all >= minCounts[signal];
  return {
    measured: expectedSignals.filter(isMeasured),
    // The last result stays while no holder reports.
    sendsCounts: reports.length === 0 ? app.sendsCounts : countersWithChange.length > 0,
  };
}

/** Finds three conditions that can hide a bad change: stopped traffic, a missing baseline, and failures that predate it. */
export function findBlindSpots(
  { rollout, app }: Pick<AppView, 'rollout' | 'app'>,
  accounts: readonly Account[],
): Pick<AppProgress, 'hasStoppedWorking' | 'wasFailingBefore' | 'lacksBaseline'> {
  // An app that never read the change gets a caveat for that instead.
  if (!app.isRead) return {};
  const appWide = accounts.filter(({ group }) => group === wholeApp);
  // The flags are stored as JSON for each app, so false ones are omitted.
  return {
    hasStoppedWorking: appWide.some((account) => hasLostTraffic(account, app, rollout)) || undefined,
    lacksBaseline: appWide.some((account) => lacksBaseline(account, app)) || undefined,
    wasFailingBefore: appWide.some((account) => wasFailing(account, app)) || undefined,
  };
}

/** Returns whether the holders have had no requests or jobs for half a stage, although the baseline predicts some. */
function hasLostTraffic({ signal, idleSeconds }: Account, app: AppProgress, { stageMs }: Progress): boolean {
  const ratePerInstance = app.earlierRates?.[signal] ?? 0;
  const expectedCount = idleSeconds * ratePerInstance * (app.size ?? 1);
  const isIdleForLong = idleSeconds * 1_000 >= stageMs / 2;
  return countsMainWork(signal) && isIdleForLong && expectedCount >= minSampleSize;
}

/** Refusals and latency need a baseline. Both are counted from the same responses, so checking refusals is enough. */
function lacksBaseline({ signal, before, holders }: Account, app: AppProgress): boolean {
  const hasTraffic = holders.total.all >= minSampleSize;
  return signal === 'refusals' && hasTraffic && !hasBaseline(signal, before, app);
}

function wasFailing({ signal, before }: Account, app: AppProgress): boolean {
  // `noWork` only supplies the `seconds` field, which the share does not depend on.
  const { share } = baselineOf(signal, { ...noWork, ...before }, app);
  return countsFailures(signal) && share >= failingShare;
}
