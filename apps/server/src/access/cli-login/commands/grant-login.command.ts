import { reject } from '../../../common/problems/rejected';
import { defineCommand } from '../../../storage/consensus/command';
import { anyUser, requireActor } from '../../users/users.permissions';
import { loginGrants } from '../login-grants.table';

export interface GrantLogin {
  readonly code: string;
  /**
   * The hash of the confirmation value (`answer` in the API) that the browser passes to the CLI. Null if the user
   * typed the code instead.
   */
  readonly answerHash: string | null;
  /** The machine name reported by the CLI, for the audit log. */
  readonly machine: string;
}

export const grantTtlMs = 5 * 60_000;

/** Lets a signed-in user authorize the CLI on their machine to start its own session. */
export const grantLogin = defineCommand<GrantLogin, { readonly expiresAt: string }>({
  type: 'login-grant.give',
  version: 1,
  since: 3,
  requires: anyUser,
  apply(state, { code, answerHash }, context) {
    const { at, atMs, index: modIndex } = context;
    const { id: userId } = requireActor(state, context);
    const existing = state.of(loginGrants).get(code);
    if (existing && existing.expiresAt > at) reject('code-used', 'Somebody has allowed this already: begin anew.');
    // Keep one grant per user, so that grants cannot pile up.
    for (const { code: previousCode } of state.of(loginGrants).list('byUser', [userId]))
      state.of(loginGrants).delete(previousCode);
    const expiresAt = new Date(atMs + grantTtlMs).toISOString();
    state.of(loginGrants).put({ code, userId, answerHash, expiresAt, modIndex });
    return { expiresAt };
  },
  audit: ({ machine }) => ({
    subject: { type: 'session', id: 'granted' },
    summary: `let a program log in on ${JSON.stringify(machine)}`,
  }),
});
