import { defineCommand, theSystem } from '../../../storage/consensus/command';
import { describeChange, type GroupChange, isSameSession, type ProviderGroups, syncGroups } from '../account.rules';

export interface ChangeGroups extends ProviderGroups {
  readonly userId: string;
  /** The last confirmation time of the provider session that the groups were read with. It identifies that session. */
  readonly askedAt: string;
}

/** Updates a user's groups after an account check found that they changed. */
export const changeGroups = defineCommand<ChangeGroups, GroupChange>({
  type: 'account.change-groups',
  version: 1,
  since: 3,
  requires: theSystem,
  apply: (state, { userId, askedAt, ...providerGroups }, { index }) =>
    isSameSession(state, userId, askedAt) ? syncGroups(state, userId, providerGroups, index) : { joined: [], left: [] },
  audit: ({ userId }, result) => ({
    subject: { type: 'user', id: userId },
    summary: `change the groups of the company account${result ? describeChange(result) : ''}`,
  }),
});
