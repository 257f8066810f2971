// A group is the instances of an app that share a label, such as a zone. Each is also judged by itself.
import { groupBy } from '../../common/group-by';

const maxGroups = 20;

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

/** The group name of a comparison that covers all instances of an app. */
export const wholeApp = '';

export const describeScope = (app: string, group: string): string => (group === wholeApp ? app : `${app} (${group})`);
