import { environmentOf } from '../../../access/projects/environment.rules';
import { checkProjectRole } from '../../../access/projects/projects.permissions';
import { requireUnambiguousName } from '../../../access/projects/project-names';
import { projectRole } from '../../../access/roles/roles.permissions';
import { reject } from '../../../common/problems/rejected';
import { defineCommand } from '../../../storage/consensus/command';
import {
  copySettings,
  type Inheritance,
  inheritSettings,
  type ProjectCopy,
  withInheritance,
} from '../project-copy.rules';
import { addEnvironment, type CreateEnvironment } from './create-environment.command';

export interface CreateEnvironmentLike extends CreateEnvironment {
  /** Another environment of the same base project. */
  readonly sourceId: string;
}

/** Creates an empty environment with the roles and settings of a sibling, instead of the roles of its base project. */
export const createEnvironmentLike = defineCommand<CreateEnvironmentLike, ProjectCopy>({
  type: 'environment.create-like',
  version: 1,
  since: 8,
  requires: projectRole('admin'),
  allowsApiTokens: true,
  admit: (state, { projectId, name }) => requireUnambiguousName(state, { parentId: projectId, name }),
  apply(state, { sourceId, ...environment }, context) {
    const source = environmentOf(state, sourceId);
    if (source?.parentId !== environment.projectId)
      return reject('validation-failed', {
        errors: [{ pointer: '/like', message: 'must be the ID of another environment of this project' }],
      });
    checkProjectRole(state, context, { projectId: sourceId }, 'viewer');
    const project = addEnvironment(state, environment, context);
    copySettings(state, sourceId, project.id, context);
    return { project, sourceName: source.name, environments: [] };
  },
  audit: ({ projectId, environmentId, sourceId, name }, result) => ({
    subject: { type: 'project', id: environmentId, projectId },
    summary: `create environment ${name} like ${result?.sourceName ?? sourceId}`,
  }),
});

/** Like version 1, but the payload selects where the protection or safeguards come from that the source lacks. */
export const createEnvironmentLikeV2 = defineCommand<CreateEnvironmentLike & Inheritance, ProjectCopy>({
  ...createEnvironmentLike,
  version: 2,
  since: 10,
  apply(state, payload, context) {
    const copy = createEnvironmentLike.apply(state, payload, context);
    inheritSettings(state, payload, copy.project.id, context);
    return copy;
  },
  audit: (payload, result) => withInheritance(createEnvironmentLike.audit(payload, result), payload),
});
