import { listNames } from '../../common/problems/list-names';
import { reject } from '../../common/problems/rejected';
import type { StateView } from '../../storage/consensus/state/state';
import { isTeamMember } from '../roles/team.rules';
import { userGroups } from '../users/user-groups.table';
import { parseProjectName } from './environment.rules';
import type { EmergencyRole, ProtectionEntity } from './protection.entity';
import { projects, protections } from './projects.table';

export type Protection = Pick<ProtectionEntity, 'approvals' | 'undoHours' | 'emergency'>;

export const emergencyRoles = ['admin', 'editor', 'nobody'] as const satisfies readonly EmergencyRole[];
export const defaultProtection = { undoHours: 24, emergency: 'admin' } as const;

/** Returns undefined if the project is not protected. */
export const protectionOf = (state: StateView, projectId: string): ProtectionEntity | undefined =>
  state.of(protections).get(projectId);

/** Returns `user:ID`, `team:ID` and `group:NAME` entries. With an empty list, the role alone decides who may approve. */
export const listedApproversOf = (protection: Pick<ProtectionEntity, 'approvers'> | undefined): readonly string[] =>
  JSON.parse(protection?.approvers ?? '[]') as string[];

export const userIdOf = (approver: string): string | undefined => /^user:(.+)$/s.exec(approver)?.[1];

export const groupOf = (approver: string): string | undefined => /^group:(.+)$/s.exec(approver)?.[1];

export const teamIdOf = (approver: string): string | undefined => /^team:(.+)$/s.exec(approver)?.[1];

export const listedTeamIdsOf = (protection: Pick<ProtectionEntity, 'approvers'> | undefined): readonly string[] =>
  listedApproversOf(protection).flatMap((approver) => teamIdOf(approver) ?? []);

/** Returns whether the project has no list of approvers, or the user is on it. Administrators are no exception. */
export function passesApproverList(state: StateView, projectId: string, userId: string | null): boolean {
  const listed = listedApproversOf(protectionOf(state, projectId));
  if (listed.length === 0) return true;
  if (userId === null) return false;
  return listed.some((approver) => {
    const teamId = teamIdOf(approver);
    if (teamId !== undefined) return isTeamMember(state, teamId, userId);
    const group = groupOf(approver);
    return group === undefined ? userIdOf(approver) === userId : state.of(userGroups).get(userId, group) !== undefined;
  });
}

function allowsMoreApprovers(current: ProtectionEntity, next: ProtectionEntity): boolean {
  const before = listedApproversOf(current);
  const after = listedApproversOf(next);
  if (before.length === 0) return false;
  return after.length === 0 || after.some((approver) => !before.includes(approver));
}

const permissiveness: Readonly<Record<EmergencyRole, number>> = { nobody: 0, admin: 1, editor: 2 };

/** Returns whether `next` is less strict than `current` in any respect. */
export const isWeaker = (current: ProtectionEntity, next: ProtectionEntity): boolean =>
  next.approvals < current.approvals ||
  next.undoHours > current.undoHours ||
  permissiveness[next.emergency] > permissiveness[current.emergency] ||
  (current.secrets === true && !next.secrets) ||
  allowsMoreApprovers(current, next);

/** Deleting a project removes its configs without creating revisions, so it needs its own protection check. */
export function requireUnprotected(state: StateView, projectIds: readonly string[]): void {
  const names = projectIds.flatMap((projectId) => {
    const project = protectionOf(state, projectId) && state.of(projects).get(projectId);
    return project ? [parseProjectName(project).name] : [];
  });
  if (names.length === 0) return;
  const pronoun = names.length === 1 ? 'it' : 'each';
  reject(
    'approval-required',
    `Protected: ${listNames(names)}. Before ${pronoun} is deleted, a system administrator has to lift the protection.`,
  );
}
