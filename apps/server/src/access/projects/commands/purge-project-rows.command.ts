import { defineCommand, theSystem } from '../../../storage/consensus/command';
import { findDeleted, restorableUntil } from '../../../storage/consensus/deletions/deletion.rules';
import type { WritableState } from '../../../storage/consensus/state/transaction';
import { projects } from '../projects.table';

export interface PurgeProjectPayload {
  readonly projectId: string;
}

/**
 * Deletes one batch of rows of a project that can no longer be restored. A project can have any number of configs, so
 * it is purged by many such commands, each taking a few milliseconds per node. `isMore` is true if rows remain.
 */
export const purgeProjectRows = defineCommand<PurgeProjectPayload, { readonly isMore: boolean }>({
  type: 'project.remove-part',
  version: 1,
  since: 3,
  requires: theSystem,
  isAudited: false,
  apply: (state, { projectId }, { at }) => ({
    isMore: isPastRestoreWindow(state, projectId, at) && state.deleteChildBatch(projects, projectId),
  }),
  audit: ({ projectId }) => ({ subject: { type: 'project', id: projectId, projectId }, summary: 'remove a part' }),
});

/** Returns whether the project is deleted and its restore window has ended. */
function isPastRestoreWindow(state: WritableState, projectId: string, at: string): boolean {
  const deleted = findDeleted(state, projects, projectId);
  return deleted !== undefined && restorableUntil(state, deleted.deletion) <= at;
}
