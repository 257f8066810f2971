// Decides at the start of each stage which instances hold the candidates, and which are compared with them.
import { hash } from 'node:crypto';
import { groupBy } from '../../../common/group-by';
import { interleave } from '../../../common/interleave';
import { findConsumerOf } from '../../instances/consumers.rules';
import type { Consumer } from '../../instances/consumers.rules';
import { summarizeEarlierEnds } from '../../judging/earlier-ends.rules';
import { groupsOf } from '../../judging/groups.rules';
import { youthMs } from '../../judging/process.rules';
import type { InstanceName, Process, Role } from '../../judging/process.rules';
import type { AppProgress, Progress } from './progress.rules';

export const maxRank = 2 ** 48 - 1;
/** Further apps get the candidates in the last stage, and only their rejections count. */
export const maxApps = 200;
const maxReportersPerApp = 200;
/** Bounds the names in the log if there are many apps. */
export const maxReporters = 2_000;

/** Returns how many holders of each app report. Half as many controls do. */
export const reporterLimitOf = (apps: readonly AppProgress[]): number =>
  Math.min(maxReportersPerApp, Math.floor(maxReporters / apps.length));

/** Clients compute the same number, so this never changes. */
export const rankOf = (rolloutId: string, { app, instance }: InstanceName): number =>
  Number.parseInt(hash('sha256', JSON.stringify([rolloutId, app, instance]), 'hex').slice(0, 12), 16);

export const waitsForLastStage = ({ cut }: AppProgress): boolean => cut === null;

/** No rank is this low, so an app with this cut takes part only with the instances that are picked by name. */
const pickedOnlyCut = -1;

export const joinEarly = (app: AppProgress): AppProgress => ({ ...app, cut: pickedOnlyCut });

export const holderCountAt = (count: number, percent: number): number => Math.ceil((count * percent) / 100);

/**
 * Release 0.4.0 chose no controls, so all other instances are controls, unless there are too many. Without their
 * reports, the instances that reconnect during the upgrade would look like replacements for lost holders.
 */
const controlCutOf = ({ controlCut, reportCut, picked }: AppProgress, percent: number): number =>
  controlCut ?? (reportCut === null && picked.length <= holderCountAt(maxReportersPerApp, percent) ? 0 : Infinity);

export type RoleLookup = (name: InstanceName, rank?: number) => Role;

export function rolesOf({ rolloutId, percent, apps }: Pick<Progress, 'rolloutId' | 'percent' | 'apps'>): RoleLookup {
  const byApp = new Map(apps.map((app) => [app.app, app]));
  const pickedByApp = new Map(apps.map(({ app, picked }) => [app, new Set(picked.map(({ instance }) => instance))]));
  // The cut of a small app can be anywhere. Without this bound, it could cover most instances that start later.
  const maxCut = (maxRank * percent) / 100;
  return (name, rank = rankOf(rolloutId, name)) => {
    if (pickedByApp.get(name.app)?.has(name.instance)) return 'holder';
    const app = byApp.get(name.app);
    if (percent === 100 || rank <= Math.min(app?.cut ?? -1, maxCut))
      return rank <= (app?.reportCut ?? maxRank) ? 'holder' : 'unjudged-holder';
    return app && rank >= controlCutOf(app, percent) ? 'control' : 'none';
  };
}

/** Returns a string that changes whenever a role may have. */
export const selectionOf = ({ stage, apps }: Progress): string =>
  JSON.stringify([stage, apps.map(({ controlCut, picked }) => [controlCut, picked.map(({ instance }) => instance)])]);

/** The readers of a rollout's configs. */
export interface Audience {
  /** One process of each connected instance that can take part. */
  readonly participants: readonly Process[];
  /** The connected instances that cannot use candidates. */
  readonly bystanders: readonly InstanceName[];
  /** The processes that ended young in the last ten minutes. */
  readonly ended: readonly Process[];
}

export interface CutInput extends Audience {
  readonly rolloutId: string;
  readonly percent: number;
  readonly now: number;
  /** The projects whose apps take part besides the owner's. */
  readonly consumers?: readonly Consumer[];
}

interface RankedInstance {
  readonly instance: string;
  readonly group: string;
  readonly isYoung: boolean;
  readonly rank: number;
}

export const newApp = (app: string): AppProgress => ({
  app,
  cut: null,
  reportCut: null,
  controlCut: 0,
  picked: [],
  hasWorked: false,
});

/** Returns the apps at the start of a stage. `previous` is empty for the first one. */
export function cutStage(previous: readonly AppProgress[], input: CutInput): readonly AppProgress[] {
  const participants = groupBy(input.participants, ({ app }) => app);
  const bystanders = groupBy(input.bystanders, ({ app }) => app);
  // Once the rollout runs, the candidate may be why a process has ended.
  const ended = groupBy(previous.length === 0 ? input.ended : [], ({ app }) => app);
  const known = new Map(previous.map((app) => [app.app, app]));
  // The projects take turns, so that one with many apps leaves room for the others.
  const byProject = groupBy([...participants.keys()].sort(), (app) => findConsumerOf(input.consumers ?? [], app));
  const names = new Set([...known.keys(), ...interleave(byProject.values()), ...bystanders.keys(), ...ended.keys()]);
  const apps = [...names].slice(0, maxApps).map((name) => {
    const running = participants.get(name) ?? [];
    const app = known.get(name) ?? {
      ...newApp(name),
      ...summarizeEarlierEnds(ended.get(name) ?? [], running, input.now),
    };
    return { ...app, size: running.length, bystanders: bystanders.get(name)?.length ?? 0 };
  });
  const rankedOf = ({ app }: AppProgress): readonly RankedInstance[] => rank(participants.get(app) ?? [], input);
  const tried = apps.filter(({ cut, size }) => input.percent === 100 || cut !== null || size > 1);
  // An app's only instance waits for the last stage, unless there is nothing else to try the candidates on.
  if (tried.every(({ isShortLived }) => isShortLived)) {
    const singles = apps.flatMap((app) => (app.size === 1 ? rankedOf(app).map((only) => ({ ...only, app })) : []));
    const [first] = singles.sort(byPreference);
    if (first) tried.push(first.app);
  }
  return apps.map((app) => (tried.includes(app) ? cutApp(app, rankedOf(app), reporterLimitOf(apps), input) : app));
}

const rank = (processes: readonly Process[], { rolloutId, now }: CutInput): readonly RankedInstance[] =>
  processes
    .map(({ app, instance, group, startedAt }) => ({
      instance,
      group,
      isYoung: now - startedAt < youthMs,
      rank: rankOf(rolloutId, { app, instance }),
    }))
    .sort((a, b) => a.rank - b.rank);

/** A young instance may be in a crash loop, which would be blamed on the change. */
const byPreference = (a: RankedInstance, b: RankedInstance): number =>
  Number(a.isYoung) - Number(b.isYoung) || a.rank - b.rank;

function cutApp(
  app: AppProgress,
  ranked: readonly RankedInstance[],
  limit: number,
  { percent, now }: CutInput,
): AppProgress {
  const share = holderCountAt(ranked.length, percent);
  // The log cannot name every holder of a large app, so ranks alone decide there.
  const isSampled = share > limit;
  const preferred = isSampled ? ranked : ranked.toSorted(byPreference);
  const earlier = new Set(app.picked.map(({ instance }) => instance));
  const chosen = new Set(ranked.filter(({ instance }) => earlier.has(instance)));
  for (const [, members] of groupsOf(preferred))
    if (members[0] && !members.some((member) => chosen.has(member))) chosen.add(members[0]);
  for (const next of preferred) if (chosen.size < Math.min(share, limit)) chosen.add(next);

  const others = ranked.filter((other) => !chosen.has(other));
  const lastChosenRank = ranked.findLast(({ rank }) => rank < (others[0]?.rank ?? Infinity))?.rank ?? -1;
  const added = [...chosen].filter(({ instance }) => !earlier.has(instance));
  return {
    ...app,
    cut: Math.max(app.cut ?? -1, isSampled ? (ranked[share - 1]?.rank ?? -1) : lastChosenRank),
    reportCut: isSampled ? lastChosenRank : null,
    controlCut: others.at(-Math.ceil(limit / 2))?.rank ?? 0,
    picked: [...app.picked, ...added.map(({ instance }) => ({ instance, pickedAt: now }))],
  };
}
