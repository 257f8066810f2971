import { defineCommand, theSystem } from '../../../storage/consensus/command';
import { liftSuspension } from '../../users/suspension.rules';
import { providerSessions } from '../provider-sessions.table';

export interface ResumeAccount {
  readonly userId: string;
}

/** Lifts a user's suspension after a sign-in or a successful check. Does nothing if a check has failed in the meantime. */
export const resumeAccount = defineCommand<ResumeAccount, null>({
  type: 'account.resume',
  version: 1,
  since: 4,
  requires: theSystem,
  apply(state, { userId }, context) {
    if (state.of(providerSessions).get(userId)?.refusedAt === null) liftSuspension(state, userId, context);
    return null;
  },
  audit: ({ userId }) => ({
    subject: { type: 'user', id: userId },
    summary: 'resume a user whom the identity provider confirms again',
  }),
});
