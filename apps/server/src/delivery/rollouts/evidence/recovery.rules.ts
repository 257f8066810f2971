// Decides whether the former holders work again after a halt. Only good work counts: an instance that is merely
// connected, or gets no traffic, has not shown anything.
import { listNames } from '../../../common/problems/list-names';
import { noCounters } from '../rule/counters.rules';
import { groupBy, isSilent, keyOf, nameOf, processKeyOf } from '../rule/evidence.rules';
import type { Evidence, ObservedProcess } from '../rule/evidence.rules';
import type { AppProgress, PickedInstance, Progress } from '../rule/progress.rules';
import type { Work } from '../rule/signals.rules';
import type { Row } from './findings.rules';
import { extendStreak, newStreak } from './streak.rules';
import type { Streak } from './streak.rules';
import { countedFor } from './tally.rules';
import type { Tally } from './tally.rules';

export const recoveryStates = ['watching', 'recovered', 'failing', 'unknown'] as const;

export interface Recovery {
  readonly state: (typeof recoveryStates)[number];
  readonly seconds: number | null;
  readonly failing: readonly string[];
  readonly gone: readonly string[];
}

export interface RecoveryWatch {
  readonly recovery: Recovery;
  /** The good work of each process since its last failure. */
  readonly streaks: Readonly<Record<string, Streak>>;
}

interface Observations extends Pick<Evidence, 'now' | 'processes' | 'gap'> {
  readonly tally: Tally;
  /** The counts of each app and signal at the time of the halt. */
  readonly rows: readonly Row<Work>[];
}

type InstanceResult = 'recovered' | 'failing' | 'gone' | 'unproven';

export const newWatch: RecoveryWatch = {
  recovery: { state: 'watching', seconds: null, failing: [], gone: [] },
  streaks: {},
};

const maxNames = 50;
/** The first report may include requests that began before the halt. */
const toleratedFailedReports = 1;

export const hasFailed = ({ hasRejected, lostAt }: PickedInstance): boolean =>
  hasRejected === true || lostAt !== undefined;

/** Skips the instances that were replaced or scaled in before the halt, and apps that never read the change. */
function formerHoldersOf(
  { picked, isRead }: AppProgress,
  hasProcess: (instance: string) => boolean,
): readonly PickedInstance[] {
  if (isRead === false && !picked.some(hasFailed)) return [];
  const remaining = picked.filter(
    ({ instance, leftAt, isReplaced }) => hasProcess(instance) || (leftAt === undefined && !isReplaced),
  );
  // If all have left, the change may have made them exit, so they are reported as gone.
  return remaining.length > 0 ? remaining : picked;
}

export function watchRecovery(watch: RecoveryWatch, rollout: Progress, observations: Observations): RecoveryWatch {
  const { now, gap, tally, rows } = observations;
  const running = groupBy(
    observations.processes.filter(({ isConnected, hasLeft }) => isConnected && !hasLeft),
    keyOf,
  );
  // A process keeps its streak while it reconnects.
  const streaks = { ...watch.streaks };
  const haltedAt = rollout.stateChangedAt;
  let recoveredAt = haltedAt;
  const results: Record<InstanceResult, string[]> = { recovered: [], failing: [], gone: [], unproven: [] };
  for (const app of rollout.apps) {
    const appRows = rows.filter((row) => row.app === app.app);
    const processesOf = (instance: string): readonly ObservedProcess[] =>
      running.get(keyOf({ app: app.app, instance })) ?? [];
    for (const { instance } of formerHoldersOf(app, (name) => processesOf(name).length > 0)) {
      const processResults: InstanceResult[] = [];
      for (const process of processesOf(instance)) {
        const key = processKeyOf(process);
        const workSinceHalt = countedFor(tally, 'after', process) ?? noCounters;
        const streak = extendStreak(streaks[key] ?? newStreak, workSinceHalt, { app, rows: appRows, now });
        streaks[key] = streak;
        recoveredAt = Math.max(recoveredAt, streak.firstGoodAt ?? now);
        processResults.push(isSilent(process, now) ? 'failing' : resultOf(streak));
      }
      const result = classifyInstance(processResults, { mayMissReports: gap !== null });
      results[result].push(nameOf({ app: app.app, instance }));
    }
  }
  return { streaks, recovery: toRecovery(results, recoveredAt - haltedAt) };
}

/** An instance can have several processes, and the worst one decides. */
function classifyInstance(
  processResults: readonly InstanceResult[],
  { mayMissReports }: { readonly mayMissReports: boolean },
): InstanceResult {
  if (processResults.length === 0) return mayMissReports ? 'unproven' : 'gone';
  if (processResults.includes('failing')) return 'failing';
  return processResults.includes('unproven') ? 'unproven' : 'recovered';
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
