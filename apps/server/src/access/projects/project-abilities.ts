import type { Caller } from '../../common/caller';
import type { StateView } from '../../storage/consensus/state/state';
import type { RoleName } from '../roles/role.entity';
import { includesRole } from '../roles/role.rules';
import { roleOf } from '../roles/roles.permissions';
import { requireActor } from '../users/users.permissions';
import { roleToCreateConfigs } from './delegation.rules';
import { environmentOf } from './environment.rules';
import { isAdminOfBaseProject } from './projects.permissions';
import { protectionOf } from './protection.rules';

const viewerAbilities = ['project.read', 'role.read', 'config.read', 'config.validate'] as const;
const editorAbilities = [...viewerAbilities, 'config.update'] as const;
const adminAbilities = [
  ...editorAbilities,
  'config.create',
  'config.change-schema',
  'config.rollback',
  'config.delete',
  'role.grant',
  'role.change',
  'role.revoke',
  'project.update',
  'api-key.regenerate',
  'audit.read',
] as const;
const systemAdminAbilities = [...adminAbilities, 'project.delete'] as const;

export type Ability = (typeof systemAdminAbilities)[number];
export const abilities: readonly Ability[] = systemAdminAbilities;

const abilitiesByRole: Readonly<Record<RoleName, readonly Ability[]>> = {
  viewer: viewerAbilities,
  editor: editorAbilities,
  admin: adminAbilities,
};

const apiTokenAbilities: ReadonlySet<Ability> = new Set<Ability>([
  'project.read',
  'config.read',
  'config.validate',
  'config.update',
  'config.create',
  'config.change-schema',
  'config.rollback',
  'config.delete',
]);

const manageTokenAbilities: ReadonlySet<Ability> = new Set(['role.read', 'audit.read'] as const);

/** A manage token has these only in unprotected projects. */
const accessAbilities: ReadonlySet<Ability> = new Set([
  'role.grant',
  'role.change',
  'role.revoke',
  'api-key.regenerate',
] as const);

/** Lists what the caller may do in a project, so that clients can hide unavailable actions. */
export function abilitiesOf(state: StateView, caller: Caller, projectId: string): readonly Ability[] {
  const granted = grantedAbilities(state, caller, projectId);
  const { token } = caller;
  if (!token) return granted;
  return granted.filter((ability) => {
    if (apiTokenAbilities.has(ability)) return true;
    if (ability.startsWith('project.')) return environmentOf(state, projectId) !== undefined;
    if (token.scope !== 'manage') return false;
    return manageTokenAbilities.has(ability) || (accessAbilities.has(ability) && !protectionOf(state, projectId));
  });
}

function grantedAbilities(state: StateView, caller: Caller, projectId: string): readonly Ability[] {
  if (requireActor(state, caller).isAdmin) return systemAdminAbilities;
  const role = roleOf(state, caller, projectId);
  const granted = new Set(role === null ? [] : abilitiesByRole[role]);
  if (role !== null && includesRole(role, roleToCreateConfigs(state, projectId))) granted.add('config.create');
  if (isAdminOfBaseProject(state, caller, projectId)) granted.add('project.delete');
  return [...granted];
}
