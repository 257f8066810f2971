import { defineCommand, theSystem } from '../../../storage/consensus/command';
import { accounts } from '../../users/accounts.table';

export interface SetAccountName {
  readonly issuer: string;
  readonly subject: string;
  /** Null if the provider returned no name. */
  readonly name: string | null;
}

/**
 * Stores the user's name from the identity provider. Users cannot edit it here, so it is safe to display instead of the
 * email address.
 */
export const setAccountName = defineCommand<SetAccountName, { readonly name: string | null }>({
  type: 'account.name',
  version: 1,
  since: 3,
  requires: theSystem,
  isAudited: false,
  apply(state, { issuer, subject, name }, { index: modIndex }) {
    const account = state.of(accounts).get(issuer, subject);
    if (!account) return { name: null };
    const { name: _previousName, ...rest } = account;
    state.of(accounts).put({ ...rest, ...(name !== null && { name }), modIndex });
    return { name };
  },
  audit: ({ subject }) => ({ subject: { type: 'user', id: subject }, summary: 'name the company account' }),
});
