// A group is the instances of an app that share a label, such as a zone or a version, which a service sets with its
// SDK's option `group`. A change may harm only one group, so the signals are judged for the whole app, and also for
// each group by itself. Either is called a scope.
import { groupBy } from '../../common/group-by';

/** The label of a process that belongs to no group. */
export const noGroup = '';
/** The name of the scope that covers all instances of an app. Any other scope is named by its group's label. */
export const wholeApp = '';
/**
 * No service sets this label. After a published change that needs a restart, the server gives it to the processes that
 * have restarted, in place of their own. It is shown to users.
 */
export const restartedGroup = 'restarted instances';

/** Bounds an app's state, which has a scorecard for each signal in each group (see scorecard.rules.ts). */
const maxGroups = 20;

interface GroupMember {
  readonly group: string;
  readonly instance: string;
}

/**
 * A label forms a group only if at least two instances have it. `restartedGroup` is the exception, because the
 * instances that still use the old value would dilute the failures of a single restarted one.
 */
function isJudgedAsGroup(label: string, members: readonly GroupMember[]): boolean {
  if (label === noGroup) return false;
  // Several members can be processes of the same instance.
  return label === restartedGroup || members.some(({ instance }) => instance !== members[0]?.instance);
}

/** Takes processes, or anything else that belongs to an instance. Returns the largest groups, the largest first. */
export function groupsOf<Member extends GroupMember>(
  members: readonly Member[],
): readonly (readonly [group: string, members: readonly Member[]])[] {
  return [...groupBy(members, ({ group }) => group)]
    .filter(([label, labeled]) => isJudgedAsGroup(label, labeled))
    .sort(([, a], [, b]) => b.length - a.length)
    .slice(0, maxGroups);
}

export const isInScope = ({ group }: Pick<GroupMember, 'group'>, scope: string): boolean =>
  scope === wholeApp || group === scope;

export const describeScope = (app: string, scope: string): string => (scope === wholeApp ? app : `${app} (${scope})`);
