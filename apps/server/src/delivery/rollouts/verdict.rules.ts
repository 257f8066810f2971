// Decides from the evidence whether a stage has passed, must wait, or halts the rollout. Time alone passes nothing.
import { listNames } from '../../common/problems/list-names';
import { requiredResults } from './check-results.rules';
import type { CheckResult } from './check-results.rules';
import type { Rollout } from '../../content/write-gate/tables/rollout.entity';
import { checksOf } from '../../content/write-gate/stages.rules';
import { appsOf, isLastStage, maxApps, maxPicked, maxPickedPerApp, rankOf, reports, stageOf } from './cuts.rules';
import type { AppProgress, InstanceName, PickedInstance } from './cuts.rules';

export const healthStatuses = ['healthy', 'starting', 'rejected', 'dropped'] as const;
export type HealthStatus = (typeof healthStatuses)[number];

/** A holder's latest report. Times are in milliseconds since the epoch. */
export interface HealthReport {
  readonly status: HealthStatus;
  readonly isUsed: boolean;
  readonly reason: string | null;
  readonly at: number;
  readonly processStartedAt: number;
  readonly healthySince: number;
}

/** One process of a holder. Processes that share a name are one instance. */
export interface HolderProcess extends InstanceName {
  readonly client: string;
  readonly isConnected: boolean;
  readonly firstSeenAt: number;
  readonly lastSeenAt: number;
  /** Whether it shut down cleanly. */
  readonly hasLeft: boolean;
  readonly report: HealthReport | null;
}

export interface Evidence {
  readonly now: number;
  readonly processes: readonly HolderProcess[];
  /** The apps with a connected instance that could take part. */
  readonly connectedApps: ReadonlySet<string>;
  /** Why reports may be missing, or null if every node has answered and has been up long enough. */
  readonly gap: string | null;
  /** The results of each check in this stage, oldest first. */
  readonly checkResults: ReadonlyMap<string, readonly CheckResult[]>;
}

export type Outcome =
  | { readonly kind: 'halt'; readonly reason: string }
  | { readonly kind: 'wait'; readonly waitingFor: string }
  /** The named apps need new holders. */
  | { readonly kind: 'raise'; readonly apps: readonly string[]; readonly waitingFor: string }
  | { readonly kind: 'pass' };

export type HolderState = 'candidate' | 'healthy' | 'silent' | 'rejected';

export interface JudgedHolder extends InstanceName {
  readonly picked: PickedInstance;
  readonly state: HolderState;
  /** The oldest report of its live processes, if all of them are healthy. */
  readonly health: HealthReport | undefined;
  readonly isUsed: boolean;
  readonly rejection: string | undefined;
}

export interface Verdict {
  readonly outcome: Outcome;
  /** The apps with their picked instances and losses brought up to date. */
  readonly apps: readonly AppProgress[];
  readonly holders: readonly JudgedHolder[];
}

export const silentAfterMs = 30_000;
const maxRestarts = 2;
/** Fewer single restarts can be a coincidence, such as a redeployment that kills instances. */
const minCrashedInstances = 3;
const maxWaitMs = 3_600_000;
/** An instance that shuts down often returns under the same name, so it stays picked for a moment. */
const leaveGraceMs = 5_000;

export const nameOf = ({ app, instance }: InstanceName): string => `${app}/${instance}`;

export const describeRejection = (holder: InstanceName, reason: string | null | undefined): string =>
  `${nameOf(holder)} rejected the change${reason ? `: ${reason}` : '.'}`;

export function judge(rollout: Rollout, evidence: Evidence): Verdict {
  const judged = withNewHolders(rollout, evidence).map((progress) => ({
    progress,
    holders: judgeApp(progress, stageOf(rollout).seconds * 1_000, evidence),
  }));
  const apps = judged.map(({ progress, holders }) => ({ ...progress, picked: holders.map(({ picked }) => picked) }));
  const holders = judged.flatMap((app) => app.holders);
  const reason = findHaltReason(rollout, judged, evidence);
  return { apps, holders, outcome: reason ? { kind: 'halt', reason } : findProgress(rollout, judged, evidence) };
}

interface JudgedApp {
  readonly progress: AppProgress;
  readonly holders: readonly JudgedHolder[];
}

/** Adds the holders that connected after the stage started. */
function withNewHolders(rollout: Rollout, { processes, now }: Evidence): readonly AppProgress[] {
  const isLast = isLastStage(rollout);
  const apps = new Map(
    appsOf(rollout).map((progress) => [progress.app, { ...progress, picked: [...progress.picked] }]),
  );
  const known = new Set(
    [...apps.values()].flatMap(({ app, picked }) => picked.map(({ instance }) => keyOf({ app, instance }))),
  );
  for (const process of processes) {
    const { app, instance, hasLeft, isConnected, lastSeenAt } = process;
    // A process that crashed on startup is gone already. An older one may be a loss that no longer counts.
    const isRecent =
      !hasLeft && process.report?.status !== 'dropped' && (isConnected || now - lastSeenAt < leaveGraceMs);
    if (!isRecent || known.has(keyOf(process)) || known.size >= maxPicked) continue;
    if (!reports(apps.get(app), rankOf(rollout.requestId, process), isLast)) continue;
    if (!apps.has(app) && apps.size < maxApps) apps.set(app, { app, cut: -1, reportCut: null, picked: [] });
    const picked = apps.get(app)?.picked;
    if (!picked || picked.length >= maxPickedPerApp) continue;
    picked.push({ instance, pickedAt: now });
    known.add(keyOf(process));
  }
  return [...apps.values()];
}

export const keyOf = ({ app, instance }: InstanceName): string => JSON.stringify([app, instance]);

function judgeApp({ app, picked }: AppProgress, stageMs: number, evidence: Evidence): readonly JudgedHolder[] {
  const byInstance = new Map<string, HolderProcess[]>();
  for (const process of evidence.processes)
    if (process.app === app) byInstance.set(process.instance, [...(byInstance.get(process.instance) ?? []), process]);
  const holders = picked.flatMap(
    (entry) => judgeHolder(app, entry, byInstance.get(entry.instance) ?? [], evidence) ?? [],
  );
  const isHung = ({ instance }: JudgedHolder): boolean =>
    (byInstance.get(instance) ?? []).some(({ isConnected, report }) => isConnected && report?.status !== 'dropped');
  return forgiveLosses(holders, stageMs, isHung);
}

/** Redeployed instances often leave without a goodbye, so each new holder makes up for one loss after a whole stage. */
function forgiveLosses(
  holders: readonly JudgedHolder[],
  stageMs: number,
  isHung: (holder: JudgedHolder) => boolean,
): readonly JudgedHolder[] {
  const makesUpFor = ({ health }: JudgedHolder, { pickedAt, lostAt }: PickedInstance): boolean =>
    health !== undefined &&
    lostAt !== undefined &&
    health.processStartedAt > pickedAt &&
    health.at - Math.max(health.healthySince, lostAt) >= stageMs;
  const remaining = new Map(holders.map((holder) => [holder.instance, holder]));
  const markAsReplacement = ({ picked: { lostAt: _lostAt, ...picked }, ...holder }: JudgedHolder): void =>
    void remaining.set(holder.instance, { ...holder, picked: { ...picked, isReplacement: true } });
  for (const holder of holders) if (makesUpFor(holder, holder.picked)) markAsReplacement(holder);
  for (const lost of holders.filter((holder) => holder.state === 'silent' && !isHung(holder))) {
    const replacement = [...remaining.values()].find(
      (holder) => !holder.picked.isReplacement && holder.picked.lostAt === undefined && makesUpFor(holder, lost.picked),
    );
    if (!replacement) continue;
    markAsReplacement(replacement);
    remaining.delete(lost.instance);
  }
  return [...remaining.values()];
}

/** Returns undefined if the instance has shut down cleanly. */
function judgeHolder(
  app: string,
  entry: PickedInstance,
  processes: readonly HolderProcess[],
  { now, gap }: Evidence,
): JudgedHolder | undefined {
  const rejected = processes.find(({ report }) => report?.status === 'rejected');
  const crashes = gap === null ? findCrashes(processes) : [];
  const live = processes.filter(
    (process) => !process.hasLeft && (process.isConnected || !hasSuccessor(process, processes)),
  );
  const lastLeftAt = Math.max(...processes.flatMap(({ hasLeft, lastSeenAt }) => (hasLeft ? lastSeenAt : [])));
  const isGone =
    lastLeftAt > -Infinity && live.every(({ isConnected, lastSeenAt }) => !isConnected && lastSeenAt < lastLeftAt);
  // A goodbye after a crash does not erase the loss.
  const isLost = entry.lostAt !== undefined && entry.crashes !== undefined;
  if (isGone && !rejected && !isLost && now - lastLeftAt >= leaveGraceMs) return undefined;

  // One hung process makes the instance silent, even if its other processes report.
  const heardAt = ({ report, firstSeenAt }: HolderProcess): number =>
    report?.status === 'dropped' ? -Infinity : (report?.at ?? firstSeenAt);
  const connected = live.filter(({ isConnected }) => isConnected);
  const current = connected.length > 0 ? connected : live;
  const lastHeardAt = Math.max(
    entry.pickedAt,
    isGone ? lastLeftAt : current.length > 0 ? Math.min(...current.map(heardAt)) : 0,
  );
  const isSilent = now - lastHeardAt >= silentAfterMs;
  const healthyReports = current.flatMap(({ report }) => (report?.status === 'healthy' ? report : []));
  const isHealthy = !isSilent && !rejected && connected.length > 0 && healthyReports.length === current.length;
  const health = isHealthy ? healthyReports.toSorted((a, b) => a.at - b.at)[0] : undefined;

  const newCrashes = crashes.filter(({ clients }) => !clients.some((client) => entry.crashes?.includes(client)));
  const allCrashes = [...(entry.crashes ?? []), ...newCrashes.map(({ clients: [first] }) => first)].slice(-maxRestarts);
  let { lostAt } = entry;
  if (newCrashes.length > 0) lostAt = newCrashes.at(-1)?.at;
  else if (isSilent && gap === null) lostAt ??= lastHeardAt;
  // The same process is back, so it was only cut off for a while.
  else if (health && lostAt !== undefined && health.processStartedAt < lostAt && allCrashes.length === 0)
    lostAt = undefined;
  const { instance, pickedAt, isReplacement } = entry;
  return {
    app,
    instance,
    picked: {
      instance,
      pickedAt,
      ...(lostAt !== undefined && { lostAt }),
      ...(allCrashes.length > 0 && { crashes: allCrashes }),
      ...(isReplacement && { isReplacement }),
      ...(rejected && { hasRejected: true }),
    },
    state: rejected ? 'rejected' : isSilent ? 'silent' : health ? 'healthy' : 'candidate',
    health,
    isUsed: healthyReports.some(({ isUsed }) => isUsed),
    rejection: rejected && describeRejection({ app, instance }, rejected.report?.reason),
  };
}

/** A restart can reach one node shortly before another node notices that the old connection has closed. */
const overlapMs = 250;

const hasSuccessor = (process: HolderProcess, processes: readonly HolderProcess[]): boolean =>
  processes.some(
    ({ firstSeenAt }) => firstSeenAt > process.firstSeenAt && firstSeenAt >= process.lastSeenAt - overlapMs,
  );

interface Crash {
  readonly at: number;
  readonly clients: [string, ...string[]];
}

/** Returns when the instance ended without a goodbye and started again. Processes that ran side by side count once. */
function findCrashes(processes: readonly HolderProcess[]): readonly Crash[] {
  const crashed = processes.filter(
    (process) => !process.isConnected && !process.hasLeft && hasSuccessor(process, processes),
  );
  const crashes: Crash[] = [];
  for (const { client, firstSeenAt, lastSeenAt } of crashed.sort((a, b) => a.lastSeenAt - b.lastSeenAt)) {
    const last = crashes.at(-1);
    if (last && firstSeenAt < last.at) last.clients.push(client);
    else crashes.push({ at: lastSeenAt, clients: [client] });
  }
  return crashes;
}

function findHaltReason(
  rollout: Rollout,
  apps: readonly JudgedApp[],
  { gap, checkResults }: Evidence,
): string | undefined {
  const holders = apps.flatMap((app) => app.holders);
  const rejection = holders.find((holder) => holder.rejection)?.rejection;
  if (rejection) return rejection;
  const restarting = holders.find(({ picked }) => picked.crashes?.length === maxRestarts);
  if (restarting) return `${nameOf(restarting)} restarted twice without shutting down cleanly.`;
  for (const { progress, holders: picked } of gap === null ? apps : []) {
    const silent = picked.filter(({ state }) => state === 'silent').map(({ instance }) => instance);
    if (silent.length > 0 && silent.length * 2 >= picked.length)
      return `${silent.length} of ${picked.length} picked instances of ${progress.app} crashed, hang or are cut off: ${listNames(silent)}.`;
    const crashed = picked.flatMap(({ picked: { instance, crashes, lostAt } }) =>
      crashes && lostAt !== undefined ? instance : [],
    );
    if (crashed.length >= minCrashedInstances && crashed.length * 2 >= picked.length)
      return `${crashed.length} of ${picked.length} picked instances of ${progress.app} crashed and restarted: ${listNames(crashed)}.`;
  }
  for (const { name } of checksOf(rollout)) {
    const bad = checkResults.get(name)?.filter(({ outcome }) => outcome === 'bad') ?? [];
    if (bad.length >= requiredResults)
      return `The check ${JSON.stringify(name)} failed ${requiredResults} times: ${bad.at(-1)?.detail}`;
  }
  return undefined;
}

function findProgress(rollout: Rollout, apps: readonly JudgedApp[], evidence: Evidence): Outcome {
  const { now, gap, connectedApps } = evidence;
  if (rollout.state === 'paused') return { kind: 'wait', waitingFor: 'The rollout is paused.' };
  // The candidate may be why an app has shut down entirely. In the last stage, short-lived programs come and go.
  const mustHaveHolder = ({ app, cut }: AppProgress): boolean =>
    cut !== null && (connectedApps.has(app) || !isLastStage(rollout));
  const deserted = apps.flatMap(({ progress, holders }) =>
    holders.length === 0 && mustHaveHolder(progress) ? progress : [],
  );
  const raisable = deserted
    .filter(({ app, raisedInStage }) => raisedInStage !== rollout.stage && connectedApps.has(app))
    .map(({ app }) => app);
  const noHolder =
    deserted[0] &&
    `Every instance of ${deserted[0].app} that had the change has shut down. If the change is the cause, halt the rollout.`;
  if (noHolder && raisable.length > 0 && gap === null) return { kind: 'raise', apps: raisable, waitingFor: noHolder };
  const endsAt = stageEndOf(rollout);
  if (now < endsAt)
    return { kind: 'wait', waitingFor: gap ?? noHolder ?? 'The stage has not run for its full time yet.' };
  const waitingFor = gap ?? noHolder ?? findMissingEvidence(rollout, apps, evidence);
  if (waitingFor === undefined) return { kind: 'pass' };
  return now - Math.max(endsAt, Date.parse(rollout.stateChangedAt)) >= maxWaitMs
    ? { kind: 'halt', reason: `Waited for an hour. ${waitingFor}` }
    : { kind: 'wait', waitingFor };
}

export const stageEndOf = (rollout: Rollout): number =>
  Date.parse(rollout.stageStartedAt) + stageOf(rollout).seconds * 1_000;

function findMissingEvidence(
  rollout: Rollout,
  apps: readonly JudgedApp[],
  { checkResults }: Evidence,
): string | undefined {
  const [endsAt, stageMs] = [stageEndOf(rollout), stageOf(rollout).seconds * 1_000];
  const tried = apps.filter(({ holders }) => holders.length > 0);
  if (tried.length === 0) return 'No connected instance can try the change.';
  for (const { progress, holders } of tried) {
    const missing = holders.filter(
      ({ health, picked }) => !health || health.at < endsAt || picked.lostAt !== undefined,
    );
    if (missing.length * 10 > holders.length)
      return `${missing.length} of ${holders.length} picked instances of ${progress.app} have not proved healthy yet: ${listNames(missing.map(({ instance }) => instance))}.`;
    if (!holders.some(({ health }) => health && health.at - health.healthySince >= stageMs))
      return `No instance of ${progress.app} has been healthy for a whole stage yet.`;
  }
  if (!tried.some(({ holders }) => holders.some(({ isUsed }) => isUsed)))
    return 'No instance has read the changed configs yet.';
  for (const { name } of checksOf(rollout)) {
    const latest = checkResults.get(name)?.slice(-requiredResults) ?? [];
    const notGood = latest.findLast(({ outcome }) => outcome !== 'good');
    if (notGood || latest.length < requiredResults)
      return `The check ${JSON.stringify(name)} needs ${requiredResults} good results in a row.${notGood ? ` ${notGood.detail}` : ''}`;
  }
  return undefined;
}
