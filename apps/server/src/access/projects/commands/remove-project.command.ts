import { reject } from '../../../common/problems/rejected';
import { defineCommand, theSystem } from '../../../storage/consensus/command';
import { purgeRow, requireRestoreWindowPassed } from '../../../storage/consensus/deletions/deletion.rules';
import { parseProjectName } from '../environment.rules';
import { environments, projects } from '../projects.table';
import type { PurgeProjectPayload } from './purge-project-rows.command';

interface Removal {
  readonly name: string;
  readonly parentId: string | null;
}

/** Deletes the project itself after `purgeProjectRows` has finished. Its environments must be removed first. */
export const removeProject = defineCommand<PurgeProjectPayload, Removal>({
  type: 'project.remove',
  version: 1,
  since: 3,
  requires: theSystem,
  apply(state, { projectId }, { at }) {
    const { name: storedName } = requireRestoreWindowPassed(state, projects, projectId, {
      at,
      missing: 'project-not-found',
    });
    const hasEnvironments = [...state.withDeleted(environments).list('byParent', [projectId])].length > 0;
    if (hasEnvironments) reject('project-has-environments');
    purgeRow(state, projects, projectId);
    const { name, parentId } = parseProjectName({ name: storedName });
    return { name, parentId };
  },
  audit: ({ projectId }, result) => ({
    subject: { type: 'project', id: projectId, projectId: result?.parentId ?? projectId },
    summary: result
      ? `remove deleted ${result.parentId === null ? 'project' : 'environment'} ${result.name} for good`
      : 'remove a deleted project',
  }),
});
