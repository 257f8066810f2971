import { projects } from '../../../access/projects/projects.table';
import { systemAdmin } from '../../../access/users/users.permissions';
import { reject } from '../../../common/problems/rejected';
import { defineCommand } from '../../../storage/consensus/command';
import type { StateView } from '../../../storage/consensus/state/state';
import { projectHistoryErased } from './project-erasure.events';
import { projectErasures } from './project-erasures.table';

/** A part of a project's history, which one database transaction can erase. */
export interface HistoryPart {
  readonly projectId: string;
  readonly firstIndex: number;
  readonly lastIndex: number;
}

/** Once a project's rows are purged, no current row depends on its history. */
export function requirePurged(state: StateView, projectId: string): void {
  if (state.withDeleted(projects).get(projectId))
    reject(
      'version-in-use',
      'The project exists, or can still be restored. Erase versions of its configs, or try again a day after its deletion.',
    );
}

export const eraseProjectHistory = defineCommand<HistoryPart, null>({
  type: 'project.erase-history',
  version: 1,
  since: 10,
  requires: systemAdmin,
  apply(state, { projectId, firstIndex, lastIndex }, { index }) {
    requirePurged(state, projectId);
    state.append(projectErasures, { index, projectId, firstIndex, lastIndex });
    state.emit(projectHistoryErased({ projectId }));
    return null;
  },
  audit: ({ projectId, firstIndex, lastIndex }) => ({
    subject: { type: 'project', id: projectId, projectId },
    summary: `erase the history of a deleted project from log index ${firstIndex} to ${lastIndex}`,
  }),
});
