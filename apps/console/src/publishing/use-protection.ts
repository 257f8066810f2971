import { useQuery } from '@tanstack/react-query';
import { projectPermissionsQuery } from '../api/queries';
import { projectProtectionQuery } from '../api/change-requests';
import { safeguardsQuery } from '../api/rollouts';

/** The approvals and safeguards that apply to a change in this project, and whether the user may make an emergency change. */
export function useProtection(projectId: string) {
  const { data: settings, isError } = useQuery(projectProtectionQuery(projectId));
  const { data: access } = useQuery(projectPermissionsQuery(projectId));
  const { data: safeguards } = useQuery(safeguardsQuery(projectId));
  const approvals = settings?.approvals ?? 0;
  const isAdmin = access?.isAdmin === true || access?.role === 'admin';
  const canBypassByPolicy = { admin: isAdmin, editor: isAdmin || access?.role === 'editor', nobody: false };
  return {
    /** If loading failed, let the user proceed: the node enforces protection anyway. */
    isLoaded: settings !== undefined || isError,
    approvals,
    safeguards,
    // Without approvals or required stages, an emergency only halts a rollout, which every editor may do.
    canMakeEmergency:
      settings !== undefined && canBypassByPolicy[approvals > 0 || safeguards?.stages ? settings.emergency : 'editor'],
  };
}
