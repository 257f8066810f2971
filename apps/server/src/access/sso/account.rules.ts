import type { StateView } from '../../storage/consensus/state/state';
import type { WritableState } from '../../storage/consensus/state/transaction';
import { userGroups } from '../users/user-groups.table';
import { providerSessions } from './provider-sessions.table';

/** A user's current groups according to the identity provider. */
export interface ProviderGroups {
  /** Null leaves the stored groups unchanged. */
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
  const providerGroups = new Set(groups);
  const storedGroups = Array.from(state.of(userGroups).list('byUser', [userId]), ({ group }) => group);
  const left = storedGroups.filter((group) => !providerGroups.has(group));
  for (const group of left) state.of(userGroups).delete(userId, group);
  for (const group of providerGroups) {
    const isAdmin = group === adminGroup;
    if (state.of(userGroups).get(userId, group)?.isAdmin !== isAdmin)
      state.of(userGroups).put({ userId, group, isAdmin, modIndex });
  }
  return { joined: [...providerGroups].filter((group) => !storedGroups.includes(group)), left };
}

/** Returns true if `syncGroups` would change nothing. */
export function hasGroups(
  state: StateView,
  userId: string,
  { groups, adminGroup }: ProviderGroups & { readonly groups: readonly string[] },
): boolean {
  const providerGroups = new Set(groups);
  const stored = [...state.of(userGroups).list('byUser', [userId])];
  return (
    stored.length === providerGroups.size &&
    stored.every(({ group, isAdmin }) => providerGroups.has(group) && isAdmin === (group === adminGroup))
  );
}

const maxListedGroups = 10;

/** Returns a suffix such as `, joined "operators"`, or an empty string if nothing changed. */
export function describeChange({ joined, left }: GroupChange): string {
  const nonEmptyChanges = Object.entries({ joined, left }).filter(([, groups]) => groups.length > 0);
  return nonEmptyChanges.map(([verb, groups]) => `, ${verb} ${formatGroups(groups)}`).join('');
}

function formatGroups(groups: readonly string[]): string {
  const quoted = groups.slice(0, maxListedGroups).map((group) => JSON.stringify(group));
  return [...quoted, ...(groups.length > maxListedGroups ? [`${groups.length - maxListedGroups} more`] : [])].join(
    ', ',
  );
}

/**
 * Whether the user's provider session is still the one that a check started with. `askedAt`, the time of the last
 * confirmation, identifies the session. A new sign-in changes it, which makes the check's result stale.
 */
export const isSameSession = (state: StateView, userId: string, askedAt: string): boolean =>
  state.of(providerSessions).get(userId)?.askedAt === askedAt;
