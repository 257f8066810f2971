import { defineCommand, theSystem } from '../../../storage/consensus/command';
import { users } from '../../users/users.table';
import { providerSessions } from '../provider-sessions.table';

export interface NoteFailedCheck {
  readonly userId: string;
  /** The last confirmation time of the checked provider session, which identifies it. Null if the user had no session. */
  readonly askedAt: string | null;
  /** The encrypted refresh token for the next attempt; empty if there is none. */
  readonly token: string;
  /**
   * When checks began to fail. Set after a renewal that could not read the groups, because the renewal cleared that
   * time.
   */
  readonly failingSince?: string;
}

/**
 * Records in `refusedAt` when checks of an account began to fail, so that a leader change does not restart the grace
 * period.
 */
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
