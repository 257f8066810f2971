// Decides whether the former holders, the instances that had a rollout's change, work again after its halt. The leader
// calls `watchRecovery` with each new set of reports. Only good work counts, such as successful responses or jobs. An
// instance that is merely connected, or gets no traffic, proves no recovery.
//
// A streak is the good work of an instance since the halt or its last relapse. See ../../judging/streak.rules.ts. A
// signal is one measure of work, such as responses. Times are in milliseconds since the epoch.
// A process is pending if it needs a restart to use a config's current value. A load is a start or reload of a service
// by its agent.
import { groupBy } from '../../../common/group-by';
import { listNames } from '../../../common/problems/list-names';
import { type Counters, noCount, noCounters, subtract } from '../../instances/counters.rules';
import { instanceKeyOf } from '../../instances/instance';
import { hasMostlyFailed } from '../../judging/failures.rules';
import { isPending, isSilent, nameOf, type ObservedProcess, reportOf } from '../../judging/process.rules';
import { reportIntervalOf } from '../../judging/report-periods.rules';
import { isResponsesOrOutcomes, type Work } from '../../judging/signals.rules';
import { extendStreak, newStreak, type Streak } from '../../judging/streak.rules';
import { scaleToStage } from '../../judging/trial.rules';
import { addCounters } from '../../judging/work.rules';
import type { Evidence } from '../rule/evidence.rules';
import type { AppProgress, PickedInstance, Progress } from '../rule/progress.rules';
import { isHarmed, type Row, toSignalAtFailure } from './findings.rules';
import { pendingReportMs } from './recovery-window.rules';
import { type Tally, totalOfProcess } from './tally.rules';

export const recoveryStates = ['watching', 'recovered', 'failing', 'unknown'] as const;

export interface Recovery {
  /** `unknown` if no instance was affected, or if the time for watching ended without proof. */
  readonly state: (typeof recoveryStates)[number];
  /** The time from the halt until all worked again. Null unless they have recovered. */
  readonly seconds: number | null;
  readonly failing: readonly string[];
  readonly gone: readonly string[];
  /** The instances that need a restart to use the published values. Releases before 0.8.0 did not store this. */
  readonly needRestart?: readonly string[];
}

/** These fields are optional because a streak that a leader of release 0.9.0 has handed over lacks them. */
interface InstanceStreak extends Streak {
  /** The instance's work since the halt. */
  readonly total?: Counters;
  /** Identifies its connected processes, or their pools. */
  readonly processIds?: readonly string[];
  /**
   * The `client` IDs of the processes that were seen to need no restart after the halt. If one of them needs a restart
   * later, the cause is another change.
   */
  readonly currentClients?: readonly string[];
}

/**
 * For each instance: whether it has done enough good work to prove a recovery, and how many reports have failed in
 * total. A relapse or a restart cancels the proof.
 */
type Streaks = Readonly<Record<string, InstanceStreak>>;

export interface RecoveryWatch {
  readonly recovery: Recovery;
  readonly streaks: Streaks;
}

/** `gap` is set if reports may be missing, as when a node is unreachable. */
interface Observations extends Pick<Evidence, 'now' | 'processes' | 'gap'> {
  /** The counts that each process has reported so far. `after` has those since the halt. See tally.rules.ts. */
  readonly tally: Tally;
  /** The counts of each app and signal at the time of the halt. findings.rules.ts labels those that were harmed. */
  readonly rows: readonly Row<Work>[];
}

/** `gone` means not connected, for any reason. `unproven` means that there is too little evidence either way. */
type InstanceResult = 'recovered' | 'failing' | 'gone' | 'unproven';

export const newWatch: RecoveryWatch = {
  recovery: { state: 'watching', seconds: null, failing: [], gone: [] },
  streaks: {},
};

/** Limits each list of instance names in a `Recovery`. */
const maxNames = 50;
/** The first report may include requests that began before the halt. */
const toleratedFailedReports = 1;
/** A process in a crash loop can work well briefly. A rollout with short stages scales this time down. */
const minUptimeAfterCrashMs = 30_000;

/** `lostAt` marks a process that crashed or went silent, whereas `leftAt` marks a clean shutdown. */
export const hasRejectedOrCrashed = ({ hasRejected, lostAt }: PickedInstance): boolean =>
  hasRejected === true || lostAt !== undefined;

/** An instance that had the change. */
interface FormerHolder {
  readonly app: AppProgress;
  readonly name: string;
  readonly hasCrashed: boolean;
  /** Includes the processes that have ended since the halt. */
  readonly processes: readonly ObservedProcess[];
  readonly connected: readonly ObservedProcess[];
}

export function watchRecovery(watch: RecoveryWatch, rollout: Progress, observations: Observations): RecoveryWatch {
  const processesByInstance = groupBy(observations.processes, instanceKeyOf);
  const holders = rollout.apps
    .filter((app) => mayBeAffected(app, observations.rows))
    .flatMap((app) => formerHoldersOf(app, processesByInstance));
  const streaks = extendStreaks(watch.streaks, holders, rollout, observations);

  const results: Record<InstanceResult, string[]> = { recovered: [], failing: [], gone: [], unproven: [] };
  for (const holder of holders) results[classifyInstance(holder, streaks, rollout, observations)].push(holder.name);

  // The duration is used only if all have recovered, in which case every streak has a `firstGoodAt`.
  const haltedAt = rollout.stateChangedAt;
  const recoveryTimes = holders.map((holder) => streakOf(streaks, holder).firstGoodAt ?? observations.now);
  const recovery = toRecovery(results, Math.max(...recoveryTimes) - haltedAt);
  const needRestart = holders
    .filter((holder) => needsRestart(holder, streakOf(streaks, holder), rollout))
    .map(({ name }) => name);
  return {
    streaks,
    recovery: { ...recovery, ...(needRestart.length > 0 && { needRestart: needRestart.slice(0, maxNames) }) },
  };
}

/**
 * Returns whether a process still runs with the halted value. Even a process that is older than the rollout can, for
 * example if a lazy Spring bean first read the config during it.
 */
const needsRestart = ({ connected }: FormerHolder, { currentClients }: InstanceStreak, rollout: Progress): boolean =>
  connected.some(
    (process) => isPending(process) && mayHaveCandidate(process, rollout) && !currentClients?.includes(process.client),
  );

/** Returns the next `currentClients`. A report counts only once clients have had the time to notice the halt. */
function listCurrentClients(
  { connected }: FormerHolder,
  { currentClients = [] }: InstanceStreak,
  rollout: Progress,
): readonly string[] {
  const settledAt = rollout.stateChangedAt + pendingReportMs;
  const isCurrent = (process: ObservedProcess): boolean =>
    currentClients.includes(process.client) || (!isPending(process) && (reportOf(process)?.at ?? 0) >= settledAt);
  return connected.filter(isCurrent).map(({ client }) => client);
}

/** A process that cannot have the halted value may still be pending, because of a later change to the same config. */
function mayHaveCandidate({ isAgent, loads, startedAt }: ObservedProcess, rollout: Progress): boolean {
  const load = isAgent ? loads?.at(-1) : undefined;
  if (!load) return startedAt <= rollout.stateChangedAt;
  return load.index === 0 || load.candidates.some((it) => it.rollout === rollout.rolloutId);
}

/** Returns whether the latest work of an instance may be from before its agent had replaced the halted value. */
function awaitsLoad({ connected }: FormerHolder, rollout: Progress, now: number): boolean {
  const agent = connected.find(({ isAgent }) => isAgent);
  const load = agent?.loads?.at(-1);
  if (!agent || !load) return false;
  const isSwitching = load.stoppedAt !== undefined || now - load.at < reportIntervalOf(rollout);
  return mayHaveCandidate(agent, rollout) || isSwitching;
}

/**
 * An app that never read the change has nothing to recover from. A holder can fail without reporting a read, though.
 * `isRead` is undefined if that is unknown, as for a rollout of release 0.4.0.
 */
function mayBeAffected({ app, isRead, picked: holders }: AppProgress, rows: readonly Row[]): boolean {
  const isKnownUnread = isRead === false;
  return !isKnownUnread || holders.some(hasRejectedOrCrashed) || rows.some((row) => row.app === app && isHarmed(row));
}

/**
 * `picked` names the holders that report, which in a large app are a sample. One that was replaced or has shut down
 * counts too, because an instance in a crash loop looks the same between two restarts.
 */
function formerHoldersOf(
  app: AppProgress,
  processesByInstance: ReadonlyMap<string, readonly ObservedProcess[]>,
): readonly FormerHolder[] {
  return app.picked.map(({ instance, lostAt }) => {
    const id = { app: app.app, instance };
    const processes = processesByInstance.get(instanceKeyOf(id)) ?? [];
    const connected = processes.filter(({ isConnected, hasLeft }) => isConnected && !hasLeft);
    return { app, name: nameOf(id), hasCrashed: lostAt !== undefined, processes, connected };
  });
}

const streakOf = (streaks: Streaks, { name }: FormerHolder): InstanceStreak => streaks[name] ?? newStreak;

/** The processes of an instance share a streak, because an agent counts nothing, and a worker may be short-lived. */
function extendStreaks(
  previous: Streaks,
  holders: readonly FormerHolder[],
  rollout: Progress,
  { tally, rows, now }: Observations,
): Streaks {
  const streaks = { ...previous };
  // An instance that is reconnecting keeps its streak.
  for (const holder of holders.filter(({ connected }) => connected.length > 0)) {
    const { app, name, processes, connected } = holder;
    const signals = rows.filter((row) => row.app === app.app).map((row) => toSignalAtFailure(row, app));
    const totals = processes.flatMap((process) => totalOfProcess(tally, 'after', process) ?? []);
    const total = totals.reduce(addCounters, noCounters);
    const processIds = connected.map(({ pool, client }) => pool ?? client);
    const known = streakOf(previous, holder);
    const continued = continueStreak(known, total, processIds);
    const streak = extendStreak(continued, total, { app, signals, now });
    // Good work with the halted value proves nothing about the published one.
    const hasOtherValues = needsRestart(holder, known, rollout) || awaitsLoad(holder, rollout, now);
    const kept = hasOtherValues ? restartStreak(streak, total) : streak;
    streaks[name] = { ...kept, total, processIds, currentClients: listCurrentClients(holder, known, rollout) };
  }
  return streaks;
}

const restartStreak = ({ failedReports }: Streak, start: Counters): Streak => ({ ...newStreak, start, failedReports });

/** Earlier good work must not vouch for a restarted instance, nor outweigh a new report in which most work failed. */
function continueStreak(streak: InstanceStreak, total: Counters, processIds: readonly string[]): Streak {
  const previousTotal = streak.total ?? streak.start;
  const hasRestarted = streak.processIds?.every((id) => !processIds.includes(id));
  const hasRelapsed = Object.entries(subtract(total, previousTotal).counts).some(
    ([signal, count]) => isResponsesOrOutcomes(signal) && hasMostlyFailed(count ?? noCount),
  );
  return hasRestarted || hasRelapsed ? restartStreak(streak, previousTotal) : streak;
}

function classifyInstance(
  holder: FormerHolder,
  streaks: Streaks,
  rollout: Progress,
  { now, gap }: Observations,
): InstanceResult {
  const { connected, hasCrashed } = holder;
  const mayMissReports = gap !== null;
  if (connected.length === 0) return mayMissReports ? 'unproven' : 'gone';
  if (connected.some((process) => isSilent(process, now))) return 'failing';
  const result = resultOf(streakOf(streaks, holder));
  // An agent stays connected while its service is down, so only a process that counts work shows that the service is up.
  const minUptimeMs = hasCrashed ? scaleToStage(minUptimeAfterCrashMs, rollout) : 0;
  const isUp = connected.some((process) => reportOf(process)?.counters && now - process.startedAt >= minUptimeMs);
  return result === 'recovered' && !isUp ? 'unproven' : result;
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

/** Returns the final result, once the time for watching is over. */
export const endRecovery = (recovery: Recovery): Recovery =>
  recovery.state === 'watching' ? { ...recovery, state: 'unknown' } : recovery;

/** Spring merges new values into its old ones, so a map entry that the change added survives the halt. */
const adviseRestart = (hasJvm: boolean): string =>
  `Restart any that read the value only at startup${hasJvm ? ', or that keep removed map entries (Spring)' : ''}.`;

/**
 * Returns the message for users. `wasHarmSeen` is false if the holders worked well with the change too. They would then
 * also work well if they had kept it, so the message adds advice. Once the result is final, no reports arrive, so the
 * message makes no claim about the present.
 */
export function describeRecovery(
  { state, seconds, failing, gone, needRestart = [] }: Recovery,
  { wasHarmSeen, isFinal, hasJvm }: Readonly<Record<'wasHarmSeen' | 'isFinal' | 'hasJvm', boolean>>,
): string {
  const restartAdvice = adviseRestart(hasJvm);
  const list = (names: readonly string[]): string => {
    const mayBeTruncated = names.length >= maxNames;
    return mayBeTruncated ? `${listNames(names)}, and possibly more` : listNames(names);
  };
  const missing = gone.length > 0 ? ` Not connected: ${list(gone)}. Check that they were restarted or replaced.` : '';
  const describeTrouble = (status: string, names: readonly string[]): string =>
    isFinal
      ? `When the watch ended, these were ${status}: ${list(names)}. Restart them, if you have not since.`
      : `Still ${status}: ${list(names)}. Restart them.`;
  if (needRestart.length > 0) {
    const otherFailing = failing.filter((name) => !needRestart.includes(name));
    const failures = otherFailing.length > 0 ? ` ${describeTrouble('failing', otherFailing)}` : '';
    return `${describeTrouble('running with the change, or an outdated value', needRestart)}${failures}${missing}`;
  }
  switch (state) {
    case 'recovered':
      return wasHarmSeen
        ? `Recovered within ${seconds} s.`
        : `They work normally, but they also did with the change. ${restartAdvice}`;
    case 'failing':
      return `${describeTrouble('failing', failing)} If other instances fail too, look for another cause.${missing}`;
    case 'watching':
      return `Waiting for the instances that had the change to handle requests or jobs.${missing}`;
    case 'unknown':
      return `Not all instances that had the change have handled requests or jobs successfully since. ${restartAdvice}${missing}`;
  }
}
