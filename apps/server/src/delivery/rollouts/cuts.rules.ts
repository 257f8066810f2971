// Which instances use the candidates. An instance holds them if its rank is at most the cut of its app.
import { hash } from 'node:crypto';
import type { Rollout } from '../../content/write-gate/tables/rollout.entity';
import { stagesOf } from '../../content/write-gate/stages.rules';
import type { Stage } from '../../content/write-gate/stages.rules';

export interface InstanceName {
  readonly app: string;
  readonly instance: string;
}

/** An instance whose health decides the rollout. */
export interface PickedInstance {
  readonly instance: string;
  /** Times are in milliseconds since the epoch. */
  readonly pickedAt: number;
  /** When it crashed or was last heard from, as long as that counts against the rollout. */
  readonly lostAt?: number;
  /** For each restart without a goodbye, the client ID of a process that ended. */
  readonly crashes?: readonly string[];
  /** Whether it has made up for a loss. */
  readonly isReplacement?: true;
  readonly hasRejected?: true;
}

export interface AppProgress {
  readonly app: string;
  /** Null while the app waits for the last stage. */
  readonly cut: number | null;
  /** Holders above this rank report only rejections. Null if all holders report. */
  readonly reportCut: number | null;
  /** The last stage in which the cut was raised because no holder was left. */
  readonly raisedInStage?: number;
  readonly picked: readonly PickedInstance[];
}

export const maxRank = 2 ** 48 - 1;
/** Further apps get the candidates in the last stage, and only their rejections count. */
export const maxApps = 200;
const maxReportersPerApp = 200;
/** Bounds the names in the log if there are many apps. */
const maxReporters = 2_000;
/** Leaves room for the instances that replace lost ones. */
export const maxPickedPerApp = 2 * maxReportersPerApp;
export const maxPicked = 2 * maxReporters;

/** Clients compute the same number, so this never changes. */
export const rankOf = (rolloutId: string, { app, instance }: InstanceName): number =>
  Number.parseInt(hash('sha256', JSON.stringify([rolloutId, app, instance]), 'hex').slice(0, 12), 16);

export const appsOf = ({ apps }: Pick<Rollout, 'apps'>): readonly AppProgress[] => JSON.parse(apps) as AppProgress[];

export const stageOf = (rollout: Pick<Rollout, 'stages' | 'stage'>): Stage =>
  stagesOf(rollout)?.[rollout.stage - 1] ?? { percent: 100, seconds: 0 };

export const isLastStage = (rollout: Pick<Rollout, 'stages' | 'stage'>): boolean => stageOf(rollout).percent === 100;

/** `progress` is undefined for an app that the rollout has not seen. */
export const holds = (progress: AppProgress | undefined, rank: number, isLast: boolean): boolean =>
  isLast || rank <= (progress?.cut ?? -1);

export const reports = (progress: AppProgress | undefined, rank: number, isLast: boolean): boolean =>
  holds(progress, rank, isLast) && rank <= (progress?.reportCut ?? maxRank);

interface RankedInstance {
  readonly instance: string;
  readonly rank: number;
}

/** Returns the distinct instances of each app, lowest rank first. */
function rankByApp(rolloutId: string, names: readonly InstanceName[]): ReadonlyMap<string, readonly RankedInstance[]> {
  const instancesByApp = new Map<string, Set<string>>();
  for (const { app, instance } of names) instancesByApp.set(app, (instancesByApp.get(app) ?? new Set()).add(instance));
  return new Map(
    [...instancesByApp.keys()].sort().map((app) => [
      app,
      Array.from(instancesByApp.get(app) ?? [], (instance) => ({
        instance,
        rank: rankOf(rolloutId, { app, instance }),
      })).sort((a, b) => a.rank - b.rank),
    ]),
  );
}

export interface CutInput {
  readonly rolloutId: string;
  readonly percent: number;
  /** The connected instances that can take part. */
  readonly participants: readonly InstanceName[];
  readonly now: number;
}

/** Returns the apps at the start of a stage. `previous` is empty for the first one. */
export function cutStage(previous: readonly AppProgress[], input: CutInput): readonly AppProgress[] {
  const ranked = rankByApp(input.rolloutId, input.participants);
  const isLast = input.percent === 100;
  const known = new Set(previous.map(({ app }) => app));
  const newNames = previous.length === 0 || isLast ? [...ranked.keys()].filter((app) => !known.has(app)) : [];
  const apps = [...previous, ...newNames.map((app) => ({ app, cut: null, reportCut: null, picked: [] }))].slice(
    0,
    maxApps,
  );
  const instancesOf = ({ app }: AppProgress): readonly RankedInstance[] => ranked.get(app) ?? [];
  const tried = new Set(apps.filter((app) => isLast || app.cut !== null || instancesOf(app).length > 1));
  // An app's only instance waits for the last stage, unless there is nothing else to try the candidates on.
  const lowestRankOf = (app: AppProgress): number => instancesOf(app)[0]?.rank ?? Infinity;
  if (tried.size === 0)
    for (const app of apps.toSorted((a, b) => lowestRankOf(a) - lowestRankOf(b)).slice(0, 1)) tried.add(app);
  return apps.map((app) => (tried.has(app) ? cutApp(app, instancesOf(app), apps.length, input) : app));
}

/** Picks new holders for the named apps, whose holders have all shut down. */
export function raiseCuts(
  apps: readonly AppProgress[],
  names: readonly string[],
  stage: number,
  input: CutInput,
): readonly AppProgress[] {
  const ranked = rankByApp(input.rolloutId, input.participants);
  return apps.map((app) =>
    names.includes(app.app)
      ? { ...cutApp(app, ranked.get(app.app) ?? [], apps.length, input), raisedInStage: stage }
      : app,
  );
}

function cutApp(
  progress: AppProgress,
  ranked: readonly RankedInstance[],
  appCount: number,
  { percent, now }: CutInput,
): AppProgress {
  const lastHolder = ranked[Math.ceil((ranked.length * percent) / 100) - 1];
  const cut = percent === 100 ? maxRank : Math.max(progress.cut ?? -1, lastHolder?.rank ?? -1);
  const limit = Math.min(maxReportersPerApp, Math.floor(maxReporters / appCount));
  const holders = ranked.filter(({ rank }) => rank <= cut);
  const reportCut = holders.length > limit ? (holders[limit - 1]?.rank ?? null) : null;
  const reporters = new Set(holders.slice(0, limit).map(({ instance }) => instance));
  const connected = new Set(ranked.map(({ instance }) => instance));
  // A connected instance that no longer has to report must not count as silent.
  const kept = progress.picked.filter(({ instance }) => reporters.has(instance) || !connected.has(instance));
  for (const { instance } of kept) reporters.delete(instance);
  const picked = [...kept, ...Array.from(reporters, (instance) => ({ instance, pickedAt: now }))];
  return { ...progress, cut, reportCut, picked };
}
