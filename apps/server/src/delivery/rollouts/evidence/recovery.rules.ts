// Decides whether the former holders work again after a halt. Only good work counts: an instance that is merely
// connected, or gets no traffic, has not shown anything.
import { listNames } from '../../../common/problems/list-names';
import { sumWork, usualOf } from '../rule/baseline.rules';
import { noCounters, subtract } from '../rule/counters.rules';
import type { Counters } from '../rule/counters.rules';
import { groupBy, isSilent, keyOf, nameOf, processKeyOf } from '../rule/evidence.rules';
import type { Evidence, ObservedProcess } from '../rule/evidence.rules';
import type { AppProgress, PickedInstance, Progress } from '../rule/progress.rules';
import { kindOf, signalRules } from '../rule/signals.rules';
import type { Work } from '../rule/signals.rules';
import { isAlarming, shareOf, usualOfRow } from './findings.rules';
import type { Row } from './findings.rules';
import { countedFor } from './tally.rules';
import type { Tally } from './tally.rules';

export const recoveryStates = ['watching', 'recovered', 'failing', 'unknown'] as const;

export interface Recovery {
  readonly state: (typeof recoveryStates)[number];
  readonly seconds: number | null;
  readonly failing: readonly string[];
  readonly gone: readonly string[];
}

/** The work of one process since its last failing report. */
interface Streak {
  /** The process's totals when the streak began. */
  readonly start: Counters;
  readonly failedReports: number;
  readonly firstGoodAt?: number | undefined;
  readonly isProven: boolean;
}

export interface RecoveryWatch {
  readonly recovery: Recovery;
  readonly streaks: Readonly<Record<string, Streak>>;
}

interface Observations extends Pick<Evidence, 'now' | 'processes' | 'gap'> {
  readonly tally: Tally;
  /** The rows at the time of the halt. */
  readonly rows: readonly Row<Work>[];
}

type InstanceResult = 'recovered' | 'failing' | 'gone' | 'unproven';

export const newWatch: RecoveryWatch = {
  recovery: { state: 'watching', seconds: null, failing: [], gone: [] },
  streaks: {},
};
const newStreak: Streak = { start: noCounters, failedReports: 0, isProven: false };

const maxNames = 50;
/** A streak is proof once it would have had this many failures with the change. */
const minAvoidedFailures = 8;
/** A failure that began late has a low share in the totals, which would ask for an endless streak. */
const minAssumedShare = 0.1;
/** The first report may include requests that began before the halt. */
const toleratedFailedReports = 1;
/** An outage before the rollout must not make it normal that every request fails. */
const maxUsualFailureShare = 0.25;

export const hasFailed = ({ hasRejected, lostAt }: PickedInstance): boolean => hasRejected ?? lostAt !== undefined;

/** Skips the instances that were replaced or scaled in before the halt, and apps that never read the change. */
function formerHoldersOf(
  { picked, isRead }: AppProgress,
  hasProcess: (instance: string) => boolean,
): readonly PickedInstance[] {
  if (isRead === false && !picked.some(hasFailed)) return [];
  const remaining = picked.filter(
    ({ instance, leftAt, isReplaced }) => hasProcess(instance) || (leftAt === undefined && !isReplaced),
  );
  return remaining.length > 0 ? remaining : picked;
}

export function watchRecovery(watch: RecoveryWatch, rollout: Progress, observations: Observations): RecoveryWatch {
  const { now, gap, tally, rows } = observations;
  const running = groupBy(
    observations.processes.filter(({ isConnected, hasLeft }) => isConnected && !hasLeft),
    keyOf,
  );
  const streaks: Record<string, Streak> = {};
  const results: Record<InstanceResult, string[]> = { recovered: [], failing: [], gone: [], unproven: [] };
  for (const app of rollout.apps) {
    const appRows = rows.filter((row) => row.app === app.app);
    const processesOf = (instance: string): readonly ObservedProcess[] =>
      running.get(keyOf({ app: app.app, instance })) ?? [];
    for (const { instance } of formerHoldersOf(app, (name) => processesOf(name).length > 0)) {
      const own = processesOf(instance).map((process) => {
        const key = processKeyOf(process);
        const total = countedFor(tally, 'after', process) ?? noCounters;
        streaks[key] = extendStreak(watch.streaks[key] ?? newStreak, total, { app, rows: appRows, now });
        return isSilent(process, now) ? 'failing' : resultOf(streaks[key]);
      });
      const worst = (['failing', 'unproven', 'recovered'] as const).find((result) => own.includes(result));
      results[worst ?? (gap === null ? 'gone' : 'unproven')].push(nameOf({ app: app.app, instance }));
    }
  }
  const recoveredAt = Math.max(...Object.values(streaks).map(({ firstGoodAt = now }) => firstGoodAt));
  return { streaks, recovery: toRecovery(results, recoveredAt - rollout.stateChangedAt) };
}

function resultOf({ isProven, failedReports }: Streak): InstanceResult {
  if (isProven) return 'recovered';
  return failedReports > toleratedFailedReports ? 'failing' : 'unproven';
}

function toRecovery(
  { recovered, failing, gone, unproven }: Record<InstanceResult, readonly string[]>,
  durationMs: number,
): Recovery {
  const names = { failing: failing.slice(0, maxNames), gone: gone.slice(0, maxNames) };
  if (failing.length > 0) return { state: 'failing', seconds: null, ...names };
  if (gone.length + unproven.length > 0) return { state: 'watching', seconds: null, ...names };
  if (recovered.length === 0) return { state: 'unknown', seconds: null, ...names };
  return { state: 'recovered', seconds: Math.ceil(durationMs / 1_000), ...names };
}

interface StreakContext {
  readonly app: AppProgress;
  readonly rows: readonly Row<Work>[];
  readonly now: number;
}

function extendStreak(streak: Streak, total: Counters, { app, rows, now }: StreakContext): Streak {
  const work = subtract(total, streak.start);
  const harmed = rows.filter(isAlarming);
  const fallsShort = (signal: string): boolean => {
    const { isFast, score } = signalRules[kindOf(signal)];
    if (!isFast && !harmed.some((row) => row.signal === signal)) return false;
    const atHalt = rows.find((row) => row.signal === signal);
    const usual = atHalt ? usualOfRow(atHalt, app) : usualOf(signal, sumWork(signal, []), app);
    const share = isFast ? Math.min(usual.share, maxUsualFailureShare) : usual.share;
    const { achieved, required } = score(sumWork(signal, [work]), { ...usual, share });
    return achieved < required;
  };
  const signals = Object.keys(work.counts);
  if (signals.some(fallsShort)) return { start: total, failedReports: streak.failedReports + 1, isProven: false };

  // Without a harmed signal, the app's main one has to show good work.
  const required = (harmed.length > 0 ? harmed : rows.slice(0, 1)).map((row) => ({
    count: work.counts[row.signal]?.all ?? 0,
    minCount: minAvoidedFailures / (isAlarming(row) ? Math.min(1, Math.max(minAssumedShare, shareOf(row.with))) : 1),
  }));
  // A rejection can halt a rollout before it has any row. Any measured work then counts.
  const largestCount = Math.max(0, ...signals.map((signal) => work.counts[signal]?.all ?? 0));
  required.push({ count: largestCount, minCount: minAvoidedFailures });
  return {
    ...streak,
    firstGoodAt: streak.firstGoodAt ?? (required.every(({ count }) => count > 0) ? now : undefined),
    isProven: required.every(({ count, minCount }) => count >= minCount),
  };
}

export const endRecovery = (recovery: Recovery): Recovery =>
  recovery.state === 'watching' ? { ...recovery, state: 'unknown' } : recovery;

const restartAdvice = 'Restart any that read the value only at startup, or that keep removed map entries (Spring).';

/** If the rollout saw no harm, good work does not show that an instance has dropped the change. */
export function describeRecovery({ state, seconds, failing, gone }: Recovery, wasHarmSeen: boolean): string {
  const list = (names: readonly string[]): string => `${listNames(names)}${names.length < maxNames ? '' : ' at least'}`;
  const missing = gone.length > 0 ? ` Not connected: ${list(gone)}. Check that they were restarted or replaced.` : '';
  switch (state) {
    case 'recovered':
      return wasHarmSeen
        ? `Recovered within ${seconds} s.`
        : `They work normally, but they also did with the change. ${restartAdvice}`;
    case 'failing':
      return `Still failing: ${list(failing)}. Restart them. If other instances fail too, look for another cause.${missing}`;
    case 'watching':
      return `Waiting up to two minutes for the instances that had the change to show good work.${missing}`;
    case 'unknown':
      return `Not all instances that had the change have shown good work since. ${restartAdvice}${missing}`;
  }
}
