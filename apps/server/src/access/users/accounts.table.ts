import { defineTable } from '../../storage/consensus/state/table-definition';
import type { StateView } from '../../storage/consensus/state/state';
import { AccountEntity, type GroupsProblem } from './account.entity';
import { deletedWithUser } from './users.table';

export const accounts = defineTable<AccountEntity>()({
  name: 'accounts',
  entity: AccountEntity,
  originalColumns: ['issuer', 'subject', 'userId', 'createdAt', 'modIndex'],
  key: ['issuer', 'subject'],
  indexes: { byUser: ['userId'] },
});

export const accountOfUser = deletedWithUser(accounts);

/** Whether the user signs in with SSO, and so may not have a password. */
export function hasSsoAccount(state: StateView, userId: string): boolean {
  for (const _account of state.of(accounts).list('byUser', [userId])) return true;
  return false;
}

/** Returns the user's name from the identity provider. Unlike `user.name`, it cannot be edited here. */
export function ssoNameOf(state: StateView, userId: string): string | undefined {
  for (const { name } of state.of(accounts).list('byUser', [userId])) if (name) return name;
  return undefined;
}

export function groupsProblemOf(state: StateView, userId: string): GroupsProblem | null {
  for (const { groupsProblem } of state.of(accounts).list('byUser', [userId])) if (groupsProblem) return groupsProblem;
  return null;
}
