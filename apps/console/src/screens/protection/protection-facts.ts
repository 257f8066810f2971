import { useQuery } from '@tanstack/react-query';
import type { ApiSchemas } from '../../api/client';
import { allMembersQuery } from '../../api/queries';
import type { Facts } from '../../shell/settings-review';

export type Protection = ApiSchemas['ProtectionDto'];
type Members = readonly Pick<ApiSchemas['RoleDto'], 'userId' | 'email'>[];

export const approvalOptions = [
  { value: '0', label: 'None: editors publish directly' },
  { value: '1', label: '1 approval' },
  ...[2, 3, 4, 5].map((count) => ({ value: String(count), label: `${count} approvals` })),
];

export const emergencyOptions: readonly { readonly value: Protection['emergency']; readonly label: string }[] = [
  { value: 'nobody', label: 'No one' },
  { value: 'admin', label: 'Project admins' },
  { value: 'editor', label: 'Project admins and editors' },
];

export const useMembers = (projectId: string): Members => useQuery(allMembersQuery(projectId)).data ?? [];

/**
 * Converts between `user:ID` and the email addresses of a project's members, and between `team:ID` and `team:NAME`.
 * Other entries stay as they are.
 */
export function approverNamesOf(members: Members, { approverTeams = [] }: Protection) {
  const known = [
    ...members.map(({ userId, email }) => ({ approver: `user:${userId}`, name: email })),
    ...approverTeams.map(({ id, name }) => ({ approver: `team:${id}`, name: `team:${name}` })),
  ];
  return {
    toName: (approver: string): string => known.find((each) => each.approver === approver)?.name ?? approver,
    toApprover(name: string): string {
      const normalized = name.startsWith('team:') ? name : name.toLowerCase();
      return known.find((each) => each.name === normalized)?.approver ?? name;
    },
  };
}

export function factsOf(protection: Protection, members: Members): Facts {
  const { approvals, undoHours, emergency, secrets, approvers = [] } = protection;
  const approvalsFact = { 'Required approvals': approvals === 0 ? 'None' : String(approvals) };
  if (approvals === 0) return approvalsFact;
  const { toName } = approverNamesOf(members, protection);
  return {
    ...approvalsFact,
    Secrets: secrets ? 'A rotation requires approval' : 'Editors rotate them directly',
    Approvers: approvers.map(toName).join(', ') || 'Everyone with the role for the change',
    'Undo window (hours)': String(undoHours),
    'Who can make emergency changes': emergencyOptions.find(({ value }) => value === emergency)?.label ?? emergency,
  };
}
