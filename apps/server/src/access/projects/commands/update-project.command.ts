import { checkIfMatch, type Precondition } from '../../../common/http/precondition';
import { reject } from '../../../common/problems/rejected';
import { type ApplyContext, defineCommand } from '../../../storage/consensus/command';
import { stampChange } from '../../../storage/consensus/stamp';
import type { WritableState } from '../../../storage/consensus/state/transaction';
import { targetProjectAdmin } from '../../roles/roles.permissions';
import {
  environmentOf,
  parseProjectName,
  toStoredEnvironmentName,
  requireFreeEnvironmentName,
} from '../environment.rules';
import { requireUnambiguousName } from '../project-names';
import { projectUpdated } from '../project.events';
import { type ProjectRow, requireFreeProjectName, requireProject } from '../project.rules';
import { environments, projects } from '../projects.table';
import { protectionOf } from '../protection.rules';

/** Omitted fields are left unchanged. */
export interface UpdateProject {
  readonly projectId: string;
  readonly name?: string;
  readonly description?: string | null;
  readonly ifMatch: Precondition['ifMatch'];
}

export const updateProject = defineCommand<UpdateProject, ProjectRow>({
  type: 'project.update',
  version: 1,
  requires: targetProjectAdmin,
  allowsApiTokens: true,
  admit(state, { projectId, name }) {
    const parentId = environmentOf(state, projectId)?.parentId ?? null;
    if (name !== undefined) requireUnambiguousName(state, { parentId, name });
  },
  apply(state, { projectId, name, description, ifMatch }, context) {
    const project = requireProject(state, projectId);
    checkIfMatch(project, ifMatch);
    const updated = state.of(projects).put({
      ...project,
      ...(name !== undefined && { name: claimName(state, projectId, name, context) }),
      ...(description !== undefined && { description }),
      ...stampChange(context),
    });
    state.emit(projectUpdated({ project: updated }));
    return updated;
  },
  audit: ({ projectId, name, description }) => ({
    subject: { type: 'project', id: projectId, projectId },
    summary: `change ${[name !== undefined && 'name', description !== undefined && 'description'].filter(Boolean).join(', ') || 'nothing'} of project`,
  }),
});

/** `formerName` is set if the name has changed. */
type UpdatedProject = ProjectRow & { readonly formerName?: string };

/** Like version 1, but renaming a protected environment needs a login, and the audit record has both names. */
export const updateProjectV2 = defineCommand<UpdateProject, UpdatedProject>({
  ...updateProject,
  version: 2,
  since: 9,
  apply(state, payload, context) {
    const { name: formerName } = parseProjectName(requireProject(state, payload.projectId));
    if (payload.name === undefined || payload.name === formerName) return updateProject.apply(state, payload, context);
    // Scripts find environments by name, so an unprotected one that took the name would get this one's secrets.
    if (context.token && protectionOf(state, payload.projectId))
      reject('forbidden', `An API token cannot rename ${formerName}, which is protected. Log in as one of its admins.`);
    return { ...updateProject.apply(state, payload, context), formerName };
  },
  audit(payload, result) {
    const note = updateProject.audit(payload, result);
    if (result?.formerName === undefined) return note;
    const renaming = `rename project ${JSON.stringify(result.formerName)} to ${JSON.stringify(payload.name)}`;
    return {
      ...note,
      summary: payload.description === undefined ? renaming : `${renaming} and change its description`,
    };
  },
});

/** Checks that the name is available and returns the value to store in the project row. */
function claimName(state: WritableState, projectId: string, name: string, { index }: ApplyContext): string {
  const environment = environmentOf(state, projectId);
  if (!environment) {
    requireFreeProjectName(state, name, projectId);
    return name;
  }
  const { parentId } = environment;
  requireFreeEnvironmentName(state, parentId, name, projectId);
  state.of(environments).put({ ...environment, name, modIndex: index });
  return toStoredEnvironmentName(parentId, name);
}
