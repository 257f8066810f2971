import { reject } from '../../common/problems/rejected';
import type { ApplyContext } from '../../storage/consensus/command';
import { stampChange } from '../../storage/consensus/stamp';
import type { StateView } from '../../storage/consensus/state/state';
import type { WritableState } from '../../storage/consensus/state/transaction';
import { users } from './users.table';

/** A user is suspended while the identity provider does not confirm their account. Nothing may act on their behalf. */
export const isSuspended = (state: StateView, userId: string): boolean =>
  Boolean(state.of(users).get(userId)?.suspendedAt);

export const suspendedDetail =
  'The user is suspended because the identity provider no longer confirms their account. To resume, they must sign in with SSO again.';

export function requireNotSuspended(state: StateView, userId: string): void {
  if (isSuspended(state, userId)) reject('unauthenticated', suspendedDetail);
}

export function liftSuspension(state: WritableState, userId: string, context: ApplyContext): void {
  const user = state.of(users).get(userId);
  if (!user?.suspendedAt) return;
  const { suspendedAt: _lifted, ...active } = user;
  state.of(users).put({ ...active, ...stampChange(context) });
}
