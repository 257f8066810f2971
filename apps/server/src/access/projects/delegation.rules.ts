import { type Caller, hasAllowedCredential, rejectApiToken } from '../../common/caller';
import { reject } from '../../common/problems/rejected';
import type { ApplyContext } from '../../storage/consensus/command';
import type { StateView } from '../../storage/consensus/state/state';
import type { WritableState } from '../../storage/consensus/state/transaction';
import type { RoleName } from '../roles/role.entity';
import { roleOf } from '../roles/roles.permissions';
import { requireActor } from '../users/users.permissions';
import type { DelegationEntity } from './delegation.entity';
import { checkProjectRole } from './projects.permissions';
import { delegations } from './projects.table';

export type Delegation = Pick<DelegationEntity, 'adminsCopyProject' | 'editorsCreateConfigs'>;

/** The cluster version that introduced delegation. */
export const minVersionForDelegation = 8;

/** An environment inherits nothing from its base project. */
export function delegationOf(state: StateView, projectId: string): Delegation {
  const { adminsCopyProject = false, editorsCreateConfigs = false } = state.of(delegations).get(projectId) ?? {};
  return { adminsCopyProject, editorsCreateConfigs };
}

/** Returns the lowest role that can create configs in the project. Some schemas need a higher one. */
export const roleToCreateConfigs = (state: StateView, projectId: string): RoleName =>
  delegationOf(state, projectId).editorsCreateConfigs ? 'editor' : 'admin';

/** A project that delegates nothing has no row. */
export function saveDelegation(
  state: WritableState,
  projectId: string,
  delegation: Delegation,
  { index: modIndex }: ApplyContext,
): void {
  const table = state.of(delegations);
  if (delegation.adminsCopyProject || delegation.editorsCreateConfigs)
    table.put({ projectId, ...delegation, modIndex });
  else if (table.get(projectId)) table.delete(projectId);
}

/** Never copies `adminsCopyProject`, so that a system administrator chooses every project that can be copied. */
export function copyDelegation(
  state: WritableState,
  fromProjectId: string,
  toProjectId: string,
  context: ApplyContext,
): void {
  saveDelegation(state, toProjectId, { ...delegationOf(state, fromProjectId), adminsCopyProject: false }, context);
}

/** Returns whether the caller may create a project like this one. A manage token may if its user may. */
export function mayCopyProject(state: StateView, caller: Caller, projectId: string): boolean {
  if (!hasAllowedCredential(caller, 'manage')) return false;
  const isUserSystemAdmin = requireActor(state, { actorId: caller.actorId }).isAdmin;
  if (isUserSystemAdmin && !caller.token) return true;
  if (!isUserSystemAdmin && !delegationOf(state, projectId).adminsCopyProject) return false;
  return roleOf(state, caller, projectId) === 'admin';
}

export function requireMayCopyProject(state: StateView, caller: Caller, projectId: string): void {
  if (!hasAllowedCredential(caller, 'manage')) rejectApiToken();
  checkProjectRole(state, caller, { projectId }, 'viewer');
  if (mayCopyProject(state, caller, projectId)) return;
  if (delegationOf(state, projectId).adminsCopyProject)
    reject('forbidden', 'Creating a project like this one needs the role admin in it.');
  reject(
    'forbidden',
    'Creating a project like this one needs a system administrator. They can allow it for the admins of this project with the setting adminsCopyProject (cg project delegate).',
  );
}
