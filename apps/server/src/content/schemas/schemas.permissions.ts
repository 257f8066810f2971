import type { Permission, PermissionRule } from '../../storage/consensus/command';
import { requireNewOwner, requireSchemaAdmin } from './schema-owner.rules';

/** A system administrator, or an admin of the project in `projectId` that will own the schema. */
export const schemaCreator: Permission = { rule: 'schema-maker' };
/** A system administrator, or an admin of the project that owns the schema. */
export const schemaAdmin: Permission = { rule: 'schema-admin' };

export const schemaPermissions: readonly PermissionRule[] = [
  {
    rule: schemaCreator.rule,
    check: (state, caller, { projectId }) =>
      requireNewOwner(state, caller, typeof projectId === 'string' ? projectId : null),
  },
  {
    rule: schemaAdmin.rule,
    check: (state, caller, { schemaId }) => requireSchemaAdmin(state, caller, String(schemaId)),
  },
];
