import { findNameProblem } from '@config-guardian/values';
import { createProject } from '../../../access/projects/commands/create-project.command';
import { environmentOf, environmentsOf } from '../../../access/projects/environment.rules';
import { requireUnambiguousName } from '../../../access/projects/project-names';
import { requireProject } from '../../../access/projects/project.rules';
import { protectionOf } from '../../../access/projects/protection.rules';
import { countRoles } from '../../../access/roles/copy-roles.rules';
import { listNames } from '../../../common/problems/list-names';
import { reject } from '../../../common/problems/rejected';
import { type ApplyContext, defineCommand } from '../../../storage/consensus/command';
import type { WritableState } from '../../../storage/consensus/state/transaction';
import { type CopiedEnvironment, copySettings, projectCopier, type ProjectCopy } from '../project-copy.rules';
import { addEnvironment } from './create-environment.command';

/** Bounds the time that `apply` takes, which grows with the number of environments times the number of members. */
export const maxCopiedRoles = 2_000;

/** The ID and default API key of a new project or environment. The proposer generates them, because they are random. */
export interface NewIdentity {
  readonly id: string;
  readonly apiKeyHash: string;
  readonly apiKeyHint: string;
}

export interface CreateProjectLike {
  /** The source. */
  readonly projectId: string;
  readonly name: string;
  readonly description: string | null;
  readonly copy: NewIdentity;
  /** One entry for each environment of the source. */
  readonly environments: readonly (NewIdentity & { readonly sourceId: string })[];
}

/** Creates an empty project with the environments, roles and settings of another, so it is protected from the start. */
export const createProjectLike = defineCommand<CreateProjectLike, ProjectCopy>({
  type: 'project.create-like',
  version: 1,
  since: 8,
  requires: projectCopier,
  allowsApiTokens: 'manage',
  admit(state, { projectId, name, environments }) {
    requireUnambiguousName(state, { parentId: null, name });
    for (const environment of environmentsOf(state, projectId)) {
      const problem = findNameProblem({ name: environment.name, isEnvironment: true });
      if (problem !== undefined)
        reject(
          'validation-failed',
          `The environment ${JSON.stringify(environment.name)} cannot be copied: a new name ${problem}. Rename it first.`,
        );
    }
    const sourceIds = [projectId, ...environments.map(({ sourceId }) => sourceId)];
    const count = sourceIds.reduce((sum, id) => sum + countRoles(state, id), 0);
    if (count > maxCopiedRoles)
      reject(
        'validation-failed',
        `The project and its environments have ${count} roles, and at most ${maxCopiedRoles} can be copied. ` +
          'Give the roles to teams instead of users.',
      );
  },
  apply(state, payload, context) {
    const { projectId: sourceId, name, description, copy } = payload;
    if (environmentOf(state, sourceId))
      reject('validation-failed', {
        errors: [{ pointer: '/like', message: 'must be the ID of a base project, not of an environment' }],
      });
    const { id, apiKeyHash, apiKeyHint } = copy;
    const project = createProject.apply(state, { projectId: id, name, description, apiKeyHash, apiKeyHint }, context);
    copySettings(state, sourceId, id, context);
    const environments = copyEnvironments(state, payload, context);
    return { project, sourceName: requireProject(state, sourceId).name, environments };
  },
  audit({ projectId, name, copy }, result) {
    const names = result?.environments.map((environment) => environment.name) ?? [];
    const withEnvironments = names.length > 0 ? `, with the environments ${listNames(names)}` : '';
    return {
      subject: { type: 'project', id: copy.id, projectId: copy.id },
      summary: `create project ${name} like ${result?.sourceName ?? projectId}${withEnvironments}`,
    };
  },
});

/** Copies every environment, including those in which the caller has no role. */
function copyEnvironments(
  state: WritableState,
  { projectId, copy, environments }: CreateProjectLike,
  context: ApplyContext,
): readonly CopiedEnvironment[] {
  const sources = [...environmentsOf(state, projectId)].sort((a, b) => (a.name < b.name ? -1 : 1));
  const copies: CopiedEnvironment[] = [];
  for (const { projectId: sourceId, name } of sources) {
    const { id, apiKeyHash, apiKeyHint } =
      environments.find((environment) => environment.sourceId === sourceId) ??
      reject('version-conflict', 'The source project got a new environment meanwhile. Nothing was created. Try again.');
    const { description } = requireProject(state, sourceId);
    addEnvironment(
      state,
      { projectId: copy.id, environmentId: id, name, description, apiKeyHash, apiKeyHint },
      context,
    );
    copySettings(state, sourceId, id, context);
    copies.push({ id, name, isProtected: protectionOf(state, id) !== undefined });
  }
  return copies;
}
