import { defineCommand, theSystem } from '../../consensus/command';
import { users } from '../../users/users.table';
import { providerSessions } from '../provider-sessions.table';

export interface NoteFailedCheck {
  readonly userId: string;
  /** Identifies the provider session that was checked; null if the user had none. */
  readonly askedAt: string | null;
  /** The encrypted refresh token for the next attempt; empty if there is none. */
  readonly token: string;
  /** Carries the start of the failures across a renewal that succeeded but could not read the groups. */
  readonly failingSince?: string;
}

/** Records when checks of an account began to fail, so that a leader change does not restart the grace period. */
export const noteFailedCheck = defineCommand<NoteFailedCheck, null>({
  type: 'account.note-failed-check',
  version: 1,
  since: 4,
  requires: theSystem,
  isAudited: false,
  apply(state, { userId, askedAt, token, failingSince }, { at, index: modIndex }) {
    const session = state.of(providerSessions).get(userId);
    if (!state.of(users).get(userId) || (session?.askedAt ?? null) !== askedAt) return null;
    state
      .of(providerSessions)
      .put({ userId, token, askedAt: askedAt ?? at, refusedAt: session?.refusedAt ?? failingSince ?? at, modIndex });
    return null;
  },
  audit: ({ userId }) => ({ subject: { type: 'user', id: userId }, summary: 'note a failed check of the SSO account' }),
});
