import { reject } from '../../../common/problems/rejected';
import { anyone, type ApplyContext, defineCommand } from '../../../storage/consensus/command';
import type { WritableState } from '../../../storage/consensus/state/transaction';
import { refreshFamilies } from '../../users/refresh-families.table';
import { users } from '../../users/users.table';
import { storingClient } from '../session-client.rules';
import { sessionStarted, sessionEnded } from '../session.events';

/** The maximum number of sessions per user. A new session beyond that evicts the least recently used one. */
export const maxSessionsPerUser = 100;

export interface NewSession {
  /** The session ID. A session is stored as a family of refresh tokens. */
  readonly familyId: string;
  readonly userId: string;
  readonly tokenHash: string;
  readonly ttlMs: number;
}

export interface BeginSession extends NewSession {
  /** The hash that the password was checked against. */
  readonly checkedPasswordHash: string;
}

export const beginSession = defineCommand<BeginSession, { readonly userId: string }>({
  type: 'session.begin',
  version: 1,
  requires: anyone,
  apply(state, { checkedPasswordHash, ...session }, context) {
    const { userId } = session;
    const user = state.of(users).get(userId);
    if (user?.passwordHash !== checkedPasswordHash) reject('invalid-credentials');
    createSession(state, session, context);
    return { userId };
  },
  audit: ({ userId }) => ({ subject: { type: 'user', id: userId }, summary: 'log in' }),
});

export const beginSessionV2 = storingClient(beginSession);

/** Creates a session for a user who has been authenticated, by any method. */
export function createSession(
  state: WritableState,
  { familyId: id, userId, tokenHash, ttlMs }: NewSession,
  { index: modIndex, at: createdAt, atMs }: ApplyContext,
): void {
  evictOldSessions(state, userId);
  const expiresAt = new Date(atMs + ttlMs).toISOString();
  state.of(refreshFamilies).put({ id, userId, tokenHash, expiresAt, createdAt, modIndex });
  state.emit(sessionStarted({ familyId: id, userId }));
}

function evictOldSessions(state: WritableState, userId: string): void {
  const families = [...state.of(refreshFamilies).list('byUser', [userId])].sort((a, b) => a.modIndex - b.modIndex);
  for (const { id } of families.slice(0, Math.max(0, families.length - maxSessionsPerUser + 1))) {
    state.of(refreshFamilies).delete(id);
    state.emit(sessionEnded({ familyId: id, userId, reason: 'displaced' }));
  }
}
