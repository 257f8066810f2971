import { reject } from '../../../common/problems/rejected';
import { defineCommand } from '../../../storage/consensus/command';
import { requireRestorable } from '../../../storage/consensus/deletions/deletion.rules';
import { deletions } from '../../../storage/consensus/deletions/deletions.table';
import { stampChange } from '../../../storage/consensus/stamp';
import type { WritableState } from '../../../storage/consensus/state/transaction';
import { projectRestorer } from '../../roles/roles.permissions';
import { environmentsDeletedWith, findDeletedProject, toDeletedProject } from '../deleted-project.rules';
import {
  environmentsOf,
  maxEnvironments,
  toStoredEnvironmentName,
  parseProjectName,
  requireFreeEnvironmentName,
} from '../environment.rules';
import { requireUnambiguousName } from '../project-names';
import { projectRestored } from '../project.events';
import type { ProjectRow } from '../project.rules';
import { apiKeys, environments, projects } from '../projects.table';

export interface RestoreProject {
  readonly projectId: string;
  /** Defaults to the project's previous name. */
  readonly name?: string;
}

/** Restores a soft-deleted project with all of its data and the environments that were deleted with it. */
export const restoreProject = defineCommand<RestoreProject, ProjectRow>({
  type: 'project.restore',
  version: 1,
  since: 3,
  requires: projectRestorer,
  allowsApiTokens: true,
  admit(state, { projectId, name }) {
    const deleted = findDeletedProject(state, projectId);
    if (deleted && name !== undefined && name !== deleted.name)
      requireUnambiguousName(state, { parentId: deleted.parentId, name });
  },
  apply(state, { projectId, name: requestedName }, context) {
    const { at, index: modIndex } = context;
    const deleted = requireRestorable(state, projects, projectId, { at, missing: 'project-not-found' });
    const { project, parentId, name: previousName } = toDeletedProject(deleted);
    const name = requestedName ?? previousName;
    if (parentId !== null) requireRestorableEnvironment(state, parentId, name);
    else if (state.of(projects).find('name', name))
      reject('name-taken', 'Another project has this name: give "name" to bring it back under another one.');
    const restoredIds = [
      projectId,
      ...Array.from(environmentsDeletedWith(state, projectId), (environment) => environment.projectId),
    ];
    for (const id of restoredIds) state.of(deletions).delete(id);
    const row = {
      ...project,
      name: parentId === null ? name : toStoredEnvironmentName(parentId, name),
      ...stampChange(context),
    };
    if (parentId !== null) state.of(environments).put({ projectId, parentId, name, modIndex });
    state.of(projects).put(row);
    for (const id of restoredIds) {
      deleteExpiredKeys(state, id, at);
      state.emit(projectRestored({ projectId: id }));
    }
    return row;
  },
  audit: ({ projectId }, result) => ({
    subject: { type: 'project', id: projectId, projectId: (result && parseProjectName(result).parentId) ?? projectId },
    summary: result ? `bring ${parseProjectName(result).name} back` : 'bring a deleted project back',
  }),
});

function requireRestorableEnvironment(state: WritableState, parentId: string, name: string): void {
  if (!state.of(projects).get(parentId))
    reject('project-not-found', 'Its project is deleted too: bring that back first.');
  requireFreeEnvironmentName(state, parentId, name);
  if ([...environmentsOf(state, parentId)].length >= maxEnvironments)
    reject('too-many-environments', `A project has at most ${maxEnvironments} environments.`);
}

/** API keys whose grace period ended while the project was deleted must not become valid again. */
function deleteExpiredKeys(state: WritableState, projectId: string, at: string): void {
  const keys = state.of(apiKeys);
  for (const { hash, expiresAt } of keys.list('byProject', [projectId]))
    if (expiresAt !== null && expiresAt <= at) keys.delete(hash);
}
