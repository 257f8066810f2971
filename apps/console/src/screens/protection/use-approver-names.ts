import { useQuery } from '@tanstack/react-query';
import type { ApiSchemas } from '../../api/client';
import { allMembersQuery } from '../../api/queries';

/**
 * Converts between `user:ID` and the email addresses of a project's members, and between `team:ID` and `team:NAME`.
 * Other entries stay as they are.
 */
export function useApproverNames(projectId: string, { approverTeams = [] }: ApiSchemas['ProtectionDto']) {
  const { data: members = [] } = useQuery(allMembersQuery(projectId));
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
