// The parts of the comparison between holders and controls that all signals share.
import { groupBy } from '../../../common/group-by';
import type { VersionChain } from '../../../storage/consensus/command';
import type { Progress } from './progress.rules';

/** Older nodes know nothing of controls, groups and signals. */
export const comparingRollouts = { since: 5 } as const satisfies VersionChain;

/** A process is young for this long, and nodes remember the end of a young process for as long. */
export const youthMs = 600_000;
const maxGroups = 20;

/** Measures how unlikely so many events are by chance: the log-likelihood ratio of a Poisson count. */
export const excessOf = (count: number, expected: number): number =>
  count > expected ? count * Math.log(count / expected) - (count - expected) : 0;

/** Shrinks a duration in proportion for stages under ten minutes, to no less than a twelfth. */
export const scaleToStage = (ms: number, { stageMs }: Pick<Progress, 'stageMs'>): number =>
  Math.round(ms * Math.min(1, Math.max(1 / 12, stageMs / 600_000)));

/** Change health gives this label to the processes that have restarted with a pending change. */
export const restartedGroup = 'restarted instances';

/** Returns the members of an app's largest groups. A group needs at least two instances, unless it is the restarted. */
export function groupsOf<Member extends { readonly group: string; readonly instance: string }>(
  members: readonly Member[],
): readonly (readonly [group: string, members: readonly Member[]])[] {
  const labeled = members.filter(({ group }) => group !== '');
  return [...groupBy(labeled, ({ group }) => group)]
    .filter(([name, group]) => name === restartedGroup || group.some(({ instance }) => instance !== group[0].instance))
    .sort(([, a], [, b]) => b.length - a.length)
    .slice(0, maxGroups);
}

/** Evidence against the change. Unless it is conclusive, it only delays the stage. */
export interface Finding {
  readonly isConclusive: boolean;
  readonly text: string;
  readonly advice?: string | undefined;
  /** When it becomes conclusive, unless the holders recover. */
  readonly haltsAt?: number | undefined;
}

/** The group name of a comparison that covers all instances of an app. */
export const wholeApp = '';

export const describeScope = (app: string, group: string): string => (group === wholeApp ? app : `${app} (${group})`);
