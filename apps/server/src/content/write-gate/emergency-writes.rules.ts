// An emergency write stops the scheduled patches of its paths, whether or not the project is protected.
import type { ApplyContext } from '../../storage/consensus/command';
import type { StateView } from '../../storage/consensus/state/state';
import type { WritableState } from '../../storage/consensus/state/transaction';
import { changeRequestsOf } from './change-request.rules';
import { emergencyWrites } from './tables/change-request.table';
import { valueChanges } from './temporary-values.rules';
import type { OwnershipFields } from './temporary-values.rules';

/** Returns whether an emergency write in this project may have a scheduled patch to stop. */
export function hasSchedules(state: StateView, projectId: string): boolean {
  if (state.clusterVersion < valueChanges.since) return false;
  for (const changeRequest of changeRequestsOf(state, projectId))
    if (changeRequest.publishAt !== null && changeRequest.state !== 'published') return true;
  return false;
}

/** Patches are not in the replicated state, so `OutdatedItems` compares them with this record when they are read. */
export function recordEmergencyWrite(
  state: WritableState,
  { projectId, key, writtenPaths = [] }: { readonly projectId: string; readonly key: string } & OwnershipFields,
  { index }: ApplyContext,
): void {
  if (hasSchedules(state, projectId))
    state.append(emergencyWrites, { projectId, key, index, paths: JSON.stringify(writtenPaths) });
}
