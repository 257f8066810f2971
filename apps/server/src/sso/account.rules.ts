import type { StateView } from '../consensus/state/state';
import type { WritableState } from '../consensus/state/transaction';
import { userGroups } from '../users/user-groups.table';
import { providerSessions } from './provider-sessions.table';

/** A user's current groups according to the identity provider. */
export interface ProviderGroups {
  /** Null if the groups are unknown, in which case the stored groups are left unchanged. */
  readonly groups: readonly string[] | null;
  /** Members of this group are system administrators. */
  readonly adminGroup: string | null;
}

/** Recorded in the audit log, because group membership grants permissions. */
export interface GroupChange {
  readonly joined: readonly string[];
  readonly left: readonly string[];
}

export function syncGroups(
  state: WritableState,
  userId: string,
  { groups, adminGroup }: ProviderGroups,
  modIndex: number,
): GroupChange {
  if (groups === null) return { joined: [], left: [] };
  const requested = new Set(groups);
  const before = Array.from(state.of(userGroups).list('byUser', [userId]), ({ group }) => group);
  const left = before.filter((group) => !requested.has(group));
  for (const group of left) state.of(userGroups).delete(userId, group);
  for (const group of requested) {
    const isAdmin = group === adminGroup;
    if (state.of(userGroups).get(userId, group)?.isAdmin !== isAdmin)
      state.of(userGroups).put({ userId, group, isAdmin, modIndex });
  }
  return { joined: [...requested].filter((group) => !before.includes(group)), left };
}

/** Returns true if `syncGroups` would change nothing. */
export function hasGroups(state: StateView, userId: string, { groups, adminGroup }: ProviderGroups): boolean {
  if (groups === null) return true;
  const requested = new Set(groups);
  const stored = [...state.of(userGroups).list('byUser', [userId])];
  return (
    stored.length === requested.size &&
    stored.every(({ group, isAdmin }) => requested.has(group) && isAdmin === (group === adminGroup))
  );
}

const maxListedGroups = 10;

/** Returns a suffix such as `, joined "operators"`, or an empty string if nothing changed. */
export function describeChange({ joined, left }: GroupChange): string {
  const parts = Object.entries({ joined, left }).filter(([, groups]) => groups.length > 0);
  return parts.map(([verb, groups]) => `, ${verb} ${formatGroups(groups)}`).join('');
}

function formatGroups(groups: readonly string[]): string {
  const quoted = groups.slice(0, maxListedGroups).map((group) => JSON.stringify(group));
  return [...quoted, ...(groups.length > maxListedGroups ? [`${groups.length - maxListedGroups} more`] : [])].join(
    ', ',
  );
}

/** Returns false if the user has signed in again since the check started, which makes the check's result stale. */
export const isSameSession = (state: StateView, userId: string, askedAt: string): boolean =>
  state.of(providerSessions).get(userId)?.askedAt === askedAt;
