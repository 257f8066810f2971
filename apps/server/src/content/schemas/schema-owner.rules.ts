import { anyJsonSchemaId } from '@config-guardian/values';
import type { Caller } from '../../common/caller';
import { listNames, maxListedNames } from '../../common/problems/list-names';
import { reject } from '../../common/problems/rejected';
import type { StateView } from '../../storage/consensus/state/state';
import type { EnvironmentEntity } from '../../access/projects/environment.entity';
import { environmentOf } from '../../access/projects/environment.rules';
import { requireProject } from '../../access/projects/project.rules';
import { projects } from '../../access/projects/projects.table';
import { visibleProjects } from '../../access/projects/visible-projects.rules';
import { requireMember, requireProjectRole, roleOf } from '../../access/roles/roles.permissions';
import { needsSystemAdmin, requireActor, requireSystemAdmin } from '../../access/users/users.permissions';
import type { SchemaEntity } from './schema.entity';
import type { SchemaSummary } from './schema.rules';
import { schemas } from './schemas.table';

/** The cluster version that introduced project-owned schemas. */
export const minVersionForOwnedSchemas = 3;

/** Returns the owning project. A schema has no owner while its project is deleted. */
export const ownerOf = (state: StateView, { projectId }: Pick<SchemaEntity, 'projectId'>): string | null =>
  projectId && state.of(projects).get(projectId) ? projectId : null;

/** Sets `projectId` to the effective owner, as returned by the API. */
export const withOwner = (state: StateView, schema: SchemaSummary) => ({
  ...schema,
  projectId: ownerOf(state, schema),
});

const isProjectAdmin = (state: StateView, caller: Caller, projectId: string): boolean =>
  roleOf(state, caller, projectId) === 'admin';

/** Returns whether the caller may update or restore the schema. */
export function mayChangeSchema(state: StateView, caller: Caller, schema: Pick<SchemaEntity, 'projectId'>): boolean {
  const owner = ownerOf(state, schema);
  return requireActor(state, caller).isAdmin || (owner !== null && isProjectAdmin(state, caller, owner));
}

/** Rejects unless the caller may change the schema. Also finds deleted schemas, because their admins may restore them. */
export function requireSchemaAdmin(state: StateView, caller: Caller, schemaId: string): void {
  const schema = state.withDeleted(schemas).get(schemaId);
  if (schema?.id === anyJsonSchemaId)
    reject('forbidden', 'The built-in schema cannot be changed or deleted. Switch the config to another schema.');
  if (!schema || ownerOf(state, schema) === null) return requireSystemAdmin(state, caller);
  if (!mayChangeSchema(state, caller, schema))
    reject('forbidden', 'This needs a system administrator, or the role admin in the project of the schema.');
}

/**
 * Rejects unless the caller may assign schemas to this project. Null means no owner, which only system administrators
 * may choose.
 */
export function requireNewOwner(state: StateView, caller: Caller, projectId: string | null): void {
  const { isAdmin } = requireActor(state, caller);
  if (projectId === null) return isAdmin ? undefined : reject('forbidden', describeOwners(state, caller));
  requireProject(state, projectId);
  requireMember(state, caller, projectId);
  const environment = environmentOf(state, projectId);
  if (environment) rejectEnvironmentOwner(state, caller, environment);
  requireProjectRole(state, caller, projectId, 'admin');
}

/** Builds the `forbidden` message, which lists the projects that the caller could choose as the owner. */
function describeOwners(state: StateView, caller: Caller): string {
  if (state.clusterVersion < minVersionForOwnedSchemas) return needsSystemAdmin;
  const names: string[] = [];
  for (const { id, name } of visibleProjects(state, caller, undefined)) {
    if (names.length > maxListedNames) break;
    if (!environmentOf(state, id) && isProjectAdmin(state, caller, id)) names.push(`${JSON.stringify(name)} (${id})`);
  }
  if (names.length === 0) return needsSystemAdmin;
  return `This needs a system administrator, or "projectId" with a project that you administer: ${listNames(names)}.`;
}

function rejectEnvironmentOwner(state: StateView, caller: Caller, { name, parentId }: EnvironmentEntity): never {
  // A caller with a role only in the environment must not learn the name of its base project.
  const canSeeParent = requireActor(state, caller).isAdmin || roleOf(state, caller, parentId) !== null;
  const parent = canSeeParent ? `${JSON.stringify(requireProject(state, parentId).name)} (${parentId})` : parentId;
  const message = `is the environment ${JSON.stringify(name)}; schemas belong to its project, ${parent}`;
  return reject('validation-failed', { errors: [{ pointer: '/projectId', message }] });
}
