import type { RoleName } from '../roles/role.entity';

const viewer = ['project.read', 'role.read', 'config.read', 'config.validate'] as const;
const editor = [...viewer, 'config.update'] as const;
const admin = [
  ...editor,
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
const systemAdmin = [...admin, 'project.delete'] as const;

export type Ability = (typeof systemAdmin)[number];
export const abilities: readonly Ability[] = systemAdmin;

const abilitiesByRole: Readonly<Record<RoleName, readonly Ability[]>> = { viewer, editor, admin };

const apiTokenAbilities: ReadonlySet<Ability> = new Set([
  ...(['project.read', 'config.read', 'config.validate', 'config.update', 'config.create'] as const),
  ...(['config.change-schema', 'config.rollback', 'config.delete'] as const),
]);

/** Filters a user's abilities to those available through an API token. */
export const abilitiesOfApiToken = (userAbilities: readonly Ability[], isEnvironment: boolean): readonly Ability[] =>
  userAbilities.filter((ability) => apiTokenAbilities.has(ability) || (isEnvironment && /^project\./.test(ability)));

/** Lists what a user may do in a project, so that clients can hide unavailable actions. */
export const abilitiesOf = (role: RoleName | null, isAdmin: boolean, mayDelete = isAdmin): readonly Ability[] => {
  if (isAdmin) return systemAdmin;
  return [...(role === null ? [] : abilitiesByRole[role]), ...(mayDelete ? (['project.delete'] as const) : [])];
};
