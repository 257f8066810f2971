import { defineCommand, theSystem } from '../../../storage/consensus/command';
import type { GroupsProblem } from '../../users/account.entity';
import { accounts } from '../../users/accounts.table';

export interface SetGroupsProblem {
  readonly userId: string;
  /** Null once the groups can be read again. */
  readonly problem: GroupsProblem | null;
}

/** Records why a user's groups cannot be read, so that every node can tell the user. It changes no permission. */
export const setGroupsProblem = defineCommand<SetGroupsProblem, null>({
  type: 'account.set-groups-problem',
  version: 1,
  since: 10,
  requires: theSystem,
  isAudited: false,
  apply(state, { userId, problem }, { index: modIndex }) {
    for (const { groupsProblem: _previous, ...account } of state.of(accounts).list('byUser', [userId]))
      state.of(accounts).put({ ...account, ...(problem !== null && { groupsProblem: problem }), modIndex });
    return null;
  },
  audit: ({ userId }) => ({
    subject: { type: 'user', id: userId },
    summary: 'note whether the SSO groups can be read',
  }),
});
