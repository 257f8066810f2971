// Decides at the start of each stage which instances of each app are holders (they get the change), and which are
// controls (they are compared with the holders). Each instance has a rank, a hash of its name. For each app, this sets:
// - `picked`: the instances that are holders by name, whatever their rank
// - `cut`: the rank up to which the other instances, including those that start later, are holders too
// - `reportCut`: the rank up to which those holders report their health, or null if all do
// - `controlCut`: the rank from which instances are controls
// An app has joined the rollout once it has a `cut`. cuts.rules.ts derives each instance's role from these fields.
// Times are on the cluster's clock, `consensus.now`.
import { groupBy } from '../../../common/group-by';
import { interleave } from '../../../common/interleave';
import { type Consumer, findConsumerOf } from '../../instances/consumers.rules';
import { summarizeEarlierEnds } from '../../judging/earlier-ends.rules';
import { groupsOf } from '../../judging/groups.rules';
import { type InstanceName, type Process, youthMs } from '../../judging/process.rules';
import {
  belowAllRanks,
  holderCountAt,
  maxApps,
  minRank,
  newApp,
  rankOf,
  reporterLimitOf,
  waitsForLastStage,
} from './cuts.rules';
import type { AppProgress } from './progress.rules';

/** The instances that watch a rollout's configs. */
export interface Audience {
  /** One process of each connected instance that can take part. */
  readonly participants: readonly Process[];
  /** The connected instances that cannot try an unpublished change, such as those with an old SDK. */
  readonly bystanders: readonly InstanceName[];
  /** The processes that ended in the last ten minutes, and were less than ten minutes old. */
  readonly ended: readonly Process[];
}

export interface CutInput extends Audience {
  readonly rolloutId: string;
  /** The share of each app's instances that get the change in this stage. */
  readonly percent: number;
  readonly now: number;
  /** The other projects that link the changed configs. Their apps take part too. */
  readonly consumers?: readonly Consumer[];
}

interface RankedInstance {
  readonly instance: string;
  readonly group: string;
  /** Whether its process started less than ten minutes ago. */
  readonly isYoung: boolean;
  readonly rank: number;
}

/** Returns the apps at the start of a stage. `previous` is empty for the first one. */
export function cutStage(previous: readonly AppProgress[], input: CutInput): readonly AppProgress[] {
  const participants = groupBy(input.participants, ({ app }) => app);
  const rankedOf = ({ app }: AppProgress): readonly RankedInstance[] => sortByRank(participants.get(app) ?? [], input);
  const apps = listApps(previous, participants, input);
  const joining = chooseApps(apps, rankedOf, input.percent);
  // The most holders per app that report their health. Picks are stored by name in the log, so it caps them too.
  const reporterLimit = reporterLimitOf(apps);
  return apps.map((app) => (joining.includes(app) ? cutApp(app, rankedOf(app), reporterLimit, input) : app));
}

/** Returns the known apps and the new ones, each with its current number of participants as its `size`. */
function listApps(
  previous: readonly AppProgress[],
  participants: ReadonlyMap<string, readonly Process[]>,
  input: CutInput,
): readonly AppProgress[] {
  const known = new Map(previous.map((app) => [app.app, app]));
  const bystanders = groupBy(input.bystanders, ({ app }) => app);
  // Ended processes show how often an app normally crashes or exits, but only before the rollout. Later, the change may
  // have ended them.
  const isFirstStage = previous.length === 0;
  const ended = groupBy(isFirstStage ? input.ended : [], ({ app }) => app);
  // The projects alternate, so that one with many apps leaves room for the others below `maxApps`.
  const byProject = groupBy([...participants.keys()].sort(), (app) => findConsumerOf(input.consumers ?? [], app));
  const names = new Set([...known.keys(), ...interleave(byProject.values()), ...bystanders.keys(), ...ended.keys()]);

  return [...names].slice(0, maxApps).map((name) => {
    const running = participants.get(name) ?? [];
    const app = known.get(name) ?? {
      ...newApp(name),
      ...summarizeEarlierEnds(ended.get(name) ?? [], running, input.now),
    };
    return { ...app, size: running.length, bystanders: bystanders.get(name)?.length ?? 0 };
  });
}

/** Returns the apps that get holders in this stage. An app with only one instance normally waits for the last stage. */
function chooseApps(
  apps: readonly AppProgress[],
  rankedOf: (app: AppProgress) => readonly RankedInstance[],
  percent: number,
): readonly AppProgress[] {
  // Every app takes part in the last stage. Before that, an app must have joined already, or have several instances.
  const chosen = apps.filter((app) => percent === 100 || !waitsForLastStage(app) || (app.size ?? 0) > 1);
  // Short-lived apps, such as cron jobs, cannot prove a change healthy, so the stage needs at least one other app.
  if (chosen.some(({ isShortLived }) => !isShortLived)) return chosen;
  // Nothing else can try the change, so one app with a single instance joins now.
  const singleInstances = apps
    .filter(({ size }) => size === 1)
    .flatMap((app) => rankedOf(app).map((instance) => ({ ...instance, app })));
  const [preferred] = singleInstances.sort(byPreference);
  return preferred ? [...chosen, preferred.app] : chosen;
}

const sortByRank = (processes: readonly Process[], { rolloutId, now }: CutInput): readonly RankedInstance[] =>
  processes
    .map(({ app, instance, group, startedAt }) => ({
      instance,
      group,
      isYoung: now - startedAt < youthMs,
      rank: rankOf(rolloutId, { app, instance }),
    }))
    .sort((a, b) => a.rank - b.rank);

/** Young instances come last, because they may be in a crash loop, which would be blamed on the change. */
const byPreference = (a: RankedInstance, b: RankedInstance): number =>
  Number(a.isYoung) - Number(b.isYoung) || a.rank - b.rank;

/** Picks the holders of one app, and sets its cuts. `ranked` is its instances, the lowest rank first. */
function cutApp(
  app: AppProgress,
  ranked: readonly RankedInstance[],
  reporterLimit: number,
  { percent, now }: CutInput,
): AppProgress {
  const holderCount = holderCountAt(ranked.length, percent);
  // If there are too many holders to pick them all, ranks alone decide, and only the lowest ones are picked and report.
  const isSampled = holderCount > reporterLimit;
  const preferred = isSampled ? ranked : ranked.toSorted(byPreference);
  const earlierNames = new Set(app.picked.map(({ instance }) => instance));
  const earlier = ranked.filter(({ instance }) => earlierNames.has(instance));
  const picked = addPicks(earlier, preferred, Math.min(holderCount, reporterLimit));
  const added = [...picked].filter(({ instance }) => !earlierNames.has(instance));

  const unpicked = ranked.filter((instance) => !picked.has(instance));
  const pickedCut = findPickedCut(ranked, unpicked);
  // In a sampled app, the cut includes the stage's whole share, and the holders above `pickedCut` do not report.
  const stageCut = isSampled ? (ranked[holderCount - 1]?.rank ?? belowAllRanks) : pickedCut;
  return {
    ...app,
    // A cut never falls, so that no holder loses the change.
    cut: Math.max(app.cut ?? belowAllRanks, stageCut),
    reportCut: isSampled ? pickedCut : null,
    controlCut: findControlCut(unpicked, reporterLimit),
    picked: [...app.picked, ...added.map(({ instance }) => ({ instance, pickedAt: now }))],
  };
}

/**
 * Returns the highest rank up to which every instance is picked. Picks need not follow the ranks: if the ranks are 10,
 * 20, 30 and 40, and all but 30 are picked, the result is 20.
 */
function findPickedCut(ranked: readonly RankedInstance[], unpicked: readonly RankedInstance[]): number {
  const [lowestUnpicked] = unpicked;
  const pickedPrefix = lowestUnpicked ? ranked.filter(({ rank }) => rank < lowestUnpicked.rank) : ranked;
  return pickedPrefix.at(-1)?.rank ?? belowAllRanks;
}

/** The controls are the unpicked instances with the highest ranks, which are the last to become holders. */
function findControlCut(unpicked: readonly RankedInstance[], reporterLimit: number): number {
  const maxControls = Math.ceil(reporterLimit / 2);
  const lowestControl = unpicked.at(-maxControls);
  // If fewer than `maxControls` are unpicked, all of them are controls.
  return lowestControl?.rank ?? minRank;
}

/** Keeps the earlier picks, adds one instance of each group (such as a zone) that has none, and fills up to `count`. */
function addPicks(
  earlier: readonly RankedInstance[],
  preferred: readonly RankedInstance[],
  count: number,
): ReadonlySet<RankedInstance> {
  const picked = new Set(earlier);
  for (const [, members] of groupsOf(preferred)) {
    const [first] = members;
    if (first && !members.some((member) => picked.has(member))) picked.add(first);
  }
  for (const instance of preferred) {
    if (picked.size < count) picked.add(instance);
  }
  return picked;
}
