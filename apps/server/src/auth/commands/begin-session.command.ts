import { reject } from '../../common/problems/rejected';
import type { ApplyContext } from '../../consensus/command';
import { anyone, defineCommand } from '../../consensus/command';
import type { WritableState } from '../../consensus/state/transaction';
import { refreshFamilies } from '../../users/refresh-families.table';
import { users } from '../../users/users.table';
import { sessionBegun, sessionEnded } from '../session.events';

/** The maximum number of sessions per user. A new session beyond that evicts the least recently used one. */
export const maxSessionsOfUser = 100;

export interface OpenedLogin {
  readonly familyId: string;
  readonly userId: string;
  readonly tokenHash: string;
  readonly ttlMs: number;
}

export interface BeginSession extends OpenedLogin {
  /** The hash that the password was checked against. */
  readonly checkedPasswordHash: string;
}

export const beginSession = defineCommand<BeginSession, { readonly userId: string }>({
  type: 'session.begin',
  version: 1,
  requires: anyone,
  apply(state, { checkedPasswordHash, ...login }, context) {
    const { userId } = login;
    const user = state.of(users).get(userId);
    if (user?.passwordHash !== checkedPasswordHash) reject('invalid-credentials');
    openLogin(state, login, context);
    return { userId };
  },
  audit: ({ userId }) => ({ subject: { type: 'user', id: userId }, summary: 'log in' }),
});

/** Creates a session for a user who has been authenticated, by any method. */
export function openLogin(
  state: WritableState,
  { familyId: id, userId, tokenHash, ttlMs }: OpenedLogin,
  { index: modIndex, at: createdAt, atMs }: ApplyContext,
): void {
  displaceOldSessions(state, userId);
  const expiresAt = new Date(atMs + ttlMs).toISOString();
  state.of(refreshFamilies).put({ id, userId, tokenHash, expiresAt, createdAt, modIndex });
  state.emit(sessionBegun({ familyId: id, userId }));
}

function displaceOldSessions(state: WritableState, userId: string): void {
  const families = [...state.of(refreshFamilies).list('byUser', [userId])].sort((a, b) => a.modIndex - b.modIndex);
  for (const { id } of families.slice(0, Math.max(0, families.length - maxSessionsOfUser + 1))) {
    state.of(refreshFamilies).delete(id);
    state.emit(sessionEnded({ familyId: id, userId, reason: 'displaced' }));
  }
}
