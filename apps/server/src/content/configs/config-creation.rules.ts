import type { Caller } from '../../common/caller';
import { reject } from '../../common/problems/rejected';
import type { Permission, PermissionRule } from '../../storage/consensus/command';
import type { StateView } from '../../storage/consensus/state/state';
import { minVersionForDelegation, roleToCreateConfigs } from '../../access/projects/delegation.rules';
import { environmentOf } from '../../access/projects/environment.rules';
import { checkProjectRole } from '../../access/projects/projects.permissions';
import type { RoleName } from '../../access/roles/role.entity';
import { roleOf } from '../../access/roles/roles.permissions';
import { requireActor } from '../../access/users/users.permissions';
import type { SchemaEntity } from '../schemas/schema.entity';
import { closureOf } from '../schemas/schema.rules';
import { schemas } from '../schemas/schemas.table';

/** A config to create. `schemaId` is missing where it is not known yet, as in a route's guard. */
export interface ConfigCreation {
  readonly projectId: string;
  readonly schemaId?: string | undefined;
}

/**
 * Validation sees resolved secrets, so its result tells the author of a schema about their values. An editor may be
 * that author in another project. This returns such a schema among the given one and those that it references.
 */
function findForeignSchema(state: StateView, projectId: string, schemaId: string): SchemaEntity | undefined {
  const baseProjectId = environmentOf(state, projectId)?.parentId ?? projectId;
  // `ownerOf` would not do: it reports no owner for the schemas of a deleted project, whose admins wrote them.
  return closureOf(state, schemaId).find(({ projectId: ownerId }) => ownerId && ownerId !== baseProjectId);
}

/** Returns the role that is needed to create the config, or to request or approve its creation. */
export function roleToCreate(state: StateView, { projectId, schemaId }: ConfigCreation): RoleName {
  const role = roleToCreateConfigs(state, projectId);
  if (role === 'admin' || schemaId === undefined) return role;
  // A missing schema could be restored between this check and validation.
  return state.of(schemas).get(schemaId) && !findForeignSchema(state, projectId, schemaId) ? role : 'admin';
}

/** Must run before the content is validated, and again in `apply`. */
export function requireMayCreate(state: StateView, caller: Caller, creation: ConfigCreation): void {
  const { projectId } = creation;
  const role = roleToCreate(state, creation);
  const isEditor = !requireActor(state, caller).isAdmin && roleOf(state, caller, projectId) === 'editor';
  // Older nodes reject with the general message, and all nodes must store the same outcome.
  if (role === 'admin' && isEditor && state.clusterVersion >= minVersionForDelegation) rejectEditor(state, creation);
  checkProjectRole(state, caller, { projectId }, role);
}

function rejectEditor(state: StateView, { projectId, schemaId }: ConfigCreation): never {
  if (schemaId === undefined || roleToCreateConfigs(state, projectId) === 'admin')
    return reject(
      'forbidden',
      'Creating a config needs the role admin in the project. An admin can allow it for editors with the setting editorsCreateConfigs (cg project delegate).',
    );
  const { name } = findForeignSchema(state, projectId, schemaId) ?? reject('schema-not-found');
  return reject(
    'forbidden',
    `The schema ${JSON.stringify(name)} comes from another project. With editorsCreateConfigs, an editor can use the schemas of this project and those without an owner. Choose one of them, or ask an admin to create the config.`,
  );
}

/** Requires the role that `roleToCreate` returns for the subject. */
export const configCreator: Permission = { rule: 'config-creator' };

export const configCreatorRule: PermissionRule = {
  rule: configCreator.rule,
  check: (state, caller, { projectId, schemaId }) =>
    requireMayCreate(state, caller, {
      projectId: String(projectId),
      schemaId: typeof schemaId === 'string' ? schemaId : undefined,
    }),
};
