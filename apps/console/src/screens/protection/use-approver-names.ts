import { useQuery } from '@tanstack/react-query';
import { allMembersQuery } from '../../api/queries';

/** Converts between `user:ID` and the email addresses of a project's members. Other entries stay as they are. */
export function useApproverNames(projectId: string) {
  const { data: members = [] } = useQuery(allMembersQuery(projectId));
  return {
    toName: (approver: string): string =>
      members.find(({ userId }) => approver === `user:${userId}`)?.email ?? approver,
    toApprover(name: string): string {
      const member = members.find(({ email }) => email === name.toLowerCase());
      return member ? `user:${member.userId}` : name;
    },
  };
}
