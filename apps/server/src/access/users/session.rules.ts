import type { WritableState } from '../../storage/consensus/state/transaction';
import { refreshFamilies } from './refresh-families.table';

/** Ends all of the user's sessions, which invalidates their refresh tokens. */
export function revokeSessions(state: WritableState, userId: string): void {
  const families = state.of(refreshFamilies);
  for (const family of families.list('byUser', [userId])) families.delete(family.id);
}
