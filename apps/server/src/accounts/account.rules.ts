import type { StateView } from '../consensus/state/state';
import type { WritableState } from '../consensus/state/transaction';
import { userGroups } from '../users/user-groups.table';
import { providerSessions } from './provider-sessions.table';

/** The groups that the provider names for somebody now. */
export interface ProvidedGroups {
  /** Null if they are unknown: then they stay as they are. */
  readonly groups: readonly string[] | null;
  /** The members of this group are system administrators. */
  readonly adminGroup: string | null;
}

/** For the audit trail: rights come and go with groups. */
export interface GroupChange {
  readonly joined: readonly string[];
  readonly left: readonly string[];
}

export function keepGroups(
  state: WritableState,
  userId: string,
  { groups, adminGroup }: ProvidedGroups,
  modIndex: number,
): GroupChange {
  if (groups === null) return { joined: [], left: [] };
  const present = new Set(groups);
  const before = Array.from(state.of(userGroups).list('byUser', [userId]), ({ group }) => group);
  const left = before.filter((group) => !present.has(group));
  for (const group of left) state.of(userGroups).delete(userId, group);
  for (const group of present) {
    const isAdmin = group === adminGroup;
    if (state.of(userGroups).get(userId, group)?.isAdmin !== isAdmin)
      state.of(userGroups).put({ userId, group, isAdmin, modIndex });
  }
  return { joined: [...present].filter((group) => !before.includes(group)), left };
}

/** Whether `keepGroups` would change nothing. */
export function hasGroups(state: StateView, userId: string, { groups, adminGroup }: ProvidedGroups): boolean {
  if (groups === null) return true;
  const present = new Set(groups);
  const held = [...state.of(userGroups).list('byUser', [userId])];
  return (
    held.length === present.size &&
    held.every(({ group, isAdmin }) => present.has(group) && isAdmin === (group === adminGroup))
  );
}

const mostNamed = 10;

/** Such as `, joined "operators"`; nothing for no change. */
export function describeChange({ joined, left }: GroupChange): string {
  const parts = Object.entries({ joined, left }).filter(([, groups]) => groups.length > 0);
  return parts.map(([verb, groups]) => `, ${verb} ${listed(groups)}`).join('');
}

function listed(groups: readonly string[]): string {
  const named = groups.slice(0, mostNamed).map((group) => JSON.stringify(group));
  return [...named, ...(groups.length > mostNamed ? [`${groups.length - mostNamed} more`] : [])].join(', ');
}

/** Whether the session is still the one that the provider was asked about: who has signed in since is there. */
export const isSameSession = (state: StateView, userId: string, askedAt: string): boolean =>
  state.of(providerSessions).get(userId)?.askedAt === askedAt;
