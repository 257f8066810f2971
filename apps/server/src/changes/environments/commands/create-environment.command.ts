import { reject } from '../../../common/problems/rejected';
import { type ApplyContext, defineCommand } from '../../../storage/consensus/command';
import { stampCreation } from '../../../storage/consensus/stamp';
import type { WritableState } from '../../../storage/consensus/state/transaction';
import {
  environmentOf,
  environmentsOf,
  maxEnvironments,
  toStoredEnvironmentName,
  requireFreeEnvironmentName,
} from '../../../access/projects/environment.rules';
import { projectCreated } from '../../../access/projects/project.events';
import type { ProjectRow } from '../../../access/projects/project.rules';
import { apiKeys, environments, projects } from '../../../access/projects/projects.table';
import { requireUnambiguousName } from '../../../access/projects/project-names';
import { copyRoles } from '../../../access/roles/copy-roles.rules';
import { projectRole } from '../../../access/roles/roles.permissions';
import { type Inheritance, inheritSettings, withInheritance } from '../project-copy.rules';

export interface CreateEnvironment {
  /** The base project. */
  readonly projectId: string;
  readonly environmentId: string;
  readonly name: string;
  readonly description: string | null;
  readonly apiKeyHash: string;
  readonly apiKeyHint: string;
}

/** Creates an empty project with its own API key and a copy of the base project's current roles. */
export const createEnvironment = defineCommand<CreateEnvironment, ProjectRow>({
  type: 'environment.create',
  version: 1,
  since: 2,
  requires: projectRole('admin'),
  allowsApiTokens: true,
  admit: (state, { projectId, name }) => requireUnambiguousName(state, { parentId: projectId, name }),
  apply(state, payload, context) {
    const project = addEnvironment(state, payload, context);
    copyRoles(state, payload.projectId, project.id, context);
    return project;
  },
  audit: ({ projectId, environmentId, name }) => ({
    subject: { type: 'project', id: environmentId, projectId },
    summary: `create environment ${name}`,
  }),
});

/** Like version 1, but the environment starts with the protection and safeguards that the payload selects. */
export const createEnvironmentV2 = defineCommand<CreateEnvironment & Inheritance, ProjectRow>({
  ...createEnvironment,
  version: 2,
  since: 10,
  apply(state, payload, context) {
    const project = createEnvironment.apply(state, payload, context);
    inheritSettings(state, payload, project.id, context);
    return project;
  },
  audit: (payload, result) => withInheritance(createEnvironment.audit(payload, result), payload),
});

/** Adds an environment with its default API key, and without roles. */
export function addEnvironment(
  state: WritableState,
  { projectId: parentId, environmentId: id, name, description, apiKeyHash, apiKeyHint }: CreateEnvironment,
  context: ApplyContext,
): ProjectRow {
  if (environmentOf(state, parentId)) reject('nested-environment');
  const count = [...environmentsOf(state, parentId)].length;
  if (count >= maxEnvironments)
    reject('too-many-environments', `A project has at most ${maxEnvironments} environments.`);
  requireFreeEnvironmentName(state, parentId, name);
  const { index: modIndex, at: createdAt } = context;
  const row = { id, name: toStoredEnvironmentName(parentId, name), description, apiKeyHint, ...stampCreation(context) };
  const project = state.of(projects).put(row);
  state.of(environments).put({ projectId: id, parentId, name, modIndex });
  const key = { hash: apiKeyHash, projectId: id, hint: apiKeyHint, expiresAt: null };
  state.of(apiKeys).put({ ...key, createdAt, modIndex });
  state.emit(projectCreated({ project }));
  return project;
}
