import type { RoleName } from '../roles/role.entity';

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

const apiTokenAbilities: ReadonlySet<Ability> = new Set([
  ...(['project.read', 'config.read', 'config.validate', 'config.update', 'config.create'] as const),
  ...(['config.change-schema', 'config.rollback', 'config.delete'] as const),
]);

/** Filters a user's abilities to those available through an API token. */
export const abilitiesOfApiToken = (userAbilities: readonly Ability[], isEnvironment: boolean): readonly Ability[] =>
  userAbilities.filter((ability) => apiTokenAbilities.has(ability) || (isEnvironment && /^project\./.test(ability)));

/** Lists what a user may do in a project, so that clients can hide unavailable actions. */
export const abilitiesOf = (role: RoleName | null, isAdmin: boolean, mayDelete = isAdmin): readonly Ability[] => {
  if (isAdmin) return systemAdminAbilities;
  return [...(role === null ? [] : abilitiesByRole[role]), ...(mayDelete ? (['project.delete'] as const) : [])];
};
