// A scheduled patch must not overwrite an emergency fix, even in an unprotected project. Emergency writes are therefore
// recorded, and a schedule that changes the same paths is not published.
import type { ConfigName } from '../../common/config-name';
import type { ApplyContext } from '../../storage/consensus/command';
import type { StateView } from '../../storage/consensus/state/state';
import type { WritableState } from '../../storage/consensus/state/transaction';
import { changeRequestsOf } from './change-request.rules';
import { emergencyWrites } from '../pending-changes/change-request.table';
import { minVersionForValueChanges } from './temporary-values.rules';
import type { OwnershipFields } from './value-ownership.rules';

/** Returns whether the project has a pending scheduled change, and the cluster supports patches. */
export function hasSchedules(state: StateView, projectId: string): boolean {
  if (state.clusterVersion < minVersionForValueChanges) return false;
  for (const changeRequest of changeRequestsOf(state, projectId))
    if (changeRequest.publishAt !== null && changeRequest.state !== 'published') return true;
  return false;
}

/** Scheduled patches are stored in PostgreSQL, which `apply` cannot read, so the paths are compared at publishing. */
export function recordEmergencyWrite(
  state: WritableState,
  { projectId, key, writtenPaths = [] }: ConfigName & OwnershipFields,
  { index }: ApplyContext,
): void {
  if (hasSchedules(state, projectId))
    state.append(emergencyWrites, { projectId, key, index, paths: JSON.stringify(writtenPaths) });
}
