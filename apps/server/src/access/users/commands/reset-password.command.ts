import { defineCommand, theSystem } from '../../../storage/consensus/command';
import { stampChange } from '../../../storage/consensus/stamp';
import { revokeSessions } from '../session.rules';
import { userUpdated } from '../user.events';
import { type PublicUser, publicUser, requireUser } from '../user.rules';
import { users } from '../users.table';

export interface ResetPassword {
  readonly userId: string;
  readonly passwordHash: string;
  /** The node on whose machine the reset was requested. */
  readonly nodeId: string;
}

/**
 * Resets a password on an operator's request. The command has no actor, because the request comes from a node's
 * machine rather than from a logged-in user.
 */
export const resetPassword = defineCommand<ResetPassword, PublicUser>({
  type: 'user.reset-password',
  version: 1,
  since: 2,
  requires: theSystem,
  apply(state, { userId, passwordHash }, context) {
    const user = requireUser(state, userId);
    const updated = publicUser(state.of(users).put({ ...user, passwordHash, ...stampChange(context) }));
    revokeSessions(state, userId);
    state.emit(userUpdated({ user: updated }));
    return updated;
  },
  audit: ({ userId, nodeId }) => ({
    subject: { type: 'user', id: userId },
    summary: `reset the password of user on the machine of ${nodeId}`,
  }),
});
