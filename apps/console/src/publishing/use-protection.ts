import { useQuery } from '@tanstack/react-query';
import { permissions } from '../api/queries';
import { protection } from '../api/requests';

/** The approvals that a change requires in this project, and whether the user may make an emergency change. */
export function useProtection(projectId: string) {
  const { data: rules, isError } = useQuery(protection(projectId));
  const { data: may } = useQuery(permissions(projectId));
  const approvals = rules?.approvals ?? 0;
  const isAdmin = may?.isAdmin === true || may?.role === 'admin';
  const isUrgentFor = { admin: isAdmin, editor: isAdmin || may?.role === 'editor', nobody: false };
  return {
    /** If loading failed, let the user proceed: the node enforces protection anyway. */
    isKnown: rules !== undefined || isError,
    approvals,
    mayBeUrgent: approvals > 0 && rules !== undefined && isUrgentFor[rules.emergency],
  };
}
