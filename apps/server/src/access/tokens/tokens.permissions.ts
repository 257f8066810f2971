import { reject } from '../../common/problems/rejected';
import type { Permission, PermissionRule } from '../../storage/consensus/command';
import { requireActor, requireSystemAdmin } from '../users/users.permissions';

/** A system administrator who is logged in or uses a backup token. */
export const mayTakeBackups: Permission = { rule: 'take-backups' };

export const tokenPermissions: readonly PermissionRule[] = [
  {
    rule: mayTakeBackups.rule,
    allowsScope: 'backup',
    check(state, caller) {
      if (!caller.token) return requireSystemAdmin(state, caller);
      // A backup contains password hashes, which no other API token can read.
      if (caller.token.scope !== 'backup')
        reject('forbidden', 'This API token cannot take backups. Create one with: cg token create NAME --backup');
      if (!requireActor(state, caller).isAdmin)
        reject('forbidden', 'The owner of this backup token is no longer a system administrator. Create a new token.');
    },
  },
];
